//! How the log gets to everybody, and what of it is committed (sections 5.3 and 5.4).

use super::card::ServerRole;
use super::membership::quorum_index;
use super::{Command, Indication, Message, Mistake, Raft, StateChange, Timer, label, reason};
use crate::sim::prelude::*;

/// Greatest number of entries in one message (a deviation from the paper); the rest follows with the next heartbeat.
const MAX_ENTRIES: usize = 64;

impl Raft {
    /// Upon a client's request.
    pub(super) fn upon_write(&mut self, command: Command, ctx: &mut Context<'_, Self>) {
        ctx.step(label::WRITE);
        self.append_command(command, ctx);
    }

    /// As leader: puts this into the log and sends it to the others.
    pub(super) fn append_command(&mut self, command: Command, ctx: &mut Context<'_, Self>) {
        let entry = LogEntry { term: self.current_term, command: command.encode() };
        self.log.push(entry);
        if matches!(command, Command::Members { .. }) {
            self.reload_members(ctx);
        }
        self.match_index[ctx.me().index()] = self.log.last_index();
        self.store(ctx);
        ctx.indicate(Indication::Written { index: self.log.last_index(), entry });
        self.replicate(ctx);
    }

    /// Sends every other server the entries that it lacks, possibly none.
    pub(super) fn replicate(&mut self, ctx: &mut Context<'_, Self>) {
        self.send_to_followers(MAX_ENTRIES, ctx);
    }

    pub(super) fn send_heartbeats(&mut self, ctx: &mut Context<'_, Self>) {
        let max_entries = if ctx.options().empty_heartbeats { 0 } else { MAX_ENTRIES };
        self.send_to_followers(max_entries, ctx);
    }

    fn send_to_followers(&mut self, max_entries: usize, ctx: &mut Context<'_, Self>) {
        ctx.step(label::REPLICATE);
        self.begin_heartbeat_round(ctx);
        for follower in ctx.others() {
            self.send_entries(follower, max_entries, ctx);
        }
        ctx.set_timer(Timer::HeartbeatDue, ctx.options().heartbeat);
    }

    fn send_entries(&self, follower: ProcessId, max_entries: usize, ctx: &mut Context<'_, Self>) {
        let next_index = self.next_index[follower.index()];
        if next_index <= self.snapshot_index {
            return self.send_snapshot(follower, ctx);
        }
        let message = Message::AppendEntries {
            term: self.current_term,
            prev_log_index: next_index - 1,
            prev_log_term: self.log.term_at(next_index - 1),
            entries: self.log.entries_from(next_index).take(max_entries).collect(),
            leader_commit: self.commit_index,
            round: self.reads.round,
        };
        ctx.send(follower, message);
    }

    /// Upon AppendEntries of the current term.
    pub(super) fn upon_append_entries(
        &mut self,
        from: ProcessId,
        (prev_log_index, prev_log_term): (u32, u32),
        entries: &[LogEntry],
        leader_commit: u32,
        round: u32,
        ctx: &mut Context<'_, Self>,
    ) {
        ctx.step(label::FOLLOW);
        self.become_follower(Some(from), ctx);
        self.set_election_deadline(ctx);
        // Index and term are both 0 at the start of the log. Beyond its end `term_at` gives 0, which no entry has. What
        // the snapshot covers is committed, so it matches.
        let prev_matches = prev_log_index < self.snapshot_index
            || self.log.term_at(prev_log_index) == prev_log_term
            || ctx.options().no_prev_check;
        if !prev_matches {
            ctx.step(label::CHECK);
            return self.send_appended(from, false, prev_log_index, round, ctx);
        }
        if !entries.is_empty() || ctx.options().blind_truncate {
            self.append(prev_log_index, entries, ctx);
        }
        let match_index = prev_log_index + entries.len() as u32;
        let limit = if ctx.options().commit_past_new_entries { self.log.last_index() } else { match_index };
        let commit_index = leader_commit.min(limit);
        if commit_index > self.commit_index {
            ctx.step(label::LEARN);
            if commit_index > match_index {
                self.note_mistake(Mistake::CommitPastNewEntries);
            }
            self.commit_index = commit_index;
            self.apply(ctx);
            self.compact(ctx);
        }
        ctx.step(label::ACKNOWLEDGE);
        self.send_appended(from, true, match_index, round, ctx);
    }

    #[track_caller]
    pub(super) fn send_appended(
        &self,
        leader: ProcessId,
        success: bool,
        index: u32,
        round: u32,
        ctx: &mut Context<'_, Self>,
    ) {
        ctx.send(leader, Message::Appended { term: self.current_term, success, index, round });
    }

