//! What FloodSet promises.

use super::{FloodSet, initial_value};
use crate::algorithms::consensus::properties::AgreementMonitor;
use crate::sim::prelude::*;

/// What the observer remembers, also of processes that have crashed since.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// The repetition that changed last, which the safety properties are about.
    current: Repetition,
    /// The other repetitions in which a process may still decide.
    others: Vec<Repetition>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Repetition {
    decisions: AgreementMonitor,
    number: u32,
    /// The inputs that have replaced those in the settings.
    inputs: Map<ProcessId, u32>,
}

impl Ghost {
    pub(super) fn observe(&mut self, repetition: u32, process: ProcessId, value: u32) {
        self.switch_to(repetition).decisions.observe(process, value);
    }

    fn switch_to(&mut self, number: u32) -> &mut Repetition {
        if self.current.number != number {
            let next = match self.others.iter().position(|other| other.number == number) {
                Some(index) => self.others.remove(index),
                None => Repetition { number, ..Repetition::default() },
            };
            self.others.push(std::mem::replace(&mut self.current, next));
        }
        &mut self.current
    }
}

/// The observer's new state, if a process has just started over or taken a new input.
pub(super) fn with_new_input(view: &Global<'_>) -> Option<Ghost> {
    let (id, process) = view.touched()?;
    if view.options().repeat == 0 || !process.is_before_rounds() || process.values.is_empty() {
        return None;
    }
    let mut ghost = view.ghost().clone();
    let repetition = ghost.switch_to(process.repetition);
    if let Some(input) = process.next_input {
        repetition.inputs.insert(id, input);
    }
    let participants = view.live().filter(|(_, process)| !process.values.is_empty());
    let oldest = participants.map(|(_, process)| process.repetition).min()?;
    ghost.others.retain(|other| other.number >= oldest);
    Some(ghost)
}

pub fn all() -> &'static [Property<FloodSet>] {
    const {
        &[
            Property::always("agreement", "No two processes decide different values.", |view: &Global<'_>| {
                view.ghost().current.decisions.violation()
            })
            .with_label("all processes decide the same value")
            .with_evidence(|view| view.ghost().current.decisions.evidence()),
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
    let Repetition { decisions, inputs, .. } = &view.ghost().current;
    let (id, value) = decisions.first_decision?;
    let input = |process| inputs.get(&process).copied().unwrap_or(initial_value(process, view.options()));
    let is_input = ProcessId::all(view.count()).any(|process| input(process) == value);
    (!is_input).then(|| {
        let sentence = format!("{id} decided {value}, which wasn’t any process’s input");
        Violation { process: Some(id), variable: "decided", sentence }
    })
}

/// Later repetitions run on the same timers as the first, and one of them is nearly always under way.
fn everybody_decides(view: &Global<'_>) -> LivenessProgress {
    match view
        .live()
        .find(|(_, process)| process.repetition == 0 && process.decided.is_none() && !process.values.is_empty())
    {
        None => LivenessProgress::Reached,
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} has not decided")),
    }
}
