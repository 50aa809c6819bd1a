//! What the observed-remove set promises.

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
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, replica: &CrdtOrSet, indication: &Indication) {
        if !matches!(indication, Indication::Merge { .. }) {
            let past = replica.updates().clone();
            self.0.insert((process, past[process.index()]), Update { operation: *indication, causal_past: past });
        }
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
    let counts = replica.updates();
    let known = || view.ghost().0.iter().filter(|((process, number), _)| *number <= counts[process.index()]);
    // For each element, the number of each replica's updates that some remove of it has observed.
    let mut observed = vec![vec![0; counts.len()]; 10];
    for (_, update) in known() {
        if let Indication::Remove { element } = update.operation {
            let pairs = observed[element as usize].iter_mut().zip(update.causal_past.iter());
            pairs.for_each(|(highest, count)| *highest = (*count).max(*highest));
        }
    }
    let mut surviving_adders = [None; 10];
    for (&(adder, number), update) in known() {
        if let Indication::Add { element } = update.operation
            && observed[element as usize][adder.index()] < number
        {
            surviving_adders[element as usize].get_or_insert(adder);
        }
    }
    for element in 1..=9 {
        let sentence = match (surviving_adders[element as usize], replica.object().lookup(element)) {
            (Some(adder), false) => {
                format!("{id} is missing {element}, even though no remove has observed {adder}’s add")
            }
            (None, true) => format!(
                "{id} has {element}, even though every add of that element has been canceled \
                                     by a remove"
            ),
            _ => continue,
        };
        return Some(Violation { process: Some(id), variable: "S", sentence });
    }
    None
}
