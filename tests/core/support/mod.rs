//! What several test files share. The files in `tests/support` also serve the tests of the app.
#![allow(dead_code)] // Each test program uses its own part of those files.

pub mod courier;
pub mod flood;
pub mod orders;
pub mod probe_lab;

#[path = "../../support/dice.rs"]
mod dice;
#[path = "../../support/drawn_runs.rs"]
pub mod drawn_runs;
#[path = "../../support/golden.rs"]
pub mod golden;
#[path = "../../support/outcome.rs"]
pub mod outcome;
#[path = "../../support/probe.rs"]
pub mod probe;
#[path = "../../support/project.rs"]
pub mod project;
#[path = "../../support/recorded.rs"]
pub mod recorded;
#[path = "../../support/stopwatch.rs"]
pub mod stopwatch;

pub use dice::Dice;
