//! What Chandy, Misra and Haas's detection of deadlocks promises.

use super::ChandyMisraHaas;
use crate::sim::prelude::*;

/// What the observer remembers of probes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Number of probes that each process has started.
    probes: Map<ProcessId, u32>,
    /// Processes that were on a cycle when they started a probe.
    must_detect: Set<ProcessId>,
}

/// Notes who sends out a probe while it is in a deadlock.
pub(super) fn watch(view: &Global<'_>) -> Option<Ghost> {
    let (id, process) = view.touched()?;
    if process.probes == view.ghost().probes.get(&id).copied().unwrap_or(0) {
        return None;
    }
    let mut ghost = view.ghost().clone();
    ghost.probes.insert(id, process.probes);
    if is_deadlocked(view, id) {
        ghost.must_detect.insert(id);
    }
    Some(ghost)
}

pub fn all() -> &'static [Property<ChandyMisraHaas>] {
    const {
        &[
            Property::always(
                "no false alarm",
                "Every process that reports a deadlock is on a cycle in the wait-for graph.",
                no_false_alarm,
            )
            .with_label("no phantom deadlock is reported"),
            Property::always("probes come to rest", "No process forwards the same probe twice.", no_probe_repeated)
                .with_label("no probe is forwarded twice"),
            Property::eventually(
                "every deadlock is found",
                "Every process that initiates a probe while it is on a cycle eventually detects the deadlock.",
                deadlock_found,
            )
            .with_label("every deadlock is detected")
            .within(|view, delay| view.options().patience + (u64::from(view.count()) + 1) * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, ChandyMisraHaas>;

/// Whether the process waits for itself, through others. A wait lasts from the arrival of the request until the grant
/// is sent.
fn is_deadlocked(view: &Global<'_>, id: ProcessId) -> bool {
    let waited_for_by = |from: ProcessId| {
        let process = view.process(from);
        let all = process.into_iter().flat_map(|process| process.waits_for.iter().copied());
        all.filter(move |&to| view.process(to).is_some_and(|other| other.owes.contains(&from)))
    };
    let mut reachable: Vec<ProcessId> = waited_for_by(id).collect();
    let mut next_index = 0;
    while let Some(&process) = reachable.get(next_index) {
        let newly_found: Vec<ProcessId> = waited_for_by(process).filter(|other| !reachable.contains(other)).collect();
        reachable.extend(newly_found);
        next_index += 1;
    }
    reachable.contains(&id)
}

fn no_false_alarm(view: &Global<'_>) -> Option<Violation> {
    let reporting = view.live().filter(|(_, process)| process.deadlocked);
    let (id, _) = reporting.into_iter().find(|(id, _)| !is_deadlocked(view, *id))?;
    let sentence = format!("{id} reports a deadlock, but it isn’t on a cycle in the wait-for graph");
    Some(Violation { process: Some(id), variable: "deadlocked", sentence })
}

fn no_probe_repeated(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let (initiator, number) = process.repeated_probe.0?;
    let sentence = format!("{id} has forwarded {initiator}’s probe ({initiator}#{number}) twice");
    Some(Violation { process: Some(id), variable: "seen", sentence })
}

fn deadlock_found(view: &Global<'_>) -> LivenessProgress {
    let unaware = |id: &&ProcessId| view.process(**id).is_some_and(|process| !process.deadlocked);
    let Some(id) = view.ghost().must_detect.iter().find(unaware) else { return LivenessProgress::Reached };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{id}'s probe hasn’t returned, and {down} is down")),
        None => LivenessProgress::NotYet(format!("{id}'s probe hasn’t returned")),
    }
}
