//! What uniform reliable broadcast promises.

use super::Uniform;
use crate::algorithms::broadcast::reliable::broadcast_name;
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Uniform>] {
    const {
        &[
            Property::<Uniform>::always("no duplication", "No process delivers the same message twice.", |view| {
                view.ghost().duplication()
            })
            .with_label("no message is delivered twice"),
            Property::<Uniform>::always(
                "no creation",
                "Every delivered message was broadcast by its claimed sender.",
                |view| view.ghost().creation(),
            )
            .with_label("only sent messages are delivered"),
            Property::always(
                "held by a correct process",
                "If any process has delivered a message, some correct process has a copy that it can relay.",
                held_by_correct,
            )
            .with_label("delivered messages must survive"),
            Property::eventually("validity", "Every correct process delivers its own broadcasts.", |view| {
                delivery_progress(view, |key, _, process| key.0 == process)
            })
            .with_label("a correct sender delivers its own message")
            .within(|view, delay| view.options().detector.detection_bound(delay) + 2 * delay),
            Property::eventually(
                "uniform agreement",
                "If any process delivers a message, every correct process delivers it, even if the first process \
                 later crashes.",
                |view| delivery_progress(view, |_, delivered_by, _| !delivered_by.is_empty()),
            )
            .with_label("uniform agreement")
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
    let sentence = format!("{} was delivered, but no correct process has it", broadcast_name(key));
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
                LivenessProgress::Blocked(format!("{reason} because at least half of the processes have crashed"))
            } else {
                LivenessProgress::NotYet(reason)
            };
        }
    }
    LivenessProgress::Reached
}
