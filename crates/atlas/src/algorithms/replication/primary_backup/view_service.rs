//! The view service's part: it decides who is the primary.

use super::{Indication, Message, PrimaryBackup, Stable, Timer, View, label};
use crate::sim::prelude::*;

/// The view service's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ViewService {
    /// The current view. It is on stable storage, like `acknowledged` and `complete`.
    pub(super) view: Option<View>,
    /// Whether the primary has acknowledged the view: all its servers have the whole state.
    pub(super) acknowledged: bool,
    /// Servers that have the whole state: they were in the last view that was acknowledged and in all since, and have
    /// not crashed.
    pub(super) complete: Set<ProcessId>,
    /// Whether a server of the view has come back empty, so that it must get the state again.
    member_restarted: bool,
    /// Servers that were heard of not long ago.
    pub(super) up: Set<ProcessId>,
}

type Ctx<'a> = Context<'a, PrimaryBackup>;

impl ViewService {
    pub(super) fn upon_start(view: Option<View>, ctx: &mut Ctx<'_>) -> Self {
        let acknowledged = view.is_some();
        let complete = view.iter().flat_map(View::servers).collect();
        Self::upon_recovery(Stable { view, acknowledged, complete, ..Stable::default() }, ctx)
    }

    /// Gives the servers of the stored view a fresh timeout. An unacknowledged view is announced again: the crash may
    /// have come before it was sent.
    pub(super) fn upon_recovery(stable: Stable, ctx: &mut Ctx<'_>) -> Self {
        let Stable { view, acknowledged, complete, .. } = stable;
        let up: Set<ProcessId> = view.iter().flat_map(View::servers).collect();
        up.iter().for_each(|server| ctx.set_timer(Timer::Silent(*server), ctx.options().timeout));
        if let Some(view) = view.as_ref().filter(|_| !acknowledged) {
            ctx.send_all(view.servers(), &Message::View(view.clone()));
        }
        ViewService { view, acknowledged, complete, member_restarted: false, up }
    }

    fn note_alive(&mut self, server: ProcessId, ctx: &mut Ctx<'_>) {
        self.up.insert(server);
        ctx.set_timer(Timer::Silent(server), ctx.options().timeout);
    }

    pub(super) fn upon_join(&mut self, from: ProcessId, ctx: &mut Ctx<'_>) {
        ctx.step(label::JOINED);
        self.note_alive(from, ctx);
        if self.complete.remove(&from) {
            self.store(ctx);
        }
        self.member_restarted |= self.view.iter().flat_map(View::servers).any(|server| server == from);
        self.change_view(ctx);
    }

    pub(super) fn upon_ping(&mut self, from: ProcessId, view_number: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::HEARD);
        self.note_alive(from, ctx);
        let acknowledges = |view: &&View| (view.primary, view.number) == (from, view_number);
        if let Some(view) = self.view.as_ref().filter(acknowledges).filter(|_| !self.acknowledged) {
            ctx.step(label::ACKNOWLEDGED);
            self.acknowledged = true;
            self.complete = view.servers().collect();
            self.store(ctx);
        }
        self.change_view(ctx);
    }

    pub(super) fn upon_silence(&mut self, server: ProcessId, ctx: &mut Ctx<'_>) {
        ctx.step(label::SILENT);
        self.up.remove(&server);
        self.change_view(ctx);
    }

    /// Makes a new view if another one fits those that are up, and if there is a primary for it.
    fn change_view(&mut self, ctx: &mut Ctx<'_>) {
        let Some(primary) = self.next_primary(ctx.options().promote_unsynced) else { return };
        let belongs_in_view = |server: &ProcessId| {
            let is_backup = self.view.as_ref().is_some_and(|view| view.backups.contains(server));
            self.up.contains(server) || ctx.options().only_primary_watched && is_backup
        };
        let backups: Vec<ProcessId> =
            ctx.options().parts.servers().filter(|server| *server != primary && belongs_in_view(server)).collect();
        let number = self.view.as_ref().map_or(0, |view| view.number);
        if !self.member_restarted
            && self.view.as_ref().is_some_and(|view| (view.primary, &view.backups) == (primary, &backups))
        {
            return;
        }
        ctx.step(label::CHANGE_VIEW);
        let view = View { number: number + 1, primary, backups };
        self.acknowledged = false;
        self.member_restarted = false;
        if self.view.is_none() {
            self.complete.insert(primary); // Nobody has any state yet.
        }
        self.complete.retain(|server| view.servers().any(|member| member == *server));
        self.view = Some(view.clone());
        self.store(ctx);
        ctx.indicate(Indication::View(view.clone()));
        ctx.send_all(view.servers(), &Message::View(view.clone()));
    }

    /// The primary stays as long as it has its state. Else the first of its backups that is up and has the whole state
    /// takes over.
    fn next_primary(&self, promote_unsynced: bool) -> Option<ProcessId> {
        let Some(view) = &self.view else { return self.up.first().copied() };
        let can_lead = |server: &ProcessId| self.up.contains(server) && self.complete.contains(server);
        let can_lead_unsynced = |server: &ProcessId| self.up.contains(server) && promote_unsynced;
        view.servers().find(can_lead).or_else(|| view.servers().find(can_lead_unsynced))
    }

    fn store(&self, ctx: &mut Ctx<'_>) {
        let (view, complete) = (self.view.clone(), self.complete.clone());
        ctx.store(Stable { view, acknowledged: self.acknowledged, complete, ..Stable::default() });
    }
}
