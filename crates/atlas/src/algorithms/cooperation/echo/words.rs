//! Narration of the steps of the echo algorithm.

use super::*;
use crate::algorithms::words::names;

pub const WAVE: &str = "Wave out";
pub const ECHO: &str = "Echo back";
pub const DONE: &str = "Done";

pub fn narrate(step: &StepView<'_, Echo>) -> Option<Narration> {
    let me = step.me;
    let (initiator, narration) = match (&step.cause, step.ignore_reason()) {
        (StepCause::Start, _) => {
            return Some(Narration::new(
                "Each node knows only its own neighbors.",
                "No node knows the shape or size of the network, so an initiator can’t tell directly when a message \
                 has reached every node.",
            ));
        }
        (StepCause::Recovery, _) => {
            return Some(Narration::new(
                format!("{me} recovers with no memory of any wave."),
                "The algorithm assumes that no node crashes, so nodes store nothing on disk.",
            ));
        }
        (StepCause::Request(_), Some(reason)) => {
            return Some(Narration::routine(format!("{me} can’t start a wave because {reason}.")));
        }
        (StepCause::Request(_), None) if step.ran_line(label::DECIDE) => (
            me,
            Narration::new(format!("{me} starts a wave and decides immediately."), "It has no neighbors to wait for.")
                .phase(DONE),
        ),
        (StepCause::Request(_), None) => (
            me,
            Narration::new(
                format!("{me} starts a wave by sending WAVE to {}.", names(step.sent().map(|(to, _)| to))),
                format!(
                    "{me} is the initiator and the root of the spanning tree. It now waits for messages from its \
                     neighbors."
                ),
            ),
        ),
        (&StepCause::Message { from, message }, ignored) => {
            let (name, initiator) = match *message {
                Message::Wave { initiator } => ("WAVE", initiator),
                Message::Echo { initiator, .. } => ("ECHO", initiator),
            };
            if let Some(reason) = ignored {
                return Some(Narration::routine(format!("{me} ignores {from}’s {name} because {reason}.")));
            }
            let wave = step.after.waves.get(&initiator)?;
            (
                initiator,
                if step.ran_line(label::JOIN) { join(step, from, wave) } else { hear(step, from, message, wave) },
            )
        }
        (StepCause::Timer { .. }, _) => return None,
    };
    Some(narration.scope(format!("{initiator}’s wave")))
}

/// The wave reaches a node for the first time.
fn join(step: &StepView<'_, Echo>, from: ProcessId, wave: &Wave) -> Narration {
    let (me, receivers) = (step.me, names(step.sent().map(|(to, _)| to)));
    if step.ran_line(label::ECHO) {
        return Narration::new(
            format!("{me} receives WAVE from {from} and immediately replies with ECHO."),
            format!(
                "{from} becomes {me}’s parent. {me} has no other neighbors, so it is a leaf and has nothing to \
                 wait for."
            ),
        )
        .phase(ECHO)
        .key("Echoes start")
        .caption("echoes");
    }
    let headline = if receivers.is_empty() {
        format!("{me} receives WAVE from {from} but doesn’t reply with ECHO.")
    } else {
        format!("{me} adopts {from} as its parent and forwards WAVE to {receivers}.")
    };
    let reason = if wave.missing.contains(&from) {
        format!(
            "{me} doesn’t count this WAVE as hearing from its parent, so it waits for a second message that {from} \
             will never send."
        )
    } else {
        format!(
            "Each node’s parent in the spanning tree is the neighbor whose WAVE reaches it first. {me} will send ECHO once \
             it has heard from its other neighbors."
        )
    };
    Narration::new(headline, reason).caption(format!("parent {from}"))
}

/// A node that is already part of the wave hears from a neighbor.
fn hear(step: &StepView<'_, Echo>, from: ProcessId, message: &Message, wave: &Wave) -> Narration {
    let (me, total, missing) = (step.me, wave.total, names(&wave.missing));
    let (name, meaning) = match message {
        Message::Wave { .. } => {
            ("WAVE", format!("Both nodes are already part of the wave, so {from}’s WAVE counts as its reply."))
        }
        Message::Echo { total, .. } => {
            ("ECHO", format!("{from} is {me}’s child, and its ECHO reports a subtree of size {total}."))
        }
    };
    let receives = format!("{me} receives {name} from {from}");
    match wave.parent {
        _ if !wave.is_over => {
            Narration::new(format!("{receives} but is still waiting to hear from {missing}."), meaning)
        }
        Some(parent) => Narration::new(
            format!("{receives} and sends ECHO to its parent, {parent}."),
            format!(
                "{meaning} {me} has now heard from every neighbor, so it reports that its own subtree has size \
                 {total}."
            ),
        )
        .phase(ECHO)
        .key("Echoes start")
        .caption("echoes"),
        None if wave.missing.is_empty() => Narration::new(
            format!("{receives} and decides that the wave is complete."),
            format!(
                "The initiator has heard from every neighbor, so the wave has reached every node. The echoes \
                 report a total of {total} nodes."
            ),
        )
        .phase(DONE)
        .key(format!("{me} decides"))
        .caption("decides"),
        None => Narration::new(
            format!("{receives} and decides without waiting for {missing}."),
            "Each neighbor reports only on its own subtree, so the wave may not have reached every node.",
        )
        .phase(DONE)
        .key(format!("{me} decides"))
        .caption("decides"),
    }
}
