//! How the pictures and the inspector show a general.

use super::*;
use crate::algorithms::replication::parts::SLATE;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for TwoGenerals {
    const TAKEAWAY: &'static str = "If any message can be lost, no number of acknowledgments can guarantee agreement.";
    const NEXT: &'static str = "paxos";
    const VIEW: ViewSpec = view::VIEW;

    fn role(&self) -> Role {
        let (name, style) = match (self.decision, self.plan) {
            (Some(Decision::Attack), _) => ("attacks", RoleStyle::Informed),
            (Some(Decision::Hold), _) => ("holds", RoleStyle::Retired),
            (None, Some(_)) => ("preparing", RoleStyle::Candidate),
            (None, None) => ("waiting", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        parts.fill(match (self.decision, self.plan) {
            (Some(Decision::Attack), _) => PartItem::new("attacks").color(1).symbol(PartSymbol::Up),
            (Some(Decision::Hold), _) => PartItem::new("stays in camp").color(SLATE).symbol(PartSymbol::Pause),
            (None, Some(_)) => PartItem::new("knows the plan").style(PartStyle::Active),
            (None, None) => PartItem::new("has no plan"),
        });

        // A general learns that its own message arrived only from the next one.
        let message = |index: usize| {
            let number = index as u32 + 1;
            let item = PartItem::new(if number == 1 { "plan" } else { "ACK" });
            let is_own = (number % 2 == 1) == self.is_proposer;
            let is_sent = if number == 1 { self.plan.is_some() } else { self.got.contains(&(number - 1)) };
            if self.got.contains(&number) {
                item.style(PartStyle::Good).under("received")
            } else if is_own && self.got.contains(&(number + 1)) {
                item.style(PartStyle::Good).under("arrived")
            } else if is_own && is_sent {
                item.style(PartStyle::Waiting).symbol(PartSymbol::Question).under("sent")
            } else {
                item.pending(true).under(if is_own { "not sent" } else { "missing" })
            }
        };
        let reached = self.got.iter().next_back().map_or(0, |last| *last) + 3;
        parts.log("handshake", options.length.min(reached) as usize, message);
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        let has_decided = |general: &Self, decision| general.decision == Some(decision);
        let attacks = all.process(process).is_some_and(|general| has_decided(general, Decision::Attack));
        if attacks && all.live().any(|(_, other)| has_decided(other, Decision::Hold)) {
            parts.fill(PartItem::new("attacks alone").style(PartStyle::Bad).symbol(PartSymbol::Up));
        }
    }

    fn state_row(&self, _: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self)
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(view::settings_note(settings))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if let Some(plan) = self.plan {
            let knowledge_depth = self.got.last().copied().unwrap_or(1);
            let depth = knowledge_depth as u16;
            summary.pips.push(QuorumProgress { label: "deep".to_owned(), have: depth, of: depth, enough: 0 });
            summary.notes.push(("knows", Value::text(knowledge_text(knowledge_depth))));
            summary.notes.push(("attack at", plan.into()));
        }
        summary.notes.extend(self.decision.map(|decision| ("decision", decision.label().into())));
        summary
    }
}

/// What a general knows who has message `number`, or who made the plan itself.
fn knowledge_text(number: u32) -> String {
    match number {
        0 | 1 => "the plan".to_owned(),
        2 => "B knows it".to_owned(),
        3 => "A knows B knows it".to_owned(),
        4 => "B knows A knows B knows it".to_owned(),
        _ => format!("… {number} deep"),
    }
}
