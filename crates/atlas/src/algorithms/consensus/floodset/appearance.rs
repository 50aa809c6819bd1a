//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::ProcessParts;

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

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        parts::declare(self, parts, options);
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

pub(super) fn next_input_variable(input: &Added<Option<u32>>) -> Vec<(&'static str, Value)> {
    input.iter().map(|input| ("next input", input.to_value())).collect()
}
