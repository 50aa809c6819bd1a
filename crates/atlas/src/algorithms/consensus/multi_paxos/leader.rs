//! The leader: it takes over what may be chosen, and asks for votes on new commands. A place is an index of the log.

use super::{Command, Ctx, Leading, Message, MultiPaxos, Slots, Timer, label, reason};
use crate::algorithms::consensus::paxos::Ballot;
use crate::sim::prelude::*;

impl MultiPaxos {
    /// When the leader has timed out: asks for promises in a ballot above all that it has heard of.
    pub(super) fn prepare(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::PREPARE);
        let round = self.stable.promised.map_or(0, |promised| promised.round) + 1;
        let ballot = Ballot { round, proposer: ctx.me() };
        self.stable.promised = Some(ballot);
        ctx.store(self.stable.clone());
        self.leader = None;
        self.restart_leader_timer(ctx);
        let own_accepted = self.accepted_from(self.committed + 1);
        if ctx.options().skip_prepare {
            return self.lead(ballot, &own_accepted, ctx);
        }
        ctx.send_all(ctx.others(), &Message::Prepare { ballot, from: self.committed + 1 });
        let mut promises = Map::new();
        promises.insert(ctx.me(), own_accepted);
        self.leadership = Leading::Preparing { ballot, promises };
    }

    pub(super) fn upon_promise(&mut self, from: ProcessId, ballot: Ballot, accepted: Slots, ctx: &mut Ctx<'_>) {
        let promises = match &mut self.leadership {
            Leading::Preparing { ballot: own_ballot, promises } if *own_ballot == ballot => promises,
            _ => return ctx.ignore(reason::PROMISE_NOT_AWAITED),
        };
        ctx.step(label::PROMISED);
        promises.insert(from, accepted);
        if promises.len() < usize::from(ctx.majority()) {
            return;
        }
        // For each place (log index), adopt what was accepted in the highest ballot.
        let mut adopted = Slots::new();
        for (place, slot) in promises.values().flat_map(Map::iter) {
            let known = adopted.get_or_insert_with(*place, || *slot);
            if known.ballot < slot.ballot {
                *known = *slot;
            }
        }
        self.lead(ballot, &adopted, ctx);
    }

    /// Proposes again everything that may be chosen, and fills the gaps with no-ops.
    fn lead(&mut self, ballot: Ballot, adopted: &Slots, ctx: &mut Ctx<'_>) {
        ctx.step(label::LEAD);
        self.leader = Some(ctx.me());
        self.leadership = Leading::Yes { ballot, votes: Map::new() };
        ctx.cancel_timer(Timer::LeaderDue);
        ctx.indicate(super::Indication::Leads(ballot));
        let last_place = adopted.keys().next_back().copied().unwrap_or(self.committed);
        for place in self.committed + 1..=last_place {
            let slot = adopted.get(&place);
            if slot.is_none() && ctx.options().no_fill {
                continue;
            }
            ctx.step(if slot.is_some() { label::COMPLETE } else { label::FILL });
            self.propose(place, slot.and_then(|slot| slot.command), ctx);
        }
        self.send_commit(ctx);
        self.submit(ctx);
    }

    /// Upon a client's command: gives it the next place, unless it has one.
    pub(super) fn upon_command(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if !matches!(self.leadership, Leading::Yes { .. }) {
            return ctx.ignore(reason::NOT_LEADER);
        }
        let is_known = self.stable.log.values().any(|slot| slot.command == Some(command));
        if is_known && !ctx.options().no_client_table {
            return ctx.ignore(reason::COMMAND_HAS_SLOT);
        }
        ctx.step(label::PROPOSE);
        let last_place = self.stable.log.keys().next_back().copied().unwrap_or(0);
        self.propose(last_place.max(self.committed) + 1, Some(command), ctx);
    }

    fn propose(&mut self, place: u32, command: Option<Command>, ctx: &mut Ctx<'_>) {
        let Leading::Yes { ballot, votes } = &mut self.leadership else { return };
        let ballot = *ballot;
        votes.insert(place, Set::from([ctx.me()]));
        self.accept(ballot, place, command, ctx);
        ctx.send_all(ctx.others(), &Message::Accept { ballot, place, command, committed: self.committed });
    }

    /// Repeats each unanswered ACCEPT, because it or its answer may have been lost.
    pub(super) fn resend_accepts(&self, ctx: &mut Ctx<'_>) {
        let Leading::Yes { ballot, votes } = &self.leadership else { return };
        for (place, voters) in votes.iter() {
            let Some(slot) = self.stable.log.get(place) else { continue };
            ctx.step(label::ASK_AGAIN);
            let (ballot, place, command, committed) = (*ballot, *place, slot.command, self.committed);
            let silent = ctx.others().filter(|process| !voters.contains(process));
            ctx.send_all(silent, &Message::Accept { ballot, place, command, committed });
        }
    }

    pub(super) fn upon_accepted(&mut self, from: ProcessId, ballot: Ballot, place: u32, ctx: &mut Ctx<'_>) {
        let votes = match &mut self.leadership {
            Leading::Yes { ballot: own_ballot, votes } if *own_ballot == ballot => votes,
            _ => return ctx.ignore(reason::NO_LONGER_LEADING_BALLOT),
        };
        let Some(voters) = votes.get_mut(&place) else { return ctx.ignore(reason::SLOT_CHOSEN) };
        ctx.step(label::VOTE);
        voters.insert(from);
        let old_committed = self.committed;
        let mut new_committed = old_committed;
        while votes.get(&(new_committed + 1)).is_some_and(|voters| voters.len() >= usize::from(ctx.majority())) {
            new_committed += 1;
            votes.remove(&new_committed);
        }
        if new_committed > old_committed {
            ctx.step(label::CHOSEN);
            self.commit(new_committed, ctx);
            self.send_commit(ctx);
        }
    }

    /// Tells everybody what is chosen, and that there is a leader.
    pub(super) fn send_commit(&mut self, ctx: &mut Ctx<'_>) {
        let Leading::Yes { ballot, .. } = self.leadership else { return ctx.ignore(reason::NOT_LEADER) };
        ctx.step(label::COMMIT);
        ctx.send_all(ctx.others(), &Message::Commit { ballot, committed: self.committed });
        ctx.set_timer(Timer::HeartbeatDue, ctx.options().heartbeat);
    }

    /// Sends a lagging process the chosen entries from `place` on, as ACCEPTs of the leader's ballot.
    pub(super) fn upon_missing(&mut self, from: ProcessId, place: u32, ctx: &mut Ctx<'_>) {
        let Leading::Yes { ballot, .. } = self.leadership else { return ctx.ignore(reason::NOT_LEADER) };
        ctx.step(label::REPEAT);
        let committed = self.committed;
        for (place, slot) in self.accepted_from(place).iter().filter(|(place, _)| **place <= committed) {
            ctx.send(from, Message::Accept { ballot, place: *place, command: slot.command, committed });
        }
    }

    pub(super) fn upon_nack(&mut self, promised: Ballot, ctx: &mut Ctx<'_>) {
        if self.stable.promised >= Some(promised) {
            return ctx.ignore(reason::BALLOT_ALREADY_SEEN);
        }
        ctx.step(label::OVERTAKEN);
        self.stable.promised = Some(promised);
        ctx.store(self.stable.clone());
        self.follow(None, ctx);
    }
}
