//! A server's part: it stands at the head, in the middle or at the tail.

use super::{Answer, Chain, Command, Message, Request, Timer, label, reason};
use crate::algorithms::replication::indexed_log::IndexedLog;
use crate::sim::prelude::*;

/// A server's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    /// Previous server of the chain; the head has none.
    pub(super) predecessor: Option<ProcessId>,
    /// Next server of the chain; the tail has none.
    pub(super) successor: Option<ProcessId>,
    /// Hist: all updates that it has, in their order.
    pub(super) history: IndexedLog,
    /// Number of these commands that the tail has too. The others are Sent: passed on and not acknowledged.
    pub(super) acked: u32,
}

type Ctx<'a> = Context<'a, Chain>;

pub(super) fn send_ping(ctx: &mut Ctx<'_>) {
    ctx.step(label::PING);
    ctx.send(ctx.options().parts.watcher(), Message::Ping);
    ctx.set_timer(Timer::PingDue, ctx.options().period);
}

impl Server {
    pub(super) fn upon_start(ctx: &mut Ctx<'_>) -> Self {
        ctx.set_timer(Timer::PingDue, ctx.options().period);
        let me = ctx.me();
        let servers = ctx.options().parts.servers();
        let predecessor = servers.clone().take_while(|server| *server != me).last();
        let successor = servers.skip_while(|server| *server != me).nth(1);
        Server { predecessor, successor, ..Server::default() }
    }

    pub(super) fn upon_request(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        match command.what {
            Request::Write(_) if self.predecessor.is_some() => ctx.ignore(reason::NOT_HEAD),
            Request::Write(_) if self.history.find(&command).is_some() => ctx.ignore(reason::DUPLICATE_UPDATE),
            Request::Write(_) => {
                ctx.step(label::HEAD);
                self.process(command, ctx);
            }
            Request::Read if self.successor.is_some() && !ctx.options().read_anywhere => {
                ctx.ignore(reason::NOT_TAIL);
            }
            Request::Read => {
                ctx.step(label::QUERY);
                let seq = self.history.len();
                let answer = Answer { number: command.number, value: self.history.value(seq), place: seq };
                ctx.send(command.client, Message::Reply(answer));
            }
        }
    }

    pub(super) fn upon_update(&mut self, seq: u32, command: Command, ctx: &mut Ctx<'_>) {
        if seq <= self.history.len() {
            return ctx.ignore(reason::DUPLICATE_UPDATE);
        }
        ctx.step(label::UPDATE);
        self.process(command, ctx);
    }

    fn process(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        self.history.push(command);
        match self.successor {
            Some(successor) => {
                ctx.step(label::PASS_ON);
                ctx.send(successor, Message::Update { seq: self.history.len(), command });
            }
            None => self.reply_to_unacked(ctx),
        }
    }

    /// At the tail: replies to the clients of all unacknowledged updates, and acknowledges them.
    fn reply_to_unacked(&mut self, ctx: &mut Ctx<'_>) {
        for seq in self.acked + 1..=self.history.len() {
            ctx.step(label::ANSWER);
            if let Some((client, answer)) = self.history.answer(seq) {
                ctx.send(client, Message::Reply(answer));
            }
        }
        self.acknowledge(self.history.len(), ctx);
    }

    fn acknowledge(&mut self, seq: u32, ctx: &mut Ctx<'_>) {
        self.acked = seq.max(self.acked);
        if let Some(predecessor) = self.predecessor.filter(|_| self.acked > 0) {
            ctx.send(predecessor, Message::Ack { seq: self.acked });
        }
    }

    pub(super) fn upon_ack(&mut self, seq: u32, ctx: &mut Ctx<'_>) {
        if seq <= self.acked {
            return ctx.ignore(reason::ALREADY_KNOWN);
        }
        ctx.step(label::ACK);
        self.acknowledge(seq, ctx);
    }

    pub(super) fn upon_predecessor(&mut self, server: Option<ProcessId>, change: u32, ctx: &mut Ctx<'_>) {
        self.predecessor = server;
        if server.is_none() {
            ctx.step(label::NEW_HEAD);
            return ctx.send_all(ctx.options().parts.clients(), &Message::Head { change });
        }
        ctx.step(label::NEW_PREDECESSOR);
        ctx.send(ctx.options().parts.watcher(), Message::Last { seq: self.history.len() });
        self.acknowledge(self.acked, ctx);
    }

    pub(super) fn upon_successor(&mut self, server: Option<ProcessId>, seq: u32, change: u32, ctx: &mut Ctx<'_>) {
        self.successor = server;
        let Some(successor) = server else {
            ctx.step(label::NEW_TAIL);
            if ctx.options().forget_sent {
                self.acked = self.history.len();
            }
            self.reply_to_unacked(ctx);
            return ctx.send_all(ctx.options().parts.clients(), &Message::Tail { change });
        };
        ctx.step(label::NEW_SUCCESSOR);
        if ctx.options().no_resend {
            return;
        }
        for (command, next_seq) in self.history.0.iter().zip(1..).skip(seq as usize) {
            ctx.send(successor, Message::Update { seq: next_seq, command: *command });
        }
    }
}
