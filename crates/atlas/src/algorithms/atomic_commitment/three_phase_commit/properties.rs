//! What three-phase commit promises.

use super::{Indication, Phase, ThreePhaseCommit};
use crate::sim::prelude::*;

/// What the observer remembers, also of processes that have crashed since.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    voted_yes: Set<ProcessId>,
    committed: Set<ProcessId>,
    aborted: Set<ProcessId>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        let processes = match indication {
            Indication::VotesYes => &mut self.voted_yes,
            Indication::Commits => &mut self.committed,
            Indication::Aborts => &mut self.aborted,
            Indication::VotesNo => return,
        };
        processes.insert(process);
    }
}

pub fn all() -> &'static [Property<ThreePhaseCommit>] {
    const {
        &[
            Property::always(
                "agreement",
                "All processes that decide reach the same decision, even if they crash afterward.",
                agreement,
            )
            .with_label("all processes reach the same decision")
            .with_evidence(|view| evidence_between(&view.ghost().committed, &view.ghost().aborted)),
            Property::always(
                "commit validity",
                "The transaction commits only if every participant voted yes.",
                commit_validity,
            )
            .with_label("a commit requires every vote to be yes")
            .under(Synchrony::Asynchronous, FailureModel::CrashStop),
            Property::always(
                "no commit beside doubt",
                "Once any process has committed, every live process knows that the vote was unanimous, so none has to \
                 wait for a crashed process.",
                no_commit_beside_doubt,
            )
            .with_label("no commit while a process is in doubt")
            .with_evidence(doubt_evidence),
            Property::eventually(
                "everyone decides",
                "Every process that takes part and stays up reaches a decision, no matter which other processes \
                 crash.",
                everyone_decides,
            )
            .with_label("every live process decides")
            .within(termination_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, ThreePhaseCommit>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (committed, aborted) = (view.ghost().committed.iter().next()?, view.ghost().aborted.iter().next()?);
    let sentence = format!("{committed} committed, but {aborted} aborted");
    Some(Violation { process: Some(*aborted), variable: "state", sentence })
}

fn commit_validity(view: &Global<'_>) -> Option<Violation> {
    let committed = *view.ghost().committed.iter().next()?;
    let without_yes = ProcessId::all(view.count()).skip(1).find(|process| !view.ghost().voted_yes.contains(process))?;
    let sentence = format!("{committed} committed, but {without_yes} did not vote yes");
    Some(Violation { process: Some(committed), variable: "state", sentence })
}

fn no_commit_beside_doubt(view: &Global<'_>) -> Option<Violation> {
    let committed = view.ghost().committed.iter().next()?;
    let in_doubt = |process: &ThreePhaseCommit| matches!(process.state, Phase::Initial | Phase::Wait);
    let (id, _) = view.live().find(|(_, process)| in_doubt(process))?;
    let sentence = format!("{committed} has committed, but {id} is still in doubt");
    Some(Violation { process: Some(id), variable: "state", sentence })
}

/// A process that was never asked has nothing to decide.
fn everyone_decides(view: &Global<'_>) -> LivenessProgress {
    let undecided = |process: &ThreePhaseCommit| matches!(process.state, Phase::Wait | Phase::Prepared);
    match view.live().find(|(_, process)| undecided(process)) {
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} has not decided")),
        None => LivenessProgress::Reached,
    }
}

/// At worst the last process asks all others in vain before it takes over.
fn termination_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    u64::from(view.count()) * options.coordinator_timeout + 2 * options.answer_timeout + 4 * delay
}

fn evidence_between(some: &Set<ProcessId>, others: &Set<ProcessId>) -> Evidence {
    Evidence::between(some.iter().next().copied().zip(others.iter().next().copied()))
}

/// A process that has committed, and one that still has to wait.
fn doubt_evidence(view: &Global<'_>) -> Evidence {
    let in_doubt = view.live().filter(|(_, process)| matches!(process.state, Phase::Initial | Phase::Wait));
    evidence_between(&view.ghost().committed, &in_doubt.map(|(id, _)| id).collect())
}
