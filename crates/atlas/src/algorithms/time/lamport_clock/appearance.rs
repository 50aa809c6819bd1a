//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for LamportClock {
    const TAKEAWAY: &'static str =
        "A cause has a smaller number than its effect, but a smaller number need not be a cause.";
    const NEXT: &'static str = "vector-clock";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Lamport);

    fn role(&self) -> Role {
        match self.overruled {
            None => Role { name: "on its own count", style: RoleStyle::Plain },
            Some(_) => Role { name: "moved on by a message", style: RoleStyle::Informed },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'L', number: u32::try_from(self.clock).unwrap_or(u32::MAX) })
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::result("", self.clock))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary { notes: vec![("clock", self.clock.into())], ..ProcessSummary::default() };
        if let Some(overruled) = self.overruled {
            summary.notes.push(("instead of", overruled.into()));
        }
        summary
    }

    fn timestamp(&self) -> Option<Timestamp> {
        Some(Timestamp::Lamport(self.clock))
    }
}
