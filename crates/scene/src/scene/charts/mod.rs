//! Charts over time, and pictures of histories and global states.

pub mod space;
pub mod samples;
mod chart;
mod time_charts;
pub mod operations;
pub mod lattice;

pub use time_charts::charts;
