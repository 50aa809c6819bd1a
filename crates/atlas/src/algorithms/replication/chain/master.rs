//! The master's part: it takes whoever has stopped out of the chain.

use super::{Chain, Indication, Message, Timer, label, reason};
use crate::sim::prelude::*;

/// The master's variables.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Master {
    /// Servers of the chain, from the head to the tail.
    pub(super) chain: Vec<ProcessId>,
    /// Number of changes of the chain so far.
    pub(super) change_count: u32,
}

type Ctx<'a> = Context<'a, Chain>;

impl Master {
    pub(super) fn upon_start(ctx: &mut Ctx<'_>) -> Self {
        let chain: Vec<ProcessId> = ctx.options().parts.servers().collect();
        chain.iter().for_each(|server| ctx.set_timer(Timer::Silent(*server), ctx.options().timeout));
        Master { chain, change_count: 0 }
    }

    pub(super) fn upon_ping(&mut self, from: ProcessId, ctx: &mut Ctx<'_>) {
        if !self.chain.contains(&from) {
            return ctx.ignore(reason::NOT_IN_CHAIN);
        }
        ctx.step(label::HEARD);
        ctx.set_timer(Timer::Silent(from), ctx.options().timeout);
    }

    pub(super) fn upon_silence(&mut self, server: ProcessId, ctx: &mut Ctx<'_>) {
        let Some(index) = self.chain.iter().position(|other| *other == server) else {
            return ctx.ignore(reason::NOT_IN_CHAIN);
        };
        self.chain.remove(index);
        self.change_count += 1;
        ctx.indicate(Indication::Removed(server));
        let before = index.checked_sub(1).and_then(|before| self.chain.get(before)).copied();
        match (before, self.chain.get(index).copied()) {
            (None, Some(head)) => {
                ctx.step(label::HEAD_FAILED);
                ctx.send(head, Message::Predecessor { server: None, change: self.change_count });
            }
            (Some(before), Some(after)) => {
                ctx.step(label::MIDDLE_FAILED);
                ctx.send(after, Message::Predecessor { server: Some(before), change: self.change_count });
            }
            (Some(tail), None) => {
                ctx.step(label::TAIL_FAILED);
                ctx.send(tail, Message::Successor { server: None, seq: 0, change: self.change_count });
            }
            (None, None) => ctx.ignore(reason::NO_SERVER_LEFT),
        }
    }

    pub(super) fn upon_last(&mut self, from: ProcessId, seq: u32, ctx: &mut Ctx<'_>) {
        let index = self.chain.iter().position(|server| *server == from);
        let predecessor = index.and_then(|index| self.chain.get(index.checked_sub(1)?)).copied();
        let Some(predecessor) = predecessor else { return ctx.ignore(reason::NO_PREDECESSOR) };
        ctx.step(label::MEND);
        ctx.send(predecessor, Message::Successor { server: Some(from), seq, change: self.change_count });
    }
}
