//! What FloodSet promises.

use super::{FloodSet, input};
use crate::sim::prelude::*;

/// The first decision, and the first that is another one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    first: Option<(ProcessId, u32)>,
    other: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, value: u32) {
        let (_, first) = *self.first.get_or_insert((process, value));
        if first != value {
            self.other.get_or_insert((process, value));
        }
    }
}

pub fn all() -> &'static [Property<FloodSet>] {
    const {
        &[
            Property::always("agreement", "No two processes decide different values.", agreement)
                .with_label("all decide the same")
                .with_evidence(two_decisions),
            Property::always("validity", "What is decided is the value of some process.", validity)
                .with_label("only a value that somebody had"),
            Property::eventually("everybody decides", "Whoever does not crash decides after f + 1 rounds.", decides)
                .with_label("everybody decides")
                .within(|view, _| (u64::from(view.options().failures) + 2) * view.options().round),
        ]
    }
}

type Global<'a> = GlobalState<'a, FloodSet>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (first, before) = view.ghost().first?;
    let (other, value) = view.ghost().other?;
    let sentence = format!("{first} has decided {before}, and {other} decides {value}");
    Some(Violation { process: Some(other), variable: "decided", sentence })
}

fn validity(view: &Global<'_>) -> Option<Violation> {
    let (id, value) = view.ghost().first?;
    let is_input = ProcessId::all(view.count()).any(|process| input(process, view.options()) == value);
    (!is_input).then(|| {
        let sentence = format!("{id} decides {value}, which nobody had");
        Violation { process: Some(id), variable: "decided", sentence }
    })
}

fn decides(view: &Global<'_>) -> LivenessProgress {
    match view.live().find(|(_, process)| process.decided.is_none() && !process.values.is_empty()) {
        None => LivenessProgress::Reached,
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} has not decided")),
    }
}

fn two_decisions(view: &Global<'_>) -> Evidence {
    let (first, other) = (view.ghost().first, view.ghost().other);
    Evidence::between(first.map(|(id, _)| id).zip(other.map(|(id, _)| id)))
}
