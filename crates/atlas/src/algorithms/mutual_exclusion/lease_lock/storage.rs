//! The storage's part: it has the file, and refuses whoever comes with an older token than somebody before.

use super::{LeaseLock, Message, Stable, Token, label};
use crate::sim::prelude::*;

/// The storage's variables, which are on its disk as well.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Storage {
    /// Content of the file: how often 1 was added.
    #[variable(name = "file", durable)]
    pub(super) value: u32,
    /// Greatest fencing token that a client has presented.
    #[variable(name = "greatest token", durable)]
    pub(super) greatest_token: Token,
    /// With which tokens the file was written: a repeated WRITE changes nothing.
    #[variable(name = "written with", durable)]
    pub(super) write_tokens: Set<Token>,
}

type Ctx<'a> = Context<'a, LeaseLock>;

impl Storage {
    pub(super) fn upon_read(&mut self, from: ProcessId, token: Token, ctx: &mut Ctx<'_>) {
        // Refusing a late READ whose token has written would make the client repeat a stored update.
        if self.is_fenced_off(token, ctx) && !self.write_tokens.contains(&token) {
            return refuse(from, token, ctx);
        }
        ctx.step(label::READ);
        if token > self.greatest_token && !ctx.options().fence_writes_only {
            self.greatest_token = token;
            self.store(ctx);
        }
        ctx.send(from, Message::Content { token, value: self.value });
    }

    pub(super) fn upon_write(&mut self, from: ProcessId, token: Token, value: u32, ctx: &mut Ctx<'_>) {
        if self.write_tokens.contains(&token) {
            ctx.step(label::REPEAT);
            return ctx.send(from, Message::Reply { token, stored: true });
        }
        if self.is_fenced_off(token, ctx) {
            return refuse(from, token, ctx);
        }
        ctx.step(label::WRITE);
        self.value = value;
        self.greatest_token = self.greatest_token.max(token);
        self.write_tokens.insert(token);
        self.store(ctx);
        ctx.send(from, Message::Reply { token, stored: true });
    }

    fn is_fenced_off(&self, token: Token, ctx: &Ctx<'_>) -> bool {
        token < self.greatest_token && !ctx.options().no_fencing
    }

    fn store(&self, ctx: &mut Ctx<'_>) {
        ctx.store(Stable { storage: self.clone(), ..Stable::default() });
    }
}

fn refuse(from: ProcessId, token: Token, ctx: &mut Ctx<'_>) {
    ctx.step(label::REFUSE);
    ctx.send(from, Message::Reply { token, stored: false });
}
