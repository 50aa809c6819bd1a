//! Words for what clients of a replicated object ask for.

use super::client::{Command, Request};

/// A command as a phrase: “A’s write of 1”, “A’s read”.
pub fn command_text(Command { client, what, .. }: &Command) -> String {
    match what {
        Request::Read => format!("{client}’s read"),
        Request::Write(value) => format!("{client}’s write of {value}"),
    }
}
