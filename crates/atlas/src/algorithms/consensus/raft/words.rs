//! What a server does in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names, possessives};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Raft>) -> Option<String> {
    let me = step.me;
    if let Some(reason) = step.ignore_reason() {
        return tell_ignored(step, reason);
    }
    match step.cause {
        StepCause::Start => Some("Nobody leads yet: every server waits for a leader.".to_owned()),
        StepCause::Recovery => Some(format!("{me} is back with what was on its disk: {me} waits for a leader.")),
        _ => tell_election(step).or_else(|| tell_replication(step)),
    }
}

/// Sentence for a step that decides who leads: votes, leases and the check of the quorum.
fn tell_election(step: &StepView<'_, Raft>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before.unwrap_or(step.after));
    let (term, process_count, from) = (after.current_term, step.process_count, step.sender().unwrap_or(me));
    let was_leader = before.role == ServerRole::Leader;
    let leader = before.leader.map_or("its leader".to_owned(), |leader| leader.to_string());
    let (vote_count, member_count) = count_members(after, process_count, |server| after.votes.contains(&server));
    Some(match &step.cause {
        _ if step.ran_line(label::NEWER_TERM) && step.ran_line(label::VOTE) && was_leader => {
            format!("{from} asks for votes in the newer term {term}: {me} stops leading, and votes for {from}.")
        }
        _ if step.ran_line(label::NEWER_TERM) && step.ran_line(label::VOTE) => {
            format!("{me} has not voted in term {term} yet: {me} votes for {from}.")
        }
        _ if step.ran_line(label::CAMPAIGN) && step.ran_line(label::COUNT) => {
            format!(
                "{} of {process_count} would vote for {me}, a majority: {me} now asks for real votes.",
                before.votes.len() + 1
            )
        }
        _ if step.ran_line(label::CANVASS) => {
            format!("{me}’s time ran out: {me} first asks the others who would vote for {me}.")
        }
        StepCause::Timer { is_early: true, .. } if step.ran_line(label::CAMPAIGN) => {
            format!("{me} waits no longer: {me} asks all for their votes in the new term {term}.")
        }
        StepCause::Timer { waited_micros: waited, .. } if step.ran_line(label::CAMPAIGN) => {
            let waited = waited / MILLISECOND;
            match term {
                1 => format!("{me}’s time ran out first, after {waited} ms: {me} asks all for their votes."),
                _ => format!("{me}’s time ran out after {waited} ms: {me} asks all for votes in the new term {term}."),
            }
        }
        _ if step.ran_line(label::NEWER_TERM) && was_leader => {
            format!("{from} knows of the newer term {term}: {me} stops leading term {}.", before.current_term)
        }
        _ if step.ran_line(label::VOTE) && before.voted_for == Some(from) => {
            format!("{from} asks again: {me} repeats its vote for {from}.")
        }
        _ if step.ran_line(label::VOTE) => {
            format!("{me} remembers no vote of its own in term {term}: {me} votes for {from}.")
        }
        _ if step.ran_line(label::REFUSE) => tell_refusal(step, from),
        _ if step.ran_line(label::WOULD_VOTE) => format!("{me} has no leader: {me} would vote for {from}."),
        _ if step.ran_line(label::LEAD) => {
            format!("{me} has {vote_count} of {member_count} votes, a majority: {me} leads term {term}.")
        }
        _ if step.ran_line(label::COUNT) && before.votes.contains(&from) => {
            format!("{from}’s vote comes a second time: it counts only once.")
        }
        _ if step.ran_line(label::COUNT) && was_leader => format!("{from}’s vote comes late: {me} leads already."),
        _ if step.ran_line(label::COUNT) => {
            format!("{me} has {vote_count} of {member_count} votes: {}.", possessives(me, after.votes.iter()))
        }
        _ if step.ran_line(label::ASK_AGAIN) => {
            let silent: Vec<ProcessId> = step.sent().map(|(to, _)| to).collect();
            match &silent[..] {
                [] => format!("All have answered {me}, and not enough said yes: {me} goes on waiting."),
                [one] => format!("{one} has not answered yet: {me} asks once more."),
                _ => format!("{} have not answered yet: {me} asks once more.", names(silent)),
            }
        }
        _ if step.ran_line(label::SILENT) => {
            format!("No word from {leader} for a while: {me} would vote for somebody else now.")
        }
        _ if step.ran_line(label::OUTSIDE) => {
            format!("{me} is not among those who decide now: {me} asks for no votes.")
        }
        StepCause::Message { .. } if step.ran_line(label::LOYAL) => {
            format!("{me} has promised {leader} to vote for nobody else for a while: {me} ignores {from}.")
        }
        _ if step.ran_line(label::LOYAL) => {
            format!("{me} still keeps its promise to {leader}: {me} asks for no votes yet.")
        }
        _ if step.ran_line(label::LEASE_OVER) => format!("No word from {leader} for long enough: {me} may vote again."),
        _ if step.ran_line(label::CHECK_QUORUM) && after.role != ServerRole::Leader => {
            format!("No majority has answered {me} for too long: {me} stops leading.")
        }
        _ if step.ran_line(label::CHECK_QUORUM) => format!("Enough servers have answered {me}: {me} goes on leading."),
        _ => return None,
    })
}

