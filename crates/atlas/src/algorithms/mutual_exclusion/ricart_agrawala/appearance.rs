//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::mutual_exclusion::parts::{answers, lock_fill, waiter};
use crate::algorithms::mutual_exclusion::words::{CRITICAL_SECTION, REQUESTING, everyone_row, heard_from};
use crate::sim::{Claim, PartSymbol, ProcessParts};

impl Appearance for RicartAgrawala {
    const TAKEAWAY: &'static str =
        "Deferring a REPLY makes later requests wait, so each entry costs only 2(N − 1) messages.";
    const NEXT: &'static str = "maekawa";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Enter];
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .playground(PlaygroundSpec::new().in_turn().every(5))
        .columns(&[
            StateColumn::new("state"),
            StateColumn::new("stamp").shown_as("timestamp").note("(clock, ID)"),
            StateColumn::new("Replies").shown_as("replies").counts(&["REPLY"]),
            StateColumn::new("deferred").note("owed a REPLY"),
            StateColumn::new("clock"),
        ])
        .messages(&[
            MessageLabel::new("REQUEST", "{stamp}").phase(REQUESTING),
            MessageLabel::new("REPLY", "").phase(words::COLLECTING).reply(),
        ])
        .phases(&[&[REQUESTING, words::COLLECTING, CRITICAL_SECTION, words::REPLYING]])
        .meanings(&[
            ("state", "whether the process wants or holds the lock"),
            ("clock", "the Lamport clock"),
            ("stamp", "the request’s clock value and process ID"),
            ("awaiting", "processes whose REPLY is still missing"),
            ("deferred", "processes that get a REPLY when this one leaves"),
        ]);

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        if let (Some(mut fill), Some(stamp)) = (lock_fill(self.state), self.stamp) {
            fill.text = format!("{} (time {})", fill.text, stamp.clock);
            parts.fill(fill);
        }
        answers(parts, "replies", env, (self.state, &self.awaiting));
        for &requester in &self.deferred {
            parts.belief(requester, waiter(format!("defers {requester}")).symbol(PartSymbol::Pause), Claim::Unjudged);
        }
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
        let stamp = self.stamp.filter(|_| self.state != State::Released);
        everyone_row(self.state, env, "Replies")
            .cell("stamp", StateCell::or_none(stamp.map(|stamp| stamp.to_value())))
            .cell("Replies", stamp.map(|_| heard_from(env, &self.awaiting)))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let (State::Wanted | State::Held, Some(stamp)) = (self.state, self.stamp) {
            let total = process_count - 1;
            let have = total.saturating_sub(self.awaiting.len() as u16);
            summary.pips.push(QuorumProgress { label: "permissions".to_owned(), have, of: total, enough: total });
            summary.notes.push(("stamp", stamp.to_value()));
        } else {
            summary.notes.push(("clock", self.clock.to_value()));
        }
        if !self.deferred.is_empty() {
            summary.notes.push(("deferred", self.deferred.to_value()));
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        (*message == Message::Reply && self.awaiting.contains(&from)).then_some(0)
    }
}
