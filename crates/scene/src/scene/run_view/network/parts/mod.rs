//! The parts that an algorithm declares for its processes: fills, queues, cells, tallies, gauges, clocks, beliefs,
//! and outlines.
//!
//! `cast.rs` reads them from the run, `slots.rs` finds room beside each disc, and `card.rs` stacks them there.

pub mod look;

pub mod cast;

mod columns;

pub mod words;

pub mod slots;

mod card;

mod cells;

pub mod queue;

mod tally;

mod gauge;

mod clock;

mod beliefs;

mod outlines;
