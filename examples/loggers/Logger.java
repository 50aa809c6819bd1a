// Logger whose files Orrery opens, and a client and a server that use it.
//
//     java Logger.java && orrery run client.jsonl server.jsonl

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.StringJoiner;

/** Log of one process. Threads may share it. */
public class Logger {
    private final String process;
    private final Writer file;
    private long messagesSent;

    /** Replaces the file PROCESS.jsonl. */
    public Logger(String process) throws IOException {
        this.process = process;
        this.file = Files.newBufferedWriter(Path.of(process + ".jsonl"));
    }

    /** Logs an event, with any further fields. */
    public synchronized void log(String event, Map<String, String> fields) throws IOException {
        StringJoiner line = new StringJoiner(",", "{", "}\n");
        line.add(jsonField("process", process));
        line.add(jsonField("event", event));
        line.add(jsonField("time", Instant.now().toString()));
        fields.forEach((name, value) -> line.add(jsonField(name, value)));
        file.write(line.toString());
        file.flush();
    }

    /** Logs a sending. Returns the id that must travel with the message. */
    public synchronized String send(String event) throws IOException {
        messagesSent += 1;
        String messageId = process + "-" + messagesSent;
        log(event, Map.of("sends", messageId));
        return messageId;
    }

    /** Logs the receipt of the message that carried this id. */
    public void receive(String event, String messageId) throws IOException {
        log(event, Map.of("receives", messageId));
    }

    private static String jsonField(String name, String value) {
        return jsonString(name) + ":" + jsonString(value);
    }

    private static String jsonString(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (char character : text.toCharArray()) {
            if (character == '"' || character == '\\' || character < ' ') {
                json.append(String.format("\\u%04x", (int) character));
            } else {
                json.append(character);
            }
        }
        return json.append('"').toString();
    }

    public static void main(String[] arguments) throws IOException {
        Logger client = new Logger("client");
        Logger server = new Logger("server");
        String request = client.send("asks");
        server.receive("is asked", request);
        server.log("looks up \"x\"", Map.of());
        String reply = server.send("answers");
        client.receive("has the answer", reply);
    }
}
