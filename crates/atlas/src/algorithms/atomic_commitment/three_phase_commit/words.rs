//! The narration of three-phase commit.

use super::view::{DECIDING, PRE_COMMITTING, TERMINATING};
use super::*;
use crate::algorithms::words::{names, receiver_names};

type Step<'a> = StepView<'a, ThreePhaseCommit>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let Some(before) = step.before else {
        return Some(match step.cause {
            StepCause::Recovery => Narration::new(
                format!("{me} recovers with no memory of the transaction."),
                "This version of the protocol assumes that crashes are permanent, so it keeps no log.",
            ),
            _ => Narration::new(
                format!("{COORDINATOR} is the coordinator, and the other processes are participants."),
                "Three-phase commit adds a pre-commit phase so that the participants can finish if the coordinator \
                 crashes. It is non-blocking, but it assumes that a timeout always means a crash.",
            ),
        });
    };
    if let Some(why) = step.ignore_reason() {
        return ignored(me, step.sender()?, why);
    }
    if step.ran_line(label::COMMIT) || step.ran_line(label::ABORT) {
        return Some(decision(step));
    }
    let narration = match step.cause {
        StepCause::Request(Request::Commit) => Narration::new(
            format!("{me} starts the commit protocol by sending CAN-COMMIT to {}.", receiver_names(step)),
            "As in two-phase commit, the coordinator first asks each participant to vote.",
        )
        .caption("starts commit"),
        StepCause::Request(Request::Refuse) => Narration::new(
            format!("{me} runs into a problem and will vote no."),
            "Until it votes, a participant is free to refuse the transaction.",
        )
        .caption("will vote no"),
        _ if step.ran_line(label::TAKE_OVER) || step.ran_line(label::COORDINATOR_DUE) => termination(step, before),
        StepCause::Message { from, message } => received(step, from, message),
        _ => return None,
    };
    Some(if after.coordinator == COORDINATOR { narration } else { narration.phase(TERMINATING) })
}

/// The outcome of a process that has decided, as a verb and as a message name.
fn outcome(process: &ThreePhaseCommit) -> (&'static str, &'static str) {
    if process.state == Phase::Committed { ("commit", "COMMIT") } else { ("abort", "ABORT") }
}

fn received(step: &Step<'_>, from: ProcessId, message: &Message) -> Narration {
    let (me, (verb, name)) = (step.me, outcome(step.after));
    let (count, total) = (step.after.answered.len(), step.process_count - 1 - me.0);
    match message {
        _ if step.ran_line(label::ANSWER) => Narration::new(
            format!("{me} has already decided, so it replies to {from} with {name}."),
            "Any process that knows the outcome can pass it on, so there is no need for another round of messages.",
        )
        .phase(TERMINATING)
        .key("Decision shared")
        .caption("shares the decision"),
        Message::CanCommit if step.ran_line(label::VOTE_NO) => Narration::new(
            format!("{me} receives CAN-COMMIT, replies with a “no” vote, and aborts."),
            format!(
                "The transaction can’t commit without a “yes” vote from {me}, so {me} doesn’t need to wait for \
                 the decision."
            ),
        )
        .key(format!("{me} votes no"))
        .caption("votes no"),
        Message::CanCommit => Narration::new(
            format!("{me} receives CAN-COMMIT and replies with a “yes” vote."),
            format!("{me} enters the wait state. It is in doubt because it doesn’t know how the others voted."),
        )
        .caption("votes yes"),
        Message::Vote { .. } if step.ran_line(label::PRE_COMMIT) => Narration::new(
            format!("Every participant has voted yes, so {me} sends PRE-COMMIT to {}.", receiver_names(step)),
            "The coordinator doesn’t commit yet. It first lets the participants know that the vote was unanimous, so \
             that they can finish without it.",
        )
        .phase(PRE_COMMITTING),
        Message::Vote { .. } => Narration::new(
            format!(
                "{me} receives a “yes” vote from {from}, so it now has {count} of the {total} votes that it needs."
            ),
            "The coordinator needs a yes vote from every participant.",
        ),
        Message::PreCommit => Narration::new(
            format!("{me} receives PRE-COMMIT from {from} and replies with an ACK."),
            format!("{me} enters the prepared state. It now knows that every vote was yes, but it hasn’t committed."),
        )
        .caption("prepared"),
        Message::Wait => Narration::new(
            format!("{me} receives a WAIT message from {from} and replies with an ACK."),
            format!("{me} accepts {from} as the new coordinator and confirms that it’s also in the wait state."),
        ),
        Message::Commit | Message::Abort => Narration::new(
            format!("{me} receives {name} from {from} and {verb}s."),
            format!("The decision is final, so {me} stops its timer and releases its locks."),
        )
        .caption(format!("{verb}s")),
        Message::Ack | Message::Help => Narration::new(
            format!(
                "{me} receives an ACK from {from}, so it now has {count} of the {total} ACKs that it is waiting for."
            ),
            "The coordinator decides once every participant has replied or the timeout expires.",
        ),
    }
}