    /// Takes over the leader's entries. What is there already stays: an old message must not erase newer entries.
    fn append(&mut self, prev_log_index: u32, entries: &[LogEntry], ctx: &mut Context<'_, Self>) {
        ctx.step(label::APPEND);
        let old_digest = self.log.prefix_digest(self.log.last_index());
        if ctx.options().blind_truncate {
            self.log.truncate(prev_log_index);
        }
        for (index, &entry) in (prev_log_index + 1..).zip(entries) {
            if self.log.term_at(index) != entry.term {
                // Repairing the log doesn't undo what the state machine has executed.
                if ctx.options().commit_past_new_entries && index <= self.last_applied.min(self.log.last_index()) {
                    self.misapplied = Some((self.last_applied, self.x_at(self.last_applied)));
                }
                self.log.truncate(index - 1);
                self.log.push(entry);
            }
        }
        if self.log.prefix_digest(self.log.last_index()) != old_digest {
            self.reload_members(ctx);
            self.store(ctx);
        }
    }

    /// Upon a positive answer to AppendEntries: the follower's log is mine up to `index`.
    pub(super) fn upon_success(&mut self, from: ProcessId, index: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::MATCHED);
        let confirmed = self.match_index[from.index()];
        let last_index = self.log.last_index();
        let mut match_index = confirmed.max(index);
        if ctx.options().match_from_next && match_index < last_index {
            self.note_mistake(Mistake::MatchFromNext);
            match_index = last_index;
        }
        self.match_index[from.index()] = match_index;
        self.next_index[from.index()] = match_index + 1;

        // An empty heartbeat repairs nothing, so a reply that shows no progress calls for the missing entries.
        if ctx.options().empty_heartbeats && match_index == confirmed && match_index < last_index {
            ctx.step(label::CATCH_UP);
            self.send_entries(from, MAX_ENTRIES, ctx);
        }
        self.try_commit(ctx);
    }

    /// Upon a negative answer to AppendEntries: the follower's log is not mine at `index`.
    pub(super) fn upon_mismatch(&mut self, from: ProcessId, index: u32, ctx: &mut Context<'_, Self>) {
        // Deviation: the answer says which index it is about, so that a late or doubled one is known as such.
        let confirmed = self.match_index[from.index()];
        let is_stale = index + 1 != self.next_index[from.index()] || index == 0;
        if is_stale || index <= confirmed && !ctx.options().retries {
            return ctx.ignore(reason::OLD_QUESTION);
        }
        ctx.step(label::BACK_OFF);
        // The follower may have less than it had confirmed, if a crash has lost its unsynced writes.
        self.match_index[from.index()] = confirmed.min(index - 1);
        self.next_index[from.index()] = index;
        self.send_entries(from, MAX_ENTRIES, ctx);
    }

    /// Commits up to the last entry that a majority holds, if it is of this term.
    fn try_commit(&mut self, ctx: &mut Context<'_, Self>) {
        let majority_index = self.majority_match_index(ctx);
        let is_current_term = self.log.term_at(majority_index) == self.current_term || ctx.options().fig8;
        if majority_index > self.commit_index && is_current_term {
            ctx.step(label::COMMIT);
            self.commit_index = majority_index;
            self.apply(ctx);
            self.compact(ctx);
            self.advance_membership(ctx);
            if ctx.options().empty_heartbeats && self.role == ServerRole::Leader {
                self.send_heartbeats(ctx);
            }
        }
    }

    fn majority_match_index(&self, ctx: &Context<'_, Self>) -> u32 {
        if !self.has_fixed_members() {
            return self.members.majority_index(|server| self.match_index.get(server.index()).copied().unwrap_or(0));
        }
        quorum_index(ctx.options().quorum(ctx.count()), self.match_index.iter().copied()).unwrap_or(0)
    }

    /// Hands everything committed to the state machine, in order.
    pub(super) fn apply(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::APPLY);
        while self.last_applied < self.commit_index {
            let index = self.last_applied + 1;
            let Some(entry) = self.log.get(index) else { return };
            self.last_applied = index;
            *self.last_change = StateChange::Progress.max(*self.last_change);
            let is_leader = self.role == ServerRole::Leader;
            let is_write = matches!(Command::decode(entry), Command::Write(_));
            let answers_client = Unhashed(is_leader && entry.term == self.current_term && is_write);
            self.note_repetition(index, entry);
            let is_duplicate =
                Unhashed(matches!(Command::decode(entry), Command::Repeat(x) if self.is_duplicate(x, index)));
            ctx.indicate(Indication::Applied {
                index,
                entry,
                leading: is_leader,
                answers: answers_client,
                is_duplicate,
            });
        }
    }
}
