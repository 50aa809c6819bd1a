//! What total-order broadcast promises.

use super::{Indication, SEQUENCER, TotalOrder};
use crate::algorithms::broadcast::reliable::{BroadcastId, Deliveries, broadcast_name};
use crate::sim::prelude::*;

/// What the observer remembers: the longest sequence that anybody has delivered, and the first divergence from it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    deliveries: Deliveries,
    sequence: Vec<BroadcastId>,
    /// A process, the message that it delivered, and the one that another process has at that index.
    pub(in crate::algorithms::broadcast) divergence: Option<(ProcessId, BroadcastId, BroadcastId)>,
    /// The number of deliveries at each process. Unless one is repeated, that is the index of its next one.
    counts: Unhashed<Map<ProcessId, usize>>,
}

impl Ghost {
    /// `delivered` is everything that the process has delivered, in order.
    pub fn observe(&mut self, process: ProcessId, delivered: &[BroadcastId], indication: &Indication) {
        match indication {
            Indication::Broadcast(data) => self.deliveries.broadcast(data.key, u64::from(data.payload)),
            Indication::Deliver(data) => {
                self.deliveries.deliver(process, data.key, u64::from(data.payload));
                let count = self.counts.get_or_insert_with(process, || 0);
                let index = if self.deliveries.is_faultless() && delivered.get(*count) == Some(&data.key) {
                    *count
                } else {
                    delivered.iter().position(|key| *key == data.key).unwrap_or(0)
                };
                *count += 1;
                match self.sequence.get(index) {
                    Some(other) if *other != data.key => {
                        self.divergence = self.divergence.or(Some((process, data.key, *other)));
                    }
                    Some(_) => {}
                    None => self.sequence.push(data.key),
                }
            }
        }
    }

    pub fn deliveries(&self) -> &Deliveries {
        &self.deliveries
    }

    /// Violation of total order, if any.
    pub fn total_order(&self) -> Option<Violation> {
        let (process, key, other) = self.divergence?;
        let sentence = format!(
            "{process} delivered {} at the position where another process delivered {}",
            broadcast_name(key),
            broadcast_name(other)
        );
        Some(Violation { process: Some(process), variable: "delivered", sentence })
    }
}

pub fn all() -> &'static [Property<TotalOrder>] {
    const {
        &[
            Property::<TotalOrder>::always(
                "uniform total order",
                "All processes deliver messages in the same order. For any two processes, even ones that crash later, \
                 the sequence that one delivers is a prefix of the other’s.",
                |view| view.ghost().total_order(),
            )
            .with_label("total order"),
            Property::<TotalOrder>::always("no duplication", "No process delivers the same message twice.", |view| {
                view.ghost().deliveries.duplication()
            })
            .with_label("no message is delivered twice"),
            Property::<TotalOrder>::always(
                "no creation",
                "Every delivered message was broadcast by its claimed sender.",
                |view| view.ghost().deliveries.creation(),
            )
            .with_label("only sent messages are delivered"),
            Property::eventually(
                "everybody delivers",
                "If no process crashes, every process delivers every broadcast message.",
                everybody_delivers,
            )
            .with_label("every message is delivered")
            .within(|_, delay| 2 * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, TotalOrder>;

fn everybody_delivers(view: &Global<'_>) -> LivenessProgress {
    let members = || view.live().filter(|(_, process)| !process.recovered);
    let reason = view.ghost().deliveries.all().find_map(|(key, delivered_by)| {
        let (id, _) = members().find(|(id, _)| !delivered_by.contains(id))?;
        Some(format!("{id} has not delivered {}", broadcast_name(key)))
    });
    let Some(reason) = reason else { return LivenessProgress::Reached };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(SEQUENCER) => LivenessProgress::Blocked(format!("{reason}, and the sequencer {SEQUENCER} has crashed")),
        Some(down) => LivenessProgress::Blocked(format!("{reason}, and {down} has crashed")),
        None => LivenessProgress::NotYet(reason),
    }
}
