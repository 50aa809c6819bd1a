//! The helpers that these tests use, most of which are shared with other packages.
#![allow(dead_code)] // Each test program uses its own part of those files.

#[path = "../../../tests/support/graph.rs"]
pub mod graph;
#[path = "../../../tests/support/random.rs"]
pub mod random;
#[path = "../../../tests/support/stopwatch.rs"]
pub mod stopwatch;
#[path = "../../../tests/support/runs.rs"]
mod runs;

pub use runs::*;
