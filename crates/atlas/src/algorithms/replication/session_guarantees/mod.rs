//! Session guarantees: a client that changes the server still finds what it has written and read.
//!
//! Servers take writes at once, and tell each other of them now and then. So a client that goes to another server may
//! be ahead of it. The client therefore carries two version vectors: which writes it has made, and which it has read. A
//! server answers only when it has what these vectors ask for. Nobody else has to wait for that.
//!
//! A write is no more than its server and its number there, so a vector with a number for each server says all that a
//! server has.

mod appearance;
mod card;
mod label;
mod parts;
mod properties;
mod reason;
mod words;
pub use properties::Ghost;

use crate::sim::prelude::*;

/// A set of writes as a version vector: for each server, the number of its writes from the first on.
pub type Writes = VectorClock;

/// State of a process, by its role, which never changes.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum SessionGuarantees {
    Server(Server),
    Client(Client),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server {
    /// The writes that this server has.
    has: Writes,
    /// Operations that need writes that it does not have yet, the oldest first.
    waiting: Vec<WaitingOperation>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct WaitingOperation {
    client: ProcessId,
    operation: Operation,
    /// The writes that the server must have before it may answer.
    needs: Writes,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    /// The server at which it reads and writes.
    server: ProcessId,
    /// The session's read vector and write vector.
    read: Writes,
    written: Writes,
    pending_operation: Option<Operation>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub enum Operation {
    Read,
    Write,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("READ", "READ", Ask)]
    Read { needs: Writes },
    #[message("WRITE", "WRT", Payload)]
    Write { needs: Writes },
    /// What was read.
    #[message("VALUE", "VAL", Answer)]
    Value {
        #[field(name = "writes")]
        has: Writes,
    },
    /// The number of the write at its server.
    #[message("DONE", "DONE", Answer)]
    Done { number: u32 },
    #[message("SYNC", "SYNC", Control)]
    Sync {
        #[field(name = "writes")]
        has: Writes,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("sync")]
    SyncDue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("read")]
    Read,
    #[request("write")]
    Write,
    /// To use the next server from now on.
    #[request("change the server")]
    Move,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    /// A server has answered an operation; `has` is its set of writes afterwards.
    #[indication("serve", Note, "answers {client}")]
    Served { client: ProcessId, operation: Operation, has: Writes },
    #[indication("read", Deliver, "has read")]
    Read,
    #[indication("written", Deliver, "has written")]
    Written,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(with = server_count)]
    servers: u16,
    /// After how long a server tells the others what it has, in microseconds.
    #[option(ms)]
    sync: u64,
    /// Variant: a read does not wait for the client's own writes.
    no_read_your_writes: bool,
    /// Variant: a read does not wait for what the client has read elsewhere.
    no_monotonic_reads: bool,
    /// Variant: a write does not wait for what the client has read elsewhere.
    no_writes_follow_reads: bool,
    /// Variant: a write does not wait for the client's earlier writes.
    no_monotonic_writes: bool,
}

fn server_count(settings: &PlanSettings<'_>) -> u16 {
    settings.number("servers") as u16
}

