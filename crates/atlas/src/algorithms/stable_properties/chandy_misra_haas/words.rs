//! Narration of the steps of Chandy–Misra–Haas deadlock detection.

use super::*;
use crate::algorithms::words::{names, timer_duration};

pub const BLOCK: &str = "Block";
pub const PROBE: &str = "Send probes";
pub const DETECTED: &str = "Deadlock detected";
pub const GRANT: &str = "Grant";

type Step<'a> = StepView<'a, ChandyMisraHaas>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, is_blocked, awaited) = (step.me, !step.after.waits_for.is_empty(), names(&step.after.waits_for));
    Some(match (&step.cause, step.ignore_reason()) {
        (StepCause::Start, _) => Narration::new(
            "Every process is active and holds a resource.",
            "Processes block when they request each other’s resources. Each one sees only its own edges in the \
             wait-for graph.",
        ),
        (StepCause::Recovery, _) => Narration::new(
            format!("{me} recovers as an active process."),
            "It lost its wait-for edges in the crash. The algorithm assumes that no process crashes.",
        ),
        (&StepCause::Message { from, message: &Message::Probe { initiator, number } }, _) => {
            probe(step, from, initiator, number)?.scope(format!("{initiator}’s probe {number}"))
        }
        (_, Some(reason)) => Narration::routine(format!("{me} does nothing because {reason}.")),
        (StepCause::Request(Request::Need(holder)), _) => Narration::new(
            format!("{me} sends a REQUEST for {holder}’s resource and blocks until it is granted."),
            format!(
                "This adds an edge from {me} to {holder} in the wait-for graph. While {me} is blocked, it won’t \
                 release its own resource."
            ),
        ),
        (StepCause::Request(Request::Probe) | StepCause::Timer { timer: Timer::ProbeDue, .. }, _) => {
            let waited = if matches!(step.cause, StepCause::Timer { .. }) {
                format!("has been blocked for {}", timer_duration(step))
            } else {
                "is blocked".to_owned()
            };
            Narration::new(
                format!("{me} starts deadlock detection by sending a PROBE to {awaited}."),
                format!(
                    "{me} {waited} and suspects a deadlock. The probe follows the wait-for edges, and it returns \
                     only if they form a cycle through {me}."
                ),
            )
            .scope(format!("{me}’s probe {}", step.after.probes))
        }
        (StepCause::Timer { timer: Timer::GrantDue, .. }, _) => Narration::new(
            format!("{me} finishes using its resource and sends a GRANT to {}.", names(&step.before?.owes)),
            format!(
                "{me} isn’t blocked, so it can release the resource. Each requester keeps waiting until its \
                 GRANT arrives."
            ),
        )
        .key(format!("{me} grants"))
        .caption("grants"),
        (StepCause::Message { from, message: Message::Request }, _) => {
            let reason = if is_blocked {
                format!("{me} is itself waiting for {awaited}, so it can’t grant the request yet.")
            } else {
                format!("{me} is still using the resource and will grant the request when it finishes.")
            };
            Narration::new(format!("{me} receives {from}’s REQUEST, but {from} has to wait for the resource."), reason)
        }
        (StepCause::Message { from, message: Message::Grant }, _) if is_blocked => Narration::new(
            format!("{me} receives {from}’s GRANT but is still waiting for {awaited}."),
            "In the AND model, a process stays blocked until it has every resource that it requested.",
        ),
        (StepCause::Message { from, message: Message::Grant }, _) => Narration::new(
            format!("{me} receives {from}’s GRANT and becomes active again."),
            format!(
                "{me} now has every resource that it requested, so it has no outgoing edges left in the wait-for \
                 graph."
            ),
        )
        .key(format!("{me} unblocked"))
        .caption("unblocked"),
    })
}

fn probe(step: &Step<'_>, from: ProcessId, initiator: ProcessId, number: u32) -> Option<Narration> {
    let (me, awaited, before) = (step.me, names(&step.after.waits_for), step.before?);
    let seen = before.seen.get(&initiator).copied();
    let discards = |because: &str, reason: String| {
        Narration::new(format!("{me} discards {initiator}’s PROBE because {because}."), reason)
            .key("Probe discarded")
            .caption("discards")
    };
    let forwards = |reason: String| Narration::new(format!("{me} forwards {initiator}’s PROBE to {awaited}."), reason);
    Some(match step.ignore_reason() {
        Some(reason::NOT_BLOCKED) => discards(
            "it isn’t waiting for any process",
            format!("{me} has no outgoing edge in the wait-for graph, so this path can’t be part of a cycle."),
        ),
        Some(reason::SENDER_NOT_WAITING) => discards(
            "the probe followed an edge that no longer exists",
            format!("{me} has no pending request from {from}, so following this edge could report a phantom deadlock."),
        ),
        Some(_) if seen < Some(number) => discards(
            "it has seen an earlier probe",
            format!(
                "This is a new probe, but {me} ignores the sequence number and forwards only one probe per \
                 initiator."
            ),
        ),
        Some(_) => discards(
            "it has already seen this probe",
            "Each process forwards a probe only once. Otherwise, the probe could go around a cycle forever.".to_owned(),
        ),
        None if step.ran_line(label::DEADLOCK) => Narration::new(
            format!("{me} receives its own PROBE and reports a deadlock."),
            format!(
                "The probe has followed wait-for edges all the way back to its initiator, so {me} concludes that it is part of a cycle."
            ),
        )
        .phase(DETECTED)
        .key("Deadlock reported")
        .caption("deadlock"),
        None if !before.owes.contains(&from) => forwards(format!(
            "{me} has no pending request from {from}, so the probe followed a wait-for edge that no longer exists. However, {me} doesn’t check for this."
        ))
        .key("Stale edge used"),
        None if seen == Some(number) => {
            forwards(format!("{me} has forwarded this probe before, but it doesn’t check for duplicates."))
                .key("Probe repeats")
        }
        None => forwards(format!(
            "{me} is blocked too, so it passes the probe along its own wait-for edges. This is \
             called edge chasing."
        )),
    })
}
