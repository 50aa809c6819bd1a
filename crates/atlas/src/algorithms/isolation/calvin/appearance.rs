//! How the pictures and the inspector show a node.

use super::transaction::account_name;
use super::*;

impl Appearance for Calvin {
    const TAKEAWAY: &'static str = "Where the order is fixed first and the code is deterministic, nobody has to vote.";
    const NEXT: &'static str = "ramp-fast";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn role(&self) -> Role {
        let (name, style) = match self.placement {
            placement if placement.is_master() => ("master", RoleStyle::Coordinator),
            placement if placement.is_spare() => ("spare", RoleStyle::Retired),
            _ => ("copy", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The balance, and as dashed cells the transactions that are still to run, in their order.
    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        if self.placement.is_spare() {
            return Some(Holdings::state("spare"));
        }
        let mut holdings = Holdings::cells([HeldCell::new(
            "",
            format!("{}={}", account_name(self.placement.partition), self.balance),
        )]);
        let batched = self.batches.iter().flat_map(|batch| &batch.transactions);
        for transaction in self.lock_queue.iter().chain(batched).chain(&self.collected) {
            holdings.cells.push(HeldCell::pending("", transaction));
        }
        Some(holdings)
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
