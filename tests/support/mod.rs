//! What several test files share. The part that the algorithms' tests also use is in `runs.rs`.
#![allow(dead_code)] // Each test file uses its own part of this.

pub mod alone;
pub mod drawn_runs;
pub mod golden;
pub mod graph;
pub mod outcome;
pub mod pixels;
pub mod probe;
pub mod questions;
pub mod random;
pub mod recorded;
pub mod reworded;
pub mod search;
pub mod sessions;
pub mod shell;
pub mod stopwatch;
pub mod texts;

// With a path, the module's own modules are found in this folder.
#[path = "runs.rs"]
mod runs;

pub use runs::*;
