//! Forgetting the beginning of the log (section 7).

use super::{Message, Raft, label};
use crate::sim::prelude::*;

/// The state after an entry, which takes the place of all entries up to it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The last entry that it covers, and its term.
    pub index: u32,
    pub term: u32,
    /// Value of `x` in the snapshot; `None` if it was never written.
    pub x: Option<u32>,
    /// The entries themselves. No server reads them any more; the checks compare them.
    pub entries: Log,
}

impl Raft {
    /// The state that it has applied.
    pub fn snapshot(&self) -> Snapshot {
        let mut entries = self.log.clone();
        entries.truncate(self.last_applied);
        let (index, term) = (self.last_applied, self.log.term_at(self.last_applied));
        Snapshot { index, term, x: self.x_at(index), entries }
    }

    /// Upon a commit: replaces the applied entries by a snapshot, once there are enough of them.
    pub(super) fn compact(&mut self, ctx: &mut Context<'_, Self>) {
        let options = *ctx.options();
        let last_included = if options.trim_uncommitted { self.log.last_index() } else { self.last_applied };
        if options.snapshot_after == 0 || last_included < self.snapshot_index + options.snapshot_after {
            return;
        }
        ctx.step(label::SNAPSHOT);
        if options.trim_uncommitted {
            self.commit_index = last_included;
            self.apply(ctx);
        }
        self.snapshot_index = self.last_applied;
        self.store(ctx);
    }

    /// Sends the snapshot to a follower that lacks entries which this leader has compacted.
    pub(super) fn send_snapshot(&self, follower: ProcessId, ctx: &mut Context<'_, Self>) {
        ctx.step(label::SEND_SNAPSHOT);
        let round = self.reads.round;
        ctx.send(follower, Message::InstallSnapshot { term: self.current_term, snapshot: self.snapshot(), round });
    }

    /// Upon a snapshot from the leader of the current term.
    pub(super) fn upon_snapshot(
        &mut self,
        from: ProcessId,
        snapshot: Snapshot,
        round: u32,
        ctx: &mut Context<'_, Self>,
    ) {
        ctx.step(label::INSTALL);
        self.become_follower(Some(from), ctx);
        self.set_election_deadline(ctx);
        let index = snapshot.index;
        if index > self.commit_index {
            // If the log has the snapshot's last entry, the entries after it may stay.
            if self.log.term_at(index) != snapshot.term {
                self.log = snapshot.entries;
            }
            self.snapshot_index = index;
            (self.commit_index, self.last_applied) = (index, index);
            self.restore_state(ctx);
            self.store(ctx);
        }
        self.send_appended(from, true, index, round, ctx);
    }

    /// Rebuilds the client sessions and the membership, after a start or an installed snapshot.
    pub(super) fn restore_state(&mut self, ctx: &Context<'_, Self>) {
        self.has_sessions = ctx.options().sessions;
        if ctx.options().sessions && ctx.options().no_sessions {
            self.sessions_lost_up_to = u32::MAX;
        } else if ctx.options().forget_clients {
            self.sessions_lost_up_to = self.snapshot_index;
        }
        self.reload_members(ctx);
    }
}
