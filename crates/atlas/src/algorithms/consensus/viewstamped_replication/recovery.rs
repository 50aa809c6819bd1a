//! Recovery without a disk (section 4.3 of the paper), with the crash vectors of Michael, Ports, Sharma and Szekeres.
//!
//! In the paper, a majority can leave a view one replica after the other, while each crashes and recovers into that
//! view again. Their late messages then start a new view beside the old one. But the majority that helps a replica to
//! recover knows of its crash, and overlaps every other majority. So messages list the crashes that their senders know
//! of, and what a replica said before a crash does not count towards a majority.

use super::*;

/// Known crashes, each as the replica and the nonce of its recovery. Nonces, unlike counters, need neither disk nor
/// clock.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct CrashVector(Set<(ProcessId, u32)>);

impl ToValue for CrashVector {
    fn to_value(&self) -> Value {
        Value::List(self.0.iter().map(|(replica, _)| replica.to_value()).collect())
    }
}

impl Replica {
    pub(super) fn upon_restart(ctx: &mut Ctx<'_>) -> Replica {
        let mut replica = Replica::empty(ctx);
        replica.nonce = ctx.random_below(1 << 32) as u32;
        if !ctx.options().no_crash_vectors {
            replica.crashes.0.insert((replica.me, replica.nonce));
        }
        replica.ask_for_recovery(ctx);
        replica
    }

    pub(super) fn ask_for_recovery(&self, ctx: &mut Ctx<'_>) {
        ctx.step(label::RESTART);
        send_to_replicas(&Message::Recovery { nonce: self.nonce, crashes: self.crashes.clone() }, ctx);
        ctx.set_timer(Timer::RetryDue, ctx.options().retry);
    }

    pub(super) fn upon_recovery(&mut self, from: ProcessId, nonce: u32, crashes: &CrashVector, ctx: &mut Ctx<'_>) {
        if self.status != Status::Normal {
            return ctx.ignore(reason::NOT_NORMAL);
        }
        ctx.step(label::RESPOND);
        self.merge_crashes(crashes);
        let only_view = ReplicaState { last_normal: self.view, ..ReplicaState::default() };
        let state = if self.is_primary() { self.state() } else { only_view };
        ctx.send(from, Message::RecoveryResponse { nonce, state, crashes: self.crashes.clone() });
    }

    pub(super) fn upon_recovery_response(
        &mut self,
        from: ProcessId,
        nonce: u32,
        state: ReplicaState,
        crashes: &CrashVector,
        ctx: &mut Ctx<'_>,
    ) {
        if self.status != Status::Recovering || nonce != self.nonce {
            return ctx.ignore(reason::RECOVERY_OVER);
        }
        self.count_sender(from, crashes, ctx);
        if self.states.get(&from).is_none_or(|known| known.last_normal <= state.last_normal) {
            self.states.insert(from, state);
        }
        let view = self.latest_reported_view();
        let primary = self.group.primary(view);
        if self.heard.len() >= self.group.majority()
            && self.heard.contains(&primary)
            && let Some(state) = self.states.get(&primary).filter(|state| state.last_normal == view)
        {
            ctx.step(label::RECOVER);
            ctx.cancel_timer(Timer::RetryDue);
            ctx.indicate(Indication::Recovered(view));
            self.adopt_state(state.clone(), ctx);
        }
    }

    pub(super) fn latest_reported_view(&self) -> u32 {
        self.states.values().map(|state| state.last_normal).max().unwrap_or(0)
    }

    /// Counts the sender towards a majority, unless it has had a crash that its message does not name.
    pub(super) fn count_sender(&mut self, from: ProcessId, crashes: &CrashVector, ctx: &mut Ctx<'_>) {
        ctx.step(label::HEAR);
        self.merge_crashes(crashes);
        if self.crashes.0.iter().all(|crash| crash.0 != from || crashes.0.contains(crash)) {
            self.heard.insert(from);
        }
    }

    /// Merges a crash vector into its own, and removes from `heard` every other replica with a newly known crash.
    fn merge_crashes(&mut self, crashes: &CrashVector) {
        for &(replica, nonce) in crashes.0.iter() {
            if self.crashes.0.insert((replica, nonce)) && replica != self.me {
                self.heard.remove(&replica);
            }
        }
    }
}
