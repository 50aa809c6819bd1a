//! Parts of the properties that consensus algorithms share.

use crate::sim::prelude::*;

/// The first decision, and the first that differs from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct AgreementMonitor {
    pub(super) first: Option<(ProcessId, u32)>,
    differing: Option<(ProcessId, u32)>,
}

impl AgreementMonitor {
    pub(super) fn observe(&mut self, process: ProcessId, value: u32) {
        let (_, first) = *self.first.get_or_insert((process, value));
        if first != value {
            self.differing.get_or_insert((process, value));
        }
    }

    pub(super) fn violation(&self) -> Option<Violation> {
        let ((first, first_value), (other, value)) = self.first.zip(self.differing)?;
        let sentence = format!("{first} has decided {first_value}, and {other} decides {value}");
        Some(Violation { process: Some(other), variable: "decided", sentence })
    }

    pub(super) fn evidence(&self) -> Evidence {
        Evidence::between(self.first.zip(self.differing).map(|((first, _), (other, _))| (first, other)))
    }
}

/// `Blocked` while fewer than a majority of the processes are up.
pub fn blocked_without_majority<A: Algorithm>(view: &GlobalState<'_, A>) -> Option<LivenessProgress> {
    let (up, all, majority) = (view.live().count(), view.count(), view.majority());
    let short = up < usize::from(majority);
    short.then(|| LivenessProgress::Blocked(format!("{up} of {all} processes are up, and a majority is {majority}")))
}
