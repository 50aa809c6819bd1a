//! What every command gives beside its output: an outcome, and sentences on standard error.

use std::io::{self, Write};

use crate::model::escape_controls;

/// Outcome of a command that succeeded.
pub enum ExitOutcome {
    /// Done, and nothing wrong was found.
    Success,
    Violation,
    /// The work that was allowed did not suffice to tell.
    Undecided,
}

/// A sentence on standard error. If nobody listens there, there is nobody to tell.
pub fn print_stderr(sentence: &str) {
    let _ignored = writeln!(io::stderr(), "{}", escape_controls(sentence));
}
