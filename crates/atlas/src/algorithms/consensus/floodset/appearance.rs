//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::parts::value_color;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for FloodSet {
    const TAKEAWAY: &'static str =
        "With at most f crashes, every live process knows the same values after f + 1 rounds.";
    const NEXT: &'static str = "ben-or";
    const VIEW: ViewSpec = view::VIEW;

    fn role(&self) -> Role {
        let (name, style) = match self.decided {
            Some(_) => ("decided", RoleStyle::Informed),
            None if self.values.is_empty() => ("gone", RoleStyle::Retired),
            None => ("undecided", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts.place(0);
        let smallest = self.values.iter().next().copied();
        let rounds = options.failures + u32::from(!options.one_round_less);
        match (self.decided, smallest) {
            (Some(value), _) => {
                parts.fill(
                    PartItem::new(format!("decided {value}")).color(value_color(value)).symbol(PartSymbol::Check),
                );
            }
            (None, Some(value)) if self.round > 0 => {
                parts.fill(PartItem::new(format!("round {} of {rounds}", self.round)).color(value_color(value)));
            }
            _ => {}
        }

        // Every input has its own place, so that a value that hasn't arrived leaves a hole.
        let mut inputs: Set<u32> = ProcessId::all(env.process_count).map(|it| initial_value(it, options)).collect();
        if self.repetition > 0 {
            inputs = Set::new();
        }
        inputs.extend(self.values.iter().copied());
        let item = |value: &u32| {
            if !self.values.contains(value) {
                PartItem::new("").style(PartStyle::Faint).pending(true)
            } else if Some(*value) == smallest {
                PartItem::new(value).color(value_color(*value))
            } else {
                PartItem::new(value)
            }
        };
        parts.cells("knows", inputs.iter().map(item));
    }

    fn state_row(&self, _: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(view::settings_note(settings))
    }

    fn badge(&self) -> Option<Badge> {
        (self.round > 0).then_some(Badge { letter: 'R', number: self.round })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |value: &u32| LogCell { text: value.to_string(), tint: *value, settled: self.decided == Some(*value) };
        let notes = self.decided.map(|value| ("decided", value.to_value())).into_iter().collect();
        ProcessSummary { cells: self.values.iter().map(cell).collect(), notes, ..ProcessSummary::default() }
    }
}

pub(super) fn next_input_variable(input: &Option<u32>) -> Vec<(&'static str, Value)> {
    input.iter().map(|input| ("next input", input.to_value())).collect()
}
