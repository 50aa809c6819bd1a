//! Causality over a recording: happened-before, causal past and future, cuts, and logical clocks.
//!
//! In the lane of a process stands everything at which its state may change or at which it sends: its start, a delivery, a
//! timer, a request, a recovery, and its crash. What is done to a link or a message, and what only changes how fast or
//! whether a process runs, is in no lane; it is ordered with nothing, and `trace` says what it reaches.
//!
//! Clocks count less: an event is a local step, a sending or a receipt (Lamport 1978, Mattern 1989). A start and a recovery
//! only give a process its state, and a crash is done to it, so the first thing that a process does is its event 1. A start
//! or a recovery in which it sends is an event, because sending is. In a recorded run an event may receive several messages: the
//! arrivals before the last bring what they know, and only the last is counted.

mod causal_order;
mod lattice;
mod paths;
mod timestamps;

#[doc(hidden)]
pub use crate::former::causality::*;
pub use causal_order::{CausalOrder, Frontier, ProcessEvent};
pub use lattice::CutLattice;
pub use paths::{CausalHop, CausalSlack};
pub use timestamps::{EventTimestamps, MATRIX_LIMIT, SentMessageInfo, TimestampScan};

use crate::model::ProcessId;
use crate::sim::{EventKind, EventRow, flags};

/// Whether no clock counts the event, because the process does nothing in it. The start is a row of all processes;
/// whether it counts for one of them depends on whether that process sends in it.
fn is_uncounted(row: &EventRow) -> bool {
    row.kind == EventKind::Crash || (row.kind == EventKind::Recover && row.sent == 0) || row.has(flags::JOINED)
}

/// Process in whose lane this row stands. Row 0 is the start of all processes and therefore belongs to none.
pub fn process_of(row: &EventRow) -> Option<ProcessId> {
    let is_own_step = matches!(
        row.kind,
        EventKind::Deliver
            | EventKind::Fire
            | EventKind::Request
            | EventKind::Local
            | EventKind::Recover
            | EventKind::Crash
    );
    let sends = row.sent > 0 && !matches!(row.kind, EventKind::Start | EventKind::Duplicate);
    if is_own_step || sends { row.at_process() } else { None }
}
