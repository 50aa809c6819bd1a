//! How the pictures and the inspector show a general.

use super::*;

impl Appearance for General {
    const TAKEAWAY: &'static str = "It takes four generals to bear one liar: among three, nobody can tell who lies.";
    const NEXT: &'static str = "pbft";

    fn role(&self) -> Role {
        match (self.decision, self.me) {
            (Some(Order::Attack), _) => Role { name: "attacks", style: RoleStyle::Informed },
            (Some(Order::Retreat), _) => Role { name: "retreats", style: RoleStyle::Retired },
            (None, COMMANDER) => Role { name: "commander", style: RoleStyle::Coordinator },
            (None, _) => Role { name: "lieutenant", style: RoleStyle::Plain },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn badge(&self) -> Option<Badge> {
        (self.round > 0 && self.decision.is_none()).then_some(Badge { letter: 'r', number: u32::from(self.round) })
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        let who: Vec<ProcessId> =
            self.votes().into_iter().filter(|(_, vote)| *vote == Order::Attack).map(|(who, _)| who).collect();
        let lieutenant_count = self.general_count - 1;
        let attack_count = (self.me != COMMANDER)
            .then(|| HeldCount::new("say attack", &who, (lieutenant_count / 2 + 1, lieutenant_count)));
        Some(match self.decision {
            Some(Order::Attack) => Holdings::settled("attacks").with_count(attack_count),
            Some(Order::Retreat) => Holdings::settled("retreats").with_count(attack_count),
            None => Holdings::default().with_count(attack_count),
        })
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
    fn votes(&self) -> Vec<(ProcessId, Order)> {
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
