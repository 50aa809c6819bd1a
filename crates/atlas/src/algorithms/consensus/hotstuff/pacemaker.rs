//! The pacemaker: who leads, when a view is given up, and how the next leader begins. Agreement depends on none of it.

use super::*;

/// Views that a commit takes: three for certificates, and one that makes the third known.
pub(super) const VIEWS_TO_COMMIT: u32 = 4;

/// Limit on the doublings of the timeout, so that times cannot overflow.
const MAX_DOUBLINGS: u32 = 20;

impl Options {
    pub(super) fn leader(&self, view: u32, replica_count: u16) -> ProcessId {
        ProcessId((view.saturating_sub(1) / self.views_per_leader % u32::from(replica_count)) as u16)
    }
}

pub(super) fn leader(view: u32, ctx: &Ctx<'_>) -> ProcessId {
    ctx.options().leader(view, ctx.count())
}

impl HotStuff {
    pub(super) fn upon_command(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        ctx.step(label::KEEP);
        self.add_pending(Some(command), ctx);
    }

    pub(super) fn upon_timeout(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::TIMEOUT);
        let view = self.view.next_multiple_of(ctx.options().views_per_leader) + 1;
        self.enter_view(view, ctx);
        let (committed, pending) = (self.committed.view(), self.pending.first().copied());
        self.send_to_leader(Message::NewView { view, highest: self.highest.clone(), committed, pending }, ctx);
    }

    pub(super) fn upon_new_view(&mut self, from: ProcessId, view: u32, highest: &Certificate, ctx: &mut Ctx<'_>) {
        ctx.step(label::NEW_VIEW);
        self.update_highest(highest);
        if leader(view, ctx) == ctx.me() && self.new_views.get(&from) < Some(&view) {
            self.new_views.insert(from, view);
            if self.new_view_senders(view).len() >= usize::from(quorum_size(ctx.count())) {
                self.lead(view);
            }
        }
    }

    /// Adopts the pending command of a replica that has timed out, and sends it CATCH-UP if it is behind. The others
    /// are idle when nothing is pending, so no further block would reach it.
    pub(super) fn help_catch_up(
        &mut self,
        replica: ProcessId,
        committed_view: u32,
        pending: Option<Command>,
        ctx: &mut Ctx<'_>,
    ) {
        self.add_pending(pending, ctx);
        if committed_view < self.committed.view() {
            ctx.step(label::HELP);
            ctx.send(replica, Message::CatchUp { proof: self.proof.clone() });
        }
    }

    pub(super) fn new_view_senders(&self, view: u32) -> Vec<ProcessId> {
        self.new_views
            .iter()
            .filter(|(_, requested_view)| **requested_view == view)
            .map(|(&replica, _)| replica)
            .collect()
    }

    pub(super) fn knows_command(&self, command: Command) -> bool {
        self.pending.contains(&command) || self.committed.includes(command)
    }

    pub(super) fn add_pending(&mut self, command: Option<Command>, ctx: &mut Ctx<'_>) {
        let Some(command) = command.filter(|&command| !self.knows_command(command)) else { return };
        self.pending.push(command);
        if self.pending.len() == 1 {
            self.restart_timer(ctx);
        }
    }

    /// Begins a view as its leader, which has a quorum for it, unless this replica has left the view already.
    pub(super) fn lead(&mut self, view: u32) {
        if view >= self.view {
            self.view = view;
            self.part = ReplicaRole::Leader;
        }
    }

    pub(super) fn enter_view(&mut self, view: u32, ctx: &mut Ctx<'_>) {
        self.view = view;
        self.part = if leader(view, ctx) == ctx.me() { ReplicaRole::Collecting } else { ReplicaRole::Replica };
        self.restart_timer(ctx);
    }

    pub(super) fn send_to_leader(&mut self, message: Message, ctx: &mut Ctx<'_>) {
        match leader(self.view, ctx) {
            me if me == ctx.me() => self.on_message(me, message, ctx),
            other => ctx.send(other, message),
        }
    }

    /// Restarts the view timer. The timeout doubles with each leader while a commit is overdue, so replicas that are
    /// ahead wait for the others.
    pub(super) fn restart_timer(&self, ctx: &mut Ctx<'_>) {
        if self.pending.is_empty() {
            return ctx.cancel_timer(Timer::ViewOver);
        }
        let overdue_views = self.view.saturating_sub(self.committed.view() + VIEWS_TO_COMMIT);
        let doublings = (overdue_views / ctx.options().views_per_leader).min(MAX_DOUBLINGS);
        ctx.set_timer(Timer::ViewOver, ctx.options().timeout << doublings);
    }
}
