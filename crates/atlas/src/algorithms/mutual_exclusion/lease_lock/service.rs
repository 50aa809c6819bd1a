//! The lock service's part: it lends the lock to one client at a time, and for a limited time.

use super::{Indication, LeaseLock, Message, Stable, Timer, Token, label, reason};
use crate::sim::prelude::*;

/// The lock service's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Service {
    /// Fencing token of the latest lease; on stable storage as well.
    pub(super) token: Token,
    pub(super) lease: Lease,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Lease {
    /// The lock can be lent.
    #[default]
    None,
    /// This client has the lock.
    HeldBy(ProcessId),
    /// Somebody may have the lock: it was lent before a crash.
    Unknown,
}

type Ctx<'a> = Context<'a, LeaseLock>;

impl Service {
    pub(super) fn upon_acquire(&mut self, from: ProcessId, ctx: &mut Ctx<'_>) {
        // A holder that asks again has missed its GRANT, and gets a new one.
        if self.lease != Lease::None && self.lease != Lease::HeldBy(from) {
            ctx.step(label::BUSY);
            return ctx.send(from, Message::Busy);
        }
        ctx.step(label::LEND);
        self.token += 1;
        self.lease = Lease::HeldBy(from);
        let token = self.token;
        let stable = Stable { token, ..Stable::default() };
        ctx.store_and_indicate(stable, [Indication::Lent { token, to: from }]);
        ctx.send(from, Message::Grant { token });
        if !ctx.options().no_lease {
            ctx.set_timer(Timer::LeaseDue, ctx.options().lease);
        }
    }

    /// Ends the lease with this token, even if its holder was forgotten in a crash.
    pub(super) fn upon_release(&mut self, token: Token, ctx: &mut Ctx<'_>) {
        if self.lease == Lease::None || token != self.token {
            return ctx.ignore(reason::LEASE_EXPIRED);
        }
        ctx.step(label::RELEASE);
        self.lease = Lease::None;
        ctx.cancel_timer(Timer::LeaseDue);
        ctx.indicate(Indication::Free);
    }

    pub(super) fn upon_lease_due(&mut self, ctx: &mut Ctx<'_>) {
        if self.lease == Lease::None {
            return ctx.ignore(reason::LOCK_NOT_HELD);
        }
        ctx.step(label::EXPIRE);
        self.lease = Lease::None;
        ctx.indicate(Indication::Expired);
    }

    pub(super) fn upon_recovery(token: Token, ctx: &mut Ctx<'_>) -> Self {
        ctx.step(label::RECOVER);
        let token = if ctx.options().forget_tokens { 0 } else { token };
        if ctx.options().lend_after_restart {
            return Service { token, lease: Lease::None };
        }
        ctx.set_timer(Timer::LeaseDue, ctx.options().lease);
        Service { token, lease: Lease::Unknown }
    }
}
