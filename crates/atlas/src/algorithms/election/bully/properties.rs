//! What the bully algorithm promises.

use super::{Bully, State};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Bully>] {
    const {
        &[
            Property::always(
                "one leader",
                "At most one process believes that it is the coordinator. The only exception is when a process has \
                 recovered and its announcement hasn’t reached the previous coordinator yet.",
                one_leader,
            )
            .with_label("there is at most one coordinator")
            .with_evidence(|view| Evidence::find_conflict(view, |a, b| a.is_leader() && b.is_leader())),
            Property::always(
                "no higher process is passed over",
                "No process is the coordinator while a process with a higher ID is up and has never crashed.",
                nobody_passed_over,
            )
            .with_label("no higher ID is passed over")
            .with_evidence(passed_over_evidence),
            Property::eventually(
                "everybody follows the highest",
                "Once the coordinator’s crash is detected, every live process eventually follows the live process \
                 with the highest ID.",
                everybody_follows_the_highest,
            )
            .with_label("the highest live ID wins")
            .within(election_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, Bully>;

/// Checks only the process that took the last step: no other can have become leader.
fn one_leader(view: &Global<'_>) -> Option<Violation> {
    let (id, _) = view.touched().filter(|(_, process)| process.is_leader())?;
    let (other, _) = view.live().find(|&(other, process)| other != id && process.is_leader())?;
    let (lower, higher) = (id.min(other), id.max(other));
    if view.process(higher)?.has_recovered {
        return None;
    }
    let sentence = format!("{lower} and {higher} both believe that they are the coordinator");
    Some(Violation { process: Some(id), variable: "leader", sentence })
}

fn nobody_passed_over(view: &Global<'_>) -> Option<Violation> {
    let (id, _) = view.touched().filter(|(_, process)| process.is_leader())?;
    let (higher, _) = view.live().find(|&(other, process)| other > id && !process.has_recovered)?;
    let sentence = format!("{id} has declared itself coordinator, but {higher} is up and has a higher ID");
    Some(Violation { process: Some(id), variable: "leader", sentence })
}

fn everybody_follows_the_highest(view: &Global<'_>) -> LivenessProgress {
    let Some((highest, _)) = view.live().last() else { return LivenessProgress::Reached };
    if let Some((id, _)) = view.live().find(|(_, process)| process.state != State::Normal) {
        return LivenessProgress::NotYet(format!("{id} is still in an election"));
    }
    let mut unnoticed_crash = None;
    for (id, process) in view.live().filter(|(_, process)| process.leader != Some(highest)) {
        match process.leader {
            Some(leader) if !view.is_up(leader) => unnoticed_crash = Some((id, leader)),
            _ => {
                return LivenessProgress::NotYet(format!(
                    "{id} isn’t following {highest}, the live process with the highest ID"
                ));
            }
        }
    }
    unnoticed_crash.map_or(LivenessProgress::Reached, |(id, leader)| {
        LivenessProgress::Blocked(format!("{leader} has crashed, and {id} hasn’t noticed"))
    })
}

/// Longest time an election takes, in microseconds. At worst the process that has just answered crashes: the others
/// wait for it in vain, and elect once more.
fn election_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    options.coordinator_timeout + options.answer_timeout + 4 * delay
}

/// The leader, and a higher process that is up.
fn passed_over_evidence(view: &Global<'_>) -> Evidence {
    let leader = view.touched().map(|(id, _)| id);
    let higher = view.live().find(|(other, process)| Some(*other) > leader && !process.has_recovered);
    Evidence::between(leader.zip(higher.map(|(other, _)| other)))
}
