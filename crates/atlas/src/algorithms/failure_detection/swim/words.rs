//! Narration of the steps of SWIM.

use super::*;
use crate::algorithms::words::{names, timer_duration, with_reason};

pub const DIRECT: &str = "Direct probe";
pub const INDIRECT: &str = "Indirect probe";
pub const SUSPECT: &str = "Suspect";
pub const RESOLVE: &str = "Confirm or refute";

type Step<'a> = StepView<'a, Swim>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, waited) = (step.me, timer_duration(step));
    let target = step.after.probe.map(|probe| probe.target);
    Some(match (&step.cause, step.ignore_reason()) {
        (StepCause::Message { from, message }, Some(reason::NO_LONGER_MEMBER)) => {
            Narration::routine(format!("{me} is no longer a member, so it ignores {from}’s {}.", name(message)))
        }
        (StepCause::Message { from, message }, Some(reason)) => {
            Narration::routine(format!("{me} ignores {from}’s {} because {reason}.", name(message)))
        }
        (_, Some(reason)) => Narration::routine(format!("{me} does nothing because {reason}.")),
        (StepCause::Start, _) => Narration::new(
            "Every member sends a PING to one other member.",
            "Each member probes only one target per protocol period, so its load doesn’t grow with the size of the \
             group.",
        ),
        (StepCause::Recovery, _) => Narration::new(
            format!("{me} recovers and sends a PING to {}.", target?),
            "Only its incarnation number survived the crash. Any member that the group has already removed has to \
             rejoin under a new identity.",
        ),
        (StepCause::Timer { timer: Timer::Period, .. }, _) if step.ran_line(label::SUSPECT) => failed_probe(step)?,
        (StepCause::Timer { timer: Timer::Period, .. }, _) => match target {
            Some(target) => with_reason(
                Narration::routine(format!("{me} starts a new protocol period and sends a PING to {target}.")),
                format!(
                    "Each member probes one other member per period. An ACK will show {me} that {target} is still running."
                ),
            ),
            None => Narration::routine(format!("{me} starts a new protocol period but has no members left to ping.")),
        },
        (StepCause::Timer { timer: Timer::Suspicion(member), .. }, _) => removal(
            Narration::new(
                format!("{me} declares that {member} has failed and removes it from the group."),
                format!(
                    "{me} has suspected {member} for {waited}, and no update with a higher incarnation number has \
                     cleared the suspicion. The removal is permanent."
                ),
            ),
            *member,
        ),
        (StepCause::Timer { timer: Timer::AnswerDue, .. }, _) => {
            let (helpers, target) = (names(step.sent().map(|(to, _)| to)), target?);
            if helpers.is_empty() {
                Narration::new(
                    format!("{me}’s PING to {target} times out, but no helpers are available."),
                    format!(
                        "Without an indirect probe, {me} can’t tell whether the problem is {target} or just the \
                         link between them."
                    ),
                )
            } else {
                Narration::new(
                    format!("{me}’s PING to {target} times out, so {me} sends PING-REQ to {helpers}."),
                    format!(
                        "No ACK arrived within {waited}. The helpers will probe {target} over their own links, in \
                         case only the direct path is at fault."
                    ),
                )
                .key(format!("Helpers probe {target}"))
                .caption("timeout")
            }
        }
        (StepCause::Message { from, message }, _) => {
            membership_change(step, *from, message).or_else(|| probe_message(step, *from, message))?
        }
        (StepCause::Request(_), _) => return None,
    })
}

fn name(message: &Message) -> &'static str {
    match message {
        Message::Ping { .. } => "PING",
        Message::Ack { .. } => "ACK",
        Message::PingRequest { .. } => "PING-REQ",
    }
}

fn suspicion(narration: Narration, member: ProcessId) -> Narration {
    narration.phase(SUSPECT).key(format!("{member} suspected")).caption(format!("suspects {member}"))
}

fn removal(narration: Narration, member: ProcessId) -> Narration {
    narration.phase(RESOLVE).key(format!("{member} removed")).caption(format!("removes {member}"))
}

/// The protocol period ends without an ACK from the target.
fn failed_probe(step: &Step<'_>) -> Option<Narration> {
    let (me, before) = (step.me, step.before?);
    let member = before.probe?.target;
    Some(match before.members.get(&member)?.status {
        _ if step.ran_line(label::ADOPT_FAILED) => removal(
            Narration::new(
                format!("{me} removes {member} after one protocol period without an ACK."),
                format!("The suspicion mechanism is disabled, so {member} gets no chance to show that it is alive."),
            ),
            member,
        ),
        _ if step.ran_line(label::ADOPT_SUSPECT) => suspicion(
            Narration::new(
                format!("{me} suspects {member} after a protocol period without an ACK."),
                format!(
                    "{member} might only be slow, so it isn’t removed yet. {me} piggybacks the suspicion on its \
                     next messages and starts a timer."
                ),
            ),
            member,
        ),
        Status::Failed => Narration::routine(format!("{me} gets no ACK from {member}, which it has already removed.")),
        Status::Alive | Status::Suspect => {
            Narration::routine(format!("{me} gets no ACK from {member}, which it already suspects."))
        }
    })
}

