//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::mutual_exclusion::parts::{fill_with_token, flag_shared_lock, token_cell};
use crate::algorithms::mutual_exclusion::words::{
    AWAITING_TOKEN, CRITICAL_SECTION, KEEPING_TOKEN, PASSING_TOKEN, token_row,
};
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for TokenRingMutex {
    const TAKEAWAY: &'static str =
        "A circulating token gives mutual exclusion and fairness, but losing it halts the ring.";
    const NEXT: &'static str = "suzuki-kasami";
    const IN_RING: bool = true;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::OneWayRing, &[])
        .playground(PlaygroundSpec::new().in_turn().every(5))
        .columns(&[
            StateColumn::new("state"),
            StateColumn::new("token").shown_as("has token").short("token"),
            StateColumn::new("Timeout").shown_as("timeout").note("for the token").timer(&["token"]),
        ])
        .messages(&[MessageLabel::new("TOKEN", "")])
        .phases(&[&[AWAITING_TOKEN, CRITICAL_SECTION, PASSING_TOKEN], &[KEEPING_TOKEN]])
        .meanings(&[("state", "whether the process wants or holds the lock"), ("token", "whether it has the token")]);

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        fill_with_token(parts, self.state, self.token);
        let wait = self.wait.0.map(|(since, until)| {
            let item = PartItem::new(format!("{} ms", until.unwrap_or(env.clock).since(since) / MILLISECOND));
            if until.is_some() { item.under("waited") } else { item.under("so far").style(PartStyle::Waiting) }
        });
        parts.cells("", self.token.then(|| token_cell(self.state)).into_iter().chain(wait));
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        flag_shared_lock(all, process, parts, |it| it.state == State::Held);
    }

    fn role(&self) -> Role {
        let style = match self.state {
            State::Released => RoleStyle::Plain,
            State::Wanted => RoleStyle::Candidate,
            State::Held => RoleStyle::Holder,
        };
        Role { name: self.state.label(), style }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        token_row(self.state, self.token, "process").cell("token", StateCell::value(self.token.to_value()))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shape(view: &GlobalState<'_, Self>) -> Option<Shape> {
        let has_token = |process| view.process(process).is_some_and(|state| state.token);
        let label = |process| if has_token(process) { "token".to_owned() } else { String::new() };
        Some(Shape::Ring(RingShape::one_way(view.count(), label)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let notes = if self.token { vec![("token", "here".into())] } else { Vec::new() };
        ProcessSummary { notes, ..ProcessSummary::default() }
    }
}
