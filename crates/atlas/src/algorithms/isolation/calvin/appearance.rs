//! How the pictures and the inspector show a node.

use super::transaction::account_name;
use super::*;
use crate::sim::ProcessParts;

impl Appearance for Calvin {
    const TAKEAWAY: &'static str =
        "If the order is fixed in advance and execution is deterministic, no vote is needed.";
    const NEXT: &'static str = "ramp-fast";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, options: &Options) {
        super::parts::declare(parts, self, options);
    }

    fn role(&self) -> Role {
        let (name, style) = match self.placement {
            placement if placement.is_master() => ("master", RoleStyle::Coordinator),
            placement if placement.is_spare() => ("spare", RoleStyle::Retired),
            _ => ("copy", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn state_row(&self, _: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if !self.placement.is_spare() {
            summary.notes.push((account_name(self.placement.partition), self.balance.to_value()));
        }
        for (index, transaction) in self.lock_queue.iter().enumerate() {
            let tint = u32::from(transaction.home) + 1;
            summary.cells.push(LogCell { text: transaction.to_string(), tint, settled: index == 0 });
        }
        summary
    }
}

impl ToValue for Transaction {
    fn to_value(&self) -> Value {
        Value::text(self.to_string())
    }
}

impl ToValue for Batch {
    fn to_value(&self) -> Value {
        Value::text(format!("{} of epoch {}", words::transactions_text(&self.transactions), self.epoch))
    }
}
