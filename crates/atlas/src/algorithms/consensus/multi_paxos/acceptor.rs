//! Acceptor and learner, which every process is: it promises, accepts, and learns what is chosen. A place is an index
//! of the log.

use super::{Command, Ctx, Leading, Message, MultiPaxos, Slot, Slots, Timer, label};
use crate::algorithms::consensus::paxos::Ballot;
use crate::sim::prelude::*;

impl MultiPaxos {
    pub(super) fn restart_leader_timer(&self, ctx: &mut Ctx<'_>) {
        let wait = ctx.options().timeout + ctx.random_below(ctx.options().spread + 1);
        ctx.set_timer(Timer::LeaderDue, wait);
    }

    /// Everything that it has accepted, from this place on.
    pub(super) fn accepted_from(&self, first_place: u32) -> Slots {
        let mut accepted = self.stable.log.clone();
        accepted.retain(|place, _| *place >= first_place);
        accepted
    }

    /// Stops leading, and follows `leader`, if one is known.
    pub(super) fn follow(&mut self, leader: Option<ProcessId>, ctx: &mut Ctx<'_>) {
        if matches!(self.leadership, Leading::Yes { .. }) {
            ctx.cancel_timer(Timer::HeartbeatDue);
        }
        self.leadership = Leading::No;
        self.restart_leader_timer(ctx);
        if leader.is_some() && self.leader != leader {
            self.leader = leader;
            self.submit(ctx);
        }
        self.leader = leader;
    }

    /// Sends NACK if the ballot is lower than the promised one. Returns whether it did.
    fn nack_if_stale(&self, from: ProcessId, ballot: Ballot, ctx: &mut Ctx<'_>) -> bool {
        let higher = self.stable.promised.filter(|promised| *promised > ballot);
        if let Some(promised) = higher {
            ctx.step(label::REFUSE);
            ctx.send(from, Message::Nack { promised });
        }
        higher.is_some()
    }

    pub(super) fn upon_prepare(&mut self, from: ProcessId, ballot: Ballot, first_place: u32, ctx: &mut Ctx<'_>) {
        if self.nack_if_stale(from, ballot, ctx) {
            return;
        }
        ctx.step(label::PROMISE);
        self.stable.promised = Some(ballot);
        ctx.store(self.stable.clone());
        self.follow(None, ctx);
        ctx.send(from, Message::Promise { ballot, accepted: self.accepted_from(first_place) });
    }

    pub(super) fn upon_accept(
        &mut self,
        from: ProcessId,
        ballot: Ballot,
        place: u32,
        command: Option<Command>,
        committed: u32,
        ctx: &mut Ctx<'_>,
    ) {
        if self.nack_if_stale(from, ballot, ctx) {
            return;
        }
        self.stable.promised = Some(ballot);
        self.accept(ballot, place, command, ctx);
        ctx.send(from, Message::Accepted { ballot, place });
        self.follow(Some(from), ctx);
        self.learn(ballot, committed, ctx);
    }

    pub(super) fn accept(&mut self, ballot: Ballot, place: u32, command: Option<Command>, ctx: &mut Ctx<'_>) {
        ctx.step(label::ACCEPT);
        self.stable.log.insert(place, Slot { ballot, command });
        ctx.store(self.stable.clone());
    }

    pub(super) fn upon_commit(&mut self, from: ProcessId, ballot: Ballot, committed: u32, ctx: &mut Ctx<'_>) {
        if self.nack_if_stale(from, ballot, ctx) {
            return;
        }
        ctx.step(label::LEARN);
        if self.stable.promised != Some(ballot) {
            self.stable.promised = Some(ballot);
            ctx.store(self.stable.clone());
        }
        self.follow(Some(from), ctx);
        self.learn(ballot, committed, ctx);
        if self.committed < committed {
            ctx.step(label::ASK_FOR);
            ctx.send(from, Message::Missing { place: self.committed + 1 });
        }
    }

    /// Commits up to `committed`, but only what it has accepted in the leader's ballot: entries of earlier ballots may
    /// have been replaced.
    fn learn(&mut self, ballot: Ballot, committed: u32, ctx: &mut Ctx<'_>) {
        let is_of_ballot = |slot: &Slot| slot.ballot == ballot || ctx.options().commit_by_index;
        let accepted_places =
            (self.committed + 1..=committed).take_while(|place| self.stable.log.get(place).is_some_and(is_of_ballot));
        if let Some(last_place) = accepted_places.last() {
            self.commit(last_place, ctx);
        }
    }
}
