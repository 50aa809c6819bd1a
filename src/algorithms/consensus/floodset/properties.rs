//! What FloodSet promises.

use super::{FloodSet, initial_value};
use crate::sim::prelude::*;

/// The first decision, and the first that differs from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    first_decision: Option<(ProcessId, u32)>,
    differing_decision: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, value: u32) {
        let (_, first) = *self.first_decision.get_or_insert((process, value));
        if first != value {
            self.differing_decision.get_or_insert((process, value));
        }
    }
}

pub fn all() -> &'static [Property<FloodSet>] {
    const {
        &[
            Property::always("agreement", "No two processes decide different values.", agreement)
                .with_label("all decide the same")
                .with_evidence(agreement_evidence),
            Property::always("validity", "What is decided is the value of some process.", validity)
                .with_label("only a value that somebody had"),
            Property::eventually(
                "everybody decides",
                "Whoever does not crash decides after f + 1 rounds.",
                everybody_decides,
            )
            .with_label("everybody decides")
            .within(|view, _| (u64::from(view.options().failures) + 2) * view.options().round),
        ]
    }
}

type Global<'a> = GlobalState<'a, FloodSet>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (first, first_value) = view.ghost().first_decision?;
    let (other, value) = view.ghost().differing_decision?;
    let sentence = format!("{first} has decided {first_value}, and {other} decides {value}");
    Some(Violation { process: Some(other), variable: "decided", sentence })
}

fn validity(view: &Global<'_>) -> Option<Violation> {
    let (id, value) = view.ghost().first_decision?;
    let is_input = ProcessId::all(view.count()).any(|process| initial_value(process, view.options()) == value);
    (!is_input).then(|| {
        let sentence = format!("{id} decides {value}, which nobody had");
        Violation { process: Some(id), variable: "decided", sentence }
    })
}

fn everybody_decides(view: &Global<'_>) -> LivenessProgress {
    match view.live().find(|(_, process)| process.decided.is_none() && !process.values.is_empty()) {
        None => LivenessProgress::Reached,
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} has not decided")),
    }
}

fn agreement_evidence(view: &Global<'_>) -> Evidence {
    let (first, other) = (view.ghost().first_decision, view.ghost().differing_decision);
    Evidence::between(first.map(|(id, _)| id).zip(other.map(|(id, _)| id)))
}
