//! What vector clocks promise.

use super::{Vector, VectorClocks};
use crate::algorithms::time::history::StampedEvent;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<VectorClocks>] {
    const {
        &[
            Property::always(
                "smaller vector means happened before",
                "Event e happened before event f if and only if V(e) < V(f).",
                exactly_happened_before,
            )
            .with_label("vector order matches causality"),
            Property::always(
                "own entry counts own events",
                "In every timestamp that process i issues, entry i is the number of events that have occurred at i.",
                own_entry_counts,
            )
            .with_label("a process’s entry counts its events"),
            Property::always(
                "nobody knows more of me than I do",
                "Entry i of any process’s vector is never higher than entry i of process i’s own vector.",
                nobody_knows_more,
            )
            .with_label("no vector overcounts events"),
        ]
    }
}

type Global<'a> = GlobalState<'a, VectorClocks>;

fn violation(process: ProcessId, sentence: String) -> Option<Violation> {
    Some(Violation { process: Some(process), variable: "V", sentence })
}

/// The vectors of one process grow, so it is enough to look at the last event of each process that happened before
/// this one, at the first that did not, and at the last of all.
fn exactly_happened_before(view: &Global<'_>) -> Option<Violation> {
    let history = view.ghost();
    let latest = history.latest()?;
    let is_smaller = |earlier: &StampedEvent<'_, Vector>| earlier.stamp.happened_before(latest.stamp);
    if let Some(before) = history.causal_predecessors().find(|before| !is_smaller(before)) {
        let StampedEvent { process, number, stamp } = before;
        let sentence = format!(
            "{process}’s event {number} happened before {}’s event {}, but {stamp} isn’t less than {}",
            latest.process, latest.number, latest.stamp
        );
        return violation(latest.process, sentence);
    }
    let find_greater = || history.last_of_others().find(|other| latest.stamp.happened_before(other.stamp));
    let StampedEvent { process, number, stamp } = history.first_concurrent().find(is_smaller).or_else(find_greater)?;
    let sentence = format!(
        "{process}’s event {number} and {}’s event {} are concurrent, but their timestamps, {stamp} and {}, are \
         ordered",
        latest.process, latest.number, latest.stamp
    );
    violation(latest.process, sentence)
}

fn own_entry_counts(view: &Global<'_>) -> Option<Violation> {
    let StampedEvent { process, number, stamp } = view.ghost().latest()?;
    let own_entry = *stamp.0.0.get(process.index())?;
    if own_entry == number {
        return None;
    }
    violation(process, format!("at {process}’s event {number}, its own entry is {own_entry} instead of {number}"))
}

fn nobody_knows_more(view: &Global<'_>) -> Option<Violation> {
    for (owner, owner_state) in view.live() {
        let index = owner.index();
        let knows_more = |other: &VectorClocks| other.vector.0.0[index] > owner_state.vector.0.0[index];
        if let Some((other_id, other)) = view.live().find(|(_, other)| knows_more(other)) {
            let (theirs, mine) = (other.vector.0.0[index], owner_state.vector.0.0[index]);
            let sentence =
                format!("{other_id}’s entry for {owner} is {theirs}, but {owner}’s own entry is only {mine}");
            return violation(other_id, sentence);
        }
    }
    None
}
