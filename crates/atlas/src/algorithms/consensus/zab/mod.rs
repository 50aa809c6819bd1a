//! Zab, the broadcast of ZooKeeper: one leader at a time puts changes in order, and a new leader takes over all that
//! may be committed before it adds anything.
//!
//! Each leader has an epoch. Before it leads, it asks a majority what they have, takes the newest history, and brings
//! everybody to that state. So the changes of one leader follow one another without a gap, and those of a later leader
//! come after them: a change may depend on the one before it.
//!
//! Reading order: this file for state and messages, `leader.rs`, `follower.rs`. Links must keep order.

mod appearance;
mod card;
mod follower;
mod label;
mod leader;
mod messages;
mod properties;
mod reason;
mod view;
mod words;
pub use messages::{Indication, Message, Timer};
pub use properties::Ghost;

use crate::algorithms::replication::client::{Answer, BUSY, Client, Command, CommandLog, Request};
use crate::sim::prelude::*;

/// A command with its zxid: the epoch of the leader that ordered it, and its number within that epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    pub epoch: u32,
    pub counter: u32,
    pub command: Command,
}

/// State of a process: replica and client, leader or follower.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Zab {
    stable: Stable,
    phase: Phase,
    /// Number of transactions of the history that have been delivered.
    delivered: u32,
    client: Client,
}

/// Stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stable {
    /// The latest epoch that it has agreed to, and the leader of that epoch.
    accepted_epoch: (u32, Option<ProcessId>),
    /// The latest epoch in which it has taken over the leader's history.
    current_epoch: u32,
    history: Vec<Transaction>,
    /// Number of its client's latest command.
    client_number: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// Without a leader.
    Looking,
    Following {
        leader: ProcessId,
        /// Whether it has taken over the leader's history, and nothing was lost since.
        synced: bool,
    },
    /// Wants to lead: phase 1 of the paper.
    Discovering {
        /// The epochs that others have agreed to.
        epochs: Map<ProcessId, u32>,
        /// The new epoch, once a majority has sent its accepted epochs.
        epoch: Option<u32>,
        /// Histories collected so far, its own included, each with its epoch.
        histories: Map<ProcessId, (u32, Vec<Transaction>)>,
    },
    /// Leads: phases 2 and 3.
    Leading {
        /// Stored length of the history at each follower that was sent it; `None` until the follower has taken it over.
        acked: Map<ProcessId, Option<u32>>,
        /// A majority has the history, so that new changes may follow.
        established: bool,
        /// Followers that have answered since the leader last checked its majority.
        heard_from: Set<ProcessId>,
    },
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    timeout: u64,
    #[option(ms)]
    spread: u64,
    #[option(ms)]
    heartbeat: u64,
    choose_by_length: bool,
    skip_gap: bool,
    epoch_first: bool,
    /// A leader that no majority answers any more gives up: not in documents of versions 1 and 2.
    #[option(with = has_corrected_rules)]
    gives_up: bool,
}

fn has_corrected_rules(settings: &PlanSettings<'_>) -> bool {
    settings.rules_version() > 2
}

type Ctx<'a> = Context<'a, Zab>;

impl Algorithm for Zab {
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

    const CORRECTIONS: &'static [(u8, &'static str)] =
        &[(2, "followers reply to PING, and a leader steps down if it doesn’t hear from a majority")];

    /// Process A is the first leader.
    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let mut process = Zab::new(Stable::default());
        if ctx.me() == A {
            process.invite(ctx);
        } else {
            process.restart_leader_timer(ctx);
        }
        process
    }

    fn on_recover(stable: Stable, ctx: &mut Ctx<'_>) -> Self {
        ctx.step(label::RECOVER);
        let process = Zab::new(stable);
        process.restart_leader_timer(ctx);
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Invite => self.upon_invitation(from, ctx),
            Message::FollowerEpoch { epoch } => self.upon_follower_epoch(from, epoch, ctx),
            Message::NewEpoch { epoch } => self.upon_new_epoch(from, epoch, ctx),
            Message::AckEpoch { epoch, current, history } => self.upon_history(from, epoch, current, history, ctx),
            Message::NewLeader { epoch, history } => self.upon_new_leader(from, epoch, history, ctx),
            Message::AckLeader { epoch, length } => self.upon_ack(from, epoch, length, true, ctx),
            Message::Ack { epoch, length } => self.upon_ack(from, epoch, length, false, ctx),
            Message::Propose { place, transaction } => self.upon_proposal(from, place, transaction, ctx),
            Message::Commit { epoch, committed } => self.upon_commit(from, epoch, committed, ctx),
            Message::Ping { epoch, length, committed } => self.upon_ping(from, epoch, length, committed, ctx),
            Message::Request(command) => self.upon_command(command, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::LeaderDue => self.invite(ctx),
            Timer::HeartbeatDue => self.ping(ctx),
            Timer::ResendDue => self.submit(ctx),
            Timer::MajorityDue => self.upon_majority_due(ctx),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if self.client.open.is_some() {
            return ctx.ignore(BUSY);
        }
        ctx.step(label::ASK);
        self.client.begin(request);
        self.stable.client_number = self.client.number;
        self.store(ctx);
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

impl Zab {
    fn new(stable: Stable) -> Self {
        let client = Client::restarted(stable.client_number);
        Zab { stable, phase: Phase::Looking, delivered: 0, client }
    }

    fn store(&self, ctx: &mut Ctx<'_>) {
        ctx.store(self.stable.clone());
    }

    fn history_len(&self) -> u32 {
        self.stable.history.len() as u32
    }

    fn restart_leader_timer(&self, ctx: &mut Ctx<'_>) {
        let wait = ctx.options().timeout + ctx.random_below(ctx.options().spread + 1);
        ctx.set_timer(Timer::LeaderDue, wait);
    }

    /// Sends the client's command to the leader, and sets the timer that repeats this until the command is delivered.
    fn submit(&mut self, ctx: &mut Ctx<'_>) {
        let Some(command) = self.client.command(ctx.me()) else { return };
        ctx.set_timer(Timer::ResendDue, ctx.options().timeout);
        match self.phase {
            Phase::Leading { .. } => self.upon_command(command, ctx),
            Phase::Following { leader, .. } => ctx.send(leader, Message::Request(command)),
            Phase::Looking | Phase::Discovering { .. } => {} // It will hear of a leader.
        }
    }

    /// Delivers the history up to this index, and executes it.
    fn deliver(&mut self, last_index: u32, ctx: &mut Ctx<'_>) {
        while self.delivered < last_index.min(self.history_len()) {
            ctx.step(label::DELIVER);
            let transaction = self.stable.history[self.delivered as usize];
            self.delivered += 1;
            let is_leader = Unhashed(matches!(self.phase, Phase::Leading { .. }));
            ctx.indicate(Indication::Delivered { place: self.delivered, transaction, leads: is_leader });
            if transaction.command.client != ctx.me() {
                continue;
            }
            let Some((_, answer)) = self.log().answer(self.delivered) else { continue };
            match self.client.end(answer) {
                None => continue, // It crashed after it had asked.
                Some(Request::Read) => ctx.indicate(Indication::Returns(answer)),
                Some(Request::Write(_)) => ctx.indicate(Indication::Written(answer)),
            }
            ctx.cancel_timer(Timer::ResendDue);
        }
    }

    /// The commands of the history.
    fn log(&self) -> CommandLog {
        CommandLog(self.stable.history.iter().map(|transaction| transaction.command).collect())
    }
}
