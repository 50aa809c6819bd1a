//! What the Berkeley algorithm promises.

use super::{Berkeley, Estimate, MASTER, Options, largest_agreeing_set, signed_duration_text};
use crate::sim::prelude::*;

/// Allowance for rounding: half a round trip, the mean and two clock readings are each truncated to whole microseconds.
const ROUNDING_MICROS: u64 = 4;

pub fn all() -> &'static [Property<Berkeley>] {
    const {
        &[
            Property::always(
                "precision",
                "After a round, any two participating clocks differ by at most the sum of their reading errors \
                 (RTT/2 − d_min each) plus their drift since that round.",
                precision,
            )
            .with_label("clocks agree after a round"),
            Property::always(
                "outliers do not count",
                "In the largest set of clocks that agree within γ, no clock is adjusted by more than γ.",
                outliers_do_not_count,
            )
            .with_label("outliers are ignored"),
            Property::eventually(
                "every clock is adjusted",
                "Every process eventually receives an adjustment.",
                every_clock_is_adjusted,
            )
            .with_label("every clock is adjusted"),
        ]
    }
}

type Global<'a> = GlobalState<'a, Berkeley>;

/// The master, if its round is over and all clocks that it estimated have been adjusted.
fn master_after_round<'a>(view: &Global<'a>) -> Option<&'a Berkeley> {
    let master = view.process(MASTER)?;
    let is_adjusted = |process: &ProcessId| {
        let adjusted = view.process(*process).and_then(|client| client.last_adjustment);
        adjusted.is_some_and(|adjusted| adjusted.round == master.round)
    };
    let is_round_over = master.polled_at.is_none() && master.round > 0;
    (is_round_over && master.estimates.keys().all(is_adjusted)).then_some(master)
}

/// Checks the skew in the step in which the last clock of a round is adjusted, before the clocks drift apart again.
fn precision(view: &Global<'_>) -> Option<Violation> {
    let (id, touched) = view.touched()?;
    let was_just_adjusted = touched.last_adjustment.is_some_and(|adjusted| adjusted.clock_after == view.clock(id));
    let master = master_after_round(view).filter(|_| was_just_adjusted)?;
    let clock_offset = |process: ProcessId| view.clock(process).0.cast_signed() - view.now().0.cast_signed();
    // A round trip takes at most the master's patience, and so does an ADJUST; two clocks drift apart by 2ρ.
    let Options { drift, patience, .. } = view.options();
    let slack = ROUNDING_MICROS + 2 * drift * 2 * patience / 1_000_000;
    for (one, first) in &master.estimates {
        for (other, second) in &master.estimates {
            let skew = clock_offset(*one).abs_diff(clock_offset(*other));
            let Estimate { err, .. } = second;
            if skew > first.err + err + slack {
                let sentence = format!(
                    "after the round, {one}’s and {other}’s clocks differ by {}, which exceeds the sum of their error \
                     bounds, {} and {}",
                    Time(skew),
                    Time(first.err),
                    Time(*err)
                );
                return Some(Violation { process: Some(*one), variable: "adjusted", sentence });
            }
        }
    }
    None
}

fn outliers_do_not_count(view: &Global<'_>) -> Option<Violation> {
    let master = master_after_round(view)?;
    let tolerance = view.options().tolerance;
    let agreeing = largest_agreeing_set(&master.estimates, tolerance);
    let adjustment_of =
        |process: &ProcessId| view.process(*process).and_then(|process| Some(process.last_adjustment?.by));
    let (process, by) = agreeing
        .iter()
        .filter_map(|process| Some((*process, adjustment_of(process)?)))
        .find(|(_, by)| by.unsigned_abs() > tolerance + ROUNDING_MICROS)?;
    let sentence = format!(
        "{process}’s clock agreed with most of the others, but an outlier caused it to be adjusted by {}",
        signed_duration_text(by)
    );
    Some(Violation { process: Some(process), variable: "adjusted", sentence })
}

fn every_clock_is_adjusted(view: &Global<'_>) -> LivenessProgress {
    if !view.is_up(MASTER) {
        return LivenessProgress::Blocked(format!("the coordinator, {MASTER}, is down"));
    }
    match view.live().find(|(_, process)| process.last_adjustment.is_none()) {
        None => LivenessProgress::Reached,
        Some((id, _)) if view.options().period == 0 && view.is_over() => LivenessProgress::Blocked(format!(
            "{id}’s clock hasn’t been adjusted yet, and periodic rounds are turned off"
        )),
        Some((id, _)) => LivenessProgress::NotYet(format!("{id}’s clock hasn’t been adjusted yet")),
    }
}
