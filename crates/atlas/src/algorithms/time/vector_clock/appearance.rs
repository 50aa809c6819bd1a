//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for VectorClocks {
    const TAKEAWAY: &'static str = "Two vectors show whether one event could have led to the other, or neither could.";
    const NEXT: &'static str = "causal-broadcast";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Vector);

    fn role(&self) -> Role {
        if self.raised_entries.is_empty() {
            Role { name: "nothing new", style: RoleStyle::Plain }
        } else {
            Role { name: "has news", style: RoleStyle::Informed }
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// One column for each entry. Those that the last message raised are tinted.
    fn summary(&self, process_count: u16) -> ProcessSummary {
        let entry = |(process, &number)| VectorEntry { number, news: self.raised_entries.contains(&process) };
        let vector = ProcessId::all(process_count).zip(self.vector.0.0.iter()).map(entry).collect();
        ProcessSummary { vector, ..ProcessSummary::default() }
    }

    fn timestamp(&self) -> Option<Timestamp> {
        Some(Timestamp::Vector(self.vector.0.clone()))
    }
}
