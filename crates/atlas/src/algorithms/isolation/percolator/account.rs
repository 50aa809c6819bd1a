//! The server of one row: three columns, with versions by timestamp.

use super::{Message, Percolator, Timestamp, label, reason};
use crate::sim::prelude::*;

/// The columns of a row.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Account {
    /// Written balances, by the start timestamp of the writer.
    pub(super) data: Map<Timestamp, u32>,
    /// Start timestamp of the transaction that has locked the row.
    pub(super) lock: Option<Timestamp>,
    /// Visible writes: the start timestamp of each, by its commit timestamp.
    pub(super) write: Map<Timestamp, Timestamp>,
}

type Ctx<'a> = Context<'a, Percolator>;

impl Account {
    pub(super) fn new(value: u32) -> Account {
        Account { data: [(0, value)].into_iter().collect(), lock: None, write: [(0, 0)].into_iter().collect() }
    }

    /// Balance that a transaction with this start timestamp sees.
    pub(super) fn value_at(&self, start: Timestamp) -> u32 {
        let visible_write = self.write.iter().rev().find(|(commit, _)| **commit <= start);
        visible_write.and_then(|(_, writer_start)| self.data.get(writer_start)).copied().unwrap_or(0)
    }

    /// Answers a read, unless an earlier transaction holds the lock: it may still commit with a timestamp before
    /// `start`.
    pub(super) fn upon_get(&self, from: ProcessId, start: Timestamp, ctx: &mut Ctx<'_>) {
        if let Some(lock_start) = self.lock.filter(|lock_start| *lock_start <= start) {
            ctx.step(label::LOCKED);
            return ctx.send(from, Message::Locked { start, by: lock_start });
        }
        ctx.step(label::GET);
        ctx.send(from, Message::Value { start, value: self.value_at(start) });
    }

    pub(super) fn upon_prewrite(&mut self, from: ProcessId, start: Timestamp, value: u32, ctx: &mut Ctx<'_>) {
        let has_newer_write = self.write.keys().next_back().is_some_and(|commit| *commit >= start);
        if self.lock.is_some() || has_newer_write && !ctx.options().no_conflict_check {
            ctx.step(label::CONFLICT);
            return ctx.send(from, Message::Reply { start, done: false });
        }
        ctx.step(label::LOCK);
        self.lock = Some(start);
        self.data.insert(start, value);
        ctx.send(from, Message::Reply { start, done: true });
    }

    pub(super) fn upon_commit(&mut self, from: ProcessId, start: Timestamp, commit: Timestamp, ctx: &mut Ctx<'_>) {
        // A client that finishes another's transaction may find it committed already.
        let is_committed = self.commit_timestamp(start).is_some();
        if self.lock != Some(start) && !is_committed {
            ctx.step(label::TOO_LATE);
            return ctx.send(from, Message::Reply { start, done: false });
        }
        ctx.step(label::SHOW);
        if !is_committed {
            self.lock = None;
            self.write.insert(commit, start);
        }
        ctx.send(from, Message::Reply { start, done: true });
    }

    /// When this transaction committed here.
    pub(super) fn commit_timestamp(&self, start: Timestamp) -> Option<Timestamp> {
        self.write.iter().find(|(_, writer_start)| **writer_start == start).map(|(&commit, _)| commit)
    }

    pub(super) fn upon_resolve(&mut self, from: ProcessId, lock_start: Timestamp, ctx: &mut Ctx<'_>) {
        ctx.step(label::RESOLVE);
        let commit = self.commit_timestamp(lock_start);
        if commit.is_none() {
            self.erase(lock_start);
        }
        ctx.send(from, Message::Fate { by: lock_start, commit });
    }

    pub(super) fn upon_undo(&mut self, start: Timestamp, ctx: &mut Ctx<'_>) {
        if self.lock != Some(start) {
            return ctx.ignore(reason::NO_LOCK_HERE);
        }
        ctx.step(label::UNDO);
        self.erase(start);
    }

    fn erase(&mut self, start: Timestamp) {
        if self.lock == Some(start) {
            self.lock = None;
            self.data.remove(&start);
        }
    }
}