impl Algorithm for SessionGuarantees {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Nobody crashes.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let (me, Options { servers, sync, .. }) = (ctx.me(), *ctx.options());
        let no_writes = Writes::new(servers);
        if me.0 < servers {
            ctx.set_timer(Timer::SyncDue, sync);
            return SessionGuarantees::Server(Server { has: no_writes, waiting: Vec::new() });
        }
        let server = ProcessId((me.0 - servers) % servers);
        SessionGuarantees::Client(Client {
            server,
            read: no_writes.clone(),
            written: no_writes,
            pending_operation: None,
        })
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match (self, message) {
            (Self::Server(server), Message::Read { needs }) => server.upon_operation(from, Operation::Read, needs, ctx),
            (Self::Server(server), Message::Write { needs }) => {
                server.upon_operation(from, Operation::Write, needs, ctx)
            }
            (Self::Server(server), Message::Sync { has }) => server.upon_sync(&has, ctx),
            (Self::Client(client), Message::Value { has }) => client.upon_value(&has, ctx),
            (Self::Client(client), Message::Done { number }) => client.upon_done(from, number, ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_timer(&mut self, Timer::SyncDue: Timer, ctx: &mut Context<'_, Self>) {
        let Self::Server(server) = self else { return ctx.ignore(reason::WRONG_ROLE) };
        ctx.step(label::SYNC);
        let others = ProcessId::all(ctx.options().servers);
        ctx.send_all(others, &Message::Sync { has: server.has.clone() });
        ctx.set_timer(Timer::SyncDue, ctx.options().sync);
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match (self.refusal(&request), self) {
            (None, Self::Client(client)) => client.upon_request(request, ctx),
            (reason, _) => ctx.ignore(reason.unwrap_or(reason::ONLY_CLIENTS)),
        }
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        match self {
            Self::Client(client) => client.pending_operation.is_some().then_some(reason::BUSY),
            Self::Server(_) => Some(reason::ONLY_CLIENTS),
        }
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let has_one_client = settings.processes() == server_count(settings) + 1;
        let is_about_others = ["no-monotonic-reads", "no-writes-follow-reads"].contains(&id);
        (has_one_client && is_about_others).then_some("the only client reads nothing but its own writes")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

impl Client {
    fn upon_request(&mut self, request: Request, ctx: &mut Context<'_, SessionGuarantees>) {
        match request {
            Request::Read => {
                ctx.step(label::READ);
                self.pending_operation = Some(Operation::Read);
                ctx.send(self.server, Message::Read { needs: self.needs(Operation::Read, ctx.options()) });
            }
            Request::Write => {
                ctx.step(label::WRITE);
                self.pending_operation = Some(Operation::Write);
                ctx.send(self.server, Message::Write { needs: self.needs(Operation::Write, ctx.options()) });
            }
            Request::Move => {
                ctx.step(label::MOVE);
                self.server = ProcessId((self.server.0 + 1) % ctx.options().servers);
            }
        }
    }

    /// Writes that a server must have before it may answer.
    fn needs(&self, operation: Operation, options: &Options) -> Writes {
        let (drops_written, drops_read) = match operation {
            Operation::Read => (options.no_read_your_writes, options.no_monotonic_reads),
            Operation::Write => (options.no_monotonic_writes, options.no_writes_follow_reads),
        };
        let mut needs = Writes::new(options.servers);
        if !drops_written {
            needs.merge(&self.written);
        }
        if !drops_read {
            needs.merge(&self.read);
        }
        needs
    }

    fn upon_value(&mut self, server_writes: &Writes, ctx: &mut Context<'_, SessionGuarantees>) {
        ctx.step(label::VALUE);
        self.read.merge(server_writes);
        self.pending_operation = None;
        ctx.indicate(Indication::Read);
    }

    fn upon_done(&mut self, from: ProcessId, number: u32, ctx: &mut Context<'_, SessionGuarantees>) {
        ctx.step(label::DONE);
        self.written.merge(&writes_up_to(from, number, ctx.options().servers));
        self.pending_operation = None;
        ctx.indicate(Indication::Written);
    }
}

/// Whether `has` includes all writes of `needs`.
fn covers(has: &Writes, needs: &Writes) -> bool {
    needs <= has
}

/// The write with this number at this server, and those before it there.
fn writes_up_to(server: ProcessId, number: u32, server_count: u16) -> Writes {
    VectorClock(ProcessId::all(server_count).map(|other| if other == server { number } else { 0 }).collect())
}

impl Server {
    fn upon_operation(
        &mut self,
        client: ProcessId,
        operation: Operation,
        needs: Writes,
        ctx: &mut Context<'_, SessionGuarantees>,
    ) {
        if covers(&self.has, &needs) {
            return self.serve(client, operation, ctx);
        }
        ctx.step(label::WAIT);
        self.waiting.push(WaitingOperation { client, operation, needs });
    }

    fn serve(&mut self, client: ProcessId, operation: Operation, ctx: &mut Context<'_, SessionGuarantees>) {
        ctx.step(label::SERVE);
        let message = match operation {
            Operation::Read => Message::Value { has: self.has.clone() },
            Operation::Write => {
                self.has.tick(ctx.me());
                Message::Done { number: self.has.of(ctx.me()) }
            }
        };
        ctx.indicate(Indication::Served { client, operation, has: self.has.clone() });
        ctx.send(client, message);
    }

    fn upon_sync(&mut self, their_writes: &Writes, ctx: &mut Context<'_, SessionGuarantees>) {
        ctx.step(label::MERGE);
        self.has.merge(their_writes);
        for WaitingOperation { client, operation, needs } in std::mem::take(&mut self.waiting) {
            self.upon_operation(client, operation, needs, ctx);
        }
    }
}
