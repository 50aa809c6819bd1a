//! What Lamport's clock promises, and what it does not.

use super::{LamportClock, stamp_value};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<LamportClock>] {
    const {
        &[
            Property::always(
                "clock condition",
                "If e happened before f, then C(e) < C(f). The converse isn’t guaranteed.",
                clock_condition,
            )
            .with_label("causes have lower timestamps"),
            Property::always(
                "the clock only advances",
                "Within a process, later events have higher timestamps.",
                only_advances,
            )
            .with_label("each clock only moves forward"),
            Property::always(
                "unique stamps",
                "No two events have the same (C, process) pair, so these pairs define a total order.",
                unique_stamps,
            )
            .with_label("timestamps are unique"),
        ]
    }
}

type Global<'a> = GlobalState<'a, LamportClock>;

fn violation(view: &Global<'_>, sentence: String) -> Option<Violation> {
    Some(Violation { process: view.touched().map(|(id, _)| id), variable: "L", sentence })
}

fn clock_condition(view: &Global<'_>) -> Option<Violation> {
    let latest = view.ghost().latest()?;
    let before = view.ghost().causal_predecessors().find(|before| before.stamp >= latest.stamp)?;
    let sentence = format!(
        "{}’s event {} happened before {}’s event {}, but their timestamps are {} and {}",
        before.process, before.number, latest.process, latest.number, before.stamp, latest.stamp
    );
    violation(view, sentence)
}

fn only_advances(view: &Global<'_>) -> Option<Violation> {
    let latest = view.ghost().latest()?;
    let before = view.ghost().earlier_own_events().next_back().filter(|before| before.stamp >= latest.stamp)?;
    violation(
        view,
        format!("{}’s clock went from {} to {} instead of advancing", latest.process, before.stamp, latest.stamp),
    )
}

fn unique_stamps(view: &Global<'_>) -> Option<Violation> {
    let latest = view.ghost().latest()?;
    let duplicate = view.ghost().repeated_stamp()?;
    let stamp = stamp_value(*latest.stamp, latest.process);
    violation(
        view,
        format!("events {} and {} at {} both have timestamp {stamp}", duplicate.number, latest.number, latest.process),
    )
}
