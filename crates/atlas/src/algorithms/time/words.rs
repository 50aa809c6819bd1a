//! Words for differences between clocks.

use super::signed_duration_text;
use crate::sim::prelude::*;

/// A duration without its sign: “25 ms”.
pub fn magnitude_text(micros: i64) -> String {
    signed_duration_text(micros.saturating_abs()).to_string().trim_start_matches('+').to_owned()
}

/// A clock's offset as a phrase: “25 ms ahead of A”, “10 min behind A”, “level with A”.
pub fn offset_text(micros: i64, reference: ProcessId) -> String {
    match micros {
        0 => format!("level with {reference}"),
        1.. => format!("{} ahead of {reference}", magnitude_text(micros)),
        _ => format!("{} behind {reference}", magnitude_text(micros)),
    }
}
