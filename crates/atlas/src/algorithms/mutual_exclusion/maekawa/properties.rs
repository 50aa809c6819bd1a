//! What Maekawa's algorithm promises.

use super::{Maekawa, State};
use crate::algorithms::mutual_exclusion::mutex_client::exclusion_violation;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Maekawa>] {
    const {
        &[
            Property::always("mutual exclusion", "At most one process is in the critical section.", mutual_exclusion)
                .with_label("only one may be inside")
                .with_evidence(|view| {
                    Evidence::find_conflict(view, |a, b| a.state == State::Held && b.state == State::Held)
                }),
            Property::always("one lock", "No member is locked for two requests at once.", one_lock)
                .with_label("each votes for one at a time"),
            Property::eventually(
                "every request enters",
                "Whoever asks enters some day, if nobody crashes: there is no deadlock.",
                every_request_enters,
            )
            .with_label("whoever asks enters"),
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
    let sentence = format!("{member} is locked for {id} and for {other}");
    Some(Violation { process: Some(id), variable: "locked", sentence })
}

fn every_request_enters(view: &Global<'_>) -> LivenessProgress {
    let waiting = || view.live().filter(|(_, process)| process.state == State::Wanted);
    let missing = |process: &Maekawa| {
        process.quorum.iter().copied().find(|member| !process.locked.contains(member) && !view.is_up(*member))
    };
    if let Some((id, down)) = waiting().find_map(|(id, process)| Some((id, missing(process)?))) {
        return LivenessProgress::Blocked(format!("{id} has {down} in its quorum, which is crashed"));
    }
    match (waiting().next(), ProcessId::all(view.count()).find(|&process| !view.is_up(process))) {
        (None, _) => LivenessProgress::Reached,
        (Some((id, _)), Some(down)) => {
            LivenessProgress::Blocked(format!("{id} waits for its quorum, and {down} is crashed"))
        }
        (Some((id, process)), None) => {
            let missing = process.quorum.iter().filter(|member| !process.locked.contains(*member));
            LivenessProgress::NotYet(format!("{id} still waits for {}", Value::processes(missing)))
        }
    }
}
