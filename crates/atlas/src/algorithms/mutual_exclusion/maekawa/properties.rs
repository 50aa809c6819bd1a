//! What Maekawa's algorithm promises.

use super::{Maekawa, State};
use crate::algorithms::mutual_exclusion::mutex_client::exclusion_violation;
use crate::algorithms::words::names;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Maekawa>] {
    const {
        &[
            Property::always("mutual exclusion", "At most one process is in the critical section.", mutual_exclusion)
                .with_label("mutual exclusion")
                .with_evidence(|view| {
                    Evidence::find_conflict(view, |a, b| a.state == State::Held && b.state == State::Held)
                }),
            Property::always("one lock", "No process votes for two requests at the same time.", one_lock)
                .with_label("one vote per process"),
            Property::eventually(
                "every request enters",
                "If no process crashes, then every request is eventually granted and there is no deadlock.",
                every_request_enters,
            )
            .with_label("every request is granted"),
        ]
    }
}

type Global<'a> = GlobalState<'a, Maekawa>;

fn mutual_exclusion(view: &Global<'_>) -> Option<Violation> {
    exclusion_violation(view, |process| process.state == State::Held)
}

/// Checks only the process that took the last step: no other can have received a LOCKED.
fn one_lock(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let others = || view.live().filter(|(other, _)| *other != id);
    let other_holder =
        |member: &ProcessId| Some((*member, others().find(|(_, other)| other.locked.contains(member))?.0));
    let (member, other) = process.locked.iter().find_map(other_holder)?;
    let sentence = format!("{member} has voted for both {other} and {id}");
    Some(Violation { process: Some(id), variable: "locked", sentence })
}

fn every_request_enters(view: &Global<'_>) -> LivenessProgress {
    let waiting = || view.live().filter(|(_, process)| process.state == State::Wanted);
    let missing = |process: &Maekawa| {
        process.quorum.iter().copied().find(|member| !process.locked.contains(member) && !view.is_up(*member))
    };
    if let Some((id, down)) = waiting().find_map(|(id, process)| Some((id, missing(process)?))) {
        return LivenessProgress::Blocked(format!("{id} needs a vote from {down}, which has crashed"));
    }
    match (waiting().next(), ProcessId::all(view.count()).find(|&process| !view.is_up(process))) {
        (None, _) => LivenessProgress::Reached,
        (Some((id, _)), Some(down)) => {
            LivenessProgress::Blocked(format!("{id} is waiting for its quorum, and {down} has crashed"))
        }
        (Some((id, process)), None) => {
            let missing = process.quorum.iter().filter(|member| !process.locked.contains(*member));
            LivenessProgress::NotYet(format!("{id} is still waiting for a vote from {}", names(missing)))
        }
    }
}
