//! Replicated data types: every replica takes updates at once, and states that meet are merged.

pub mod crdt_counters;
pub mod crdt_or_set;
pub mod crdt_rga;
pub mod state_based;
