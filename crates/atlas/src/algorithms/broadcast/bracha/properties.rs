//! What Byzantine reliable broadcast promises, as long as fewer than a third of all processes fail or lie.

use super::{Bracha, Content, SENDER, count_senders, max_faulty};
use crate::sim::prelude::*;

pub fn all() -> &'static [Property<Bracha>] {
    const {
        &[
            Property::always("agreement", "No two correct processes deliver different messages.", agreement)
                .with_label("correct processes deliver the same message")
                .with_evidence(|view| {
                    Evidence::find_conflict(view, |a, b| b.delivered.is_some_and(|m| a.delivered != Some(m)))
                }),
            Property::always(
                "integrity",
                "If the sender is correct, no correct process delivers anything other than the sender’s message.",
                integrity,
            )
            .with_label("only the sender’s message is delivered"),
            Property::eventually(
                "validity",
                "If the sender is correct, all correct processes deliver its message.",
                validity,
            )
            .with_label("a correct sender’s message is delivered"),
            Property::eventually(
                "totality",
                "If one correct process delivers a message, all of them do, even if the sender lies.",
                totality,
            )
            .with_label("all correct processes deliver, or none does"),
        ]
    }
}

type Global<'a> = GlobalState<'a, Bracha>;

fn correct_processes<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, &'a Bracha)> + 'a {
    view.live().filter(|(id, _)| !view.is_faulty(*id))
}

fn deliveries<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, Content)> + 'a {
    correct_processes(view).filter_map(|(id, process)| Some((id, process.delivered?)))
}

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (first, m) = deliveries(view).next()?;
    let (other, other_m) = deliveries(view).find(|(_, content)| *content != m)?;
    let sentence = format!("{first} delivered {m}, but {other} delivered {other_m}");
    Some(Violation { process: Some(other), variable: "delivered", sentence })
}

fn integrity(view: &Global<'_>) -> Option<Violation> {
    if view.is_faulty(SENDER) {
        return None;
    }
    let sent = view.process(SENDER)?.sent;
    let (id, m) = deliveries(view).find(|(_, m)| Some(*m) != sent)?;
    let sentence = format!("{id} delivered {m}, which {SENDER} never sent");
    Some(Violation { process: Some(id), variable: "delivered", sentence })
}

fn validity(view: &Global<'_>) -> LivenessProgress {
    let is_sent = !view.is_faulty(SENDER) && view.process(SENDER).is_some_and(|sender| sender.sent.is_some());
    if is_sent { all_deliver(view) } else { LivenessProgress::Reached }
}

fn totality(view: &Global<'_>) -> LivenessProgress {
    if deliveries(view).next().is_some() { all_deliver(view) } else { LivenessProgress::Reached }
}

fn all_deliver(view: &Global<'_>) -> LivenessProgress {
    let Some((id, waiting)) = correct_processes(view).find(|(_, process)| process.delivered.is_none()) else {
        return LivenessProgress::Reached;
    };
    let faulty_count = view.count() - correct_processes(view).count() as u16;
    if faulty_count > max_faulty(view.count()) {
        return LivenessProgress::Blocked(format!(
            "{id} hasn’t delivered a value, and more than f processes are faulty"
        ));
    }
    let needed = 2 * max_faulty(view.count()) + 1;
    LivenessProgress::NotYet(match waiting.readies.values().map(|m| count_senders(&waiting.readies, *m)).max() {
        Some(count) => format!("{id} has only {count} of the {needed} matching READY messages that it needs"),
        None => format!("{id} hasn’t delivered a value"),
    })
}
