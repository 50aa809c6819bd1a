//! What every command gives beside its output: an outcome, and sentences on standard error.

use std::io::{self, Write};

use crate::model::escape_controls;

/// Outcome of a command that succeeded.
pub enum ExitOutcome {
    /// Done, and nothing wrong was found.
    Success,
    Violation,
    /// The limit of steps or time was reached before a verdict.
    Undecided,
}

/// Prints a line on standard error, with hidden characters escaped. A failure to write is ignored.
pub fn print_stderr(sentence: &str) {
    let _ignored = writeln!(io::stderr(), "{}", escape_controls(sentence));
}
