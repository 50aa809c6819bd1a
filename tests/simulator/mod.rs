//! Tests of the simulator: one World, whatever happens in it, in the same order everywhere.

mod composition;
mod digests;
mod directives;
mod forks;
mod from_text;
mod heavy;
mod losses;
mod order;
pub mod programs;
mod recordings;
mod schedules;
mod scripts;
mod soak;
