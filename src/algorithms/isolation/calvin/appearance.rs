//! How the pictures and the inspector show a node.

use super::transaction::account;
use super::*;

impl Appearance for Calvin {
    const TAKEAWAY: &'static str = "Where the order is fixed first and the code is deterministic, nobody has to vote.";
    const NEXT: &'static str = "ramp-fast";
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn role(&self) -> Role {
        let (name, style) = match self.place {
            place if place.is_master() => ("master", RoleStyle::Coordinator),
            place if place.is_spare() => ("spare", RoleStyle::Retired),
            _ => ("copy", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    /// The balance; and dashed, the transactions that are still to run, in their order.
    fn holdings(&self, _: &LocalEnv, _: &Options) -> Option<Holdings> {
        if self.place.is_spare() {
            return Some(Holdings::state("spare"));
        }
        let mut held =
            Holdings::cells([HeldCell::new("", format!("{}={}", account(self.place.partition), self.balance))]);
        let batched = self.batches.iter().flat_map(|batch| &batch.transactions);
        for transaction in self.queue.iter().chain(batched).chain(&self.collected) {
            held.cells.push(HeldCell::pending("", transaction));
        }
        Some(held)
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        if !self.place.is_spare() {
            summary.notes.push((account(self.place.partition), self.balance.to_value()));
        }
        for (place, transaction) in self.queue.iter().enumerate() {
            let tint = u32::from(transaction.home) + 1;
            summary.cells.push(LogCell { text: transaction.to_string(), tint, settled: place == 0 });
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
        Value::text(format!("{} of epoch {}", words::transactions(&self.transactions), self.epoch))
    }
}
