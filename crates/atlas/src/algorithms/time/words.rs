//! Phases and phrases that the clock algorithms share.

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

/// The size of an offset, rounded for reading: “31.7 ms”, “7.50 min”. A tiny one gets more decimals instead of reading
/// as zero.
pub fn magnitude_text(micros: i64) -> String {
    const MINUTE: u64 = 60 * SECOND;
    let size = micros.unsigned_abs();
    let (unit, unit_name, decimals) = match size {
        0..100 => (MILLISECOND, "ms", 3),
        100..SECOND => (MILLISECOND, "ms", 1),
        SECOND..MINUTE => (SECOND, "s", 3),
        _ => (MINUTE, "min", 2),
    };
    let steps_per_unit = 10_u64.pow(decimals);
    let step = unit / steps_per_unit;
    let steps = (size + step / 2) / step;
    match (steps / steps_per_unit, steps % steps_per_unit) {
        (whole, 0) => format!("{whole} {unit_name}"),
        (whole, fraction) => format!("{whole}.{fraction:0width$} {unit_name}", width = decimals as usize),
    }
}

/// A rounded offset or adjustment with its sign: “+31.7 ms”.
pub fn signed_text(micros: i64) -> String {
    let sign = match micros {
        0 => "",
        1.. => "+",
        _ => "−",
    };
    format!("{sign}{}", magnitude_text(micros))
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
