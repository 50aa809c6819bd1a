//! What Chandra and Toueg's consensus promises.

use super::{ChandraToueg, Proposal};
use crate::sim::prelude::*;

/// Decision of each process, also of those that have crashed since.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost(Map<ProcessId, Proposal>);

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, v: Proposal) {
        self.0.insert(process, v);
    }

    /// The first decision, and one that differs from it.
    fn disagreement(&self) -> Option<((ProcessId, Proposal), (ProcessId, Proposal))> {
        let mut decisions = self.0.iter().map(|(&process, &v)| (process, v));
        let first = decisions.next()?;
        Some((first, decisions.find(|(_, v)| *v != first.1)?))
    }
}

pub fn all() -> &'static [Property<ChandraToueg>] {
    const {
        &[
            Property::always(
                "agreement",
                "No two processes decide different values, even if one of them crashes afterward.",
                agreement,
            )
            .with_label("all processes decide the same value")
            .under(Synchrony::Asynchronous, FailureModel::CrashStop)
            .with_evidence(|view| Evidence::between(view.ghost().disagreement().map(|((a, _), (b, _))| (a, b)))),
            Property::always("validity", "The decided value is the input of some process.", validity)
                .with_label("the decision is some process’s input")
                .under(Synchrony::Asynchronous, FailureModel::CrashStop),
            Property::eventually(
                "everybody decides",
                "Every process that stays up decides, as long as a majority is up.",
                everybody_decides,
            )
            .with_label("every live process decides"),
        ]
    }
}

type Global<'a> = GlobalState<'a, ChandraToueg>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let ((first, v), (other, other_v)) = view.ghost().disagreement()?;
    let sentence = format!("{first} decided {v}, but {other} decided {other_v}");
    Some(Violation { process: Some(other), variable: "decided", sentence })
}

fn validity(view: &Global<'_>) -> Option<Violation> {
    let is_invented = |(_, v): &(&ProcessId, &Proposal)| !(1..=u32::from(view.count())).contains(*v);
    let (&process, v) = view.ghost().0.iter().find(is_invented)?;
    let sentence = format!("{process} decided {v}, which wasn’t any process’s input");
    Some(Violation { process: Some(process), variable: "decided", sentence })
}

fn everybody_decides(view: &Global<'_>) -> LivenessProgress {
    let Some((id, process)) = view.live().find(|(_, process)| process.decided.is_none()) else {
        return LivenessProgress::Reached;
    };
    if view.live().count() < usize::from(view.majority()) {
        return LivenessProgress::Blocked(format!(
            "{id} has not decided, and too few processes are up to form a majority"
        ));
    }
    LivenessProgress::NotYet(format!("{id} is still undecided in round {}", process.round))
}
