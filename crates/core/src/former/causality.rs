//! Deprecated names of `causality`.

pub use crate::causality::{
    CausalHop as Hop, CausalOrder as History, CausalSlack as Slack, CutLattice as Lattice, EventTimestamps as Stamps,
    ProcessEvent as Point, SentMessageInfo as Sent, TimestampScan as StampScan,
};
