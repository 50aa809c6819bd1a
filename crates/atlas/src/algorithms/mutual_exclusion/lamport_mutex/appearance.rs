//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::mutual_exclusion::parts::{answers, flag_shared_lock, lock_fill};
use crate::algorithms::mutual_exclusion::words::{CRITICAL_SECTION, RELEASING, REQUESTING, everyone_row, heard_from};
use crate::sim::{NetworkLayout, PartItem, PartSymbol, ProcessParts};

impl Appearance for LamportMutex {
    const TAKEAWAY: &'static str =
        "Lamport timestamps put all requests in one total order, so no lock server is needed.";
    const NEXT: &'static str = "ricart-agrawala";
    const CHARTED: &'static [&'static str] = &["queue"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .playground(PlaygroundSpec::new().in_turn().every(5))
        .columns(&[
            StateColumn::new("queue").shown_as("request queue").short("queue").note("by (clock, ID)").queue(),
            StateColumn::new("Heard from").shown_as("heard from").note("higher clock").counts(&["ACK"]),
            StateColumn::new("state"),
            StateColumn::new("clock"),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "{stamp}").phase(REQUESTING),
            MessageLabel::new("ACK", "{stamp}").phase(words::COLLECTING).reply(),
            MessageLabel::new("RELEASE", "sent at {stamp}").phase(RELEASING),
        ])
        .phases(&[&[REQUESTING, words::COLLECTING, CRITICAL_SECTION, RELEASING]])
        .meanings(&[
            ("state", "whether the process wants or holds the lock"),
            ("clock", "the Lamport clock"),
            ("stamp", "a timestamp: clock value and process ID"),
            ("queue", "the pending requests, in timestamp order"),
            ("awaiting", "processes that haven’t sent a later timestamp"),
        ]);

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        parts.fill(lock_fill(self.state).map_or_else(|| PartItem::new("not asking"), |fill| fill.color_of(env.me)));
        if self.state == State::Held {
            parts.outline(PartItem::new("critical section").color_of(env.me), [env.me]);
        }
        let request = |stamp: &LamportTimestamp| {
            let item = PartItem::new(format!("({}, {})", stamp.clock, stamp.process)).color_of(stamp.process);
            if self.queue.first() == Some(stamp) { item.symbol(PartSymbol::Flag) } else { item }
        };
        parts.cells("request queue", self.queue.iter().map(request));
        answers(parts, "heard from", env, (self.state, &self.awaiting));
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

    fn state_row(&self, env: &LocalEnv, _: &Options) -> StateRow {
        let heard = (self.state != State::Released).then(|| heard_from(env, &self.awaiting));
        everyone_row(self.state, env, "Heard from").cell("Heard from", heard)
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.state == State::Wanted {
            let total = process_count - 1;
            let have = total.saturating_sub(self.awaiting.len() as u16);
            summary.pips.push(QuorumProgress { label: "later messages".to_owned(), have, of: total, enough: total });
        }
        summary.notes.push(("clock", self.clock.to_value()));
        let cell = |request: &LamportTimestamp| LogCell {
            text: format!("{}{}", request.clock, request.process),
            tint: 0,
            settled: true,
        };
        summary.cells = self.queue.iter().map(cell).collect();
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.queue.len() as u32]
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let (Message::Request(their_stamp) | Message::Ack(their_stamp) | Message::Release(their_stamp)) = message;
        let is_later = self.stamp.is_some_and(|mine| their_stamp.clock > mine.clock);
        (self.state == State::Wanted && is_later && self.awaiting.contains(&from)).then_some(0)
    }
}
