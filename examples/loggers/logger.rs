//! Logger whose files Orrery opens, and a client and a server that use it.
//!
//!     rustc logger.rs && ./logger && orrery run client.jsonl server.jsonl

use std::fs::File;
use std::io::{self, Write};
use std::time::UNIX_EPOCH;

/// Log of one process. Threads share it in a `Mutex`.
pub struct Logger {
    process: String,
    messages_sent: u64,
    file: File,
}

impl Logger {
    /// Replaces the file `PROCESS.jsonl`.
    pub fn new(process: &str) -> io::Result<Logger> {
        let file = File::create(format!("{process}.jsonl"))?;
        Ok(Logger { process: process.to_owned(), messages_sent: 0, file })
    }

    /// Logs an event, with any further fields.
    pub fn log(&mut self, event: &str, fields: &[(&str, &str)]) -> io::Result<()> {
        let seconds = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs_f64();
        let mut line = format!("{{\"time\":{seconds:.6}");
        for (name, value) in [("process", self.process.as_str()), ("event", event)].iter().chain(fields) {
            line += &format!(",{}:{}", json_string(name), json_string(value));
        }
        self.file.write_all((line + "}\n").as_bytes())
    }

    /// Logs a sending. Returns the id that must travel with the message.
    pub fn send(&mut self, event: &str) -> io::Result<String> {
        self.messages_sent += 1;
        let message_id = format!("{}-{}", self.process, self.messages_sent);
        self.log(event, &[("sends", &message_id)])?;
        Ok(message_id)
    }

    /// Logs the receipt of the message that carried this id.
    pub fn receive(&mut self, event: &str, message_id: &str) -> io::Result<()> {
        self.log(event, &[("receives", message_id)])
    }
}

fn json_string(text: &str) -> String {
    let escaped = text.chars().map(|character| match character {
        '"' | '\\' | '\0'..='\x1f' => format!("\\u{:04x}", u32::from(character)),
        _ => character.to_string(),
    });
    format!("\"{}\"", escaped.collect::<String>())
}

fn main() -> io::Result<()> {
    let (mut client, mut server) = (Logger::new("client")?, Logger::new("server")?);
    let request = client.send("asks")?;
    server.receive("is asked", &request)?;
    server.log("looks up \"x\"", &[])?;
    let reply = server.send("answers")?;
    client.receive("has the answer", &reply)
}
