//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::time::words::{EVENT_PHASES, SEND};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for VectorClocks {
    const TAKEAWAY: &'static str =
        "Comparing two vector timestamps tells you whether the events are ordered or concurrent.";
    const NEXT: &'static str = "causal-broadcast";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Vector);

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().requests(&["send to A", "send to A", "local event"]).every(2))
        .columns(&[StateColumn::new("V").shown_as("vector clock").short("V").slots()])
        .messages(&[MessageLabel::new("MESSAGE", "{vt}").phase(SEND)])
        .phases(EVENT_PHASES)
        .meanings(&[
            ("V", "how many events of each process it knows about"),
            ("vt", "the vector timestamp of the send event"),
            ("sent", "how many messages it has sent"),
            ("news of", "the entries that the last message raised"),
            ("number", "the sender’s message count"),
        ]);

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        StateRow::new("process").cell("V", StateCell::slots(self.vector.0.0.iter()))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        let entry = |(process, count): (ProcessId, &u32)| {
            let item = PartItem::new(count).under(process);
            let item = if self.raised_entries.contains(&process) { item.symbol(PartSymbol::Up) } else { item };
            if *count == 0 { item.style(PartStyle::Faint) } else { item.color_of(process) }
        };
        parts.cells("events it knows", ProcessId::all(env.process_count).zip(self.vector.0.0.iter()).map(entry));
        parts.fill(PartItem::new("").color_of(env.me));
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        // Each process compares its last event with the latest one of the run.
        let history = all.ghost();
        let (Some(own), Some(latest)) = (history.event_at(process, history.count_at(process)), history.latest()) else {
            return;
        };
        let (text, symbol) = if latest.process == process {
            ("latest event".to_owned(), PartSymbol::Flag)
        } else if own.stamp.happened_before(latest.stamp) {
            (format!("before {}", latest.process), PartSymbol::Check)
        } else {
            (format!("concurrent with {}", latest.process), PartSymbol::Question)
        };
        parts.fill(PartItem::new(text).color_of(process).symbol(symbol));
    }

    fn role(&self) -> Role {
        if self.raised_entries.is_empty() {
            Role { name: "nothing new", style: RoleStyle::Plain }
        } else {
            Role { name: "has news", style: RoleStyle::Informed }
        }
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