/// Sentence for a step that serves a client or replicates the log, or only learns of a newer term.
fn tell_replication(step: &StepView<'_, Raft>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before.unwrap_or(step.after));
    let (term, process_count, from) = (after.current_term, step.process_count, step.sender().unwrap_or(me));
    Some(match &step.cause {
        _ if step.ran_line(label::COMMIT) => {
            let value = entry_text(after, after.commit_index);
            let (copy_count, member_count) = count_copies(after, after.commit_index, process_count);
            match after.commit_index - before.commit_index {
                _ if step.ran_line(label::LEAVE) => {
                    format!("The change is committed, and {me} is not among those who decide: {me} stops leading.")
                }
                _ if before.members.groups().count() == 2 => {
                    format!("A majority of both groups has stored {value}: {me} commits {value}.")
                }
                0 | 1 => format!(
                    "{copy_count} of {member_count} servers have stored {value}, a majority: {me} commits {value}."
                ),
                _ => format!(
                    "{copy_count} of {member_count} servers have stored {value}: {me} commits {value} and all before."
                ),
            }
        }
        _ if step.ran_line(label::MATCHED) => tell_matched(step, from),
        _ if step.ran_line(label::READ) && step.ran_line(label::TELL) => {
            format!("The client reads x: {me} asks nobody and answers.")
        }
        _ if step.ran_line(label::READ) => {
            "The client reads x: first the leader asks whether it still leads.".to_owned()
        }
        _ if step.ran_line(label::WRITE) => {
            let value = entry_text(after, after.log.last_index());
            format!("The client writes {value}: {me} puts it into its log and sends it to all.")
        }
        _ if step.ran_line(label::MEMBERS) => {
            let size = after.members.new.size();
            match after.members.groups().count() {
                2 => format!("From now on {size} servers shall decide: {me} asks the old and the new group to agree."),
                _ => format!("From now on {size} servers decide: {me} sends this change to all."),
            }
        }
        _ if step.ran_line(label::REPLICATE) => {
            let is_heartbeat = step
                .sent()
                .all(|(_, message)| matches!(message, Message::AppendEntries { entries, .. } if entries.is_empty()));
            match is_heartbeat {
                true => format!("The next heartbeat is due: {me} tells all that {me} leads term {term}."),
                false => format!("Some have not confirmed all entries: {me} sends these entries again."),
            }
        }
        _ if step.ran_line(label::STALE) => {
            format!("{from} still leads the old term: {me} is in term {term} and says no.")
        }
        _ if step.ran_line(label::CHECK) => format!("{me} lacks the entry before these in {from}’s log: {me} says no."),
        _ if step.ran_line(label::INSTALL) => {
            format!("{me} lacks entries that {from} has deleted: {me} takes {from}’s snapshot instead.")
        }
        _ if step.ran_line(label::APPLY) => {
            let (index, value) = (after.commit_index, entry_text(after, after.commit_index));
            format!("{from} says that entry {index} is committed: {me} applies {value}.")
        }
        _ if step.ran_line(label::APPEND) => tell_appended(step, from),
        _ if step.ran_line(label::FOLLOW) && before.leader != Some(from) => {
            format!("{from} leads term {term}: {me} follows {from} and waits again.")
        }
        _ if step.ran_line(label::FOLLOW) => format!("{from}’s heartbeat comes in time: {me} starts to wait again."),
        _ if step.ran_line(label::BACK_OFF) => {
            format!("{from}’s log does not fit yet: {me} goes one entry back and sends again.")
        }
        _ if step.ran_line(label::NEWER_TERM) => {
            format!("{from} knows of the newer term {term}: {me} goes on in term {term}.")
        }
        _ => return None,
    })
}

/// Why a server does not give its vote.
fn tell_refusal(step: &StepView<'_, Raft>, from: ProcessId) -> String {
    let (me, after) = (step.me, step.after);
    let term = after.current_term;
    let (is_pre_vote, is_old_term) = match step.cause {
        StepCause::Message { message: Message::PreVote { next_term, .. }, .. } => (true, *next_term <= term),
        StepCause::Message { message: Message::RequestVote { term: request_term, .. }, .. } => {
            (false, *request_term < term)
        }
        _ => (false, false),
    };
    // A pre-vote is about the next term, so the vote of this term is no reason to refuse it.
    match after.voted_for.filter(|_| !is_pre_vote) {
        _ if is_pre_vote && after.leader.is_some() => {
            format!("{me} still has a leader: {me} would not vote for {from}.")
        }
        _ if is_old_term => format!("{from} asks for votes in an old term: {me} is in term {term} and says no."),
        Some(other) if other == me => format!("{me} has voted for itself in term {term}: {me} says no to {from}."),
        Some(other) if other != from => format!("{me} has voted for {other} in term {term}: {me} says no to {from}."),
        _ => format!("{me}’s log is newer than {from}’s log: {me} does not vote for {from}."),
    }
}

