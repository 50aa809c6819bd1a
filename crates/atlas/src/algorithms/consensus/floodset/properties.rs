//! What FloodSet promises.

use super::{FloodSet, initial_value};
use crate::algorithms::consensus::properties::AgreementMonitor;
use crate::sim::prelude::*;

pub type Ghost = AgreementMonitor;

pub fn all() -> &'static [Property<FloodSet>] {
    const {
        &[
            Property::always("agreement", "No two processes decide different values.", |view: &Global<'_>| {
                view.ghost().violation()
            })
            .with_label("all processes decide the same value")
            .with_evidence(|view| view.ghost().evidence()),
            Property::always("validity", "The decided value is the input of some process.", validity)
                .with_label("the decision is some process’s input")
                .under(Synchrony::Asynchronous, FailureModel::CrashStop),
            Property::eventually(
                "everybody decides",
                "Every process that doesn’t crash decides after f + 1 rounds.",
                everybody_decides,
            )
            .with_label("every live process decides")
            .within(|view, _| (u64::from(view.options().failures) + 2) * view.options().round),
        ]
    }
}

type Global<'a> = GlobalState<'a, FloodSet>;

fn validity(view: &Global<'_>) -> Option<Violation> {
    let (id, value) = view.ghost().first_decision?;
    let is_input = ProcessId::all(view.count()).any(|process| initial_value(process, view.options()) == value);
    (!is_input).then(|| {
        let sentence = format!("{id} decided {value}, which wasn’t any process’s input");
        Violation { process: Some(id), variable: "decided", sentence }
    })
}

fn everybody_decides(view: &Global<'_>) -> LivenessProgress {
    match view.live().find(|(_, process)| process.decided.is_none() && !process.values.is_empty()) {
        None => LivenessProgress::Reached,
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} has not decided")),
    }
}
