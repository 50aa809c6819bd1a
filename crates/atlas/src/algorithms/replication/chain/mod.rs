//! Chain replication: updates enter at the head and pass through all servers, and the tail answers.
//!
//! A server has at least what its successor has. So what the tail has is everywhere, and the tail alone can answer
//! queries, without asking anybody. A server keeps in mind what it has passed on and what the tail has not acknowledged
//! yet: that is sent again if its successor fails.
//!
//! A master watches the servers and mends the chain around one that has stopped. It must never take a slow server for a
//! stopped one: the old tail would go on answering queries.
//!
//! Links must keep order. Reading order: this file for state and messages, then [`Server`], then [`Master`].

mod appearance;
mod card;
mod label;
mod master;
mod properties;
mod reason;
mod server;
mod words;

pub use super::ping_timer::Timer;
pub use master::Master;
pub use properties::Ghost;
pub use server::Server;

use super::client::{Answer, BUSY, Client, Command, Request, Roles};
use crate::algorithms::replication::client::impl_service_indication;
use crate::sim::prelude::*;

/// State of a process, by its role, which only a crash changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Chain {
    Server(Server),
    Master(Master),
    Client {
        client: Client,
        head: End,
        tail: End,
    },
    /// A process that has crashed and recovered, which is outside the assumptions. It takes no part any more.
    Gone,
}

/// Server at one end of the chain; `since` is the number of the change of the chain that put it there.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct End {
    pub server: ProcessId,
    pub since: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(each = Command::parts)] Command),
    #[message("UPDATE", "UPD", Payload)]
    Update {
        /// Sequence number of the command in the history, from 1.
        seq: u32,
        #[field(each = Command::parts)]
        command: Command,
    },
    #[message("REPLY", "REP", Answer)]
    Reply(#[field(each = Answer::parts)] Answer),
    #[message("ACK", "ACK", Control)]
    Ack { seq: u32 },
    #[message("PING", "PING", Control)]
    Ping,
    /// From the master: this server comes before you now; nobody does if you are the head.
    #[message("PREDECESSOR", "PRED", Special)]
    Predecessor { server: Option<ProcessId>, change: u32 },
    /// To the master: the length of the sender's history.
    #[message("LAST", "LAST", Answer)]
    Last { seq: u32 },
    /// From the master: the receiver's new successor, with the length of its history; none for the tail.
    #[message("SUCCESSOR", "SUCC", Special)]
    Successor { server: Option<ProcessId>, seq: u32, change: u32 },
    /// To clients: I am the head now.
    #[message("HEAD", "HEAD", Special)]
    Head { change: u32 },
    #[message("TAIL", "TAIL", Special)]
    Tail { change: u32 },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Indication {
    Begins(Request),
    Returns(Answer),
    Written(Answer),
    Removed(ProcessId),
}

impl_service_indication!(Indication {
    Self::Removed(server) => ("remove", Abort, format!("takes {server} out of the chain"), server = server),
});

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// Which processes are servers, master and clients.
    #[option(with = Roles::of)]
    parts: Roles,
    #[option(ms)]
    period: u64,
    #[option(ms)]
    timeout: u64,
    /// Variant: any server answers queries, and each client asks a server of its own.
    read_anywhere: bool,
    /// Variant: a server does not send a new successor the updates that it lacks.
    no_resend: bool,
    /// Variant: a new tail does not answer the updates in Sent.
    forget_sent: bool,
}

