//! The narration of the steps that decide who the leader is: votes, pre-votes, leases, and the quorum check.

use super::*;
use crate::algorithms::words::{names, with_reason};

pub(super) fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, before(step));
    let term = after.current_term;
    let StepCause::Message { from, message } = step.cause else { return timeout(step) };
    let name = message_name(message);
    Some(match message {
        _ if step.ran_line(label::LOYAL) => Narration::new(
            format!("{me} ignores {from}’s {name} because a leader lease may still be active."),
            "With leases, a server that hears from a leader refuses to vote until a full election timeout has \
             passed, so no other leader can be elected during that time.",
        ),
        _ if step.ran_line(label::NEWER_TERM) && before.role == ServerRole::Leader => {
            let rest = match () {
                () if step.ran_line(label::VOTE) => format!(" {me} then votes for {from}."),
                () if step.ran_line(label::REFUSE) => {
                    format!(" {me} denies the vote because its own log is more up to date.")
                }
                () if step.ran_line(label::APPEND) => format!(" {me} then makes its log match {from}’s."),
                () => String::new(),
            };
            Narration::new(
                format!("{me} sees term {term} in {from}’s {name} message and steps down."),
                format!(
                    "Any server that sees a higher term adopts it and becomes a follower, even if it was the \
                     leader.{rest}"
                ),
            )
            .key(format!("{me} steps down"))
            .caption("steps down")
        }
        Message::RequestVote { .. } if step.ran_line(label::VOTE) => vote(step, from, message),
        Message::PreVote { .. } if step.ran_line(label::WOULD_VOTE) => Narration::new(
            format!("{me} answers {from}’s PreVote request by saying that it would vote for {from}."),
            format!(
                "{me} hasn’t heard from a leader recently. Answering a pre-vote changes neither its term nor its vote."
            ),
        ),
        Message::RequestVote { .. } | Message::PreVote { .. } => {
            Narration::new(format!("{me} rejects {from}’s {name}."), refusal(step, from, message))
        }
        _ if step.ran_line(label::CAMPAIGN) => Narration::new(
            format!("{me} wins the pre-vote, so it starts term {term} and sends RequestVote."),
            format!(
                "{from}’s PreVoteResponse confirms that a majority would vote for {me}, so {me} increments its \
                 term and starts a real election."
            ),
        ),
        _ if step.ran_line(label::LEAD) => {
            let (count, total) = count_members(step, |server| after.votes.contains(&server));
            let rule = if 2 * count > total { "a majority" } else { "which counts as a quorum in this run" };
            Narration::new(
                format!("{me} receives {from}’s vote in a RequestVoteResponse and becomes the leader of term {term}."),
                format!(
                    "{me} has {count} of the {total} votes, {rule}. It immediately sends heartbeats (empty \
                     AppendEntries messages) so that no other server starts an election."
                ),
            )
            .phase(ELECTION)
            .key(format!("{me} elected"))
            .caption("elected")
        }
        _ if step.ran_line(label::COUNT) && before.votes.contains(&from) => {
            Narration::routine(format!("{me} receives {from}’s {name} again but counts the vote only once."))
        }
        _ if step.ran_line(label::COUNT) && before.role == ServerRole::Leader => with_reason(
            Narration::routine(format!("{from}’s {name} arrives after {me} has already won the election.")),
            format!("{me} records the vote, but it didn’t need it to become the leader of term {term}."),
        ),
        Message::PreVoted { .. } if step.ran_line(label::COUNT) => Narration::new(
            format!("{me} receives {from}’s {name} and now has {} pre-votes.", votes(step)),
            format!("{me} can’t start a real election until it has a quorum of pre-votes."),
        ),
        _ if step.ran_line(label::COUNT) => Narration::new(
            format!("{me} receives {from}’s {name} and now has {} votes.", votes(step)),
            match after.members.groups().count() {
                2 => "During joint consensus, a candidate needs a majority in both the old and the new configurations.",
                _ => "The candidate doesn’t have a quorum yet, so it keeps waiting for votes.",
            },
        ),
        Message::Vote { .. } | Message::PreVoted { .. } | Message::Appended { .. }
            if step.ran_line(label::NEWER_TERM) =>
        {
            Narration::new(
                format!("{me} sees term {term} in {from}’s {name} and adopts that term."),
                "Any server that sees a higher term updates currentTerm and continues as a follower.",
            )
        }
        _ => return None,
    })
}

/// The votes of a candidate, as in "2 of 5".
pub(super) fn votes(step: &Step<'_>) -> String {
    let (count, total) = count_members(step, |server| step.after.votes.contains(&server));
    format!("{count} of the {total}")
}

