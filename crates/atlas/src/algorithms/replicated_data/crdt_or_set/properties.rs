//! What the observed-remove set promises.

use std::sync::Arc;

use super::{CrdtOrSet, Indication};
use crate::algorithms::replicated_data::state_based::{Replica, replicas_agree, same_updates_same_state};
use crate::sim::prelude::*;

/// What the observer remembers: every update, by its replica and its number there.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost(Map<(ProcessId, u32), Update>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Update {
    operation: Indication,
    /// Number of each replica's updates that this one knew, itself included.
    causal_past: PerProcess,
    summary: Unhashed<Arc<Summary>>,
}

/// What the updates of one replica amount to, up to and including one of them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Summary {
    /// For each element, the number of its last add, or 0.
    last_adds: [u32; 10],
    /// For each element and replica, the number of that replica's updates that some remove of the element has observed.
    observed: Map<(u32, ProcessId), u32>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, replica: &CrdtOrSet, indication: &Indication) {
        if !matches!(indication, Indication::Merge { .. }) {
            let past = replica.updates().clone();
            let number = past[process.index()];
            self.0.insert(
                (process, number),
                Update { operation: *indication, causal_past: past, summary: Unhashed::default() },
            );
            self.summarize_from(process, number);
        }
    }

    /// Renews the summaries from this update on. It isn't the last one if its replica has lost its disk and reuses numbers.
    fn summarize_from(&mut self, process: ProcessId, first: u32) {
        let mut summary = self.summary(process, first - 1).cloned().unwrap_or_default();
        for number in first.. {
            let Some(update) = self.0.get_mut(&(process, number)) else { return };
            match update.operation {
                Indication::Add { element } => summary.last_adds[element as usize] = number,
                Indication::Remove { element } => {
                    for (adder, count) in (0..).map(ProcessId).zip(update.causal_past.iter()) {
                        let highest = summary.observed.get_or_insert_with((element, adder), || 0);
                        *highest = (*count).max(*highest);
                    }
                }
                Indication::Merge { .. } => {}
            }
            *update.summary = Arc::new(summary.clone());
        }
    }

    /// The summary of the first `count` updates of a replica.
    fn summary(&self, process: ProcessId, count: u32) -> Option<&Summary> {
        self.0.range((process, 0)..=(process, count)).next_back().map(|(_, update)| &**update.summary)
    }
}

pub fn all() -> &'static [Property<CrdtOrSet>] {
    const {
        &[
            same_updates_same_state(),
            Property::always(
                "add wins",
                "An element is in the set if and only if it was added by an operation that no remove has observed.",
                add_wins,
            )
            .with_label("a concurrent add wins"),
            replicas_agree(),
        ]
    }
}

fn add_wins(view: &GlobalState<'_, CrdtOrSet>) -> Option<Violation> {
    let (id, replica) = view.touched()?;
    let counts = ProcessId::all(view.count()).zip(replica.updates().iter());
    let known: Vec<_> =
        counts.filter_map(|(process, count)| Some((process, view.ghost().summary(process, *count)?))).collect();
    for element in 1..=9 {
        let survives = |(adder, own): &&(ProcessId, &Summary)| {
            let last_add = own.last_adds[element as usize];
            known.iter().all(|(_, other)| other.observed.get(&(element, *adder)).copied().unwrap_or(0) < last_add)
        };
        let name = || replica.object().naming.name(element);
        let sentence = match (known.iter().find(survives), replica.object().lookup(element)) {
            (Some((adder, _)), false) => {
                format!("{id} is missing {}, even though no remove has observed {adder}’s add", name())
            }
            (None, true) => {
                format!("{id} has {}, even though every add of that element has been canceled by a remove", name())
            }
            _ => continue,
        };
        return Some(Violation { process: Some(id), variable: "S", sentence });
    }
    None
}
