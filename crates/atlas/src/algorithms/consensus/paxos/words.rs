//! The narration of the steps of classic and Flexible Paxos.

use super::view::{ACCEPTING, LEARNING, PREPARING};
use super::*;
use crate::algorithms::consensus::narration::{self, message_name};
use crate::algorithms::words::with_reason;

pub fn narrate(step: &StepView<'_, Paxos>) -> Option<Narration> {
    let narration = fast_words::narrate(step).or_else(|| classic(step))?;
    let ballot = match step.cause {
        StepCause::Recovery => None,
        _ if step.ran_line(label::PICK) => step.after.stable.promised,
        StepCause::Message { message, .. } => Some(match *message {
            Message::Prepare(ballot) | Message::Any(ballot) => ballot,
            Message::Promise { ballot, .. } | Message::Nack { ballot, .. } => ballot,
            Message::Accept(vote) | Message::Accepted(vote) => vote.ballot,
            Message::Proposal(_) => FAST_BALLOT,
        }),
        _ if step.after.is_in_fast_ballot() => Some(FAST_BALLOT),
        _ => step.after.stable.promised,
    };
    Some(match ballot {
        Some(ballot) => narration.scope(format!("Ballot {ballot}")),
        None => narration,
    })
}

fn classic(step: &StepView<'_, Paxos>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    if step.ignore_reason().is_some() {
        return ignored(step);
    }
    Some(match step.cause {
        StepCause::Start => Narration::new(
            "No value has been proposed yet.",
            "Every process is an acceptor and a learner, and any process can become a proposer. The goal is to choose \
             exactly one value.",
        ),
        StepCause::Recovery => match (after.stable.promised, after.stable.accepted) {
            (None, _) => Narration::new(
                format!("{me} restarts and finds no promise or accepted value on its disk."),
                "It will answer the next PREPARE as if it had never taken part in the protocol.",
            ),
            (Some(ballot), accepted) => Narration::new(
                match accepted {
                    Some(vote) => {
                        format!("{me} restarts and reloads its promise and its accepted value, {}.", vote.value)
                    }
                    None => format!("{me} restarts and reloads its promise for ballot {ballot}."),
                },
                "An acceptor writes to disk before it replies, so it keeps its promises even after a crash.",
            ),
        },
        _ if step.ran_line(label::CHOSEN) => chosen(step)?,
        _ if step.ran_line(label::PICK) => pick(step, after.attempt.as_ref()?)?,
        StepCause::Request(Propose(own)) if step.before?.chosen.is_some() => Narration::new(
            format!("{me} is late to propose {own}, and it sends PREPARE with ballot {}.", after.stable.promised?),
            format!(
                "The value {} is already chosen, but {me} acts like a proposer that never learned that. It can only find \
                 out from the acceptors.",
                step.before?.chosen?
            ),
        ),
        StepCause::Request(Propose(own)) => Narration::new(
            format!("{me} wants to propose {own}, so it sends PREPARE with ballot {}.", after.stable.promised?),
            format!(
                "Each ballot is a round number paired with the proposer’s name, which breaks ties. In phase 1, {me} \
                 needs promises from {} of the {} acceptors, including itself.",
                after.quorums.promises, step.process_count
            ),
        ),
        StepCause::Timer { .. } => Narration::new(
            format!("{me} tries again by sending PREPARE with a higher ballot, {}.", after.stable.promised?),
            format!(
                "{me} hasn’t learned of a chosen value, so it restarts phase 1 with a ballot higher than any it has \
                 seen."
            ),
        )
        .caption("retries"),
        StepCause::Message { from, message } => received(step, from, message)?,
    })
}

