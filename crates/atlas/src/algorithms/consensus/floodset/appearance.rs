//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for FloodSet {
    const TAKEAWAY: &'static str = "If at most f processes crash, all know the same values after f + 1 rounds.";
    const NEXT: &'static str = "ben-or";

    fn role(&self) -> Role {
        let (name, style) = match self.decided {
            Some(_) => ("decided", RoleStyle::Informed),
            None if self.values.is_empty() => ("gone", RoleStyle::Retired),
            None => ("undecided", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        (self.round > 0).then_some(Badge { letter: 'R', number: self.round })
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let cells = self.values.iter().map(|value| HeldCell::new("", value)).collect();
        let (label, result) = self.decided.map_or(("", String::new()), |value| ("decides", value.to_string()));
        Some(Holdings { cells, label: label.to_owned(), result, settled: self.decided.is_some(), count: None })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell =
            |value: &u32| LogCell { text: value.to_string(), tint: *value, settled: self.decided == Some(*value) };
        let notes = self.decided.map(|value| ("decided", value.to_value())).into_iter().collect();
        ProcessSummary { cells: self.values.iter().map(cell).collect(), notes, ..ProcessSummary::default() }
    }
}
