//! Who decides while servers join and leave: joint consensus (section 6).

use super::commands::Command;
use super::{Raft, Timer, label};
use crate::sim::prelude::*;

/// Servers that decide by majority. Bit 0 is server A.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Group(pub(super) u16);

/// Membership according to the last entry about it, committed or not.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Members {
    /// Log index of that entry; 0 at the start.
    pub index: u32,
    /// The old group during joint consensus; otherwise empty.
    pub old: Group,
    pub new: Group,
}

impl Group {
    pub const NONE: Group = Group(0);

    /// Group of the first `count` servers.
    pub fn first(count: u16) -> Group {
        ProcessId::all(count.min(16)).collect()
    }

    pub fn servers(self) -> impl Iterator<Item = ProcessId> + Clone {
        ProcessId::all(16).filter(move |server| self.contains(*server))
    }

    pub fn contains(self, server: ProcessId) -> bool {
        server.0 < 16 && self.0 & 1 << server.0 != 0
    }

    pub fn size(self) -> u16 {
        self.0.count_ones() as u16
    }

    pub fn majority(self) -> u16 {
        self.size() / 2 + 1
    }
}

impl FromIterator<ProcessId> for Group {
    fn from_iter<I: IntoIterator<Item = ProcessId>>(servers: I) -> Group {
        Group(servers.into_iter().fold(0, |bits, server| bits | 1_u16.checked_shl(server.0.into()).unwrap_or(0)))
    }
}

/// Greatest index that at least `quorum` logs reach, given the last index of each.
pub(super) fn quorum_index(quorum: usize, last_indices: impl Iterator<Item = u32> + Clone) -> Option<u32> {
    let holder_count = |end: u32| last_indices.clone().filter(|other| *other >= end).count();
    last_indices.clone().filter(|end| holder_count(*end) >= quorum).max()
}

impl Members {
    /// The groups that must agree: one, and while servers join or leave two.
    pub fn groups(&self) -> impl Iterator<Item = Group> + use<> {
        [self.old, self.new].into_iter().filter(|group| *group != Group::NONE)
    }

    pub fn contains(&self, server: ProcessId) -> bool {
        self.groups().any(|group| group.contains(server))
    }

    /// Greatest index that a majority of each group holds. `match_index` gives the index up to which a server has the
    /// log.
    pub fn majority_index(&self, match_index: impl Fn(ProcessId) -> u32) -> u32 {
        let group_quorum_index =
            |group: Group| quorum_index(usize::from(group.majority()), group.servers().map(&match_index)).unwrap_or(0);
        self.groups().map(group_quorum_index).min().unwrap_or(0)
    }

    /// Outcome of a vote; `None` while it is undecided.
    pub fn outcome(&self, vote: impl Fn(ProcessId) -> Option<bool>) -> Option<bool> {
        let count =
            |group: Group, answer| group.servers().filter(|server| vote(*server) == Some(answer)).count() as u16;
        if self.groups().all(|group| count(group, true) >= group.majority()) {
            return Some(true);
        }
        let is_lost = |group: Group| group.size() - count(group, false) < group.majority();
        self.groups().any(is_lost).then_some(false)
    }
}

impl Raft {
    /// Whether the servers that agree are a quorum.
    pub(super) fn is_quorum(&self, agrees: impl Fn(ProcessId) -> bool, ctx: &Context<'_, Self>) -> bool {
        if self.has_fixed_members() {
            return ctx.all().filter(|server| agrees(*server)).count() >= ctx.options().quorum(ctx.count());
        }
        self.members.outcome(|server| agrees(server).then_some(true)) == Some(true)
    }

    pub(super) fn has_fixed_members(&self) -> bool {
        self.members == Members::default()
    }

    /// Sets `members` from the last membership entry of the log.
    pub(super) fn reload_members(&mut self, ctx: &Context<'_, Self>) {
        if ctx.options().members == 0 {
            return;
        }
        let members_at = |index: u32| match Command::decode(self.log.get(index)?) {
            Command::Members { old, new } => Some(Members { index, old, new }),
            _ => None,
        };
        let initial = Members { index: 0, old: Group::NONE, new: Group::first(ctx.options().members) };
        self.members = (1..=self.log.last_index()).rev().find_map(members_at).unwrap_or(initial);
    }

    /// Upon the request to make the first `count` servers the members.
    pub(super) fn upon_members(&mut self, count: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::MEMBERS);
        let new = Group::first(u16::try_from(count).unwrap_or(u16::MAX).min(ctx.count()));
        let old = if ctx.options().switch_at_once { Group::NONE } else { self.members.new };
        self.append_command(Command::Members { old, new }, ctx);
    }

    /// As leader, upon a commit: goes on from both groups to the new one, and leaves if it does not belong to that.
    pub(super) fn advance_membership(&mut self, ctx: &mut Context<'_, Self>) {
        let Members { index, old, new } = self.members;
        if index == 0 || index > self.commit_index {
            return;
        }
        if old != Group::NONE {
            ctx.step(label::NEW_MEMBERS);
            self.append_command(Command::Members { old: Group::NONE, new }, ctx);
        } else if !new.contains(ctx.me()) {
            ctx.step(label::LEAVE);
            self.step_down(ctx);
        }
    }

    /// With check-quorum, upon the shortest election timeout as leader: has a majority answered since the last time?
    pub(super) fn upon_majority_due(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::CHECK_QUORUM);
        let heard = std::mem::take(&mut self.heard_from);
        if self.is_quorum(|server| server == ctx.me() || heard.contains(&server), ctx) {
            ctx.set_timer(Timer::MajorityDue, ctx.options().election_timeout);
        } else {
            self.step_down(ctx);
        }
    }

    /// Turns the leader into a follower.
    fn step_down(&mut self, ctx: &mut Context<'_, Self>) {
        self.become_follower(None, ctx);
        self.set_election_deadline(ctx);
    }
}
