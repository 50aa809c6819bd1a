//! The narration of the steps that replicate, repair, and commit the log.

use super::view::{COMMIT, REPAIR, REPLICATION, SNAPSHOT, match_index};
use super::*;

pub(super) fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, term) = (step.me, step.after.current_term);
    let StepCause::Message { from, message } = step.cause else {
        let is_empty =
            |message: &Message| matches!(message, Message::AppendEntries { entries, .. } if entries.is_empty());
        return Some(Narration::routine(match step.sent().all(|(_, message)| is_empty(message)) {
            true => format!("{me} sends a heartbeat (an empty AppendEntries message) to every other server."),
            false if step.ran_line(label::SEND_SNAPSHOT) => return Some(sends_snapshot(step)),
            false => format!("{me} resends AppendEntries with the entries that haven’t been acknowledged."),
        }));
    };
    Some(match *message {
        Message::AppendEntries { term: old, .. } | Message::InstallSnapshot { term: old, .. } if old < term => {
            Narration::new(
                format!("{me} rejects {from}’s {} because term {old} is out of date.", message_name(message)),
                format!(
                    "{me} is already in term {term}. Its reply carries that term, which makes a stale leader step \
                     down."
                ),
            )
        }
        Message::InstallSnapshot { .. } if step.after.commit_index == before(step).commit_index => {
            Narration::routine(format!(
                "{me} receives {from}’s InstallSnapshot but already has all the entries it \
                                        covers."
            ))
        }
        Message::InstallSnapshot { ref snapshot, .. } => Narration::new(
            format!(
                "{me} installs the snapshot from {from}’s InstallSnapshot message and skips ahead to index {}.",
                snapshot.index
            ),
            format!(
                "The snapshot holds the state that the earlier entries produced (x={}), so {me} doesn’t need the \
                 entries themselves.",
                x_of(step.after)
            ),
        )
        .key("Snapshot installed")
        .caption("installs"),
        Message::AppendEntries { prev_log_index: index, prev_log_term, .. } if step.ran_line(label::CHECK) => {
            let found = match step.after.log.get(index) {
                Some(entry) => format!("has an entry there from term {}, not term {prev_log_term}", entry.term),
                None => "has no entry there".to_owned(),
            };
            Narration::new(
                format!("{me} rejects {from}’s AppendEntries because their logs differ at index {index}."),
                format!(
                    "This is the consistency check: the entry at prevLogIndex must have the term prevLogTerm. {me} \
                     {found}, so {from} has to retry from an earlier index."
                ),
            )
            .phase(REPAIR)
            .key("Logs differ")
            .compares(from, "log", index)
            .compares(me, "log", index)
        }
        Message::AppendEntries { prev_log_index, prev_log_term, .. } => {
            appended(step, from, (prev_log_index, prev_log_term))
        }
        Message::Appended { .. } if step.ran_line(label::COMMIT) => commits(step, from),
        Message::Appended { .. } if step.ran_line(label::TELL) => Narration::new(
            format!("{me} receives {from}’s AppendEntriesResponse and answers the read with x={}.", x_of(step.after)),
            format!(
                "After the read arrived, a majority replied in term {term}, so no newer leader could have \
                 committed a write before the read began."
            ),
        )
        .phase(READ)
        .key(format!("{me} reads x={}", x_of(step.after)))
        .caption(format!("returns x={}", x_of(step.after))),
        Message::Appended { .. } if step.ran_line(label::CATCH_UP) && !step.ran_line(label::SEND_SNAPSHOT) => {
            Narration::new(
                format!("{me} sees that {from} is still behind and sends it AppendEntries with the missing entries."),
                "In this run, heartbeats carry no entries, so the leader resends them in a separate call.",
            )
        }
        Message::Appended { success: true, .. } if !step.ran_line(label::SEND_SNAPSHOT) => matched(step, from),
        Message::Appended { .. } if step.ran_line(label::SEND_SNAPSHOT) => sends_snapshot(step),
        Message::Appended { index, .. } => Narration::new(
            format!("{me} moves back one entry and sends {from} another AppendEntries message."),
            format!(
                "{from}’s log didn’t match at index {index}. The leader decrements nextIndex after every rejection \
                 until it finds the point where the two logs agree."
            ),
        )
        .phase(REPAIR),
        _ => return None,
    })
}