impl Algorithm for Chain {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Whoever crashes does not come back.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: Some(0) }),
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let (me, roles) = (ctx.me(), ctx.options().parts);
        if roles.servers().any(|server| server == me) {
            Chain::Server(Server::upon_start(ctx))
        } else if me == roles.watcher() {
            Chain::Master(Master::upon_start(ctx))
        } else {
            let end = |server: Option<ProcessId>| End { server: server.unwrap_or(ProcessId(0)), since: 0 };
            Chain::Client { client: Client::default(), head: end(None), tail: end(roles.servers().next_back()) }
        }
    }

    fn on_recover((): (), _: &mut Context<'_, Self>) -> Self {
        Chain::Gone
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match (self, message) {
            (Self::Server(server), Message::Request(command)) => server.upon_request(command, ctx),
            (Self::Server(server), Message::Update { seq, command }) => server.upon_update(seq, command, ctx),
            (Self::Server(server), Message::Ack { seq }) => server.upon_ack(seq, ctx),
            (Self::Server(server), Message::Predecessor { server: predecessor, change }) => {
                server.upon_predecessor(predecessor, change, ctx);
            }
            (Self::Server(server), Message::Successor { server: successor, seq, change }) => {
                server.upon_successor(successor, seq, change, ctx);
            }
            (Self::Master(master), Message::Ping) => master.upon_ping(from, ctx),
            (Self::Master(master), Message::Last { seq }) => master.upon_last(from, seq, ctx),
            (Self::Client { client, head, .. }, Message::Head { change }) => {
                upon_new_end(
                    client,
                    head,
                    End { server: from, since: change },
                    |request| *request != Request::Read,
                    ctx,
                );
            }
            (Self::Client { client, tail, .. }, Message::Tail { change }) => {
                upon_new_end(
                    client,
                    tail,
                    End { server: from, since: change },
                    |request| *request == Request::Read,
                    ctx,
                );
            }
            (Self::Client { client, .. }, Message::Reply(answer)) => upon_reply(client, answer, ctx),
            (Self::Gone, _) => ctx.ignore(reason::GONE),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match (self, timer) {
            (Self::Server(_), Timer::PingDue) => server::send_ping(ctx),
            (Self::Master(master), Timer::Silent(server)) => master.upon_silence(server, ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        let Self::Client { client, head, tail } = self else { return };
        ctx.indicate(Indication::Begins(request));
        client.begin(request);
        let Some(command) = client.command(ctx.me()) else { return };
        let to = match request {
            Request::Write(_) => {
                ctx.step(label::ASK_HEAD);
                head.server
            }
            Request::Read => {
                ctx.step(label::ASK_TAIL);
                if ctx.options().read_anywhere { nearest_server(ctx) } else { tail.server }
            }
        };
        ctx.send(to, Message::Request(command));
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        match self {
            Self::Client { client, .. } => client.open.is_some().then_some(BUSY),
            Self::Server(_) | Self::Master(_) => Some(reason::ONLY_CLIENTS),
            Self::Gone => Some(reason::GONE),
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let max_ping_gap = settings.micros("period") + settings.longest_delay().unwrap_or(0);
        (settings.micros("timeout") <= max_ping_gap).then_some(
            "assumes that the master is never wrong about a crash, but here it times out before the next PING \
             arrives",
        )
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let is_idle = id == "no-resend" && Roles::of(settings).servers().count() < 3;
        is_idle.then_some("a chain of two has no middle server")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

/// Server at which this client reads under the variant `read-anywhere`: clients are assigned round-robin.
fn nearest_server(ctx: &Context<'_, Chain>) -> ProcessId {
    let roles = ctx.options().parts;
    let index = roles.clients().position(|client| client == ctx.me()).unwrap_or(0);
    roles.servers().cycle().nth(index).unwrap_or(ctx.me())
}

/// Sends an unanswered request again, to the new end of the chain.
fn upon_new_end(
    client: &Client,
    end: &mut End,
    new: End,
    goes_to_end: fn(&Request) -> bool,
    ctx: &mut Context<'_, Chain>,
) {
    if new.since <= end.since {
        return ctx.ignore(reason::KNOWS_LATER);
    }
    ctx.step(label::ASK_AGAIN);
    let old_end = std::mem::replace(end, new);
    if let Some(command) = client.command(ctx.me())
        && goes_to_end(&command.what)
        && old_end.server != new.server
    {
        ctx.send(new.server, Message::Request(command));
    }
}

fn upon_reply(client: &mut Client, answer: Answer, ctx: &mut Context<'_, Chain>) {
    match client.end(answer) {
        None => return ctx.ignore(reason::DUPLICATE_ANSWER),
        Some(Request::Read) => ctx.indicate(Indication::Returns(answer)),
        Some(Request::Write(_)) => ctx.indicate(Indication::Written(answer)),
    }
    ctx.step(label::END);
}
