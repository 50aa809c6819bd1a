//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for ChandyMisraHaas {
    const TAKEAWAY: &'static str = "A probe that comes back to where it began shows that processes wait in a circle.";
    const NEXT: &'static str = "two-phase-commit";

    fn role(&self) -> Role {
        let (name, style) = match (self.deadlocked, self.waits_for.is_empty()) {
            (true, _) => ("deadlocked", RoleStyle::Retired),
            (false, false) => ("waiting", RoleStyle::Candidate),
            (false, true) => ("running", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let names: Vec<String> = self.waits_for.iter().map(ToString::to_string).collect();
        Some(match (self.deadlocked, names.is_empty()) {
            (true, _) => Holdings::settled("waits in a circle"),
            (false, true) => Holdings::state("waits for nobody"),
            (false, false) => Holdings::result("waits for", names.join(", ")),
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if !self.waits_for.is_empty() {
            summary.notes.push(("waits for", self.waits_for.to_value()));
        }
        if !self.owes.is_empty() {
            summary.notes.push(("owes", self.owes.to_value()));
        }
        summary
    }
}

pub(super) fn per_process_value(numbers: &Map<ProcessId, u32>) -> Value {
    Value::List(numbers.iter().map(|(process, number)| Value::text(format!("{process}: {number}"))).collect())
}
