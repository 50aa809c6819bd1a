//! The leader's part: discovery, synchronisation, broadcast.

use super::{Command, Ctx, Indication, Message, Phase, Timer, Transaction, Zab, label, reason};
use crate::sim::prelude::*;

impl Zab {
    /// When the leader has timed out: invites the others to follow this process. Replaces the election, which the paper
    /// leaves open.
    pub(super) fn invite(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::INVITE);
        let mut epochs = Map::new();
        epochs.insert(ctx.me(), self.stable.accepted_epoch.0);
        self.phase = Phase::Discovering { epochs, epoch: None, histories: Map::new() };
        ctx.send_all(ctx.others(), &Message::Invite);
        self.restart_leader_timer(ctx);
    }

    /// Upon CEPOCH.
    pub(super) fn upon_follower_epoch(&mut self, from: ProcessId, their_epoch: u32, ctx: &mut Ctx<'_>) {
        let current_epoch = self.stable.current_epoch;
        match &mut self.phase {
            Phase::Discovering { epochs, epoch: None, histories } => {
                ctx.step(label::COUNT_EPOCHS);
                epochs.insert(from, their_epoch);
                if epochs.len() < usize::from(ctx.majority()) {
                    return;
                }
                let new_epoch = epochs.values().copied().max().unwrap_or(0) + 1;
                let followers: Vec<ProcessId> = epochs.keys().copied().collect();
                histories.insert(ctx.me(), (current_epoch, self.stable.history.clone()));
                self.phase = Phase::Discovering {
                    epochs: std::mem::take(epochs),
                    epoch: Some(new_epoch),
                    histories: std::mem::take(histories),
                };
                self.stable.accepted_epoch = (new_epoch, Some(ctx.me()));
                self.store(ctx);
                ctx.send_all(followers, &Message::NewEpoch { epoch: new_epoch });
            }
            Phase::Discovering { epoch: Some(epoch), .. } => {
                ctx.step(label::LATE_FOLLOWER);
                ctx.send(from, Message::NewEpoch { epoch: *epoch });
            }
            Phase::Leading { .. } if their_epoch > current_epoch => {
                ctx.step(label::STEP_DOWN);
                self.start_looking(ctx);
            }
            Phase::Leading { .. } => {
                ctx.step(label::LATE_FOLLOWER);
                ctx.send(from, Message::NewEpoch { epoch: current_epoch });
            }
            Phase::Looking | Phase::Following { .. } => ctx.ignore(reason::NOT_CANDIDATE),
        }
    }

    /// Upon ACK-E: takes the newest history of a majority.
    pub(super) fn upon_history(
        &mut self,
        from: ProcessId,
        their_epoch: u32,
        current_epoch: u32,
        history: Vec<Transaction>,
        ctx: &mut Ctx<'_>,
    ) {
        match &mut self.phase {
            Phase::Discovering { epoch: Some(epoch), histories, .. } if *epoch == their_epoch => {
                ctx.step(label::COUNT_HISTORIES);
                histories.insert(from, (current_epoch, history));
                if histories.len() < usize::from(ctx.majority()) {
                    return;
                }
                let by_length = ctx.options().choose_by_length;
                let recency = |(current_epoch, history): &(u32, Vec<Transaction>)| {
                    (if by_length { 0 } else { *current_epoch }, history.len())
                };
                let newest = histories.values().max_by_key(|known| recency(known)).cloned().unwrap_or_default();
                let followers: Vec<ProcessId> = histories.keys().copied().filter(|other| *other != ctx.me()).collect();
                self.lead(their_epoch, newest.1, followers, ctx);
            }
            Phase::Leading { acked, .. } if self.stable.current_epoch == their_epoch => {
                ctx.step(label::SYNCHRONISE);
                acked.insert(from, None);
                ctx.send(from, Message::NewLeader { epoch: their_epoch, history: self.stable.history.clone() });
            }
            _ => ctx.ignore(reason::NOT_LEADING_EPOCH),
        }
    }

    fn lead(&mut self, epoch: u32, history: Vec<Transaction>, followers: Vec<ProcessId>, ctx: &mut Ctx<'_>) {
        ctx.step(label::SYNCHRONISE);
        (self.stable.current_epoch, self.stable.history) = (epoch, history);
        self.store(ctx);
        let acked = followers.iter().map(|follower| (*follower, None)).collect();
        self.phase = Phase::Leading { acked, established: false, heard_from: Set::new() };
        ctx.cancel_timer(Timer::LeaderDue);
        ctx.set_timer(Timer::HeartbeatDue, ctx.options().heartbeat);
        self.set_majority_timer(ctx);
        ctx.send_all(followers, &Message::NewLeader { epoch, history: self.stable.history.clone() });
    }

    /// Upon ACK-LD (`is_joining`) and ACK: commits what a majority has stored.
    pub(super) fn upon_ack(&mut self, from: ProcessId, epoch: u32, length: u32, is_joining: bool, ctx: &mut Ctx<'_>) {
        let own_length = self.history_len();
        let Phase::Leading { acked, established, heard_from: heard } = &mut self.phase else {
            return ctx.ignore(reason::NOT_LEADER);
        };
        if epoch != self.stable.current_epoch {
            return ctx.ignore(reason::OLD_EPOCH);
        }
        ctx.step(label::ACK);
        if ctx.options().gives_up {
            heard.insert(from);
        }
        acked.insert(from, Some(length));
        let mut lengths: Vec<u32> = acked.values().flatten().copied().chain([own_length]).collect();
        lengths.sort_unstable_by(|one, other| other.cmp(one));
        let majority_length = lengths.get(usize::from(ctx.majority()) - 1).copied();
        // The leader is established only once a majority has its whole history, even an empty one.
        let has_majority = *established || majority_length.is_some_and(|majority_length| majority_length == own_length);
        if !has_majority {
            return;
        }
        let is_newly_established = !std::mem::replace(established, true);
        let committed = majority_length.unwrap_or(0).max(self.delivered);
        if is_newly_established {
            ctx.step(label::ESTABLISH);
            ctx.indicate(Indication::Leads(epoch));
        }
        let has_advanced = committed > self.delivered;
        self.deliver(committed, ctx);
        if has_advanced || is_newly_established {
            ctx.step(label::COMMIT);
            let Phase::Leading { acked, .. } = &self.phase else { return };
            ctx.send_all(acked.keys().copied(), &Message::Commit { epoch, committed });
        } else if is_joining {
            ctx.send(from, Message::Commit { epoch, committed });
        }
        if is_newly_established {
            self.submit(ctx);
        }
    }

    /// Schedules the next check of its majority, after the longest time that a follower waits for a leader.
    fn set_majority_timer(&self, ctx: &mut Ctx<'_>) {
        if ctx.options().gives_up {
            ctx.set_timer(Timer::MajorityDue, ctx.options().timeout + ctx.options().spread);
        }
    }

    /// Steps down if no majority has answered, so that its remaining followers can join another leader.
    pub(super) fn upon_majority_due(&mut self, ctx: &mut Ctx<'_>) {
        let Phase::Leading { heard_from: heard, .. } = &mut self.phase else { return ctx.ignore(reason::NOT_LEADER) };
        let follower_count = std::mem::take(heard).len();
        if follower_count + 1 < usize::from(ctx.majority()) {
            ctx.step(label::GIVE_UP);
            return self.start_looking(ctx);
        }
        ctx.step(label::HAS_MAJORITY);
        self.set_majority_timer(ctx);
    }

    /// Upon a client's command: appends it to the history.
    pub(super) fn upon_command(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        let index = self.history_len() + 1;
        let Phase::Leading { acked, established: true, .. } = &self.phase else {
            return ctx.ignore(reason::NOT_LEADER_YET);
        };
        if self.stable.history.iter().any(|transaction| transaction.command == command) {
            return ctx.ignore(reason::COMMAND_IN_HISTORY);
        }
        ctx.step(label::PROPOSE);
        let epoch = self.stable.current_epoch;
        let last = self.stable.history.last().filter(|last| last.epoch == epoch);
        let transaction = Transaction { epoch, counter: last.map_or(0, |last| last.counter) + 1, command };
        self.stable.history.push(transaction);
        self.store(ctx);
        ctx.send_all(acked.keys().copied(), &Message::Propose { place: index, transaction });
    }

    pub(super) fn ping(&mut self, ctx: &mut Ctx<'_>) {
        if !matches!(self.phase, Phase::Leading { .. }) {
            return ctx.ignore(reason::NOT_LEADER);
        }
        ctx.step(label::PING);
        let (epoch, length, committed) = (self.stable.current_epoch, self.history_len(), self.delivered);
        ctx.send_all(ctx.others(), &Message::Ping { epoch, length, committed });
        ctx.set_timer(Timer::HeartbeatDue, ctx.options().heartbeat);
    }
}
