//! A worker's part: it has one task at a time.

use super::{Lease, Message, STORAGE, SUPERVISOR, Timer, WorkQueue, label, reason};
use crate::sim::prelude::*;

/// A worker's variables. None of them survives a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Worker {
    pub(super) state: WorkerState,
    /// Outputs on its own disk, where there is no common storage.
    pub(super) local_outputs: Set<Lease>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WorkerState {
    Idle,
    Working(Lease),
    /// The storage has not answered.
    Storing(Lease),
    /// The supervisor has not answered.
    Reporting(Lease),
}

type Ctx<'a> = Context<'a, WorkQueue>;

impl Worker {
    pub(super) fn upon_start(ctx: &mut Ctx<'_>) -> Self {
        let mut worker = Worker { state: WorkerState::Idle, local_outputs: Set::new() };
        worker.pull(ctx);
        worker
    }

    fn pull(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::IDLE);
        self.enter_state(WorkerState::Idle, ctx);
        if self.local_outputs.is_empty() {
            ctx.cancel_timer(Timer::ExtendDue);
        }
    }

    pub(super) fn upon_task(&mut self, lease: Lease, ctx: &mut Ctx<'_>) {
        if self.state != WorkerState::Idle {
            return ctx.ignore(reason::HAS_TASK);
        }
        ctx.step(label::WORK);
        self.state = WorkerState::Working(lease);
        ctx.cancel_timer(Timer::ResendDue);
        ctx.set_timer(Timer::WorkDue, ctx.options().work);
        // With outputs on its disk the timer is running already, and a new task must not put it off.
        if self.local_outputs.is_empty() {
            ctx.set_timer(Timer::ExtendDue, ctx.options().lease / 3);
        }
    }

    pub(super) fn upon_extend_due(&mut self, ctx: &mut Ctx<'_>) {
        let leases: Vec<Lease> = self.local_outputs.iter().copied().chain(self.lease()).collect();
        if leases.is_empty() {
            return ctx.ignore(reason::NO_TASK);
        }
        ctx.step(label::EXTEND);
        leases.into_iter().for_each(|lease| ctx.send(SUPERVISOR, Message::Extend(lease)));
        ctx.set_timer(Timer::ExtendDue, ctx.options().lease / 3);
    }

    pub(super) fn upon_work_due(&mut self, ctx: &mut Ctx<'_>) {
        let WorkerState::Working(lease) = self.state else { return ctx.ignore(reason::NOT_WORKING) };
        if ctx.options().local_output {
            return self.report(lease, ctx);
        }
        ctx.step(label::PUT);
        self.enter_state(WorkerState::Storing(lease), ctx);
    }

    pub(super) fn upon_reply(&mut self, lease: Lease, stored: bool, ctx: &mut Ctx<'_>) {
        if self.state != WorkerState::Storing(lease) {
            return ctx.ignore(reason::DUPLICATE_ANSWER);
        }
        if stored {
            return self.report(lease, ctx);
        }
        ctx.step(label::GIVE_UP);
        self.pull(ctx);
    }

    fn report(&mut self, lease: Lease, ctx: &mut Ctx<'_>) {
        ctx.step(label::REPORT);
        self.enter_state(WorkerState::Reporting(lease), ctx);
    }

    pub(super) fn upon_ack(&mut self, lease: Lease, ctx: &mut Ctx<'_>) {
        if self.state != WorkerState::Reporting(lease) {
            return ctx.ignore(reason::DUPLICATE_ANSWER);
        }
        if ctx.options().local_output {
            self.local_outputs.insert(lease);
        }
        self.pull(ctx);
    }

    pub(super) fn upon_resend_due(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::RESEND);
        self.enter_state(self.state, ctx);
    }

    /// Enters a state, sends its message, and sets the timer that resends it.
    fn enter_state(&mut self, state: WorkerState, ctx: &mut Ctx<'_>) {
        self.state = state;
        match state {
            WorkerState::Idle => ctx.send(SUPERVISOR, Message::Pull),
            WorkerState::Working(_) => return,
            WorkerState::Storing(lease) => ctx.send(STORAGE, Message::Put(lease)),
            WorkerState::Reporting(lease) => ctx.send(SUPERVISOR, Message::Done(lease)),
        }
        ctx.set_timer(Timer::ResendDue, ctx.options().resend);
    }

    pub(super) fn lease(&self) -> Option<Lease> {
        match self.state {
            WorkerState::Idle => None,
            WorkerState::Working(lease) | WorkerState::Storing(lease) | WorkerState::Reporting(lease) => Some(lease),
        }
    }
}
