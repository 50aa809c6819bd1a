//! View change (section 4.2 of the paper).
//!
//! DOVIEWCHANGE is a promise to accept nothing of earlier views. No disk keeps it, so a replica gives it only when a
//! majority has left those views: then it cannot recover into one of them. That is what STARTVIEWCHANGE is for.

use super::*;

impl Replica {
    pub(super) fn start_view_change(&mut self, view: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::LEAVE_VIEW);
        self.enter_view(view, Status::ViewChange, ctx);
        self.heard.insert(self.me);
        send_to_replicas(&Message::StartViewChange { view, crashes: self.crashes.clone() }, ctx);
        // Each view gets more time to start, so that one does however slow the network is. Counting from the last
        // normal view would not do: a primary is normal even in a view that all its backups have given up.
        ctx.set_timer(Timer::PrimarySilent, u64::from(view) * ctx.options().timeout);
    }

    pub(super) fn upon_start_view_change(
        &mut self,
        from: ProcessId,
        view: u32,
        crashes: &CrashVector,
        ctx: &mut Ctx<'_>,
    ) {
        if self.is_normal_in(view) {
            return ctx.ignore(reason::VIEW_STARTED);
        }
        if view > self.view {
            self.start_view_change(view, ctx);
        }
        if self.states.contains_key(&self.me) {
            return ctx.ignore(reason::HAS_MAJORITY);
        }
        self.count_sender(from, crashes, ctx);
        if self.heard.len() < self.group.majority() {
            return;
        }
        ctx.step(label::SEND_LOG);
        self.states.insert(self.me, self.state());
        if self.primary() != self.me {
            ctx.send(self.primary(), Message::DoViewChange { view, state: self.state() });
        }
    }

    pub(super) fn upon_do_view_change(&mut self, from: ProcessId, view: u32, state: ReplicaState, ctx: &mut Ctx<'_>) {
        if self.is_normal_in(view) {
            return ctx.ignore(reason::VIEW_STARTED);
        }
        if view > self.view {
            self.start_view_change(view, ctx);
        }
        ctx.step(label::COLLECT);
        self.states.insert(from, state);
        // The sender has heard a majority, so the primary need not hear one itself before its own log counts.
        self.states.insert(self.me, self.state());
        if self.states.len() >= self.group.majority() {
            self.start_view(ctx);
        }
    }

    fn start_view(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::START_VIEW);
        let by_length = ctx.options().pick_longest_log;
        let rank = |state: &&ReplicaState| (if by_length { 0 } else { state.last_normal }, state.log.len());
        self.log = self.states.values().max_by_key(rank).map(|state| state.log.clone()).unwrap_or_default();
        let commit = self.states.values().map(|state| state.commit).max().unwrap_or(0);
        self.become_normal(self.view, ctx);
        ctx.indicate(Indication::Primary(self.view));
        send_to_replicas(&Message::StartView(ReplicaState { commit, ..self.state() }), ctx);
        self.execute_up_to(commit, ctx);
    }

    pub(super) fn upon_start_view(&mut self, state: ReplicaState, ctx: &mut Ctx<'_>) {
        // A late STARTVIEW would take away entries that the replica has acknowledged since.
        if self.is_normal_in(state.last_normal) {
            return ctx.ignore(reason::VIEW_STARTED);
        }
        ctx.step(label::JOIN_VIEW);
        self.adopt_state(state, ctx);
    }
}
