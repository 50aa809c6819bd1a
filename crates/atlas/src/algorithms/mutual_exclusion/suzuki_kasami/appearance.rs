//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::mutual_exclusion::parts::{fill_with_token, flag_shared_lock, token_cell};
use crate::algorithms::mutual_exclusion::words::{
    AWAITING_TOKEN, CRITICAL_SECTION, KEEPING_TOKEN, PASSING_TOKEN, REQUESTING, token_row,
};
use crate::sim::{NetworkLayout, PartItem, PartStyle, ProcessParts};

impl Appearance for SuzukiKasami {
    const TAKEAWAY: &'static str = "An entry costs N messages, or none at all if the process already has the token.";
    const NEXT: &'static str = "raymond";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .playground(PlaygroundSpec::new().in_turn().every(5))
        .columns(&[
            StateColumn::new("RN").shown_as("requested (RN)").short("RN").slots(),
            StateColumn::new("LN").shown_as("served (LN)").short("LN").note("on the token").slots(),
            StateColumn::new("Q").shown_as("queue").note("on the token").queue(),
            StateColumn::new("state"),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "number {n}").phase(REQUESTING),
            MessageLabel::new("TOKEN", "queue {Q} · served {LN}").phase(PASSING_TOKEN),
        ])
        .phases(&[&[REQUESTING, AWAITING_TOKEN, CRITICAL_SECTION, PASSING_TOKEN], &[KEEPING_TOKEN]])
        .meanings(&[
            ("n", "the request’s sequence number"),
            ("RN", "the highest request number from each process"),
            ("LN", "each process’s last served request"),
            ("Q", "the processes that get the token next"),
        ]);

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        flag_shared_lock(all, process, parts, |it| it.state == State::Held);
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        fill_with_token(parts, self.state, self.token.is_some());
        parts.place(0);

        // Only the token holder can tell which requests have been served.
        let request = |(process, number): (ProcessId, &u32)| {
            let item = PartItem::new(format!("{process} #{number}"));
            let item = match self.token.as_ref().and_then(|token| token.last_served.get(process.index())) {
                Some(served) if number <= served => item.under("served"),
                Some(_) if process == env.me => item.under("its turn"),
                Some(_) => item.under("waiting").style(PartStyle::Waiting),
                None => item.under("request"),
            };
            (*number > 0).then_some(item)
        };
        let requests = ProcessId::all(env.process_count).zip(self.request_numbers.iter()).filter_map(request);
        let token = self.token.as_ref().map(|token| match token.queue.first() {
            Some(next) => token_cell(self.state).under(format!("{next} is next")),
            None => token_cell(self.state),
        });
        parts.cells("", requests.chain(token));

        // An entry takes either no messages, or a REQUEST to every other process and one TOKEN.
        let Entries { count, free } = *self.entries;
        parts.log("messages for each entry", count, |index| {
            let is_free = free.unbounded_shr((count - 1 - index) as u32) & 1 == 1;
            PartItem::new(if is_free { 0 } else { env.process_count }).under(format!("entry {}", index + 1))
        });
    }

    fn role(&self) -> Role {
        let (name, style) = match (self.state, &self.token) {
            (State::Released, None) => ("released", RoleStyle::Plain),
            (State::Released, Some(_)) => ("token", RoleStyle::Informed),
            (State::Wanted, _) => ("wanted", RoleStyle::Candidate),
            (State::Held, _) => ("held", RoleStyle::Holder),
        };
        Role { name, style }
    }

    fn state_row(&self, _: &LocalEnv, _: &Options) -> StateRow {
        let row = token_row(self.state, self.token.is_some(), "process");
        if self.token.is_some() { row } else { row.cell("LN", None).cell("Q", None) }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        summary.notes.push(("RN", self.request_numbers.to_value()));
        if let Some(token) = &self.token {
            summary.notes.push(("LN", token.last_served.to_value()));
            let cell = |process: &ProcessId| LogCell { text: process.to_string(), tint: 0, settled: true };
            summary.cells = token.queue.iter().map(cell).collect();
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.token.as_ref().map_or(0, |token| token.queue.len() as u32)]
    }
}

impl Variables for SuzukiKasami {
    fn variables(&self) -> Vec<Variable> {
        let token = self.token.as_ref();
        vec![
            Variable::volatile("state", self.role().name),
            Variable::volatile("RN", self.request_numbers.to_value()),
            Variable::volatile("LN", token.map(|token| &token.last_served).to_value()),
            Variable::volatile("Q", token.map(|token| &token.queue).to_value()),
        ]
    }
}
