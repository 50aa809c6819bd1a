//! Phases and phrases that the clock algorithms share.

use super::signed_duration_text;
use crate::sim::prelude::*;

pub const LOCAL_EVENT: &str = "Local event";
pub const SEND: &str = "Send";
pub const RECEIVE: &str = "Receive";
/// The kinds of event that a logical clock counts.
pub const EVENT_PHASES: &[&[&str]] = &[&[LOCAL_EVENT], &[SEND, RECEIVE]];

/// The narration for a request to send to a process that doesn't exist.
pub fn no_link(me: ProcessId) -> Narration {
    Narration::routine(format!("{me} sends nothing because it has no link to that process."))
}

/// A duration without its sign: “25 ms”.
pub fn magnitude_text(micros: i64) -> String {
    signed_duration_text(micros.saturating_abs()).to_string().trim_start_matches('+').to_owned()
}

/// A clock's offset as a phrase: “25 ms ahead of A”, “10 min behind A”, “in sync with A”.
pub fn offset_text(micros: i64, reference: ProcessId) -> String {
    match micros {
        0 => format!("in sync with {reference}"),
        1.. => format!("{} ahead of {reference}", magnitude_text(micros)),
        _ => format!("{} behind {reference}", magnitude_text(micros)),
    }
}

/// A clock's reading, with whole minutes set apart: “35 min 10 ms”.
pub fn clock_text(clock: Time) -> String {
    match (clock.0 / (60 * SECOND), Time(clock.0 % (60 * SECOND))) {
        (0, rest) => rest.to_string(),
        (minutes, rest) => format!("{minutes} min {rest}"),
    }
}
