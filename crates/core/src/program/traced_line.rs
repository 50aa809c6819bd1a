//! What a line of a program did in one event: a text to show, and a role for the code that picks lines.

use super::datum::Datum;
use super::interpreter::LineTrace;

/// A [`LineTrace`] with the line's role.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TracedLine {
    pub line: u16,
    pub value: String,
    pub run_count: u32,
    pub role: LineRole,
}

/// What a line did the last time that it ran.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum LineRole {
    /// It set the variable or the parameter with this name, which is the first if it set several.
    Sets(String),
    /// Its result was True or False.
    Condition,
    Sends,
    #[default]
    Other,
}

impl LineRole {
    pub(super) fn of_result(result: &Datum) -> LineRole {
        if matches!(result, Datum::Bool(_)) { LineRole::Condition } else { LineRole::Other }
    }
}

impl TracedLine {
    pub(crate) fn from_released(LineTrace { line, value, run_count }: LineTrace) -> TracedLine {
        TracedLine { line, value, run_count, role: LineRole::Other }
    }

    pub fn into_released(self) -> LineTrace {
        LineTrace { line: self.line, value: self.value, run_count: self.run_count }
    }
}