fn timeout(step: &Step<'_>) -> Option<Narration> {
    let (me, after, before) = (step.me, step.after, before(step));
    let term = after.current_term;
    Some(match () {
        () if step.ran_line(label::CANVASS) => Narration::new(
            format!("{me} times out and sends PreVote to the other servers."),
            "With pre-vote, a server first checks that it could win. It increments its term only if a majority would \
             vote for it.",
        )
        .caption("timeout"),
        () if step.ran_line(label::CAMPAIGN) => Narration::new(
            match before.role {
                ServerRole::Candidate => {
                    format!("{me} times out before it can win and sends RequestVote for term {term}.")
                }
                _ => format!("{me} times out and sends RequestVote for term {term}."),
            },
            match before.role {
                ServerRole::Candidate => format!(
                    "{me} didn’t win term {} and hasn’t heard from a winner, possibly because of a split vote. It \
                     increments its term and tries again.",
                    term - 1
                ),
                _ => "When a follower’s election timeout expires, it becomes a candidate, increments its term, and \
                      votes for itself."
                    .to_owned(),
            },
        )
        .caption("timeout"),
        () if step.ran_line(label::ASK_AGAIN) => Narration::routine(match step.sent().next() {
            Some((_, message)) => {
                format!("{me} resends {} to {}.", message_name(message), names(step.sent().map(|(to, _)| to)))
            }
            None => format!("Every server has replied to {me}, but it still doesn’t have enough votes."),
        }),
        () if step.ran_line(label::SILENT) => {
            Narration::routine(format!("{me} hasn’t heard from a leader recently, so it will now grant pre-votes."))
        }
        () if step.ran_line(label::OUTSIDE) => Narration::new(
            format!("{me} times out but doesn’t start an election."),
            format!("{me} isn’t a member of the committed configuration, so it can’t become the leader."),
        ),
        () if step.ran_line(label::LOYAL) => Narration::routine(format!(
            "{me} times out but doesn’t start an election because a lease may still be active."
        )),
        () if step.ran_line(label::LEASE_OVER) && !before.withholds_vote() => {
            Narration::routine(format!("The lease that {me} granted has expired."))
        }
        () if step.ran_line(label::LEASE_OVER) => {
            Narration::routine(format!("The lease that {me} granted has expired, so {me} is free to vote."))
        }
        () if step.ran_line(label::CHECK_QUORUM) && after.role != ServerRole::Leader => Narration::new(
            format!("{me} steps down because it hasn’t heard from a majority."),
            "With CheckQuorum, a leader must get replies from a majority during every election timeout. Otherwise it \
             becomes a follower, so that clients look for another leader.",
        )
        .key(format!("{me} steps down"))
        .caption("steps down"),
        () if step.ran_line(label::CHECK_QUORUM) => Narration::routine(format!(
            "{me} remains the leader because a majority has replied at least once since its last check."
        )),
        () => return None,
    })
}

/// Whether the log of the candidate that sent this message is less up to date than the voter's.
fn is_behind(voter: &Raft, message: &Message) -> bool {
    matches!(*message, Message::RequestVote { last_log_term, last_log_index, .. }
        if (last_log_term, last_log_index) < (voter.log.last_term(), voter.log.last_index()))
}

fn vote(step: &Step<'_>, from: ProcessId, message: &Message) -> Narration {
    let (me, term) = (step.me, step.after.current_term);
    if before(step).voted_for == Some(from) && !step.ran_line(label::NEWER_TERM) {
        return Narration::routine(format!("{me} receives {from}’s RequestVote again and repeats its vote."));
    }
    Narration::new(
        format!("{me} receives {from}’s RequestVote and votes for {from} in term {term}."),
        match is_behind(step.after, message) {
            true => format!(
                "{from}’s log is behind {me}’s, but the election restriction is disabled, so {me} doesn’t compare the \
                 logs."
            ),
            false => format!(
                "Each server votes at most once per term. {me} had no vote on record for term {term}, and {from}’s \
                 log is at least as up to date as its own."
            ),
        },
    )
}

fn refusal(step: &Step<'_>, from: ProcessId, message: &Message) -> String {
    let (me, after) = (step.me, step.after);
    let term = after.current_term;
    let outdated = || format!("{me} is already in term {term}, so the request is out of date.");
    match (message, after.voted_for) {
        (Message::PreVote { .. }, _) if after.leader == Some(me) => {
            format!("{me} is the leader, so it sees no need for an election.")
        }
        (Message::PreVote { .. }, _) if after.leader.is_some() => {
            format!("{me} believes that there is still a leader, so it sees no need for an election.")
        }
        (Message::PreVote { next_term, .. }, _) if *next_term <= term => outdated(),
        (Message::RequestVote { term: asked, .. }, _) if *asked < term => outdated(),
        (Message::RequestVote { .. }, Some(other)) if other != from => {
            let other = if other == me { "itself".to_owned() } else { other.to_string() };
            format!("Each server votes at most once per term, and {me} has already voted for {other} in term {term}.")
        }
        _ => format!(
            "This is the election restriction. {me}’s log ends with entry {} from term {}, so it is more up to date \
             than {from}’s. Raft compares the terms of the last entries first, then the log lengths.",
            after.log.last_index(),
            after.log.last_term()
        ),
    }
}
