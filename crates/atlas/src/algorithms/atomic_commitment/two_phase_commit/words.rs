//! The narration of two-phase commit.

use super::view::{DECIDING, RECOVERING};
use super::*;
use crate::algorithms::words::{names, receiver_names};

type Step<'a> = StepView<'a, TwoPhaseCommit>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let narration = match (step.ignore_reason(), step.after) {
        (Some(why), _) => ignored(step, why)?,
        (None, TwoPhaseCommit::Coordinator(after)) => coordinator(step, after)?,
        (None, TwoPhaseCommit::Cohort(after)) => participant(step, after)?,
    };
    let received = if let StepCause::Message { message, .. } = step.cause { Some(message) } else { None };
    Some(match received.or_else(|| step.sent().last().map(|(_, message)| message)) {
        Some(
            Message::Prepare(transaction)
            | Message::Vote { transaction, .. }
            | Message::Decision { transaction, .. }
            | Message::Ack(transaction)
            | Message::Inquire(transaction),
        ) => narration.scope(format!("Transaction {transaction}")),
        None => narration,
    })
}

fn coordinator(step: &Step<'_>, after: &Coordinator) -> Option<Narration> {
    let (me, total, to) = (step.me, step.process_count - 1, receiver_names(step));
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("{me} is the coordinator, and the other processes are participants."),
            "Two-phase commit provides atomicity: either every participant commits a transaction, or none does.",
        ),
        StepCause::Request(_) => Narration::new(
            format!("{me} starts the commit protocol by sending PREPARE to {to}."),
            "In phase 1, the coordinator asks each participant to vote on whether it can commit. The transaction \
             commits only if every vote is yes.",
        )
        .caption("starts commit"),
        StepCause::Recovery if step.ran_line(label::PRESUME) => Narration::new(
            format!("{me} recovers, finds no decision in its log, and decides to abort."),
            format!(
                "Any votes that {me} had received were lost in the crash. It treats a transaction with no logged \
                 decision as aborted, so it sends an abort decision to {to}."
            ),
        )
        .key("Decision: abort")
        .caption("decides abort"),
        StepCause::Recovery if step.ran_line(label::RESEND) => Narration::new(
            format!(
                "{me} recovers, finds “{}” in its log, and resends its DECISION message.",
                sent_outcome(step)?.name()
            ),
            "The write-ahead log survived the crash, but the list of ACKs didn’t, so the coordinator sends the \
             decision to every participant again.",
        )
        .key("Decision resent"),
        StepCause::Recovery => Narration::new(format!("{me} recovers and finds no unfinished transaction."), ""),
        _ if step.ran_line(label::COMMIT) || step.ran_line(label::ABORT) => decision(step, after),
        StepCause::Message { from, message: vote @ Message::Vote { .. } } => {
            if step.before?.counts_for(from, vote).is_none() {
                return Some(Narration::routine(format!("{me} receives a duplicate of {from}’s VOTE.")));
            }
            Narration::new(
                format!(
                    "{me} receives a “yes” vote from {from}, so it now has {} of the {total} votes that it needs.",
                    after.voted_yes.len()
                ),
                "The coordinator can’t commit until every participant has voted yes. Even a majority isn’t enough.",
            )
        }
        StepCause::Message { from, .. } if step.ran_line(label::END) => Narration::new(
            format!("{me} receives the last ACK, from {from}, and ends the transaction."),
            "Every participant now knows the outcome, so the coordinator won’t have to resend it after a crash.",
        ),
        StepCause::Message { from, message: Message::Ack(transaction) } => Narration::routine(format!(
            "{me} receives {from}’s ACK and is still waiting for {}.",
            names(after.unacked.get(transaction)?)
        )),
        StepCause::Message { .. } => answer(step)?,
        StepCause::Timer { .. } => return None,
    })
}