fn sends_snapshot(step: &Step<'_>) -> Narration {
    let to = step.sent().filter(|(_, message)| matches!(message, Message::InstallSnapshot { .. })).map(|(to, _)| to);
    Narration::new(
        format!("{} sends InstallSnapshot to {}.", step.me, crate::algorithms::words::names(to)),
        "When a follower needs entries that the leader has already compacted, the leader sends its snapshot instead.",
    )
    .phase(SNAPSHOT)
}

/// The step of a follower that accepts AppendEntries.
fn appended(step: &Step<'_>, from: ProcessId, (prev_index, prev_term): (u32, u32)) -> Narration {
    let (me, after, before) = (step.me, step.after, before(step));
    let (old_end, end) = (before.log.last_index(), after.log.last_index());
    let changed = (1..=old_end.max(end)).find(|index| before.log.get(*index) != after.log.get(*index));
    let skips_check = prev_index >= before.snapshot_index && before.log.term_at(prev_index) != prev_term;
    let has_applied = after.last_applied > before.last_applied;
    let applied = match has_applied {
        true => format!(" {me} also applies its log up to index {}. {}", after.last_applied, after_applying(step)),
        false => String::new(),
    };
    let stored = match end.saturating_sub(old_end) {
        count @ 2.. => format!("{count} entries"),
        _ => entry_text(after, end),
    };
    let mut narration = match changed {
        Some(index) if skips_check => Narration::new(
            format!("{me} receives {from}’s AppendEntries and stores {} at index {index}.", entry_text(after, index)),
            format!(
                "{me}’s log doesn’t match {from}’s at index {prev_index}, but the consistency check is disabled, so \
                 {me} accepts the entries anyway."
            ),
        )
        .caption("skips check")
        .compares(from, "log", index)
        .compares(me, "log", index),
        Some(index) if index > end => Narration::new(
            format!("{me} receives {from}’s AppendEntries and deletes its log from index {index} onward."),
            "In this run, a follower always truncates its log after prevLogIndex. Raft only deletes entries that \
             conflict with the new ones, because a message may be out of date.",
        )
        .key("Entries deleted")
        .caption("truncates"),
        Some(index) if index <= old_end => Narration::new(
            format!("{me} receives {from}’s AppendEntries and overwrites its log starting at index {index}."),
            format!(
                "{me}’s entry {index} was from term {}, but the leader’s is from term {}. When entries conflict, the \
                 follower deletes its own entry and everything after it.",
                before.log.term_at(index),
                after.log.term_at(index)
            ),
        )
        .phase(REPAIR)
        .key(format!("{me}’s log replaced"))
        .caption("overwrites")
        .compares(from, "log", index)
        .compares(me, "log", index),
        Some(index) => Narration::new(
            format!("{me} receives {from}’s AppendEntries, appends {stored}, and replies."),
            match prev_index {
                0 => format!("The entries start at index 1, so there is no earlier entry to check.{applied}"),
                _ => format!(
                    "The logs agree at index {prev_index}, so by the log matching property they also agree on all \
                     earlier entries.{applied}"
                ),
            },
        )
        .phase(match after.log.get(index) {
            Some(entry) if entry.term < after.current_term => REPAIR,
            _ if after.members.index >= index => MEMBERSHIP,
            _ => REPLICATION,
        }),
        None if has_applied => Narration::new(
            format!("{me} receives {from}’s AppendEntries and learns that entry {} is committed.", after.commit_index),
            format!(
                "The leaderCommit field carries the leader’s commit index. {me} applies its log up to that entry, so \
                 x is now {}. {}",
                x_of(after),
                after_applying(step)
            ),
        ),
        None if before.leader != Some(from) => Narration::new(
            format!(
                "{me} learns from an AppendEntries message that {from} is the leader of term {}.",
                after.current_term
            ),
            format!("{me} follows {from} and resets its election timer, as it will on every message from the leader."),
        )
        .phase(ELECTION),
        None => Narration::routine(format!(
            "{me} receives {from}’s AppendEntries, finds no new entries, and resets its \
                                        timer."
        )),
    };
    narration.reason.truncate(narration.reason.trim_end().len());
    narration
}

