//! How the pictures and the inspector show a general.

use super::*;
use crate::sim::{ProcessParts, StatePicture};

impl Appearance for General {
    const TAKEAWAY: &'static str = "With oral messages, it takes 3m + 1 generals to tolerate m traitors.";
    const NEXT: &'static str = "pbft";
    const VIEW: ViewSpec = view::VIEW;

    fn role(&self) -> Role {
        match (self.decision, self.me) {
            (Some(Order::Attack), _) => Role { name: "attacks", style: RoleStyle::Informed },
            (Some(Order::Retreat), _) => Role { name: "retreats", style: RoleStyle::Retired },
            (None, COMMANDER) => Role { name: "commander", style: RoleStyle::Coordinator },
            (None, _) => Role { name: "lieutenant", style: RoleStyle::Plain },
        }
    }

    fn state_picture(view: &GlobalState<'_, Self>) -> Option<StatePicture> {
        Some(super::picture::draw(view))
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
        parts::declare(self, parts, env, options);
    }

    fn state_row(&self, _: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self)
    }

    /// An order that comes straight from the commander hasn't passed through anyone.
    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let is_direct = message.path == [COMMANDER];
        crate::sim::Message::fields(message).into_iter().filter(|(name, _)| !(is_direct && *name == "path")).collect()
    }

    fn settings_note(settings: &PlanSettings<'_>) -> Option<String> {
        Some(view::settings_note(settings))
    }

    fn badge(&self) -> Option<Badge> {
        (self.round > 0 && self.decision.is_none()).then_some(Badge { letter: 'r', number: u32::from(self.round) })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if self.me != COMMANDER {
            let votes = self.votes();
            let have = votes.iter().filter(|(_, vote)| *vote == Order::Attack).count() as u16;
            let lieutenant_count = self.general_count - 1;
            summary.pips.push(QuorumProgress {
                label: "attack".to_owned(),
                have,
                of: lieutenant_count,
                enough: lieutenant_count / 2 + 1,
            });
            let cell = |(general, vote): (ProcessId, Order)| {
                let tint = if vote == Order::Attack { 3 } else { 2 };
                LogCell { text: format!("{general} {}", vote.short_label()), tint, settled: self.decision.is_some() }
            };
            summary.cells = votes.into_iter().map(cell).collect();
        }
        if let Some(order) = self.decision {
            summary.notes.push(("decides", order.label().into()));
        }
        summary
    }
}

impl General {
    /// Votes from the orders that have arrived. Silence is left out, so that an order on its way is not shown as
    /// "retreat".
    pub(super) fn votes(&self) -> Vec<(ProcessId, Order)> {
        let depth = self.orders.keys().map(Vec::len).max().unwrap_or(1);
        let votes = self.votes_under(&vec![COMMANDER], depth, true);
        votes.iter().filter_map(|(who, vote)| Some((*who, (*vote)?))).collect()
    }
}

pub(super) fn orders_value(orders: &Map<Path, Order>) -> Value {
    orders
        .iter()
        .map(|(path, order)| format!("{}: {}", path_name(path), order.label()))
        .collect::<Vec<String>>()
        .to_value()
}
