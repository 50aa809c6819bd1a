//! How the pictures and the inspector show a process.

use super::words::clock_text;
use super::*;
use crate::algorithms::time::parts::TURN_MICROS;
use crate::algorithms::time::words::signed_text;
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for Berkeley {
    const TAKEAWAY: &'static str = "Clocks can agree on their average even when no process knows the true time.";
    const NEXT: &'static str = "ntp-offset";
    const HAS_LEADER: bool = true;
    const CLOCK: Option<ClockKind> = Some(ClockKind::Physical);

    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .tiers(&[&["master"], &["client"]])
        .layout(NetworkLayout::Rows, &[])
        .playground(PlaygroundSpec::new().processes(4).manual().clocks(&[
            (0, 0),
            (40_000, 50),
            (-25_000, -50),
            (15_000, 20),
        ]))
        .plain_role("member")
        .columns(&[
            StateColumn::new("Clock").shown_as("clock").note("minutes:seconds"),
            StateColumn::new("ahead").shown_as("offset when polled").short("offset").note("measured by A"),
            StateColumn::new("adjusted").shown_as("adjustment").short("adjusted").note("last applied"),
        ])
        .messages(&[
            MessageLabel::new("POLL", "round {r}").phase(words::POLL),
            MessageLabel::new("TIME", "clock {C}").phase(words::POLL).reply(),
            MessageLabel::new("ADJUST", "by {δ} · to {avg}").phase(words::ADJUST),
        ])
        .phases(&[&[words::POLL, words::AVERAGE, words::ADJUST]])
        .meanings(&[
            ("r", "the round"),
            ("C", "the member’s clock when it replied"),
            ("δ", "how much to change the clock"),
            ("avg", "the average time when it was sent"),
            ("ahead", "each clock’s offset from the coordinator’s"),
            ("S", "the clocks in the average"),
            ("adjusted", "the last change to its clock"),
            ("polled", "when it sent the pending POLL"),
        ])
        .scenarios(&[ScenarioView::of(&["wild-clock"]).parameters(&[("tolerance", "γ")])]);

    fn state_row(&self, env: &LocalEnv, _: &Options) -> StateRow {
        let offset = |(&process, estimate): (&ProcessId, &Estimate)| {
            let is_outlier = self.polled_at.is_none() && !self.agreeing.contains(&process);
            let item = CellItem::new(signed_text(estimate.ahead)).note(if is_outlier { "outlier" } else { "" });
            (process, StateCell::Value(item.struck(is_outlier)))
        };
        let row = if self.is_master {
            StateRow::new("coordinator").about("ahead", self.estimates.iter().map(offset))
        } else {
            StateRow::new("member")
        };
        row.cell("Clock", StateCell::value(clock_text(env.clock)))
            .cell("adjusted", self.last_adjustment.map(|last| StateCell::value(signed_text(last.by))))
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        parts.clock(env.clock.0 as i64, TURN_MICROS, self.last_adjustment.map_or(0, |last| last.by));
        if self.is_master {
            let offset = |(process, estimate): (&ProcessId, &Estimate)| {
                let is_outlier = self.polled_at.is_none() && !self.agreeing.contains(process);
                let style = if is_outlier { PartStyle::Bad } else { PartStyle::Active };
                PartItem::new(signed_text(estimate.ahead)).under(process).style(style)
            };
            parts.cells("offsets it measured", self.estimates.iter().map(offset));
        } else {
            let last = self.last_adjustment.filter(|last| last.round == self.round);
            parts.cells("moved by", last.map(|last| PartItem::new(signed_text(last.by)).style(PartStyle::Good)));
        }
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        match *message {
            Message::Time { round, clock } => vec![("r", round.into()), ("C", Value::text(clock_text(clock)))],
            Message::Set { round, clock } => vec![("r", round.into()), ("avg", Value::text(clock_text(clock)))],
            Message::Adjust { round, by } => vec![("r", round.into()), ("δ", Value::text(signed_text(by)))],
            Message::Poll { .. } => sim::Message::fields(message),
        }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn role(&self) -> Role {
        match (self.is_master, self.last_adjustment) {
            (true, _) => Role { name: "master", style: RoleStyle::Leader },
            (false, Some(adjusted)) if adjusted.round == self.round => {
                Role { name: "adjusted client", style: RoleStyle::Informed }
            }
            (false, _) => Role { name: "client", style: RoleStyle::Plain },
        }
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.is_master && self.polled_at.is_some() {
            let have = self.estimates.len() as u16;
            summary.pips.push(QuorumProgress {
                label: "clocks read".to_owned(),
                have,
                of: process_count,
                enough: process_count,
            });
        } else if self.is_master && !self.agreeing.is_empty() {
            summary.notes.push(("mean of", Value::processes(&self.agreeing)));
        }
        if let Some(Adjustment { by, .. }) = self.last_adjustment {
            summary.notes.push(("adjusted", signed_duration_text(by)));
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let awaited = self.polled_at.is_some() && !self.estimates.contains_key(&from);
        (awaited && matches!(message, Message::Time { round, .. } if *round == self.round)).then_some(0)
    }
}

impl Variables for Berkeley {
    fn variables(&self) -> Vec<Variable> {
        let Self { is_master, round, polled_at, estimates, agreeing, last_adjustment: adjusted } = self;
        let adjusted = adjusted.map_or(Value::Nothing, |adjusted| signed_duration_text(adjusted.by));
        let mut variables = vec![Variable::volatile("round", *round), Variable::volatile("adjusted", adjusted)];
        if *is_master {
            let ahead = estimates.iter().map(|(process, estimate)| {
                Value::text(format!("{process} {} ± {}", signed_duration_text(estimate.ahead), Time(estimate.err)))
            });
            variables.push(Variable::volatile("polled", polled_at.map_or(Value::Nothing, Value::Time)));
            variables.push(Variable::volatile("ahead", Value::List(ahead.collect())));
            variables.push(Variable::volatile("S", Value::processes(agreeing)));
        }
        variables
    }
}