fn tell_matched(step: &StepView<'_, Raft>, from: ProcessId) -> String {
    let (me, after, process_count) = (step.me, step.after, step.process_count);
    let match_index_of = |server: &Raft| server.match_index.get(from.index()).copied().unwrap_or(0);
    let (old_match, new_match) = (step.before.map_or(0, match_index_of), match_index_of(after));
    if new_match <= old_match {
        return format!("{from} has answered: {from} still follows {me}.");
    }
    let (value, (copy_count, member_count)) =
        (entry_text(after, new_match), count_copies(after, new_match, process_count));
    let is_old_term = after.log.get(new_match).is_some_and(|entry| entry.term < after.current_term);
    match new_match <= after.commit_index {
        true => format!("{from} has stored {value} too: {value} is committed already."),
        false if is_old_term && 2 * copy_count > usize::from(member_count) => {
            format!(
                "{copy_count} of {member_count} servers have {value}, but from an old term: {me} must not commit it yet."
            )
        }
        false => format!("{from} has stored {value}: that makes {copy_count} of {member_count} servers."),
    }
}

fn tell_appended(step: &StepView<'_, Raft>, from: ProcessId) -> String {
    let (me, after, before) = (step.me, step.after, step.before.unwrap_or(step.after));
    let last_index = after.log.last_index();
    let replaced =
        (1..=before.log.last_index().min(last_index)).find(|index| before.log.get(*index) != after.log.get(*index));
    let value = entry_text(after, last_index);
    match (replaced, last_index.saturating_sub(before.log.last_index())) {
        (Some(index), _) => format!("{me}’s entry {index} is not that of leader {from}: {from}’s log replaces it."),
        (None, 0) => format!("{me} has these entries already, and says so again."),
        (None, 1) => format!("{me} stores {value} and tells {from}."),
        (None, added_count) => format!("{me} stores {added_count} entries, up to {value}, and tells {from}."),
    }
}

fn tell_ignored(step: &StepView<'_, Raft>, reason: &str) -> Option<String> {
    let (me, after) = (step.me, step.after);
    if matches!(step.cause, StepCause::Request(_)) {
        return Some(format!("{me} does not lead: {me} refuses the client’s request."));
    }
    let from = step.sender()?;
    Some(match reason {
        reason::REFUSAL_NOT_COUNTED if after.role == ServerRole::Leader => {
            format!("{from} votes no, but {me} leads already.")
        }
        reason::REFUSAL_NOT_COUNTED => {
            format!("{from} votes no: {me} still has {} of {} votes.", after.votes.len(), step.process_count)
        }
        reason::OLD_QUESTION => format!("{from}’s answer is to an older question: it changes nothing now."),
        reason::NO_LONGER_ASKING => {
            format!("{from}’s answer comes too late: {me} no longer asks who would vote for it.")
        }
        reason::OLD_TERM => format!("{from}’s answer is for an earlier term: it changes nothing now."),
        reason::NOT_CANDIDATE => format!("{from}’s vote comes too late: {me} no longer asks for votes."),
        reason::NO_LONGER_LEADER => format!("{from}’s answer comes too late: {me} no longer leads."),
        _ => return None,
    })
}

/// Text for the entry at this index.
fn entry_text(server: &Raft, index: u32) -> String {
    match server.log.get(index).map(Command::decode) {
        Some(Command::Members { .. }) => "the change".to_owned(),
        Some(command) => command.short_text(),
        None => format!("entry {index}"),
    }
}

/// Number of members for which `is_counted` holds, and of all members. During a change of membership the new group
/// counts.
fn count_members(server: &Raft, process_count: u16, is_counted: impl Fn(ProcessId) -> bool) -> (usize, u16) {
    let group = if server.has_fixed_members() { Group::first(process_count) } else { server.members.new };
    (group.servers().filter(|server| is_counted(*server)).count(), group.size())
}

/// Number of members known to have the entry at `index`, and of all members.
fn count_copies(leader: &Raft, index: u32, process_count: u16) -> (usize, u16) {
    let has_entry = |server: ProcessId| leader.match_index.get(server.index()).is_some_and(|matched| *matched >= index);
    count_members(leader, process_count, has_entry)
}
