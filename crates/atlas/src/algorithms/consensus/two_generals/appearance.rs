//! How the pictures and the inspector show a general.

use super::*;
use crate::sim::ProcessParts;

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
        parts::declare(self, parts, options);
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
