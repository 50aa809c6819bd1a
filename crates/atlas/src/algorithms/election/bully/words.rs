//! Narration of the steps of the bully algorithm.

use super::*;
use crate::algorithms::words::{names, timer_duration};

pub const ELECTION: &str = "Election";
pub const WAIT: &str = "Wait for higher IDs";
pub const ANNOUNCE: &str = "Announce";

type Step<'a> = StepView<'a, Bully>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    Some(match (&step.cause, step.ignore_reason()) {
        (StepCause::Start, _) => Narration::new(
            format!("{} starts as the coordinator because it has the highest ID.", after.leader?),
            "Every process knows the IDs of all the others, but it doesn’t know which of them are up.",
        ),
        (StepCause::Message { from, .. }, Some(_)) if after.is_leader() => Narration::new(
            format!("{me} ignores {from}’s ALIVE message because it has already declared victory."),
            format!(
                "The reply shows that a process with a higher ID is up, but it arrives too late to keep {me} from \
                 becoming the coordinator."
            ),
        )
        .caption("too late"),
        (StepCause::Message { from, .. }, Some(reason)) => {
            Narration::routine(format!("{me} ignores {from}’s ALIVE because {reason}."))
        }
        (_, Some(reason)) => Narration::routine(format!("{me} doesn’t start an election because {reason}.")),
        _ if step.ran_line(label::WIN) => {
            let caption = if matches!(step.cause, StepCause::Recovery) { "recovers and wins" } else { "elected" };
            victory(step).phase(ANNOUNCE).key(format!("{me} elected")).caption(caption)
        }
        _ if step.ran_line(label::START) => election(step)?.phase(ELECTION),
        (StepCause::Recovery, _) => Narration::new(
            format!("{me} recovers but doesn’t start an election."),
            format!(
                "{me} doesn’t know who the coordinator is, and it will only find out if a process with a higher ID \
                 announces itself."
            ),
        ),
        (StepCause::Message { from, message: Message::Election }, _) => {
            let reason = if after.state == State::Normal {
                format!(
                    "{me} has the higher ID, so {from} can’t win. But {me} doesn’t start its own election, so \
                     no coordinator is chosen."
                )
            } else {
                format!(
                    "{me} has the higher ID, so {from} can’t win. {me} is already in an election and doesn’t \
                     start another."
                )
            };
            Narration::new(format!("{me} receives {from}’s ELECTION message and replies with ALIVE."), reason)
                .phase(ELECTION)
        }
        (StepCause::Message { from, message: Message::Alive }, _) => Narration::new(
            format!("{me} receives ALIVE from {from} and drops out of the election."),
            format!(
                "{from} has a higher ID and has replied, so {me} can’t win. It now waits for a COORDINATOR \
                 message."
            ),
        )
        .caption("drops out"),
        (StepCause::Message { from, message: Message::Coordinator }, _) => {
            let reason = match step.before?.leader {
                Some(old) if old == me => format!("{from} has a higher ID, so {me} steps down."),
                Some(old) if old > *from => {
                    format!(
                        "{me} was following {old}, but it accepts the latest announcement, even though \
                         {from}’s ID is lower than {old}’s."
                    )
                }
                _ => format!(
                    "The sender has declared victory, so {me} records the result and cancels any pending timer."
                ),
            };
            Narration::new(
                format!("{me} receives a COORDINATOR message from {from} and accepts {from} as the coordinator."),
                reason,
            )
            .caption(format!("follows {from}"))
        }
        _ => return None,
    })
}

fn higher(step: &Step<'_>) -> String {
    names((step.me.0 + 1..step.process_count).map(ProcessId))
}

/// The process starts an election and waits for replies.
fn election(step: &Step<'_>) -> Option<Narration> {
    let (me, higher) = (step.me, higher(step));
    let rule = "It challenges every process with a higher ID, and it wins if none of them replies before the timeout.";
    Some(match step.cause {
        StepCause::Message { from, .. } => Narration::new(
            format!("{me} replies to {from} with ALIVE and sends its own ELECTION message to {higher}."),
            format!("{me} has a higher ID than {from}, so it takes over the election. {rule}"),
        )
        .caption("starts election"),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers and sends ELECTION to {higher}."),
            format!("{me} doesn’t know who the coordinator is. {rule}"),
        ),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} times out and sends ELECTION to {higher} again."),
            format!(
                "No COORDINATOR message arrived within {}, so {me} assumes that the process now running the election \
                 has crashed.",
                timer_duration(step)
            ),
        )
        .key("Election restarts")
        .caption("timeout"),
        _ => {
            let cause = step.before?.leader.map_or(format!("{me} has no coordinator."), |leader| {
                format!("{me} suspects that the coordinator, {leader}, has crashed.")
            });
            Narration::new(
                format!("{me} starts an election by sending ELECTION to {higher}."),
                format!("{cause} {rule}"),
            )
        }
    })
}

fn victory(step: &Step<'_>) -> Narration {
    let me = step.me;
    let announces = if me.0 == 0 {
        "declares itself coordinator".to_owned()
    } else {
        format!("sends COORDINATOR to {}", names((0..me.0).map(ProcessId)))
    };
    if !step.ran_line(label::START) {
        return Narration::new(
            format!("{me} times out and {announces}."),
            format!(
                "No ALIVE reply arrived within {}, so {me} assumes that every process with a higher ID has crashed.",
                timer_duration(step)
            ),
        );
    }
    if me.0 + 1 < step.process_count {
        return Narration::new(
            format!("{me} starts an election and immediately {announces}."),
            format!(
                "{me} doesn’t wait to hear from {}, so it can’t know whether a process with a higher ID is up.",
                higher(step)
            ),
        );
    }
    let opening = match step.cause {
        StepCause::Recovery => "recovers".to_owned(),
        StepCause::Message { from, .. } => format!("replies to {from} with ALIVE"),
        _ => "starts an election".to_owned(),
    };
    Narration::new(
        format!("{me} {opening} and {announces}."),
        format!(
            "{me} has the highest ID in the system, so it wins without waiting, even if another process is the \
             coordinator."
        ),
    )
}
