//! Tests of the simulator: one World, whatever happens in it, in the same order everywhere.

mod composition;
mod contract;
mod digests;
mod directives;
mod figures;
mod forks;
mod from_text;
mod heavy;
mod kernel;
mod links;
mod losses;
mod order;
mod processes;
pub mod programs;
mod recordings;
mod schedules;
mod scripts;
mod soak;
