//! What the hybrid logical clock promises.

use super::HybridClock;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<HybridClock>] {
    const {
        &[
            Property::always(
                "causality",
                "If e happened before f, then e’s timestamp (l, c) is less than f’s, regardless of the physical \
                 clocks.",
                causality,
            )
            .with_label("causes have lower timestamps"),
            Property::always(
                "not behind the clock",
                "At every event, the timestamp's time part l is at least the reading of the process's physical clock.",
                not_behind,
            )
            .with_label("timestamps never lag the clock"),
            Property::always(
                "close to the clock",
                "At every event, the timestamp's time part l is at most ε ahead of the process's physical clock, \
                 provided that no two clocks differ by more than ε.",
                close_to_clock,
            )
            .with_label("timestamps stay near the clock"),
            Property::always(
                "bounded counter",
                "An event’s counter c is at most the number of events that happened before it and have the same time \
                 part l.",
                bounded_counter,
            )
            .with_label("the counter stays bounded"),
        ]
    }
}

type Global<'a> = GlobalState<'a, HybridClock>;

fn violation(process: ProcessId, variable: &'static str, sentence: String) -> Option<Violation> {
    Some(Violation { process: Some(process), variable, sentence })
}

fn causality(view: &Global<'_>) -> Option<Violation> {
    let latest = view.ghost().latest()?;
    let before = view.ghost().causal_predecessors().find(|before| before.stamp >= latest.stamp)?;
    let sentence = format!(
        "{}’s event {} happened before {}’s event {}, but {} isn’t less than {}",
        before.process, before.number, latest.process, latest.number, before.stamp, latest.stamp
    );
    violation(latest.process, "l", sentence)
}

fn not_behind(view: &Global<'_>) -> Option<Violation> {
    let (id, HybridClock { stamp, pt, .. }) = view.touched()?;
    let pt = pt.filter(|pt| stamp.l < *pt)?;
    violation(id, "l", format!("{id}’s timestamp, {}, is behind its physical clock, which reads {pt}", stamp.l))
}

fn close_to_clock(view: &Global<'_>) -> Option<Violation> {
    let (id, HybridClock { stamp, pt, .. }) = view.touched()?;
    let pt = pt.filter(|pt| stamp.l > pt.after(view.options().max_offset))?;
    violation(
        id,
        "l",
        format!("{id}’s timestamp, {}, is too far ahead of its physical clock, which reads {pt}", stamp.l),
    )
}

fn bounded_counter(view: &Global<'_>) -> Option<Violation> {
    let latest = view.ghost().latest().filter(|latest| latest.stamp.c > 0)?;
    // The initial l is 0, so at time 0 the start counts like an event.
    let max_count =
        view.ghost().count_before(|stamp| stamp.l == latest.stamp.l) + usize::from(latest.stamp.l == Time::ZERO);
    if latest.stamp.c as usize <= max_count {
        return None;
    }
    let (process, count) = (latest.process, latest.stamp.c);
    violation(
        process,
        "c",
        format!("{process}’s counter is {count}, which exceeds the number of earlier events with the same time part"),
    )
}
