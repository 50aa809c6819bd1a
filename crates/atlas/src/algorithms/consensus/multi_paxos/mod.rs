//! Multi-Paxos: one decision of Paxos for each place of a log, and one leader that prepares all of them at once.
//!
//! A leader asks a majority for promises only when it takes over. The answers tell it what may have been chosen
//! already, place by place, and that it completes. After that, each command costs one round: the leader asks for votes,
//! and a majority chooses. All processes execute the commands in the order of their places.
//!
//! Each process has a client of its own here. Reading order: this file for state and messages, `leader.rs`,
//! `acceptor.rs`.

mod acceptor;
mod appearance;
mod card;
mod label;
mod leader;
mod messages;
mod properties;
mod reason;
mod view;
mod words;
pub use messages::{Indication, Message, Timer};
pub use properties::Ghost;

use crate::algorithms::consensus::paxos::Ballot;
use crate::algorithms::replication::client::{Answer, BUSY, Client, Command, Request};
use crate::algorithms::replication::indexed_log::IndexedLog;
use crate::sim::prelude::*;

/// What was accepted for a place (an index) of the log: in which ballot, and which command. `None` is a no-op.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Slot {
    pub ballot: Ballot,
    pub command: Option<Command>,
}

/// Places of the log, from 1, with what was accepted there.
pub type Slots = Map<u32, Slot>;

/// State of a process: acceptor, replica, client, and perhaps leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MultiPaxos {
    stable: Stable,
    leader: Option<ProcessId>,
    leadership: Leading,
    /// Place (log index) up to which it knows everything to be chosen.
    committed: u32,
    /// The commands that it has executed, in order, each once.
    executed: IndexedLog,
    client: Client,
}

/// Stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stable {
    promised: Option<Ballot>,
    log: Slots,
    /// Number of its client's latest command.
    client_number: u32,
}

/// Progress of a process towards leading.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum Leading {
    #[default]
    No,
    /// It waits for promises.
    Preparing { ballot: Ballot, promises: Map<ProcessId, Slots> },
    /// It leads. `votes` has the acceptors of each place (log index) that is not chosen yet.
    Yes { ballot: Ballot, votes: Map<u32, Set<ProcessId>> },
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    timeout: u64,
    #[option(ms)]
    spread: u64,
    #[option(ms)]
    heartbeat: u64,
    skip_prepare: bool,
    no_fill: bool,
    commit_by_index: bool,
    no_client_table: bool,
}

type Ctx<'a> = Context<'a, MultiPaxos>;

impl Algorithm for MultiPaxos {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::Majority, Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // It only says how long a process waits for a leader.
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: Some(0) }),
        ..Hints::DEFAULT
    };

    /// Process A is the first leader.
    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let mut process = MultiPaxos::default();
        if ctx.me() == A {
            process.prepare(ctx);
        } else {
            process.restart_leader_timer(ctx);
        }
        process
    }

    fn on_recover(stable: Stable, ctx: &mut Ctx<'_>) -> Self {
        ctx.step(label::RECOVER);
        let client = Client::restarted(stable.client_number);
        let process = MultiPaxos { stable, client, ..MultiPaxos::default() };
        process.restart_leader_timer(ctx);
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Request(command) => self.upon_command(command, ctx),
            Message::Prepare { ballot, from: first_place } => self.upon_prepare(from, ballot, first_place, ctx),
            Message::Promise { ballot, accepted } => self.upon_promise(from, ballot, accepted, ctx),
            Message::Accept { ballot, place, command, committed } => {
                self.upon_accept(from, ballot, place, command, committed, ctx);
            }
            Message::Accepted { ballot, place } => self.upon_accepted(from, ballot, place, ctx),
            Message::Nack { promised } => self.upon_nack(promised, ctx),
            Message::Commit { ballot, committed } => self.upon_commit(from, ballot, committed, ctx),
            Message::Missing { place } => self.upon_missing(from, place, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::LeaderDue => self.prepare(ctx),
            Timer::HeartbeatDue => {
                self.resend_accepts(ctx);
                self.send_commit(ctx);
            }
            Timer::ResendDue => self.submit(ctx),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if self.client.open.is_some() {
            return ctx.ignore(BUSY);
        }
        ctx.step(label::ASK);
        self.client.begin(request);
        self.stable.client_number = self.client.number;
        ctx.store(self.stable.clone());
        ctx.indicate(Indication::Begins(request));
        self.submit(ctx);
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        self.client.open.is_some().then_some(BUSY)
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

/// The client, and the execution of what is chosen.
impl MultiPaxos {
    /// Sends the client's command to the leader, and sets the timer that repeats this until the command is executed.
    fn submit(&mut self, ctx: &mut Ctx<'_>) {
        let Some(command) = self.client.command(ctx.me()) else { return };
        ctx.set_timer(Timer::ResendDue, ctx.options().timeout);
        match self.leader {
            Some(leader) if leader == ctx.me() => self.upon_command(command, ctx),
            Some(leader) => ctx.send(leader, Message::Request(command)),
            None => {} // It will hear of one.
        }
    }

    /// Marks everything up to this place as chosen, and executes it.
    fn commit(&mut self, last_place: u32, ctx: &mut Ctx<'_>) {
        while self.committed < last_place {
            let Some(slot) = self.stable.log.get(&(self.committed + 1)).copied() else { return };
            self.committed += 1;
            let is_leader = matches!(self.leadership, Leading::Yes { .. });
            ctx.indicate(Indication::Chosen {
                place: self.committed,
                command: slot.command,
                leads: Unhashed(is_leader),
            });
            if let Some(command) = slot.command {
                self.execute(command, ctx);
            }
        }
    }

    fn execute(&mut self, command: Command, ctx: &mut Ctx<'_>) {
        if self.executed.find(&command).is_some() && !ctx.options().no_client_table {
            return; // A leader that did not know of it has given it a second place.
        }
        ctx.step(label::EXECUTE);
        self.executed.push(command);
        let Some((client, answer)) = self.executed.answer(self.executed.len()) else { return };
        if client != ctx.me() {
            return;
        }
        match self.client.end(answer) {
            None => return, // It crashed after it had asked.
            Some(Request::Read) => ctx.indicate(Indication::Returns(answer)),
            Some(Request::Write(_)) => ctx.indicate(Indication::Written(answer)),
        }
        ctx.cancel_timer(Timer::ResendDue);
    }
}
