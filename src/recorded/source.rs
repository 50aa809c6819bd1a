//! Files of a record, and their texts as they may be shown.

use serde_json::Value;

use super::run::MAX_LABEL_CHARS;
use crate::model::is_control_or_bidi;

/// Greatest size of all files of a run together, in bytes, checked before anything is read.
pub const MAX_RECORD_BYTES: usize = 64 << 20;

/// Text of a file, with its name.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    pub name: &'a str,
    pub text: &'a str,
}

/// Value as a text on one line, not longer than anybody reads.
pub(super) fn value_text(value: &Value) -> String {
    match value {
        Value::String(text) => one_line(text),
        other => one_line(&other.to_string()),
    }
}

/// Text on one line, not longer than anybody reads.
pub(super) fn one_line(text: &str) -> String {
    let text = text.trim();
    if text.len() <= MAX_LABEL_CHARS && text.bytes().all(|byte| matches!(byte, b' '..=b'~')) {
        return text.to_owned();
    }
    let shown = text.chars().map(|letter| if is_control_or_bidi(letter) { ' ' } else { letter });
    shown.take(MAX_LABEL_CHARS).collect()
}
