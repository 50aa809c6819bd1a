//! A client: it reads both accounts, locks them, and commits its writes. It also resolves locks that others have left.

use super::{Indication, Message, ORACLE, PRIMARY, Percolator, Request, SECONDARY, Timer, Timestamp, label, reason};
use crate::sim::prelude::*;

/// A client's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    pub(super) phase: Phase,
    /// Amount taken from the primary; 0 if the transaction only reads.
    pub(super) amount: u32,
    /// Timestamp of the start of its transaction.
    pub(super) start: Timestamp,
    /// Balances read so far, by account.
    pub(super) balances: Map<ProcessId, u32>,
    /// Start timestamp of the transaction whose lock blocks the read.
    pub(super) blocked_by: Option<Timestamp>,
    /// The balances that made it refuse its last transfer. Only the observer reads them, in that same step.
    pub(super) refused_on: Unhashed<Option<(u32, u32)>>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    #[default]
    Idle,
    /// It waits for its start timestamp.
    Starting,
    Reading,
    /// It waits for the lock of this account.
    Locking(ProcessId),
    /// It waits for its commit timestamp.
    AwaitingCommitTs,
    /// It waits until its write is visible at the first account; holds the commit timestamp.
    Committing(Timestamp),
}

type Ctx<'a> = Context<'a, Percolator>;

/// The accounts in the order in which a transfer becomes visible.
fn commit_order(ctx: &Ctx<'_>) -> [ProcessId; 2] {
    if ctx.options().secondary_first { [SECONDARY, PRIMARY] } else { [PRIMARY, SECONDARY] }
}

impl Client {
    pub(super) fn upon_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        self.amount = match request {
            Request::Transfer(amount) => amount,
            Request::Read => 0,
        };
        self.begin(ctx);
    }

    fn begin(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::BEGIN);
        *self = Client { amount: self.amount, phase: Phase::Starting, ..Client::default() };
        ctx.send(ORACLE, Message::When);
    }

    fn end_transaction(&mut self, indication: Indication, ctx: &mut Ctx<'_>) {
        ctx.step(label::END);
        *self = Client::default();
        ctx.indicate(indication);
    }

    fn start_over(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::ABORT);
        ctx.indicate(Indication::Aborted);
        self.begin(ctx);
    }

    pub(super) fn upon_timestamp(&mut self, ts: Timestamp, ctx: &mut Ctx<'_>) {
        match self.phase {
            Phase::Starting => {
                (self.start, self.phase) = (ts, Phase::Reading);
                self.read_missing(ctx);
            }
            Phase::AwaitingCommitTs => {
                ctx.step(label::COMMIT);
                self.phase = Phase::Committing(ts);
                ctx.send(commit_order(ctx)[0], Message::Commit { start: self.start, commit: ts });
            }
            _ => ctx.ignore(reason::TIMESTAMP_NOT_NEEDED),
        }
    }

    fn read_missing(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::READ);
        let missing = [PRIMARY, SECONDARY].into_iter().filter(|row| !self.balances.contains_key(row));
        ctx.send_all(missing, &Message::Get { start: self.start });
    }

    pub(super) fn upon_value(&mut self, from: ProcessId, start: Timestamp, value: u32, ctx: &mut Ctx<'_>) {
        if start != self.start || self.phase != Phase::Reading {
            return ctx.ignore(reason::TRANSACTION_ENDED);
        }
        ctx.step(label::VALUE);
        self.balances.insert(from, value);
        let (Some(&primary), Some(&secondary)) = (self.balances.get(&PRIMARY), self.balances.get(&SECONDARY)) else {
            return;
        };
        self.stop_waiting(ctx);
        match self.amount {
            0 => self.end_transaction(Indication::Read(primary, secondary), ctx),
            amount if amount > primary => {
                self.end_transaction(Indication::Refused, ctx);
                *self.refused_on = Some((primary, secondary));
            }
            amount => self.lock(PRIMARY, primary - amount, ctx),
        }
    }

    fn lock(&mut self, row: ProcessId, value: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::PREWRITE);
        self.phase = Phase::Locking(row);
        ctx.send(row, Message::Prewrite { start: self.start, value });
    }

    /// Waits before it resolves the lock: the owner may be working, or may have crashed.
    pub(super) fn upon_locked(&mut self, start: Timestamp, lock_start: Timestamp, ctx: &mut Ctx<'_>) {
        if start != self.start || self.phase != Phase::Reading {
            return ctx.ignore(reason::TRANSACTION_ENDED);
        }
        ctx.step(label::WAIT);
        self.blocked_by = Some(lock_start);
        ctx.set_timer(Timer::PatienceOver, ctx.options().patience);
    }

    pub(super) fn upon_patience_over(&mut self, ctx: &mut Ctx<'_>) {
        let Some(lock_start) = self.blocked_by else { return ctx.ignore(reason::NO_LOCK_AWAITED) };
        ctx.step(label::CLEAR);
        if ctx.options().skip_primary && !self.balances.contains_key(&SECONDARY) {
            self.blocked_by = None;
            ctx.send(SECONDARY, Message::Undo { start: lock_start });
            return self.read_missing(ctx);
        }
        ctx.send(PRIMARY, Message::Resolve { by: lock_start });
    }

    /// Forgets the blocking lock and cancels its timer.
    fn stop_waiting(&mut self, ctx: &mut Ctx<'_>) {
        if self.blocked_by.take().is_some() {
            ctx.cancel_timer(Timer::PatienceOver);
        }
    }

    /// Rolls the blocking transaction forward or back at the secondary, as the primary has decided.
    pub(super) fn upon_fate(&mut self, lock_start: Timestamp, commit: Option<Timestamp>, ctx: &mut Ctx<'_>) {
        if self.blocked_by != Some(lock_start) {
            return ctx.ignore(reason::TRANSACTION_ENDED);
        }
        ctx.step(label::FINISH);
        self.stop_waiting(ctx);
        let finish = match commit {
            Some(commit) => Message::Commit { start: lock_start, commit },
            None => Message::Undo { start: lock_start },
        };
        ctx.send(SECONDARY, finish);
        self.read_missing(ctx);
    }

    pub(super) fn upon_reply(&mut self, start: Timestamp, done: bool, ctx: &mut Ctx<'_>) {
        let [_, second_row] = commit_order(ctx);
        match self.phase {
            _ if start != self.start => ctx.ignore(reason::TRANSACTION_ENDED),
            Phase::Locking(PRIMARY) if done => {
                let secondary = self.balances.get(&SECONDARY).copied().unwrap_or(0);
                self.lock(SECONDARY, secondary + self.amount, ctx);
            }
            Phase::Locking(PRIMARY) => self.start_over(ctx),
            Phase::Locking(_) if done => {
                ctx.step(label::STAMP);
                self.phase = Phase::AwaitingCommitTs;
                ctx.send(ORACLE, Message::When);
            }
            Phase::Locking(_) => {
                ctx.send(PRIMARY, Message::Undo { start });
                self.start_over(ctx);
            }
            Phase::Committing(commit) if done => {
                ctx.send(second_row, Message::Commit { start, commit });
                self.end_transaction(Indication::Transferred(self.amount), ctx);
            }
            Phase::Committing(_) => {
                ctx.send(second_row, Message::Undo { start });
                self.start_over(ctx);
            }
            Phase::Idle | Phase::Starting | Phase::Reading | Phase::AwaitingCommitTs => {
                ctx.ignore(reason::TRANSACTION_ENDED)
            }
        }
    }
}