fn received(step: &StepView<'_, Paxos>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let gives_up =
        if step.ran_line(label::OVERTAKEN) { format!(" {me} abandons its own ballot.") } else { String::new() };
    Some(match *message {
        Message::Prepare(ballot) | Message::Accept(Vote { ballot, .. }) if step.ran_line(label::REFUSE) => {
            Narration::new(
                format!("{me} rejects {from}’s {} and replies with NACK.", message_name(message)),
                format!(
                    "{me} has promised ballot {}, so it won’t take part in the lower ballot {ballot}.",
                    after.stable.promised?
                ),
            )
            .phase(if matches!(message, Message::Prepare(_)) { PREPARING } else { ACCEPTING })
            .compares(me, "promised", None)
        }
        Message::Prepare(ballot) => Narration::new(
            format!("{me} answers {from}’s PREPARE with a PROMISE for ballot {ballot}."),
            match after.stable.accepted {
                Some(vote) => format!(
                    "{me} promises not to accept any lower ballot and reports that it accepted the value {} in ballot \
                     {}.{gives_up}",
                    vote.value, vote.ballot
                ),
                None => format!(
                    "{me} promises not to accept any lower ballot. It has no accepted value to report.{gives_up}"
                ),
            },
        ),
        Message::Promise { .. } => {
            let (count, quorums) = (after.attempt.as_ref()?.promises.len(), *after.quorums);
            Narration::new(
                format!(
                    "{me} receives {from}’s PROMISE and now has {count} of the {} promises that it needs.",
                    quorums.promises
                ),
                // The first reason holds only for the smallest quorum of promises that is safe.
                match quorums.promises + quorums.votes == step.process_count + 1 {
                    true => format!(
                        "Any group of {} of the {} acceptors could already have chosen a value, so {me} needs a \
                         promise from at least one acceptor in each such group.",
                        quorums.votes, step.process_count
                    ),
                    false => "The proposer can’t start phase 2 until it has promises from a quorum.".to_owned(),
                },
            )
        }
        Message::Accept(Vote { ballot, value }) => Narration::new(
            format!("{me} receives ACCEPT from {from}, accepts the value {value}, and broadcasts ACCEPTED."),
            accept_reason(step, ballot) + &gives_up,
        )
        .caption(format!("accepts {value}")),
        Message::Accepted(Vote { ballot, value }) => Narration::new(
            format!("{me} receives an ACCEPTED message from {from} for the value {value}."),
            format!(
                "In ballot {ballot}, {me} has now seen {} of the {} acceptances that it needs to conclude that \
                 {value} is chosen.",
                after.votes.get(&ballot)?.len(),
                after.quorums.votes
            ),
        )
        .phase(ACCEPTING),
        Message::Nack { promised, .. } => Narration::new(
            format!("{me} receives {from}’s NACK and abandons its ballot."),
            format!(
                "{from} has promised a higher ballot, {promised}, so {me} has been preempted. If {me} tries again, it \
                 must use an even higher ballot."
            ),
        )
        .caption("preempted"),
        Message::Any(_) | Message::Proposal(_) => return None,
    })
}

fn accept_reason(step: &StepView<'_, Paxos>, ballot: Ballot) -> String {
    let me = step.me;
    match step.after.stable.promised.filter(|promised| *promised > ballot) {
        Some(promised) => {
            format!(
                "{me} has promised ballot {promised} and should reject ballot {ballot}, but that check is disabled."
            )
        }
        None => format!("{me} hasn’t promised any ballot higher than {ballot}, so it accepts the proposal."),
    }
}

fn chosen(step: &StepView<'_, Paxos>) -> Option<Narration> {
    let (me, after, total) = (step.me, step.after, step.process_count);
    let (value, quorums) = (after.chosen?, *after.quorums);
    let headline = match step.cause {
        StepCause::Message { from, message: Message::Accepted(_) } => {
            format!("{me} receives an ACCEPTED message from {from} and learns that the value {value} is chosen.")
        }
        StepCause::Message { from, message } => {
            format!(
                "{me} receives {from}’s {}, accepts the value {value}, and learns that it is chosen.",
                message_name(message)
            )
        }
        _ => format!("{me} accepts the value {value} and learns that it is chosen."),
    };
    let count = format!(
        "{me} knows that at least {} of the {total} acceptors accepted this value in the same ballot",
        quorums.votes
    );
    let reason = match (quorums.intersect(total), quorums.are_majorities(total)) {
        (_, true) => format!(
            "{count}. That is a majority, so every later proposer’s quorum includes one of these \
             acceptors."
        ),
        (true, _) => {
            format!(
                "{count}. That is enough because every phase 1 quorum of size {} includes one of these \
                 acceptors.",
                quorums.promises
            )
        }
        (false, _) => {
            format!(
                "{count}. That counts as a quorum here, but a phase 1 quorum of size {} might not overlap it.",
                quorums.promises
            )
        }
    };
    Some(
        Narration::new(headline, reason)
            .phase(LEARNING)
            .key(format!("{value} chosen"))
            .caption(format!("learns {value}")),
    )
}

