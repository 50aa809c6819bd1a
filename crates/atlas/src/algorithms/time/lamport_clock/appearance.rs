//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::time::parts::timestamps;
use crate::algorithms::time::words::{EVENT_PHASES, SEND};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for LamportClock {
    const TAKEAWAY: &'static str =
        "Causes always have lower timestamps, but a lower timestamp doesn’t imply causality.";
    const NEXT: &'static str = "vector-clock";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Lamport);

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().requests(&["send to A", "send to A", "local event"]).every(2))
        .columns(&[StateColumn::new("L").shown_as("clock").note("last timestamp")])
        .messages(&[MessageLabel::new("MESSAGE", "clock {ts}").phase(SEND)])
        .phases(EVENT_PHASES)
        .unsaved(&[("volatile-clock", "L")])
        .meanings(&[
            ("L", "the logical clock"),
            ("ts", "the timestamp of the send event"),
            ("sent", "how many messages it has sent"),
            ("overruled", "what the clock would be without the last message"),
            ("number", "the sender’s message count"),
        ]);

    fn state_row(&self, _: &LocalEnv, options: &Options) -> StateRow {
        let source = match self.overruled {
            None => String::new(),
            Some(_) if options.no_plus_one => "copied".to_owned(),
            Some(_) => format!("= {} + 1", self.clock.saturating_sub(1)),
        };
        StateRow::new("process").cell("L", StateCell::noted(self.clock, source))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        if self.overruled.is_some() {
            parts.fill(PartItem::new("jumped ahead").style(PartStyle::Active).symbol(PartSymbol::Up));
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        // All bars have the same scale, so a clock that is behind has a shorter one.
        let highest = all.live().map(|(_, other)| other.clock).max().unwrap_or(0);
        let clock = all.process(process).map_or(0, |own| own.clock);
        parts.gauge("clock", PartItem::new(clock), (clock as i64, highest.max(1) as i64), None);
        timestamps(parts, all.ghost(), process);
    }

    fn role(&self) -> Role {
        match self.overruled {
            None => Role { name: "on its own count", style: RoleStyle::Plain },
            Some(_) => Role { name: "moved on by a message", style: RoleStyle::Informed },
        }
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'L', number: u32::try_from(self.clock).unwrap_or(u32::MAX) })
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
