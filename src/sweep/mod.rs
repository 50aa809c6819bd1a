//! The same plan under many seeds: how often it ends how, how many messages that takes and how long.
//!
//! A [`SweepPlan`] says what is run. [`SeedRun`] is one seed of it under way, all at once or a few events at a time; what is left of
//! it is a [`RunOutcome`], a few numbers. A [`SweepSummary`] counts outcomes as they come. None of it knows a thread or a worker:
//! the command gives each core its own seeds, the page each worker, and outcomes cross over as rows of numbers.

mod distribution;
mod job;
mod late;
mod outcome;
mod tally;

#[doc(hidden)]
pub use crate::former::sweep::*;
pub use distribution::{BINS, Distribution, ValueCounts};
pub use job::{FOREVER, MAX_EXACT_PROCESSES, MAX_SEEDS, SeedRun, SweepPlan};
pub use late::{Lateness, TooLateCurve, TooLatePoint, sample_point, violates_with_seed};
pub use outcome::{EventTime, FinalStatus, PropertyOutcome, RunOutcome};
pub use tally::SweepSummary;
