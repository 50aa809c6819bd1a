//! A client's part: it asks for the lock, reads the file, adds 1 to it, and gives the lock back.

use super::{Indication, LeaseLock, Message, SERVICE, STORAGE, Stable, Timer, Token, label, reason};
use crate::sim::prelude::*;

/// A client's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Client {
    pub(super) state: ClientState,
    /// When its lease ends by its own clock, counted from its last ACQUIRE; 0 where it does not look at its clock.
    pub(super) lease_end: Time,
    /// Greatest token that it has taken; on stable storage as well.
    pub(super) last_token: Token,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum ClientState {
    #[default]
    Idle,
    /// It wants the lock.
    Asking,
    Reading(Token),
    /// It has read this number, and is computing the next.
    Working(Token, u32),
    /// It wants this number in the file.
    Writing(Token, u32),
}

type Ctx<'a> = Context<'a, LeaseLock>;

impl Client {
    pub(super) fn upon_update(&mut self, ctx: &mut Ctx<'_>) {
        if self.state != ClientState::Idle {
            return ctx.ignore(reason::CLIENT_BUSY);
        }
        ctx.step(label::ASK);
        self.enter_state(ClientState::Asking, ctx);
    }

    pub(super) fn upon_grant(&mut self, token: Token, ctx: &mut Ctx<'_>) {
        if self.state != ClientState::Asking {
            return self.upon_extra_grant(token, ctx);
        }
        // Each token is used once: the storage would confirm a second update with it as a duplicate, without storing
        // it.
        if token <= self.last_token {
            return ctx.ignore(reason::OLD_GRANT);
        }
        ctx.step(label::OPEN);
        self.last_token = token;
        ctx.store(Stable { token, ..Stable::default() });
        self.enter_state(ClientState::Reading(token), ctx);
    }

    /// Handles the answer to a repeated ACQUIRE. The service has started a new lease, which only its token releases.
    fn upon_extra_grant(&mut self, token: Token, ctx: &mut Ctx<'_>) {
        if token <= self.last_token || ctx.options().has_version_3_rules {
            return ctx.ignore(reason::NOT_ASKING);
        }
        ctx.step(label::OPEN);
        self.last_token = token;
        ctx.store(Stable { token, ..Stable::default() });
        if self.state == ClientState::Idle {
            ctx.send(SERVICE, Message::Release { token });
        }
    }

    /// Waits for the retry timer, which asks again.
    pub(super) fn upon_busy(&mut self, ctx: &mut Ctx<'_>) {
        if self.state != ClientState::Asking {
            return ctx.ignore(reason::NOT_ASKING);
        }
        ctx.step(label::WAIT);
    }

    pub(super) fn upon_content(&mut self, token: Token, value: u32, ctx: &mut Ctx<'_>) {
        if self.state != ClientState::Reading(token) {
            return ctx.ignore(reason::DUPLICATE_ANSWER);
        }
        ctx.step(label::WORK);
        self.state = ClientState::Working(token, value);
        ctx.cancel_timer(Timer::AgainDue);
        ctx.set_timer(Timer::WorkDue, ctx.options().work);
    }

    pub(super) fn upon_work_due(&mut self, ctx: &mut Ctx<'_>) {
        let ClientState::Working(token, value) = self.state else { return ctx.ignore(reason::NOT_WORKING) };
        if ctx.options().check_clock && ctx.now() >= self.lease_end {
            ctx.step(label::TOO_LATE);
            return self.enter_state(ClientState::Asking, ctx);
        }
        ctx.step(label::SAVE);
        self.enter_state(ClientState::Writing(token, value + 1), ctx);
    }

    pub(super) fn upon_reply(&mut self, token: Token, stored: bool, ctx: &mut Ctx<'_>) {
        match self.state {
            ClientState::Reading(own_token) | ClientState::Writing(own_token, _) if own_token == token && !stored => {
                ctx.step(label::START_OVER);
                ctx.indicate(Indication::Refused(token));
                self.enter_state(ClientState::Asking, ctx);
            }
            ClientState::Writing(own_token, value) if own_token == token => {
                ctx.step(label::DONE);
                self.state = ClientState::Idle;
                ctx.cancel_timer(Timer::AgainDue);
                ctx.indicate(Indication::Done(value));
                ctx.send(SERVICE, Message::Release { token: self.last_token });
            }
            _ => ctx.ignore(reason::DUPLICATE_ANSWER),
        }
    }

    pub(super) fn upon_retry_due(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::AGAIN);
        self.enter_state(self.state, ctx);
    }

    /// Enters the state and sends its request, which a timer repeats until it is answered.
    fn enter_state(&mut self, state: ClientState, ctx: &mut Ctx<'_>) {
        self.state = state;
        match state {
            ClientState::Idle | ClientState::Working(..) => return,
            ClientState::Asking => {
                if ctx.options().check_clock {
                    self.lease_end = Time(ctx.now().0 + ctx.options().lease);
                }
                ctx.send(SERVICE, Message::Acquire);
            }
            ClientState::Reading(token) => ctx.send(STORAGE, Message::Read { token }),
            ClientState::Writing(token, value) => ctx.send(STORAGE, Message::Write { token, value }),
        }
        ctx.set_timer(Timer::AgainDue, ctx.options().retry);
    }
}
