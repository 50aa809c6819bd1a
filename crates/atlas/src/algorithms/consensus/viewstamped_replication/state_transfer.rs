//! State transfer, by which a replica that is behind catches up (section 5.2 of the paper).
//!
//! In the paper, a replica that hears of a later view cuts its log back to its commit number, and then asks for the
//! rest. But entries may be committed without its knowledge, and a view change before the answer would miss them
//! (Vanlightly 2022). So log and view stay as they are until NEWSTATE replaces both.

use super::*;

impl Replica {
    pub(super) fn request_state(&mut self, view: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::GET_STATE);
        if ctx.options().truncate_first && !self.is_normal_in(view) {
            self.log.0.truncate(self.commit as usize);
            self.become_normal(view, ctx);
        }
        ctx.send(self.group.primary(view), Message::GetState { view, after: self.entries_valid_in(view) });
        if !self.is_primary() {
            ctx.set_timer(Timer::PrimarySilent, ctx.options().timeout);
        }
    }

    pub(super) fn upon_get_state(&self, from: ProcessId, view: u32, after: u32, ctx: &mut Ctx<'_>) {
        if !self.is_normal_in(view) {
            return ctx.ignore(reason::NOT_PRIMARY);
        }
        ctx.step(label::SEND_STATE);
        let log = CommandLog(self.log.0.get(after as usize..).unwrap_or_default().to_vec());
        let state = ReplicaState { last_normal: view, log, commit: self.commit };
        ctx.send(from, Message::NewState { after, state });
    }

    pub(super) fn upon_new_state(&mut self, after: u32, state: ReplicaState, ctx: &mut Ctx<'_>) {
        let view = state.last_normal;
        let is_known = self.is_normal_in(view) && after + state.log.len() <= self.log.len();
        if is_known || after > self.entries_valid_in(view) {
            return ctx.ignore(reason::GAP_IN_LOG);
        }
        ctx.step(label::CATCH_UP);
        self.log.0.truncate(after as usize);
        self.log.0.extend_from_slice(&state.log.0);
        let log = std::mem::take(&mut self.log);
        self.adopt_state(ReplicaState { log, ..state }, ctx);
    }

    /// Number of its entries that the primary of this view certainly has too: a view change may replace uncommitted
    /// ones.
    fn entries_valid_in(&self, view: u32) -> u32 {
        if self.is_normal_in(view) { self.log.len() } else { self.commit }
    }
}