/// The step of a proposer that has a quorum of promises and picks its value.
fn pick(step: &StepView<'_, Paxos>, attempt: &Attempt) -> Option<Narration> {
    let (me, value, own) = (step.me, attempt.value?, step.after.own);
    let votes = || attempt.promises.iter().filter_map(|(acceptor, vote)| Some(((*vote)?, *acceptor)));
    let headline = match step.sender() {
        Some(from) => format!("{from}’s PROMISE completes a quorum, so {me} sends ACCEPT with the value {value}."),
        None => format!("{me} needs only its own promise, so it immediately sends ACCEPT with the value {value}."),
    };
    let narration = |reason: String| Narration::new(headline, reason).phase(ACCEPTING);
    let Some((highest, reporter)) = votes().max() else {
        let reason = format!(
            "None of the promises reports an accepted value, so {me} is free to propose its own. It also accepts \
             {value} itself and announces that with ACCEPTED."
        );
        return Some(narration(reason).caption(format!("accepts {value}")));
    };
    let accepted = if reporter == me { "itself accepted" } else { "reported accepting" };
    let report = format!("{reporter} {accepted} the value {} in ballot {}", highest.value, highest.ballot);
    Some(match votes().any(|(vote, _)| vote.value == value) {
        _ if highest.value == value => narration(format!(
            "{report}. The proposer must adopt the accepted value with the highest ballot, because that value might \
             already be chosen."
        ))
        .key(format!("{me} adopts {value}"))
        .caption(format!("adopts {value}")),
        true => narration(format!(
            "{report}. That is the highest reported ballot, but {me} takes {value} from a lower ballot because the \
             highest-ballot rule is disabled."
        ))
        .key(format!("{me} picks {value}"))
        .caption(format!("picks {value}")),
        false => narration(format!(
            "{report}, but {me} proposes its own value, {}, because the rule that makes it adopt a reported value is \
             disabled.",
            own?
        ))
        .key(format!("{me} keeps {value}"))
        .caption(format!("keeps {value}")),
    })
}

/// Narrates an ignored event, and explains the common cases.
fn ignored(step: &StepView<'_, Paxos>) -> Option<Narration> {
    let StepCause::Message { message, .. } = step.cause else { return narration::ignored(step) };
    let (me, after) = (step.me, step.after);
    let reason = match (message, after.chosen) {
        (Message::Promise { ballot, .. }, _) => match after.attempt.as_ref().filter(|own| own.ballot == *ballot) {
            Some(_) => format!(
                "{me} needed promises from only {} of the {} acceptors, including itself, and it has already sent \
                 its ACCEPT messages.",
                after.quorums.promises, step.process_count
            ),
            None => match after.chosen {
                Some(value) => format!("{me} has learned that {value} is chosen, so it doesn’t need more promises."),
                None => format!("This PROMISE is for ballot {ballot}, which {me} has given up on."),
            },
        },
        (Message::Nack { ballot, promised }, _) => format!(
            "The NACK says that ballot {promised} has superseded ballot {ballot}, but {me} had already moved on before \
             this reply arrived."
        ),
        (Message::Accepted(Vote { value, .. }), Some(chosen)) if *value == chosen => {
            format!("{me} has already seen a quorum accept the value {chosen}, so one more acceptance changes nothing.")
        }
        (Message::Accepted(Vote { value, .. }), Some(chosen)) => format!(
            "This message is for the value {value}, but {me} has learned that {chosen} is chosen, and a learner \
             never changes its mind."
        ),
        _ => String::new(),
    };
    Some(with_reason(narration::ignored(step)?, reason))
}
