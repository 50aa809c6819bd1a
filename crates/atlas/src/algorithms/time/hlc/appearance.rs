//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::time::parts::timestamps;
use crate::algorithms::time::signed_duration_text;
use crate::algorithms::time::words::{EVENT_PHASES, SEND};
use crate::sim::{NetworkLayout, PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for HybridClock {
    const TAKEAWAY: &'static str = "Hybrid timestamps respect causality and still stay close to physical time.";
    const NEXT: &'static str = "spanner-commit-wait";
    const CLOCK: Option<ClockKind> = Some(ClockKind::Hybrid);

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        // The skew exceeds a message delay, so the counter rises, and ε leaves room for a jump of 100 ms.
        .playground(
            PlaygroundSpec::new()
                .parameters(&[("max-offset", 150)])
                .requests(&["send to A", "send to A", "local event"])
                .every(2)
                .clocks(&[(0, 0), (30_000, 0), (-15_000, 0)]),
        )
        .columns(&[
            StateColumn::new("pt").shown_as("physical clock").short("clock").note("at last event"),
            StateColumn::new("l").shown_as("time part").short("time").note("highest time seen"),
            StateColumn::new("c").shown_as("counter"),
            StateColumn::new("Lead").shown_as("gap").note("time − clock"),
        ])
        .messages(&[MessageLabel::new("MESSAGE", "({l}, {c})").phase(SEND)])
        .phases(EVENT_PHASES)
        .parameters(&[("max-offset", "ε")])
        .meanings(&[
            ("pt", "the physical clock at the last event"),
            ("l", "the highest physical time seen"),
            ("c", "orders events with the same l"),
            ("sent", "how many messages it has sent"),
            ("number", "the sender’s message count"),
        ]);

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let lead = self.pt.map(|pt| signed_duration_text(self.stamp.l.0.cast_signed() - pt.0.cast_signed()));
        StateRow::new("process").cell("pt", self.pt.map(StateCell::value)).cell("Lead", lead.map(StateCell::value))
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(format!("Correct clocks differ by at most {}.", Time(settings.micros("max-offset"))))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        parts.gauge("physical clock", PartItem::new(format!("{} ms", env.clock.0 / MILLISECOND)), (0, 0), None);
        if env.clock < self.stamp.l {
            parts.fill(PartItem::new("ahead of its clock").style(PartStyle::Active).symbol(PartSymbol::Up));
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        timestamps(parts, all.ghost(), process);
    }

    /// The role says whether l runs ahead of the physical clock.
    fn role(&self) -> Role {
        match self.pt {
            Some(pt) if pt < self.stamp.l => Role { name: "ahead of its clock", style: RoleStyle::Informed },
            Some(_) | None => Role { name: "on its clock", style: RoleStyle::Plain },
        }
    }

    fn badge(&self) -> Option<Badge> {
        Some(Badge { letter: 'c', number: self.stamp.c })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let notes = match self.pt {
            None => vec![("l", Value::Time(self.stamp.l))],
            Some(pt) => vec![("pt", Value::Time(pt)), ("l", Value::Time(self.stamp.l)), ("c", self.stamp.c.into())],
        };
        ProcessSummary { notes, ..ProcessSummary::default() }
    }

    fn timestamp(&self) -> Option<Timestamp> {
        Some(Timestamp::Hybrid(HybridTimestamp { latest: self.stamp.l.0, count: self.stamp.c }))
    }
}

impl Variables for HybridClock {
    fn variables(&self) -> Vec<Variable> {
        let Self { stamp: Stamp { l, c }, pt, sent, others: _ } = self;
        vec![
            Variable::volatile("pt", pt.map_or(Value::Nothing, Value::Time)),
            Variable::durable("l", Value::Time(*l)),
            Variable::durable("c", *c),
            Variable::durable("sent", *sent),
        ]
    }
}
