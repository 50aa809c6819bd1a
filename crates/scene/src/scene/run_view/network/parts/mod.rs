//! The parts that an algorithm declares for its processes: fills, queues, cells, tallies, gauges, clocks, beliefs,
//! and outlines.
//!
//! `cast.rs` reads them from the run, `slots.rs` finds room beside each disc, and `card.rs` stacks them there. `rows.rs`
//! draws the cells that several processes have in a pane of their own.

pub(crate) mod look;

pub(crate) mod cast;

mod columns;

pub mod words;

pub(crate) mod slots;

mod card;

mod cells;

pub(crate) mod samples;

pub(super) mod rows;

pub(crate) mod queue;

mod tally;

mod last_vote;

mod gauge;

mod clock;

mod beliefs;

mod outlines;
