//! Steps of Fast Paxos in words, for somebody who watches a run.

use super::*;

/// Sentence for a step that concerns the fast ballot; none for a step of classic Paxos.
pub fn tell(step: &StepView<'_, Paxos>) -> Option<String> {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let (from, fast_quorum) = (step.sender().unwrap_or(me), after.quorums.fast_votes?);
    Some(match step.cause {
        _ if step.ran_line(label::FAST_CHOSEN) => {
            let value = after.chosen?;
            format!(
                "{fast_quorum} of {process_count} have accepted {value}, a fast quorum, and {me} knows it: {value} is chosen."
            )
        }
        _ if step.ran_line(label::CHOSEN) => return None,
        _ if step.ran_line(label::FAST_PICK) => tell_pick(step, fast_quorum)?,
        StepCause::Start if me == COORDINATOR => format!("{me} opens a fast ballot: each may accept any one value."),
        StepCause::Request(Propose(own)) if step.ran_line(label::FAST_PROPOSE) => {
            format!("{me} wants {own}, and the ballot is fast: {me} needs no promises and sends {own} straight to all.")
        }
        _ if step.ran_line(label::FAST_ACCEPT) => {
            format!("{} is the first value to reach {me}: {me} accepts it and tells all.", after.fast.first?)
        }
        _ if step.ran_line(label::ANY) => {
            format!("{from} has opened a fast ballot: {me} may accept the first value that comes.")
        }
        _ if step.ran_line(label::PROPOSAL) => {
            format!("{me} does not know that the fast ballot is open: {me} keeps {} for later.", after.fast.first?)
        }
        StepCause::Message { message: Message::Any(_) | Message::Proposal(_), .. } => match after.stable.accepted {
            Some(Vote { ballot: FAST_BALLOT, value }) => {
                format!("{me} has accepted {value} already, and has only one vote in a ballot: {from} comes too late.")
            }
            _ => format!("{me} has promised a higher ballot: {me} takes no more part in the fast one."),
        },
        StepCause::Message { message: Message::Accepted(Vote { value, .. }), .. }
            if step.ran_line(label::FAST_VOTE) =>
        {
            let vote_count = after.fast.tally.get(value)?.len();
            format!(
                "{from} has accepted {value}: {me} knows of {vote_count} of {process_count} who have, and a fast ballot takes {fast_quorum}."
            )
        }
        StepCause::Timer { .. } if step.before?.is_in_fast_ballot() => {
            format!(
                "{me} has not heard {fast_quorum} votes for one value in time: {me} asks for promises, the classic way."
            )
        }
        _ => return None,
    })
}

/// Sentence for picking the value of a classic ballot from the votes of the fast one.
fn tell_pick(step: &StepView<'_, Paxos>, fast_quorum: u16) -> Option<String> {
    let (me, attempt) = (step.me, step.after.attempt.as_ref()?);
    let (value, promise_count) = (attempt.value?, attempt.promises.len());
    let silent_count = usize::from(step.process_count) - promise_count;
    let may_be_chosen = |value| attempt.fast_votes_for(value) + silent_count >= usize::from(fast_quorum);
    let mut reported_values = attempt.promises.values().flatten().map(|vote| vote.value);
    let (cause, noun) =
        if step.ran_line(label::COLLISION) { ("The votes collide. ", "votes") } else { ("", "promises") };
    let vote_count = attempt.fast_votes_for(value);
    let has_classic_vote = attempt.promises.values().flatten().any(|vote| vote.ballot != FAST_BALLOT);
    Some(match (may_be_chosen(value), reported_values.find(|&other| other != value && may_be_chosen(other))) {
        _ if vote_count == 0 || has_classic_vote => return None, // The variants `own-value` and `lowest-ballot`.
        (true, None) => {
            format!(
                "{cause}{value} is in {vote_count} of {promise_count} {noun} and may be chosen already: {me} must ask for it."
            )
        }
        (true, Some(other)) => format!("{cause}Either {other} or {value} may be chosen already: {me} guesses {value}."),
        (false, Some(other)) => format!("{cause}{other} may be chosen already, but {me} asks all to accept {value}."),
        (false, None) => {
            format!("{cause}No value can get {fast_quorum} fast votes: {me} is free, and asks for {value}.")
        }
    })
}
