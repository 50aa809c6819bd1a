//! Deprecated names of `trace`.

pub use crate::trace::MAX_COMPARED_EVENTS as MOST_COMPARED;
pub use crate::trace::{
    Alignment as Align, BranchTree as Branches, ChunkedVec as Chunks, ComparedSide as Side,
    DifferenceCause as Explanation, EventMatch as Pairing, KnownRun as Known, LastHeard as Heard,
    LocalHistoryMatch as Alike, RemovedBranch as Removed, ReorderRange as Room, ReplayedEvent as Replayed,
    RunComparison as Comparison, Viewpoint as Eyes, unaffected_by as untouched,
};
