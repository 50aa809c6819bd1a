//! Commands that search finds although they have no key.
//!
//! A [`Command`](super::command::Command) carries a released message, so a command with a new message is listed here.

use crate::session::input::Input;

/// A command that sends any message, released or not.
pub struct InputCommand {
    pub name: &'static str,
    /// Other words under which search finds the command.
    pub synonyms: &'static [&'static str],
    pub input: Input,
}

/// All commands of this kind.
pub fn input_commands() -> Vec<InputCommand> {
    vec![]
}
