//! A client's part: it believes an answer that f + 1 replicas give, because one of them is correct.

use super::{Answer, Client, Ctx, Indication, Message, Request, Timer, label, reason};
use crate::sim::prelude::*;

/// A client's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RequestingClient {
    pub(super) client: Client,
    /// The latest view that a replica has told it.
    pub(super) view: u32,
    pub(super) replies: Map<ProcessId, Answer>,
}

impl RequestingClient {
    pub(super) fn is_busy(&self) -> bool {
        self.client.open.is_some()
    }

    pub(super) fn begin(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        ctx.step(label::ASK);
        self.client.begin(request);
        self.replies.clear();
        ctx.indicate(Indication::Begins(request));
        if let Some(command) = self.client.command(ctx.me()) {
            ctx.send(ctx.options().primary(self.view), Message::Request(command));
            ctx.set_timer(Timer::ReplyDue, ctx.options().timeout);
        }
    }

    /// Sends the request to all replicas, because the primary may be down or withhold it.
    pub(super) fn ask_all(&self, ctx: &mut Ctx<'_>) {
        let Some(command) = self.client.command(ctx.me()) else { return ctx.ignore(reason::ALREADY_ANSWERED) };
        ctx.step(label::ASK_ALL);
        ctx.send_all(ctx.options().all_replicas(), &Message::Request(command));
        ctx.set_timer(Timer::ReplyDue, 2 * ctx.options().timeout);
    }

    pub(super) fn upon_reply(&mut self, from: ProcessId, view: u32, answer: Answer, ctx: &mut Ctx<'_>) {
        if answer.number != self.client.number || !self.is_busy() {
            return ctx.ignore(reason::DUPLICATE_ANSWER);
        }
        ctx.step(label::COMPARE);
        self.replies.insert(from, answer);
        let matching_count = self.replies.values().filter(|other| **other == answer).count();
        if matching_count <= ctx.options().max_faulty() && !ctx.options().first_reply {
            return;
        }
        ctx.step(label::BELIEVE);
        self.view = view;
        ctx.cancel_timer(Timer::ReplyDue);
        match self.client.end(answer) {
            Some(Request::Read) => ctx.indicate(Indication::Returns(answer)),
            Some(Request::Write(_)) => ctx.indicate(Indication::Written(answer)),
            None => {}
        }
    }
}