/// The step in which the coordinator decides.
fn decision(step: &Step<'_>, after: &Coordinator) -> Narration {
    let (me, to) = (step.me, receiver_names(step));
    let narration = match step.cause {
        _ if step.ran_line(label::COMMIT) => {
            let count = step.sent().count();
            let is_broadcast = count > 2 && count + 1 == usize::from(step.process_count);
            let to = if is_broadcast { "every participant" } else { &to };
            let narration = Narration::new(
                format!("Every vote is a yes, so {me} commits and sends its DECISION to {to}."),
                "The transaction commits at the moment the coordinator writes this decision to its log. From then on, \
                 the outcome can’t change, even if the coordinator crashes.",
            );
            return narration.phase(DECIDING).key("Decision: commit").caption("decides commit");
        }
        StepCause::Message { from, message: Message::Vote { yes: false, .. } } => Narration::new(
            format!("{me} receives a “no” vote from {from} and decides to abort."),
            format!(
                "Even a single “no” vote aborts the transaction. {from} has already aborted, so it doesn’t need a \
                 DECISION."
            ),
        ),
        StepCause::Message { .. } => Narration::new(
            format!("Every participant has voted yes, but {me} decides to abort anyway."),
            "This coordinator ignores the votes. The correct protocol commits if every vote is yes and nothing fails.",
        ),
        _ => {
            let silent = ProcessId::all(step.process_count).skip(1).filter(|other| !after.voted_yes.contains(other));
            Narration::new(
                format!("{me} times out waiting for a VOTE from {} and decides to abort.", names(silent)),
                "Aborting is safe because no participant can commit before the coordinator has decided.",
            )
        }
    };
    narration.phase(DECIDING).key("Decision: abort").caption("decides abort")
}

fn participant(step: &Step<'_>, after: &Cohort) -> Option<Narration> {
    let (me, to) = (step.me, receiver_names(step));
    Some(match step.cause {
        StepCause::Start => return None,
        StepCause::Request(_) => Narration::new(
            format!("{me} runs into a problem and will vote no on the next transaction."),
            "Until it votes, a participant is free to refuse to commit. For example, the transaction might violate a \
             constraint.",
        )
        .caption("will vote no"),
        StepCause::Recovery if step.ran_line(label::RECOVER) => Narration::new(
            format!("{me} recovers, finds “prepared” in its log, and sends an INQUIRE message."),
            format!(
                "The log records {me}’s yes vote but no outcome, so {me} is still in doubt and must ask for \
                     the decision."
            ),
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers and finds no in-doubt transaction in its log."),
            format!("The log has no “prepared” record, so {me} assumes that it isn’t bound by an earlier yes vote."),
        ),
        StepCause::Timer { .. } if after.in_doubt().next().is_none() => Narration::new(
            format!("{me} times out waiting for the DECISION and aborts on its own."),
            format!("This is unsafe. {me} voted yes, so the coordinator may already have decided to commit."),
        )
        .key(format!("{me} aborts alone"))
        .caption("aborts"),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} times out and sends an INQUIRE message to {to}."),
            format!(
                "{me} voted yes, so it can neither commit nor abort on its own. It keeps its locks and asks whether \
                 any other process knows the decision."
            ),
        )
        .caption("timeout"),
        _ if step.ran_line(label::VOTE_YES) => Narration::new(
            format!("{me} receives PREPARE and replies with a “yes” vote."),
            format!(
                "By voting yes, {me} promises that it can commit and gives up the right to abort on its own. It is \
                 now in doubt, and it holds its locks until it learns the decision."
            ),
        )
        .caption("votes yes"),
        _ if step.ran_line(label::VOTE_NO) => Narration::new(
            format!("{me} receives PREPARE, replies with a “no” vote, and aborts."),
            format!(
                "The transaction can’t commit without a “yes” vote from {me}, so {me} doesn’t need to wait for \
                 the decision."
            ),
        )
        .key(format!("{me} votes no"))
        .caption("votes no"),
        StepCause::Message { from, message: &Message::Decision { transaction, outcome } } => {
            decision_received(step, from, outcome, after.phase(transaction))
        }
        StepCause::Message { from, .. } if step.ran_line(label::ANSWER_INIT) => Narration::new(
            format!("{me} aborts and answers {from}’s INQUIRE message with the decision to abort."),
            format!(
                "{me} has no record of voting yes. It concludes that the coordinator can’t have decided to commit, so \
                 it considers itself free to abort."
            ),
        )
        .phase(RECOVERING)
        .key(format!("{me} aborts"))
        .caption("aborts"),
        StepCause::Message { .. } => answer(step)?,
    })
}

