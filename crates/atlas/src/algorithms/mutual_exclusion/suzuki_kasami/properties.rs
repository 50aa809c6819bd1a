//! What Suzuki and Kasami's algorithm promises.

use super::{Indication, State, SuzukiKasami};
use crate::algorithms::mutual_exclusion::mutex_client::{exclusion_violation, token_wait_progress};
use crate::sim::prelude::*;

/// What the observer remembers: who has asked and not entered since, and the first process that entered without asking.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    waiting: Map<ProcessId, ()>,
    entered_unasked: Option<ProcessId>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match indication {
            Indication::Ask => _ = self.waiting.insert(process, ()),
            Indication::Enter if self.waiting.remove(&process).is_none() => {
                self.entered_unasked = self.entered_unasked.or(Some(process));
            }
            Indication::Enter | Indication::Leave => {}
        }
    }
}

pub fn all() -> &'static [Property<SuzukiKasami>] {
    const {
        &[
            Property::always("mutual exclusion", "At most one process is in the critical section.", mutual_exclusion)
                .with_label("mutual exclusion")
                .with_evidence(|view| {
                    Evidence::find_conflict(view, |a, b| a.state == State::Held && b.state == State::Held)
                }),
            Property::always("one token", "At most one process has the token.", one_token)
                .with_label("there is only one token")
                .with_evidence(|view| Evidence::find_conflict(view, |a, b| a.token.is_some() && b.token.is_some())),
            Property::always(
                "nobody enters unasked",
                "A process enters the critical section only after requesting it.",
                nobody_enters_unasked,
            )
            .with_label("no process enters without a request"),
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

type Global<'a> = GlobalState<'a, SuzukiKasami>;

/// Longest wait for the critical section, in microseconds. A request is known everywhere after one delay, and a token
/// in transit takes another. Each other process may enter once first, with one delay to pass the token.
fn entry_bound(view: &Global<'_>, delay: u64) -> u64 {
    u64::from(view.count()) * (view.options().section + delay) + 2 * delay
}

fn mutual_exclusion(view: &Global<'_>) -> Option<Violation> {
    exclusion_violation(view, |process| process.state == State::Held)
}

/// Checks only the process that took the last step: no other can have received a token.
fn one_token(view: &Global<'_>) -> Option<Violation> {
    let (id, _) = view.touched().filter(|(_, process)| process.token.is_some())?;
    let (other, _) = view.live().find(|(other, process)| *other != id && process.token.is_some())?;
    Some(Violation { process: Some(id), variable: "LN", sentence: format!("{id} and {other} both have a token") })
}

fn nobody_enters_unasked(view: &Global<'_>) -> Option<Violation> {
    let id = view.ghost().entered_unasked?;
    let sentence = format!("{id} entered the critical section without requesting it");
    Some(Violation { process: Some(id), variable: "state", sentence })
}

fn every_request_enters(view: &Global<'_>) -> LivenessProgress {
    token_wait_progress(view, |process| process.state == State::Wanted)
}
