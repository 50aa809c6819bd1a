//! What the Network pictures of the physical clocks share.

/// The hand of a clock goes around once in this time, so that an offset of a few milliseconds can be seen.
pub const TURN_MICROS: i64 = 240_000;