fn decision_received(step: &Step<'_>, from: ProcessId, outcome: Outcome, own: Phase) -> Narration {
    let (me, verb) = (step.me, outcome.name());
    if own != Phase::Decided(outcome) {
        return Narration::new(
            format!("{me} receives {from}’s DECISION to {verb}, but it has already {}.", own.name()),
            format!("Decisions are final, so {me} can’t change its outcome. The transaction is no longer atomic."),
        );
    }
    if !step.ran_line(label::DECISION) {
        return Narration::routine(format!(
            "{me} receives {from}’s DECISION but already knows the outcome, so it just sends {COORDINATOR} an ACK."
        ));
    }
    let reason = match from {
        COORDINATOR => format!("{me} writes the outcome to its log, releases its locks, and replies with an ACK."),
        _ => format!("It doesn’t matter which process passes on the decision. {me} logs it and releases its locks."),
    };
    Narration::new(format!("{me} receives {from}’s DECISION and {verb}s."), reason).caption(format!("{verb}s"))
}

/// The step in which a process that knows the outcome answers an inquiry.
fn answer(step: &Step<'_>) -> Option<Narration> {
    let narration = Narration::new(
        format!(
            "{} answers {}’s INQUIRE message with the decision to {}.",
            step.me,
            step.sender()?,
            sent_outcome(step)?.name()
        ),
        "Any process that knows the outcome can pass it on. This is called the cooperative termination protocol.",
    );
    Some(narration.phase(RECOVERING).key("Decision shared").caption("shares the decision"))
}

fn sent_outcome(step: &Step<'_>) -> Option<Outcome> {
    step.sent().find_map(|(_, message)| match message {
        Message::Decision { outcome, .. } => Some(*outcome),
        _ => None,
    })
}

fn ignored(step: &Step<'_>, why: &str) -> Option<Narration> {
    let me = step.me;
    let StepCause::Message { from, message } = step.cause else { return None };
    Some(match (why, message) {
        (reason::ALSO_IN_DOUBT, _) => Narration::new(
            format!("{me} can’t answer {from}’s INQUIRE message because {me} is also in doubt."),
            "Participants that are in doubt stay blocked until they reach a process that knows the decision or hasn’t \
             voted. This is why two-phase commit is called a blocking protocol.",
        ),
        (reason::NOT_DECIDED, Message::Inquire(_)) => Narration::new(
            format!("{me} can’t answer {from}’s INQUIRE message because it hasn’t decided yet."),
            format!("{from} stays in doubt while the coordinator collects the remaining votes."),
        ),
        (_, Message::Vote { .. }) => {
            Narration::routine(format!("{me} has already decided, so it ignores {from}’s VOTE."))
        }
        (_, Message::Ack(_)) => {
            Narration::routine(format!("{me} ignores {from}’s ACK because it isn’t expecting one."))
        }
        (reason::ALREADY_VOTED, _) => {
            Narration::routine(format!("{me} has already voted, so it ignores this PREPARE."))
        }
        (reason::OUTCOME_KNOWN, _) => {
            Narration::routine(format!("{me} already knows the outcome, so it ignores the PREPARE message."))
        }
        _ => return None,
    })
}
