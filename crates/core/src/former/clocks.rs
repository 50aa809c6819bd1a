//! Deprecated names of `clocks`.

pub use crate::clocks::{HybridTimestamp as Hybrid, LamportTimestamp as Stamp};
