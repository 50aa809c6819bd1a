//! The narration of the steps of Fast Paxos.

use super::view::{ACCEPTING, FAST_ACCEPTING, LEARNING};
use super::*;
use crate::algorithms::words::with_reason;

/// Narrates a step that concerns the fast ballot, and returns `None` for a step of classic Paxos.
pub fn narrate(step: &StepView<'_, Paxos>) -> Option<Narration> {
    let (me, after, total) = (step.me, step.after, step.process_count);
    let (from, fast_quorum) = (step.sender().unwrap_or(me), after.quorums.fast_votes?);
    Some(match step.cause {
        _ if step.ran_line(label::FAST_CHOSEN) => {
            let value = after.chosen?;
            Narration::new(
                format!("{me} has a fast quorum for the value {value}, so it learns that {value} is chosen."),
                format!(
                    "In this run, any {fast_quorum} of the {total} acceptors form a fast quorum. The value didn’t have to pass \
                     through a leader."
                ),
            )
            .phase(LEARNING)
            .key(format!("{value} chosen"))
            .caption(format!("learns {value}"))
        }
        _ if step.ran_line(label::CHOSEN) => return None,
        _ if step.ran_line(label::FAST_PICK) => pick(step, fast_quorum)?,
        StepCause::Start => Narration::new(
            format!("The coordinator, {COORDINATOR}, sends an ANY message to open a fast ballot."),
            "The ANY message lets each acceptor accept the first value that reaches it. This ballot can skip phase 1 \
             because there is no lower ballot.",
        ),
        StepCause::Request(Propose(own)) if step.ran_line(label::FAST_PROPOSE) => Narration::new(
            format!("{me} sends a PROPOSAL for the value {own} directly to the acceptors."),
            "In a fast ballot, a proposer doesn’t collect promises or go through the coordinator.",
        ),
        _ if step.ran_line(label::FAST_ACCEPT) => {
            let value = after.fast.first?;
            Narration::new(
                format!("{me} accepts the value {value} from the first PROPOSAL it received and broadcasts ACCEPTED."),
                "Each acceptor votes only once in the fast ballot, but different acceptors may vote for different \
                 values.",
            )
            .phase(FAST_ACCEPTING)
            .caption(format!("accepts {value}"))
        }
        StepCause::Message { message: Message::Proposal(_), .. }
            if step.ignore_reason() == Some(super::reason::VOTED_OR_PROMISED) =>
        {
            let value = after.stable.accepted?.value;
            let headline =
                format!("{me} ignores {from}’s PROPOSAL because it has already voted for the value {value}.");
            let reason = format!(
                "An acceptor can’t vote again in the fast ballot, so competing proposals can split the vote. It \
                 takes {fast_quorum} matching votes to choose a value."
            );
            with_reason(Narration::routine(headline), reason)
        }
        _ if step.ran_line(label::ANY) => Narration::new(
            format!("{me} receives {from}’s ANY message and waits for a proposal."),
            format!("The fast ballot is open, so {me} may accept the first value that arrives."),
        ),
        _ if step.ran_line(label::PROPOSAL) => Narration::new(
            format!("{me} receives {from}’s PROPOSAL but can’t vote yet."),
            format!(
                "{me} hasn’t received the ANY message, so it holds on to the first value, {}, until the fast ballot \
                 opens.",
                after.fast.first?
            ),
        ),
        StepCause::Message { message: Message::Accepted(Vote { value, .. }), .. }
            if step.ran_line(label::FAST_VOTE) =>
        {
            Narration::new(
                format!("{me} receives an ACCEPTED message from {from} for the value {value}."),
                format!(
                    "{me} has seen {} of the {fast_quorum} votes that are needed to choose the value {value} in the \
                     fast ballot.",
                    after.fast.tally.get(value)?.len()
                ),
            )
            .phase(FAST_ACCEPTING)
        }
        StepCause::Timer { .. } if step.before?.is_in_fast_ballot() => Narration::new(
            format!("{me} times out and sends PREPARE for classic ballot {}.", after.stable.promised?),
            format!("{me} hasn’t seen {fast_quorum} fast votes for any one value, so it falls back on classic Paxos."),
        )
        .caption("timeout"),
        _ => return None,
    })
}

/// The step that picks the value of a classic ballot from the votes of the fast one.
fn pick(step: &StepView<'_, Paxos>, fast_quorum: u16) -> Option<Narration> {
    let (me, attempt) = (step.me, step.after.attempt.as_ref()?);
    let (value, known) = (attempt.value?, attempt.promises.len());
    let votes = || attempt.promises.values().flatten();
    let count = attempt.fast_votes_for(value);
    if count == 0 || votes().any(|vote| vote.ballot != FAST_BALLOT) {
        return None; // The variants `own-value` and `lowest-ballot`.
    }
    let unknown = usize::from(step.process_count) - known;
    let may_be_chosen = |value| attempt.fast_votes_for(value) + unknown >= usize::from(fast_quorum);
    let rival = votes().map(|vote| vote.value).find(|&other| other != value && may_be_chosen(other));
    let reason = match (may_be_chosen(value), rival) {
        (true, None) => format!(
            "{me} heard from {known} acceptors, and {count} of them voted for the value {value}. The \
             remaining votes might \
             give that value a fast quorum, so {me} must propose it."
        ),
        (true, Some(other)) => format!(
            "Fast quorums are so small here that either {other} or {value} might already be chosen. {me} has to guess \
             which value to propose."
        ),
        (false, Some(other)) => format!(
            "The value {other} has the most votes and might already be chosen, but the rule that makes {me} pick it \
             is disabled."
        ),
        (false, None) => format!(
            "No value can reach {fast_quorum} fast votes anymore, so it is safe for {me} to pick any proposed value."
        ),
    };
    let narration = match step.ran_line(label::COLLISION) {
        true => Narration::new(
            format!("{me} detects a collision and sends ACCEPT with the value {value} in a classic ballot."),
            reason,
        )
        .key("Collision")
        .caption("collision"),
        false => {
            Narration::new(format!("{me} has a quorum of promises, so it sends ACCEPT with the value {value}."), reason)
        }
    };
    Some(narration.phase(ACCEPTING))
}
