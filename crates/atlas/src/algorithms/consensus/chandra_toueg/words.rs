//! The narration of Chandra and Toueg's consensus.

use super::view::{ACKNOWLEDGING, DECIDING, ESTIMATING, PROPOSING};
use super::*;

type Step<'a> = StepView<'a, ChandraToueg>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after, total) = (step.me, step.after, step.process_count);
    let (round, coordinator) = (after.round, coordinator_of(after.round, total));
    let next = if coordinator == me {
        format!("coordinates round {round} itself")
    } else {
        format!("sends its ESTIMATE to {coordinator} for round {round}")
    };
    let narration = match step.cause {
        StepCause::Message { from, message } if step.ignore_reason().is_some() => {
            return Some(ignored(step, from, message));
        }
        StepCause::Message { from, message: Message::Decide { v } } => Narration::new(
            format!("{me} receives a DECIDE message for the value {v} from {from}, so it decides {v}."),
            "It relays DECIDE to every other process, in case the sender crashed partway through its broadcast.",
        )
        .key(format!("Decision: {v}"))
        .caption(format!("decides {v}")),
        _ if after.decided.is_some() => decided(step),
        StepCause::Recovery => return None,
        StepCause::Start => Narration::new(
            format!("Round 1 begins with each process sending its ESTIMATE to {coordinator}."),
            "The algorithm uses a rotating coordinator and an eventually strong failure detector. The detector may \
             wrongly suspect live processes, but eventually there is one live process that it never suspects.",
        ),
        StepCause::Timer { .. } if step.ran_line(label::SUSPECT) => {
            let suspect = coordinator_of(step.before?.round, total);
            Narration::new(
                format!(
                    "{me} suspects {suspect}, so it sends {suspect} a negative REPLY (nack) and moves to round \
                     {round}."
                ),
                format!(
                    "No proposal arrived in time, so {me}’s failure detector suspects {suspect}, perhaps wrongly. \
                     {me} now {next}."
                ),
            )
            .phase(ESTIMATING)
            .key(format!("{suspect} suspected"))
            .caption(format!("suspects {suspect}"))
        }
        StepCause::Timer { .. } => Narration::new(
            format!("{me} times out without a decision and moves to round {round}."),
            format!("{me} keeps its estimate of {} and {next}. The timeout grows with each round.", after.x),
        )
        .phase(ESTIMATING)
        .caption("timeout"),
        _ if step.ran_line(label::GIVE_UP) => Narration::new(
            format!("{me} has received a negative REPLY (nack), so it moves to round {round}."),
            format!(
                "The coordinator waits for replies from a majority and decides only if all of those replies are \
                 positive. {me} now {next}."
            ),
        )
        .phase(ESTIMATING),
        StepCause::Message { from, message: Message::Propose { v, .. } } => Narration::new(
            format!("{me} receives {from}’s PROPOSE message for the value {v} and sends a positive REPLY (ack)."),
            format!(
                "{me} {} and records that it adopted this value in round {round}, so later coordinators can tell how \
                 recent the estimate is.",
                match step.before?.x {
                    old if old == after.x => format!("keeps its estimate of {v}"),
                    old => format!("changes its estimate from {old} to {v}"),
                }
            ),
        )
        .phase(ACKNOWLEDGING)
        .caption(format!("adopts {v}")),
        _ if step.ran_line(label::PROPOSE) => proposed(step),
        StepCause::Message { from, message: Message::Estimate { x, .. } } => Narration::new(
            format!("{me} receives an ESTIMATE of {x} from {from} and waits for more estimates."),
            "The coordinator can’t propose a value until it has estimates from a majority, including itself.",
        ),
        StepCause::Message { from, message: Message::Reply { taken, .. } } => Narration::new(
            format!(
                "{me} receives a REPLY ({}) from {from} and waits for more replies.",
                if *taken { "ack" } else { "nack" }
            ),
            "The coordinator needs replies from a majority, including itself. It can decide only if all of those \
             replies are positive.",
        ),
        StepCause::Request(_) => return None,
    };
    Some(narration.scope(format!("Round {round}")))
}

fn proposed(step: &Step<'_>) -> Narration {
    let (me, after, value) = (step.me, step.after, step.after.x);
    let sizes = (after.estimates.len() as u16, step.process_count);
    let latest = after.estimates.values().map(|estimate| estimate.ts).max().unwrap_or(0);
    let holder = after.estimates.iter().find(|(_, estimate)| estimate.ts == latest && estimate.x == value);
    let reason = match holder {
        _ if latest == 0 => {
            "None of these estimates was adopted in an earlier round, so the coordinator is free to pick any of them."
                .to_owned()
        }
        Some((holder, _)) => format!(
            "{holder} adopted the value {value} in round {latest}, so its estimate is the most recent. That value may \
             already have been decided, so {me} must propose it."
        ),
        None => format!(
            "{me} proposes its own estimate and ignores the one adopted in round {latest}, which may already have \
             been decided."
        ),
    };
    Narration::new(format!("{me} has a quorum of ESTIMATEs, so it broadcasts PROPOSE with the value {value}."), reason)
        .phase(PROPOSING)
        .counts("Quorum", StateCell::quorum(after.estimates.keys(), sizes, "estimates"))
        .caption(format!("proposes {value}"))
}

/// The step in which a coordinator decides.
fn decided(step: &Step<'_>) -> Narration {
    let (me, value, count, total) = (step.me, step.after.x, step.after.replies.len(), step.process_count);
    let reason = if 2 * count > usize::from(total) {
        format!(
            "{me} knows that {count} of the {total} processes have adopted {value}. That’s a majority, so every \
             later coordinator will receive this value in at least one ESTIMATE."
        )
    } else {
        format!(
            "This variant treats {count} of the {total} processes as a quorum. That isn’t a majority, so two quorums \
             might not overlap."
        )
    };
    Narration::new(format!("{me} has a quorum of acks, so it decides {value} and broadcasts DECIDE."), reason)
        .phase(DECIDING)
        .key(format!("Decision: {value}"))
        .caption(format!("decides {value}"))
}

fn ignored(step: &Step<'_>, from: ProcessId, message: &Message) -> Narration {
    let (me, after) = (step.me, step.after);
    let (name, round) = match *message {
        Message::Estimate { round, .. } => ("ESTIMATE", round),
        Message::Propose { round, .. } => ("PROPOSE", round),
        Message::Reply { round, .. } => ("REPLY", round),
        Message::Decide { .. } => ("DECIDE", after.round),
    };
    let reason = match (&after.phase, message) {
        (Phase::Decided, Message::Decide { .. }) => {
            "Every process relays DECIDE, so the message can arrive more than once.".to_owned()
        }
        (Phase::Decided, _) => {
            format!("{from} sent this message in round {round}, but it arrived too late. Decisions are final.")
        }
        _ if round < after.round => {
            format!("{me} left round {round} before this message arrived, and it never returns to an earlier round.")
        }
        _ => format!(
            "{me} proposed {} as soon as it had a quorum of estimates, and it proposes only once per round.",
            after.x
        ),
    };
    let headline = match after.phase {
        Phase::Decided => format!("{me} has already decided, so it ignores {from}’s {name} message."),
        _ if round < after.round => {
            format!("{me} is in round {}, so it ignores {from}’s {name} message from round {round}.", after.round)
        }
        _ => format!("{me} has already proposed a value, so it ignores {from}’s {name} message."),
    };
    let mut narration = Narration::new(headline, reason);
    narration.is_routine = true;
    narration
}
