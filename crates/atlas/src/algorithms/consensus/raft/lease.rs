//! Reads that ask nobody, while no other leader can have been elected (Ongaro 2014, section 6.4.1).
//!
//! Whoever hears from a leader votes for nobody else for the shortest election timeout. So once a majority has answered
//! a heartbeat, its sender leads alone until that long after it was sent. That holds only as long as all clocks run
//! alike.

use super::card::ServerRole;
use super::{Message, Raft, Timer, label};
use crate::sim::prelude::*;

/// What a server knows of leases, its own as leader and that of its leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lease {
    /// Whether it has heard from a leader, or has come back, less than the shortest election timeout ago.
    withholds_vote: bool,
    /// As leader: the latest round of heartbeats that each server has answered.
    answered_rounds: Map<ProcessId, u32>,
    /// As leader: the latest round of heartbeats that a majority has answered.
    confirmed_round: Option<u32>,
    /// As leader: when it began each round that can still give a lease, by its own clock.
    round_starts: Map<u32, Time>,
}

impl Raft {
    /// With leases: votes for nobody for the shortest election timeout. Called upon word from a leader, and upon
    /// recovery, since it may have heard from one before.
    pub(super) fn grant_lease(&mut self, ctx: &mut Context<'_, Self>) {
        if ctx.options().lease {
            self.lease.withholds_vote = !ctx.options().disloyal;
            ctx.set_timer(Timer::LeaseOver, ctx.options().election_timeout);
        }
    }

    pub(super) fn upon_lease_over(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::LEASE_OVER);
        self.lease.withholds_vote = false;
    }

    pub(super) fn withholds_vote(&self) -> bool {
        self.lease.withholds_vote
    }

    /// Whether the message asks for a vote while a lease is in force, so that even its term is ignored.
    pub(super) fn is_barred_by_lease(&self, message: &Message, ctx: &Context<'_, Self>) -> bool {
        let has_lease =
            if ctx.options().lease_in_rounds { self.lease.confirmed_round.is_some() } else { self.holds_lease(ctx) };
        let is_leased = self.lease.withholds_vote || has_lease && self.role == ServerRole::Leader;
        is_leased && matches!(message, Message::RequestVote { .. } | Message::PreVote { .. })
    }

    /// As leader with leases: numbers the next round of heartbeats, and notes its start time.
    pub(super) fn begin_heartbeat_round(&mut self, ctx: &Context<'_, Self>) {
        if !ctx.options().lease {
            return;
        }
        self.reads.round += 1;
        if !ctx.options().lease_in_rounds {
            self.lease.round_starts.retain(|_, started_at| gives_lease(*started_at, ctx));
            self.lease.round_starts.insert(self.reads.round, ctx.now());
        }
    }

    /// As leader, upon an answer to a heartbeat. Rounds count from 1; round 0 is an answer to a message of an earlier
    /// term.
    pub(super) fn renew_lease(&mut self, from: ProcessId, round: u32, ctx: &Context<'_, Self>) {
        if !ctx.options().lease || round == 0 && !ctx.options().lease_in_rounds {
            return;
        }
        let latest = self.lease.answered_rounds.get_or_insert_with(from, || 0);
        *latest = round.max(*latest);
        let answered = &self.lease.answered_rounds;
        let has_answered = |server: ProcessId, round| answered.get(&server).is_some_and(|latest| *latest >= round);
        let is_confirmed =
            |round: &u32| self.is_quorum(|server| server == ctx.me() || has_answered(server, *round), ctx);
        let confirmed = answered.values().copied().filter(is_confirmed).max();
        self.lease.confirmed_round = confirmed.max(self.lease.confirmed_round);
    }

    /// Whether nobody else can lead now.
    pub(super) fn holds_lease(&self, ctx: &Context<'_, Self>) -> bool {
        let Some(confirmed) = self.lease.confirmed_round else { return false };
        if ctx.options().lease_in_rounds {
            let rounds = u64::from(self.reads.round - confirmed) + 1;
            return rounds * ctx.options().heartbeat <= ctx.options().election_timeout;
        }
        // A read counts as a round too, but has no start time: that of the round before is a safe lower bound.
        let started_at = self
            .lease
            .round_starts
            .iter()
            .filter(|(round, _)| **round <= confirmed)
            .map(|(_, started_at)| *started_at)
            .max();
        started_at.is_some_and(|started_at| gives_lease(started_at, ctx))
    }
}

/// Whether a round of heartbeats that began at this time of the own clock keeps others from leading.
fn gives_lease(started_at: Time, ctx: &Context<'_, Raft>) -> bool {
    ctx.now() < started_at.after(ctx.options().election_timeout)
}