/// The most serious effect of the updates that are piggybacked on a message, if they have any.
fn membership_change(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, before, after) = (step.me, step.before?, step.after);
    let (source, incarnation) = (format!("{from}’s {}", name(message)), after.incarnation);
    if step.ran_line(label::LEAVE) {
        return Some(
            Narration::new(
                format!("{me} learns from {source} that the group has removed it, so it stops."),
                "It is too late for the member to announce that it is alive, because a removal overrides every other \
                 update.",
            )
            .phase(RESOLVE)
            .key(format!("{me} leaves"))
            .caption("leaves"),
        );
    }
    if step.ran_line(label::REFUTE) {
        let reason = if incarnation == before.incarnation {
            format!(
                "{me} announces that it is alive but keeps incarnation number {incarnation}. An update with the \
                 same number can’t override the suspicion."
            )
        } else {
            format!(
                "{me} raises its incarnation number to {incarnation} and announces that it is alive. The higher \
                 number overrides the suspicion."
            )
        };
        let refutes = if incarnation == before.incarnation { "tries to refute" } else { "refutes" };
        return Some(
            Narration::new(
                format!("{me} learns from {source} that it is suspected and {refutes} the suspicion."),
                reason,
            )
            .phase(RESOLVE)
            .key(format!("{me} refutes"))
            .caption(if incarnation == before.incarnation { "says it’s alive" } else { "refutes" }),
        );
    }
    let changed = after.members.iter().filter_map(|(member, belief)| {
        let old = before.members.get(member)?;
        (old != belief).then_some((*member, old.status, *belief))
    });
    let Some((member, old_status, belief)) = changed.max_by_key(|(.., belief)| belief.status as u8) else {
        let (Message::Ping { updates, .. } | Message::Ack { updates, .. } | Message::PingRequest { updates, .. }) =
            message;
        let is_overridden = |update: &&Update| {
            update.status == Status::Alive
                && after.members.get(&update.member).is_some_and(|belief| belief.status == Status::Suspect)
        };
        let Update { member, incarnation, .. } = updates.iter().find(is_overridden)?;
        return Some(
            Narration::new(
                format!("{source} says that {member} is alive, but {me} keeps suspecting it."),
                format!(
                    "The update has incarnation number {incarnation}, but the suspicion’s incarnation number is at \
                     least as high, so the update could be out of date."
                ),
            )
            .phase(RESOLVE)
            .key("Update ignored")
            .caption("still suspects"),
        );
    };
    let number = belief.incarnation;
    Some(match belief.status {
        Status::Failed => removal(
            Narration::new(
                format!("{me} learns from {source} that {member} has failed, so it removes {member}."),
                "Membership updates are piggybacked on the probe messages, and a failure notice overrides \
                 every other update \
                 about that member.",
            ),
            member,
        ),
        Status::Suspect => suspicion(
            Narration::new(
                format!("{me} learns from {source} that {member} is suspected, so it suspects {member} too."),
                "Membership updates are piggybacked on the probe messages, so they spread like gossip without any \
                 extra messages.",
            ),
            member,
        ),
        Status::Alive if old_status == Status::Suspect => Narration::new(
            format!("{me} learns from {source} that {member} is alive, so it trusts {member} again."),
            format!(
                "The update has incarnation number {number}, which is higher than the one that {member} had when it \
                 was suspected. Only {member} can raise its own number, so the update is newer."
            ),
        )
        .phase(RESOLVE)
        .key(format!("{member} trusted again"))
        .caption(format!("trusts {member}")),
        Status::Alive => {
            Narration::routine(format!("{me} learns from {source} that {member} now has incarnation number {number}."))
        }
    })
}

fn probe_message(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let me = step.me;
    Some(match *message {
        Message::PingRequest { target, .. } => Narration::new(
            format!("{me} receives {from}’s PING-REQ and sends a PING to {target}."),
            format!("{me} acts as a helper. If {target} replies, {me} will relay the ACK to {from}."),
        )
        .phase(INDIRECT),
        Message::Ping { asker: None, .. } => {
            Narration::routine(format!("{me} receives {from}’s PING and replies with an ACK to show that it is alive."))
        }
        Message::Ping { asker: Some(asker), .. } => Narration::new(
            format!("{me} receives a PING from the helper {from} and replies with an ACK."),
            format!("{from} is probing on behalf of {asker}, so the ACK travels back through {from}."),
        )
        .phase(INDIRECT),
        Message::Ack { asker: Some(asker), .. } if asker != me => Narration::new(
            format!("{me} receives {from}’s ACK and relays it to {asker}."),
            format!(
                "{me} pinged {from} because of {asker}’s PING-REQ. The relayed ACK counts only if it arrives within \
                 the same protocol period."
            ),
        )
        .phase(INDIRECT),
        Message::Ack { .. } if step.ran_line(label::LATE) => {
            Narration::routine(format!("{me} receives an ACK from {from} but is no longer waiting for it."))
        }
        Message::Ack { .. } => match step.after.probe?.target {
            target if target == from => {
                Narration::routine(format!("{me} receives {from}’s ACK, so its probe has succeeded."))
            }
            target => Narration::new(
                format!("{me} receives {target}’s ACK through the helper {from}."),
                format!(
                    "The indirect probe succeeded within the protocol period, so {me} has no reason to suspect \
                     {target}."
                ),
            )
            .phase(INDIRECT)
            .key(format!("{target} reached via {from}"))
            .caption(format!("reaches {target}")),
        },
    })
}
