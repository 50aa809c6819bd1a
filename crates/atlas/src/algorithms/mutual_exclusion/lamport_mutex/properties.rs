//! What Lamport's mutual exclusion promises.

use super::{LamportMutex, State};
use crate::algorithms::mutual_exclusion::mutex_client::exclusion_violation;
use crate::algorithms::words::names;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<LamportMutex>] {
    const {
        &[
            Property::always("mutual exclusion", "At most one process is in the critical section.", mutual_exclusion)
                .with_label("mutual exclusion")
                .with_evidence(|view| {
                    Evidence::find_conflict(view, |a, b| a.state == State::Held && b.state == State::Held)
                }),
            Property::always(
                "entries in stamp order",
                "Requests are granted in timestamp order, and process IDs break ties.",
                entries_in_stamp_order,
            )
            .with_label("requests are served in timestamp order"),
            Property::eventually(
                "every request enters",
                "If no process crashes, every request is eventually granted.",
                every_request_enters,
            )
            .with_label("every request is granted")
            .within(entry_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, LamportMutex>;

/// Longest wait for the critical section, in microseconds. A request is acknowledged after two delays. Each other
/// process may enter once first, and its RELEASE takes one delay.
fn entry_bound(view: &Global<'_>, delay: u64) -> u64 {
    u64::from(view.count()) * (view.options().section + delay) + 2 * delay
}

fn mutual_exclusion(view: &Global<'_>) -> Option<Violation> {
    exclusion_violation(view, |process| process.state == State::Held)
}

fn entries_in_stamp_order(view: &Global<'_>) -> Option<Violation> {
    view.ghost().violation()
}

fn every_request_enters(view: &Global<'_>) -> LivenessProgress {
    let Some((id, process)) = view.live().find(|(_, process)| process.state == State::Wanted) else {
        return LivenessProgress::Reached;
    };
    if let Some(down) = ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        return LivenessProgress::Blocked(format!("{id} needs to hear from every process, but {down} has crashed"));
    }
    LivenessProgress::NotYet(match process.awaiting.is_empty() {
        true => format!("{id} isn’t first in its queue yet"),
        false => format!(
            "{id} is still waiting for a message with a later timestamp from {}",
            names(process.awaiting.iter())
        ),
    })
}