/// What else happened when entries were applied, or an empty string.
fn after_applying(step: &Step<'_>) -> String {
    let (me, after) = (step.me, step.after);
    let retry = step.indications().find_map(|indication| match *indication {
        Indication::Applied { entry, is_duplicate, .. } => match Command::decode(entry) {
            Command::Repeat(x) => Some((x, *is_duplicate)),
            _ => None,
        },
        _ => None,
    });
    match retry {
        Some((x, true)) => format!("The client’s session shows that x={x} is a duplicate, so {me} skips it."),
        Some((x, false)) => {
            format!(
                "{me} has no client session record to show that x={x} is a duplicate, so the write is applied \
                 again."
            )
        }
        None if step.ran_line(label::SNAPSHOT) => {
            format!("{me} compacts its log up to index {} into a snapshot.", after.snapshot_index)
        }
        None => String::new(),
    }
}

fn commits(step: &Step<'_>, from: ProcessId) -> Narration {
    let (me, after, before) = (step.me, step.after, before(step));
    let index = after.commit_index;
    let (command, entry_term) = (entry_text(after, index), after.log.term_at(index));
    let (count, total) = count_members(step, |server| match_index(after, server) >= index);
    let copies = format!("{me} knows that entry {index} is on {count} of the {total} servers");
    let extra = after_applying(step);
    let reason = match () {
        () if step.ran_line(label::LEAVE) => {
            format!("The new configuration is now committed. It doesn’t include {me}, so {me} steps down.")
        }
        () if step.ran_line(label::NEW_MEMBERS) => format!(
            "The joint configuration is stored on a majority of both the old and the new servers. {me} now appends \
             an entry that contains only the new configuration."
        ),
        () if entry_term < after.current_term => format!(
            "{copies}, but the entry is from term {entry_term}. Raft normally doesn’t commit entries from earlier \
             terms by counting replicas, but that rule is disabled in this run."
        ),
        () if 2 * count <= total => format!(
            "{me} treats entry {index} as committed, but the entry is known to be on only {count} of the {total} \
             servers, which isn’t a majority."
        ),
        () if !extra.is_empty() => format!("{copies}, which is a majority. {extra}"),
        () if index > before.commit_index + 1 => format!(
            "{copies} (a majority) and is from the leader’s current term. Committing an entry also commits all \
             earlier ones, so {me} applies those too."
        ),
        () => format!(
            "{copies} (a majority) and is from the leader’s current term. {me} advances its commit index and \
             applies the entry."
        ),
    };
    Narration::new(format!("{me} receives {from}’s AppendEntriesResponse and commits {command}."), reason)
        .phase(COMMIT)
        .key(format!("{command} committed"))
        .caption("commit")
}

fn matched(step: &Step<'_>, from: ProcessId) -> Narration {
    let (me, after) = (step.me, step.after);
    let index = match_index(after, from);
    if index <= match_index(before(step), from) {
        return Narration::routine(format!("{me} learns nothing new from {from}’s AppendEntriesResponse."));
    }
    let command = entry_text(after, index);
    if index <= after.commit_index {
        return Narration::routine(format!(
            "{from}’s AppendEntriesResponse acknowledges {command}, which is already committed."
        ));
    }
    let (count, total) = count_members(step, |server| match_index(after, server) >= index);
    let entry_term = after.log.term_at(index);
    if entry_term < after.current_term && 2 * count > total {
        return Narration::new(
            format!("{me} counts a majority for {command} after {from}’s reply, but it can’t commit yet."),
            format!(
                "{me} can’t tell whether an earlier leader committed this entry from term {entry_term}. Leaders \
                 count replicas only for entries from their own term, and older entries are committed indirectly."
            ),
        )
        .key("Old entry waits")
        .compares(me, "log", index)
        .compares(me, "currentTerm", None);
    }
    Narration::new(
        format!("{me} learns from an AppendEntriesResponse that {from} has stored {command}."),
        match after.members.groups().count() {
            2 => "During joint consensus, an entry needs a majority in both the old and the new configurations."
                .to_owned(),
            _ => format!(
                "{me} now knows that entry {index} is stored on {count} of the {total} servers, which isn’t a \
                 majority yet."
            ),
        },
    )
}
