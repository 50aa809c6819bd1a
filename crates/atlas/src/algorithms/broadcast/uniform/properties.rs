//! What uniform reliable broadcast promises.

use super::Uniform;
use crate::algorithms::broadcast::reliable::broadcast_name;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Uniform>] {
    const {
        &[
            Property::<Uniform>::always("no duplication", "No message is delivered twice by a process.", |view| {
                view.ghost().duplication()
            })
            .with_label("no message is delivered twice"),
            Property::<Uniform>::always(
                "no creation",
                "What is delivered was broadcast by the process that it names.",
                |view| view.ghost().creation(),
            )
            .with_label("no message is made up"),
            Property::always(
                "held by a correct process",
                "What anybody has delivered some process that is up has, to pass it on.",
                held_by_correct,
            )
            .with_label("what is delivered is never lost"),
            Property::eventually("validity", "A correct process delivers what it broadcasts itself.", |view| {
                delivery_progress(view, |key, _, process| key.0 == process)
            })
            .with_label("who sends delivers it, too")
            .within(|view, delay| view.options().detector.detection_bound(delay) + 2 * delay),
            Property::eventually(
                "uniform agreement",
                "What any process delivers, even one that crashes afterwards, all correct processes deliver.",
                |view| delivery_progress(view, |_, delivered_by, _| !delivered_by.is_empty()),
            )
            .with_label("what one delivers, all deliver")
            .within(|view, delay| view.options().detector.detection_bound(delay) + 2 * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, Uniform>;

fn correct_processes<'a>(view: &'a Global<'a>) -> impl Iterator<Item = (ProcessId, &'a Uniform)> {
    view.live().filter(|(_, state)| !state.recovered)
}

/// Whether too many processes have crashed for majority-ack to promise anything.
fn too_many_crashed(view: &Global<'_>) -> bool {
    !view.options().all_ack && correct_processes(view).count() < usize::from(view.majority())
}

/// A process that is up holds all that it has delivered, so its own events cannot violate this.
fn held_by_correct(view: &Global<'_>) -> Option<Violation> {
    let never_crashed = |(_, process): (_, &Uniform)| !process.recovered;
    if view.touched().is_some_and(never_crashed) || too_many_crashed(view) || correct_processes(view).next().is_none() {
        return None;
    }
    let is_lost = |(key, delivered_by): &(_, &Set<ProcessId>)| {
        !delivered_by.is_empty() && !correct_processes(view).any(|(_, process)| process.pending.contains_key(key))
    };
    let (key, delivered_by) = view.ghost().all().find(is_lost)?;
    let process = delivered_by.first().copied();
    let sentence = format!("{} was delivered, and nobody who is up has it", broadcast_name(key));
    Some(Violation { process, variable: "pending", sentence })
}

/// Progress towards every correct process having delivered each message for which `is_required` holds.
fn delivery_progress(
    view: &Global<'_>,
    is_required: fn((ProcessId, u32), &Set<ProcessId>, ProcessId) -> bool,
) -> LivenessProgress {
    for (key, delivered_by) in view.ghost().all() {
        if let Some((id, _)) =
            correct_processes(view).find(|(id, _)| is_required(key, delivered_by, *id) && !delivered_by.contains(id))
        {
            let reason = format!("{id} has not delivered {}", broadcast_name(key));
            return if too_many_crashed(view) {
                LivenessProgress::Blocked(format!("{reason}: no majority is up"))
            } else {
                LivenessProgress::NotYet(reason)
            };
        }
    }
    LivenessProgress::Reached
}
