//! A follower's part: it agrees to an epoch, takes over the leader's history, and stores what follows.

use super::{Ctx, Message, Phase, Stable, Timer, Transaction, Zab, label, reason};
use crate::sim::prelude::*;

impl Zab {
    /// Stops following or leading, and waits for a leader.
    pub(super) fn start_looking(&mut self, ctx: &mut Ctx<'_>) {
        if matches!(self.phase, Phase::Leading { .. }) {
            ctx.cancel_timer(Timer::HeartbeatDue);
            if ctx.options().gives_up {
                ctx.cancel_timer(Timer::MajorityDue);
            }
        }
        self.phase = Phase::Looking;
        self.restart_leader_timer(ctx);
    }

    fn follow(&mut self, leader: ProcessId, ctx: &mut Ctx<'_>) {
        self.start_looking(ctx);
        self.phase = Phase::Following { leader, synced: false };
        ctx.send(leader, Message::FollowerEpoch { epoch: self.stable.accepted_epoch.0 });
    }

    pub(super) fn upon_invitation(&mut self, from: ProcessId, ctx: &mut Ctx<'_>) {
        // If two processes want to lead at once, the one with the lower ID wins.
        let gives_way = match self.phase {
            Phase::Discovering { epoch: None, .. } => from < ctx.me(),
            // The process that it follows may have started over.
            Phase::Following { leader, synced: false } => from <= leader,
            _ => false,
        };
        if self.phase != Phase::Looking && !gives_way {
            return ctx.ignore(reason::HAS_LEADER_OR_IS_CANDIDATE);
        }
        ctx.step(label::JOIN);
        self.follow(from, ctx);
    }

    pub(super) fn upon_new_epoch(&mut self, from: ProcessId, epoch: u32, ctx: &mut Ctx<'_>) {
        if !self.is_led_by(from) {
            return ctx.ignore(reason::NOT_FOLLOWING);
        }
        // Only the leader of the accepted epoch may offer that epoch again, as it does after a broken link.
        if epoch <= self.stable.accepted_epoch.0 && self.stable.accepted_epoch != (epoch, Some(from)) {
            return ctx.ignore(reason::EPOCH_ALREADY_AGREED);
        }
        ctx.step(label::AGREE);
        self.stable.accepted_epoch = (epoch, Some(from));
        self.store(ctx);
        let Stable { current_epoch, history, .. } = self.stable.clone();
        ctx.send(from, Message::AckEpoch { epoch, current: current_epoch, history });
    }

    fn is_led_by(&self, process: ProcessId) -> bool {
        matches!(self.phase, Phase::Following { leader, .. } if leader == process)
    }

    pub(super) fn upon_new_leader(
        &mut self,
        from: ProcessId,
        epoch: u32,
        history: Vec<Transaction>,
        ctx: &mut Ctx<'_>,
    ) {
        if !self.is_led_by(from) || self.stable.accepted_epoch != (epoch, Some(from)) {
            return ctx.ignore(reason::EPOCH_NOT_AGREED);
        }
        ctx.step(label::TAKE_OVER);
        self.phase = Phase::Following { leader: from, synced: true };
        self.stable.current_epoch = epoch;
        if ctx.options().epoch_first {
            self.store(ctx); // And the history a moment later.
        }
        self.stable.history = history;
        self.store(ctx);
        self.restart_leader_timer(ctx);
        ctx.send(from, Message::AckLeader { epoch, length: self.history_len() });
    }

    /// Whether it has all that this leader has sent so far.
    fn is_synced_with(&self, process: ProcessId) -> bool {
        matches!(self.phase, Phase::Following { leader, synced: true } if leader == process)
    }

    pub(super) fn upon_proposal(&mut self, from: ProcessId, index: u32, transaction: Transaction, ctx: &mut Ctx<'_>) {
        if !self.is_synced_with(from) || transaction.epoch != self.stable.current_epoch {
            return ctx.ignore(reason::NOT_SYNCHRONIZED);
        }
        if index != self.history_len() + 1 && !ctx.options().skip_gap {
            ctx.step(label::REJOIN);
            return self.follow(from, ctx);
        }
        ctx.step(label::STORE);
        self.stable.history.push(transaction);
        self.store(ctx);
        self.restart_leader_timer(ctx);
        ctx.send(from, Message::Ack { epoch: transaction.epoch, length: index });
    }

    pub(super) fn upon_commit(&mut self, from: ProcessId, epoch: u32, committed: u32, ctx: &mut Ctx<'_>) {
        if !self.is_synced_with(from) || epoch != self.stable.current_epoch {
            return ctx.ignore(reason::NOT_SYNCHRONIZED);
        }
        self.restart_leader_timer(ctx);
        self.deliver(committed, ctx);
        self.submit_if_new(ctx);
    }

    /// Submits the client's command unless it is in the history: it may have been requested while there was no leader.
    fn submit_if_new(&mut self, ctx: &mut Ctx<'_>) {
        let command = self.client.command(ctx.me());
        if command.is_some_and(|command| !self.stable.history.iter().any(|known| known.command == command)) {
            self.submit(ctx);
        }
    }

    pub(super) fn upon_ping(&mut self, from: ProcessId, epoch: u32, length: u32, committed: u32, ctx: &mut Ctx<'_>) {
        if epoch < self.stable.accepted_epoch.0 {
            ctx.step(label::NEWER_EPOCH);
            return ctx.send(from, Message::FollowerEpoch { epoch: self.stable.accepted_epoch.0 });
        }
        let is_current_epoch = epoch == self.stable.current_epoch;
        if !self.is_synced_with(from) || !is_current_epoch || (length > self.history_len() && !ctx.options().skip_gap) {
            ctx.step(label::REJOIN);
            if epoch == self.stable.accepted_epoch.0 && self.stable.accepted_epoch.1 != Some(from) {
                // Two processes proposed this epoch, and the sender has won a majority for it, so the other one cannot.
                self.stable.accepted_epoch.1 = Some(from);
                self.store(ctx);
            }
            return self.follow(from, ctx);
        }
        ctx.step(label::HEARD);
        self.restart_leader_timer(ctx);
        self.deliver(committed, ctx);
        if ctx.options().gives_up {
            ctx.send(from, Message::Ack { epoch, length: self.history_len() });
        }
    }
}
