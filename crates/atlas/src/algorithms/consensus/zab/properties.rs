//! What Zab promises.

use super::{Indication, Transaction, Zab};
use crate::algorithms::consensus::properties::blocked_without_majority;
use crate::algorithms::replication::client::AtomicityMonitor;
use crate::sim::prelude::*;

/// What the observer remembers of clients, and of what was delivered.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    clients: AtomicityMonitor,
    /// First transaction that was delivered at each index.
    delivered: Vec<Transaction>,
    /// The first two neighbors in `delivered` that are out of sequence.
    first_gap: Unhashed<Option<[Transaction; 2]>>,
    /// First process that delivered another transaction, with the index.
    conflict: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Begins(_) => self.clients.begin(process),
            Indication::Returns(answer) => self.clients.end(process, answer, false),
            Indication::Written(answer) => self.clients.end(process, answer, true),
            Indication::Delivered { place: index, transaction, .. } => match self.delivered.get(index as usize - 1) {
                None => {
                    if let Some(&before) = self.delivered.last().filter(|before| !follows(before, &transaction)) {
                        self.first_gap.get_or_insert([before, transaction]);
                    }
                    self.delivered.push(transaction);
                }
                Some(first) if *first != transaction => _ = self.conflict.get_or_insert((process, index)),
                Some(_) => {}
            },
            Indication::Leads(_) => {}
        }
    }
}

const fn safety_property(
    name: &'static str,
    promise: &'static str,
    check: fn(&Global<'_>) -> Option<Violation>,
) -> Property<Zab> {
    Property::always(name, promise, check).under(Synchrony::Asynchronous, FailureModel::CrashRecovery)
}

pub fn all() -> &'static [Property<Zab>] {
    const {
        &[
            safety_property(
                "uniform total order",
                "All processes deliver the same transactions in the same order.",
                total_order,
            )
            .with_label("same delivery order everywhere"),
            safety_property(
                "primary order",
                "Each leader’s transactions are delivered in order and without gaps, before those of any later leader.",
                primary_order,
            )
            .with_label("primary order"),
            safety_property(
                "atomicity",
                "The operations appear to run one at a time, in an order that is consistent with real time.",
                |view| view.ghost().clients.violation(),
            )
            .with_label("operations are linearizable"),
            Property::eventually(
                "every change is delivered",
                "Every client gets a reply, as long as a majority is up and the leader is stable.",
                every_change_delivered,
            )
            .with_label("every client gets a reply")
            .within(|view, delay| MAX_ATTEMPTS * (view.options().timeout + view.options().spread + 8 * delay)),
        ]
    }
}

/// Number of failed attempts to lead after which liveness counts as violated.
const MAX_ATTEMPTS: u64 = 12;

type Global<'a> = GlobalState<'a, Zab>;

fn total_order(view: &Global<'_>) -> Option<Violation> {
    let (id, index) = view.ghost().conflict?;
    let sentence =
        format!("{id} delivered a transaction at position {index}, but another had already been delivered there");
    Some(Violation { process: Some(id), variable: "history", sentence })
}

fn follows(before: &Transaction, next: &Transaction) -> bool {
    if next.epoch == before.epoch {
        next.counter == before.counter + 1
    } else {
        next.epoch > before.epoch && next.counter == 1
    }
}

fn primary_order(view: &Global<'_>) -> Option<Violation> {
    let [before, next] = (*view.ghost().first_gap)?.map(|transaction| transaction.zxid());
    let sentence = format!("transaction {next} was delivered out of sequence, right after transaction {before}");
    Some(Violation { process: None, variable: "history", sentence })
}

fn every_change_delivered(view: &Global<'_>) -> LivenessProgress {
    let Some((id, _)) = view.live().find(|(_, process)| process.client.open.is_some()) else {
        return LivenessProgress::Reached;
    };
    blocked_without_majority(view)
        .unwrap_or_else(|| LivenessProgress::NotYet(format!("{id}’s client is waiting for a reply")))
}