/// The step in which the first coordinator or a later one decides.
fn decision(step: &Step<'_>) -> Narration {
    let (me, after, to) = (step.me, step.after, receiver_names(step));
    let ((verb, name), commits) = (outcome(after), after.state == Phase::Committed);
    let narration = match step.cause {
        _ if step.ran_line(label::TAKE_OVER) => {
            let knowledge = if commits { "is prepared" } else { "isn’t prepared" };
            let reason = if me.0 + 1 == step.process_count {
                format!("{me} suspects every other process, so it decides alone. It {verb}s because it {knowledge}.")
            } else {
                format!(
                    "{me} {knowledge}, and it decides without first moving the others to the same state. That’s unsafe \
                     if {me} also crashes."
                )
            };
            Narration::new(format!("{me} takes over as coordinator and {verb}s immediately."), reason)
        }
        StepCause::Message { message: Message::Vote { yes: true }, .. } => Narration::new(
            format!("Every participant has voted yes, so {me} commits and sends COMMIT to {to}."),
            "This coordinator skips the pre-commit phase, so it commits while the participants are still in doubt.",
        ),
        StepCause::Message { from, message: Message::Vote { .. } } => Narration::new(
            format!("{me} receives a “no” vote from {from}, so it aborts and sends ABORT to {to}."),
            "Even a single “no” vote aborts the transaction, and aborting doesn’t require a pre-commit phase.",
        ),
        StepCause::Message { .. } => Narration::new(
            format!(
                "{me} {verb}s because the last ACK confirms that {} {} {}.",
                names(&after.answered),
                if after.answered.len() == 1 { "is" } else { "are" },
                if commits { "prepared" } else { "also in the wait state" }
            ),
            if commits {
                "Every participant that replied is prepared, so any of them would also commit if it had to take over."
                    .to_owned()
            } else {
                format!(
                    "{me} was in the wait state. The protocol lets a process commit only after every live process is \
                     prepared, so {me} concludes that no process has committed."
                )
            },
        ),
        _ => {
            let silent =
                ProcessId::all(step.process_count).filter(|other| *other > me && !after.answered.contains(other));
            Narration::new(
                format!("{me} times out waiting for {}, so it {verb}s and sends {name}.", names(silent)),
                format!(
                    "{me} assumes that a silent process has crashed, so it decides based on its own state. It can’t tell a \
                     crash from a network partition."
                ),
            )
        }
    };
    let phase = if me == COORDINATOR { DECIDING } else { TERMINATING };
    narration.phase(phase).key(format!("{me} {verb}s")).caption(format!("{verb}s"))
}

/// A step in which a participant gives up on its coordinator.
fn termination(step: &Step<'_>, before: &ThreePhaseCommit) -> Narration {
    let (me, suspect, to) = (step.me, before.coordinator, receiver_names(step));
    let (state, name) = if before.state == Phase::Prepared { ("prepared", "PRE-COMMIT") } else { ("wait", "WAIT") };
    if step.ran_line(label::TAKE_OVER) {
        let cause = step.sender().map_or(format!("suspects {suspect}"), |from| format!("receives HELP from {from}"));
        let narration = Narration::new(
            format!("{me} {cause}, takes over, and sends {name} to {to}."),
            format!(
                "In the termination protocol, the next process in line becomes the coordinator. {me} is in the {state} \
                 state, so it moves the others to that state before it decides."
            ),
        );
        return narration.key(format!("{me} takes over")).caption("takes over");
    }
    if step.ran_line(label::HELP) {
        return Narration::new(
            format!("{me} times out waiting for {suspect} and sends a HELP message to {to}."),
            format!("After a timeout, {me} assumes that {suspect} has crashed and turns to the next process in line."),
        )
        .caption("timeout");
    }
    let (verb, _) = outcome(step.after);
    Narration::new(
        format!("{me} times out in the {state} state and {verb}s on its own."),
        format!("{me} skips the termination protocol, so it doesn’t check whether the others are in the same state."),
    )
    .key(format!("{me} {verb}s"))
    .caption(format!("{verb}s"))
}

fn ignored(me: ProcessId, from: ProcessId, why: &str) -> Option<Narration> {
    Some(Narration::routine(match why {
        reason::ALREADY_DECIDED => format!("{me} has stopped collecting votes, so it ignores {from}’s VOTE."),
        reason::HAS_DECIDED => format!("{me} has already decided, so it ignores {from}’s decision."),
        reason::ALREADY_COORDINATING => format!("{me} has already taken over, so it ignores {from}’s HELP message."),
        reason::NOT_AWAITED => format!("{me} ignores {from}’s ACK, which it no longer needs."),
        reason::COORDINATOR_SUSPECTED => format!("{me} suspects that {from} has crashed, so it ignores the message."),
        reason::OTHER_COORDINATOR_FASTER => {
            format!("{me} is past the voting phase, so it ignores the CAN-COMMIT message.")
        }
        reason::TRANSACTION_FORGOTTEN => format!("{me} lost its state in the crash, so it can’t answer {from}."),
        _ => return None,
    }))
}
