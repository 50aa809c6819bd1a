//! Transactions that run at the same time, and what they may see of each other.

pub mod calvin;
pub mod percolator;
pub mod ramp_fast;
pub mod write_skew;
