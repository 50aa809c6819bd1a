"""Logger whose files Orrery opens, and a client and a server that use it.

    python3 logger.py && orrery run client.jsonl server.jsonl
"""

import json
import threading
import time


class Logger:
    """Log of one process. It replaces the file PROCESS.jsonl, and threads may share it."""

    def __init__(self, process):
        self.process = process
        self.messages_sent = 0
        self.lock = threading.RLock()
        self.file = open(f"{process}.jsonl", "w", encoding="utf-8", buffering=1)

    def log(self, event, **fields):
        """Logs an event, with any further fields, such as state={"x": 1}."""
        with self.lock:
            line = {"process": self.process, "event": event, "time": time.time(), **fields}
            self.file.write(json.dumps(line) + "\n")

    def send(self, event):
        """Logs a sending. Returns the id that must travel with the message."""
        with self.lock:
            self.messages_sent += 1
            message_id = f"{self.process}-{self.messages_sent}"
            self.log(event, sends=message_id)
            return message_id

    def receive(self, event, message_id):
        """Logs the receipt of the message that carried this id."""
        self.log(event, receives=message_id)


if __name__ == "__main__":
    client, server = Logger("client"), Logger("server")
    request = client.send("asks")
    server.receive("is asked", request)
    server.log('looks up "x"')
    reply = server.send("answers")
    client.receive("has the answer", reply)
