//! Parts of the properties that consensus algorithms share.

use crate::sim::prelude::*;

/// The first decision, and the first that differs from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AgreementMonitor {
    pub(super) first_decision: Option<(ProcessId, u32)>,
    conflict: Option<(ProcessId, u32)>,
}

impl AgreementMonitor {
    pub(super) fn observe(&mut self, process: ProcessId, value: u32) {
        let (_, first) = *self.first_decision.get_or_insert((process, value));
        if first != value {
            self.conflict.get_or_insert((process, value));
        }
    }

    pub(super) fn violation(&self) -> Option<Violation> {
        let ((first, first_value), (other, value)) = self.first_decision.zip(self.conflict)?;
        let sentence = format!("{first} decided {first_value}, but {other} decided {value}");
        Some(Violation { process: Some(other), variable: "decided", sentence })
    }

    pub(super) fn evidence(&self) -> Evidence {
        Evidence::between(self.first_decision.zip(self.conflict).map(|((first, _), (other, _))| (first, other)))
    }
}

/// `Blocked` while fewer than a majority of the processes are up.
pub fn blocked_without_majority<A: Algorithm>(view: &GlobalState<'_, A>) -> Option<LivenessProgress> {
    let (live_count, process_count, majority) = (view.live().count(), view.count(), view.majority());
    let lacks_majority = live_count < usize::from(majority);
    lacks_majority.then(|| {
        let verb = if live_count == 1 { "is" } else { "are" };
        LivenessProgress::Blocked(format!(
            "{live_count} of {process_count} processes {verb} up, but a majority requires {majority}"
        ))
    })
}
