//! How the pictures and the inspector show a process.

use super::*;
use crate::algorithms::replication::parts::{entry_item, value_color};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

impl Appearance for Zab {
    const TAKEAWAY: &'static str =
        "Each new leader synchronizes a quorum with its history before it proposes anything new.";
    const VIEW: ViewSpec = view::VIEW;
    const NEXT: &'static str = "viewstamped-replication";
    const HAS_LEADER: bool = true;
    const CHARTED: &'static [&'static str] = &["delivered"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver];

    fn role(&self) -> Role {
        let (name, style) = match self.phase {
            Phase::Looking => ("looking", RoleStyle::Candidate),
            Phase::Following { synced: false, .. } => ("following", RoleStyle::Plain),
            Phase::Following { synced: true, .. } => ("in step", RoleStyle::Informed),
            Phase::Discovering { .. } => ("discovering", RoleStyle::Candidate),
            Phase::Leading { established: false, .. } => ("leading", RoleStyle::Coordinator),
            Phase::Leading { established: true, .. } => ("leader", RoleStyle::Leader),
        };
        Role { name, style }
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts.place(0);
        let epoch = self.stable.current_epoch;
        parts.fill(match self.phase {
            Phase::Looking => PartItem::new("looking").symbol(PartSymbol::Question),
            Phase::Following { synced: false, .. } => PartItem::new("not synced"),
            Phase::Following { synced: true, .. } => PartItem::new("follower").color(value_color(epoch)),
            Phase::Discovering { .. } => {
                PartItem::new("discovering").style(PartStyle::Waiting).symbol(PartSymbol::Question)
            }
            Phase::Leading { established: false, .. } => PartItem::new("synchronizing").style(PartStyle::Waiting),
            Phase::Leading { established: true, .. } => PartItem::new("leader").color(value_color(epoch)),
        });

        if matches!(self.phase, Phase::Following { synced: true, .. } | Phase::Leading { .. }) {
            parts.outline(PartItem::new(format!("epoch {epoch}")).color(value_color(epoch)), [env.me]);
        }

        let history = &self.stable.history;
        let entry = |index: usize| {
            let transaction = &history[index];
            let item = entry_item(Some(transaction.command)).under(format!("zxid {}", transaction.zxid()));
            item.color(value_color(transaction.epoch)).pending(index >= self.delivered as usize)
        };
        if history.is_empty() && matches!(self.phase, Phase::Looking | Phase::Following { .. }) {
            parts.cells("history", [PartItem::new("empty").style(PartStyle::Faint)]);
        } else {
            parts.log("history", history.len(), entry);
        }
        if matches!(self.phase, Phase::Looking | Phase::Following { .. }) {
            parts.keep_room();
        } else {
            parts.column("", "Quorum");
        }
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn badge(&self) -> Option<Badge> {
        (self.stable.current_epoch > 0).then_some(Badge { letter: 'E', number: self.stable.current_epoch })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        let cell = |(transaction, index): (&Transaction, u32)| LogCell {
            text: transaction.command.short(),
            tint: transaction.epoch,
            settled: index <= self.delivered,
        };
        let cells = self.stable.history.iter().zip(1..).map(cell).collect();
        let mut summary = ProcessSummary { cells, first: 1, ..ProcessSummary::default() };
        let progress = match &self.phase {
            // The leader's own epoch is among them.
            Phase::Discovering { epoch: None, epochs, .. } => {
                Some(("epochs", epochs.keys().copied().collect::<Vec<_>>(), process_count / 2 + 1))
            }
            Phase::Discovering { histories, .. } => {
                Some(("histories", histories.keys().copied().collect(), process_count / 2 + 1))
            }
            Phase::Leading { acked, .. } => {
                let synced_followers = acked
                    .iter()
                    .filter(|(_, length)| **length == Some(self.history_len()))
                    .map(|(follower, _)| *follower);
                Some(("followers in step", synced_followers.collect(), process_count / 2))
            }
            Phase::Looking | Phase::Following { .. } => None,
        };
        if let Some((label, quorum, enough)) = progress {
            let have = quorum.len() as u16;
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of: process_count, enough });
            summary.quorum = quorum;
        }
        summary.notes.extend(self.client.open.map(|request| ("client wants to", Value::text(request.text()))));
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.delivered]
    }
}

impl Variables for Stable {
    fn variables(&self) -> Vec<Variable> {
        vec![
            Variable::durable("accepted epoch", self.accepted_epoch.0),
            Variable::durable("current epoch", self.current_epoch),
            Variable::durable("history", messages::history_value(&self.history)),
        ]
    }
}

impl Variables for Zab {
    fn variables(&self) -> Vec<Variable> {
        let leader = match self.phase {
            Phase::Following { leader, .. } => Some(leader),
            _ => None,
        };
        let mut variables = self.stable.variables();
        variables.extend([
            Variable::volatile("delivered", self.delivered),
            Variable::volatile("leader", leader),
            Variable::volatile("operation", self.client.open.map(|request| request.text()).to_value()),
        ]);
        variables
    }
}
