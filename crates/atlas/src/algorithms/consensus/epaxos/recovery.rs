//! Recovery (the paper's Explicit Prepare): a replica finishes an instance in a higher ballot.
//!
//! The instance may be committed at a replica that is silent now, so whatever could have been committed has to be
//! proposed again.

use super::*;

impl EPaxos {
    /// Keeps the recovery timer running for the first instance that is not committed.
    pub(super) fn await_first_uncommitted(&mut self, ctx: &mut Ctx<'_>) {
        let first_uncommitted = self.unexecuted().find(|&instance| self.committed_proposal(instance).is_none());
        if first_uncommitted != self.awaited {
            self.awaited = first_uncommitted;
            match first_uncommitted {
                Some(instance) => self.set_recovery_timer(instance, ctx),
                None => ctx.cancel_timer(Timer::RecoveryDue),
            }
        }
    }

    /// The timeout differs between replicas and grows with the ballot, so that at last one recovery runs undisturbed.
    fn set_recovery_timer(&mut self, instance: Instance, ctx: &mut Ctx<'_>) {
        let round = u64::from(self.record_mut(instance).promised.round);
        ctx.set_timer(Timer::RecoveryDue, (round + 1) * (u64::from(ctx.me().0) + 2) * ctx.options().patience / 2);
    }

    pub(super) fn upon_recovery_due(&mut self, ctx: &mut Ctx<'_>) {
        let Some(instance) = self.awaited else { return };
        ctx.step(label::PREPARE);
        let ballot = Ballot { round: self.record_mut(instance).promised.round + 1, leader: ctx.me() };
        let vote = self.promise(instance, ballot, ctx);
        self.begin_attempt(instance, ballot, Phase::Prepare, vote, ctx);
        ctx.send_all(ctx.others(), &Message::Prepare { instance, ballot });
    }

    pub(super) fn upon_prepare(&mut self, instance: Instance, ballot: Ballot, ctx: &mut Ctx<'_>) {
        ctx.step(label::PROMISE);
        let vote = self.promise(instance, ballot, ctx);
        ctx.send(ballot.leader, Message::PrepareOk { instance, ballot, vote });
    }

    /// Promises to take part in no lower ballot, and returns the latest vote.
    fn promise(&mut self, instance: Instance, ballot: Ballot, ctx: &mut Ctx<'_>) -> Option<Vote> {
        self.stop_leading(instance, ctx);
        let record = self.record_mut(instance);
        let mut vote = record.vote.clone();
        if let Some(vote) = vote.as_mut().filter(|_| ctx.options().one_ballot) {
            vote.ballot = record.promised;
        }
        record.promised = record.promised.max(ballot);
        ctx.store(self.stable());
        if self.awaited == Some(instance) {
            self.set_recovery_timer(instance, ctx);
        }
        vote
    }

    pub(super) fn upon_prepare_ok(
        &mut self,
        from: ProcessId,
        instance: Instance,
        vote: Option<Vote>,
        ctx: &mut Ctx<'_>,
    ) {
        let Some(attempt) = self.count_reply(from, instance, vote, ctx) else { return };
        let with_status = |status| attempt.votes().filter(move |vote| vote.status == status);
        if let Some(vote) = with_status(Status::Committed).next() {
            ctx.step(label::FOUND_COMMITTED);
            self.commit(instance, vote.proposal.clone(), ctx);
        } else if let Some(vote) = with_status(Status::Accepted).max_by_key(|vote| vote.ballot) {
            ctx.step(label::FOUND_ACCEPTED);
            self.begin_accept(&attempt, vote.proposal.clone(), ctx);
        } else if let Some(vote) = possible_fast_commit(&attempt, ctx.count()) {
            ctx.step(label::MAYBE_FAST);
            self.begin_accept(&attempt, vote.proposal.clone(), ctx);
        } else {
            ctx.step(label::START_OVER);
            let command = attempt.votes().map(|vote| vote.proposal.command).find(|command| *command != Command::NoOp);
            self.begin_pre_accept(instance, attempt.ballot, command.unwrap_or(Command::NoOp), ctx);
        }
    }
}

/// Vote for what the command leader may have committed on the fast path.
///
/// A fast quorum leaves out one replica, so ⌊N/2⌋ of any majority are in it. With the command leader these are a
/// majority that has looked for conflicts, so the proposal is safe even if it was not committed. A command leader that
/// replies has given its ballot up.
fn possible_fast_commit(attempt: &Attempt, replica_count: u16) -> Option<&Vote> {
    if attempt.replies.contains_key(&attempt.instance.leader) {
        return None;
    }
    let mut unchanged =
        attempt.votes().filter(|vote| vote.ballot.round == 0 && vote.status == Status::PreAcceptedUnchanged);
    unchanged.nth(usize::from(replica_count / 2) - 1)
}
