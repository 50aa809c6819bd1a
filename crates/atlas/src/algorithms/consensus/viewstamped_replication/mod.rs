//! Viewstamped Replication: a primary orders the operations, and the memory of a majority takes the place of a disk.
//!
//! Views have a primary each, in turn. An operation is committed when a majority has it in the log. The next primary
//! collects the logs of a majority and takes the most recent one, which therefore has all that was committed. A replica
//! that crashes forgets everything, and takes no part until the others have told it at least what it knew.
//!
//! The files follow “Viewstamped Replication Revisited”: `replica.rs` is normal operation (section 4.1), then come
//! `view_change.rs` (4.2), `recovery.rs` (4.3) and `state_transfer.rs` (5.2). As printed, the last two can lose a
//! committed operation. Both are corrected here, and the printed rules are variants.

mod appearance;
mod card;
mod label;
mod messages;
mod properties;
mod reason;
mod recovery;
mod replica;
mod state_transfer;
mod view_change;
mod view;
mod words;
pub use messages::{Indication, Message, ReplicaState, Timer};
pub use properties::Ghost;
pub use recovery::CrashVector;
pub use replica::Replica;

use crate::algorithms::replication::client::{BUSY, Client, Command, CommandLog, Request};
use crate::sim::prelude::*;
use replica::Status;

/// State of a process, which is a replica or a client for the whole run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ViewstampedReplication {
    /// One of the processes that keep the log.
    Replica(Replica),
    /// A client, with the latest view that a reply has named.
    Client { client: Client, view: u32 },
}

/// Number of a client's latest request, which survives its crash. Replicas store nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stable(u32);

/// Number of replicas. They are the first processes, and the rest are clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct ReplicaGroup(u16);

impl ReplicaGroup {
    /// The group of a plan: at least three, however many clients it wants.
    fn from_settings(settings: &PlanSettings<'_>) -> ReplicaGroup {
        let clients = u16::try_from(settings.number("clients")).unwrap_or(1);
        ReplicaGroup(settings.processes().saturating_sub(clients).max(3))
    }

    fn primary(self, view: u32) -> ProcessId {
        ProcessId((view % u32::from(self.0)) as u16)
    }

    /// The paper's f + 1.
    fn majority(self) -> usize {
        usize::from(self.0 / 2 + 1)
    }
}

/// Parameters and variants of the card.
#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(with = ReplicaGroup::from_settings)]
    group: ReplicaGroup,
    #[option(ms)]
    heartbeat: u64,
    #[option(ms)]
    timeout: u64,
    #[option(ms)]
    retry: u64,
    skip_recovery: bool,
    pick_longest_log: bool,
    truncate_first: bool,
    no_crash_vectors: bool,
}

type Ctx<'a> = Context<'a, ViewstampedReplication>;

impl Algorithm for ViewstampedReplication {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints {
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: Some(0) }),
        ..Hints::DEFAULT
    };
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[SettingsAssumption::new(
        "assumes that the timeout is longer than the time between heartbeats",
        &["every operation ends", "replicas catch up"],
        |settings| settings.number("timeout") <= settings.number("heartbeat"),
    )];
    const PREMISES: &'static [Premise] = &[
        Premise::MaxCrashes(|settings| i64::from(ReplicaGroup::from_settings(settings).0 - 1) / 2),
        Premise::OpenEnded,
    ];

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        if ctx.me().0 >= ctx.options().group.0 {
            return Self::Client { client: Client::default(), view: 0 };
        }
        let mut replica = Replica::empty(ctx);
        replica.become_normal(0, ctx);
        Self::Replica(replica)
    }

    fn on_recover(Stable(number): Stable, ctx: &mut Ctx<'_>) -> Self {
        if ctx.me().0 >= ctx.options().group.0 {
            return Self::Client { client: Client::restarted(number), view: 0 };
        }
        if ctx.options().skip_recovery { Self::on_start(ctx) } else { Self::Replica(Replica::upon_restart(ctx)) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        let replica = match self {
            Self::Replica(replica) => replica,
            Self::Client { client, view } => return upon_reply(client, view, &message, ctx),
        };
        match message {
            Message::RecoveryResponse { nonce, state, crashes } => {
                replica.upon_recovery_response(from, nonce, state, &crashes, ctx)
            }
            _ if replica.status == Status::Recovering => ctx.ignore(reason::RECOVERING),
            _ if message.view().is_some_and(|view| view < replica.view) => ctx.ignore(reason::OLD_VIEW),
            Message::Request(command) => replica.upon_request(command, ctx),
            Message::Prepare { view, command, op, commit } => replica.upon_prepare(view, command, op, commit, ctx),
            Message::PrepareOk { view, op } => replica.upon_prepare_ok(from, view, op, ctx),
            Message::Commit { view, commit } => replica.upon_commit(view, commit, ctx),
            Message::StartViewChange { view, crashes } => replica.upon_start_view_change(from, view, &crashes, ctx),
            Message::DoViewChange { view, state } => replica.upon_do_view_change(from, view, state, ctx),
            Message::StartView(state) => replica.upon_start_view(state, ctx),
            Message::GetState { view, after } => replica.upon_get_state(from, view, after, ctx),
            Message::NewState { after, state } => replica.upon_new_state(after, state, ctx),
            Message::Recovery { nonce, crashes } => replica.upon_recovery(from, nonce, &crashes, ctx),
            Message::Reply { .. } => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match (self, timer) {
            (Self::Replica(replica), Timer::PrimarySilent) => replica.start_view_change(replica.view + 1, ctx),
            (Self::Replica(replica), Timer::HeartbeatDue) => replica.upon_heartbeat_due(ctx),
            (Self::Replica(replica), Timer::RetryDue) => replica.ask_for_recovery(ctx),
            (Self::Client { client, .. }, _) => {
                let Some(command) = client.command(ctx.me()) else { return };
                ctx.step(label::ASK_AGAIN);
                send_to_replicas(&Message::Request(command), ctx);
                ctx.set_timer(Timer::RetryDue, ctx.options().retry);
            }
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        let Self::Client { client, view } = self else { return ctx.ignore(reason::NOT_A_CLIENT) };
        if client.open.is_some() {
            return ctx.ignore(BUSY);
        }
        ctx.step(label::ASK);
        client.begin(request);
        ctx.store_and_indicate(Stable(client.number), [Indication::Begins(request)]);
        let command = Command { client: ctx.me(), number: client.number, what: request };
        ctx.send(ctx.options().group.primary(*view), Message::Request(command));
        ctx.set_timer(Timer::RetryDue, ctx.options().retry);
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        match self {
            Self::Client { client, .. } => client.open.is_some().then_some(BUSY),
            Self::Replica(_) => Some(reason::NOT_A_CLIENT),
        }
    }

    /// Only clients store anything. Replicas recover their state from each other.
    fn uses_storage(options: &Options, process: ProcessId) -> bool {
        process.0 >= options.group.0
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

fn upon_reply(client: &mut Client, latest_view: &mut u32, message: &Message, ctx: &mut Ctx<'_>) {
    let &Message::Reply { view, answer } = message else { return ctx.ignore(reason::WRONG_ROLE) };
    let Some(request) = client.end(answer) else { return ctx.ignore(reason::ANSWER_NOT_AWAITED) };
    ctx.step(label::END);
    *latest_view = view.max(*latest_view);
    ctx.cancel_timer(Timer::RetryDue);
    ctx.indicate(if request == Request::Read { Indication::Returns(answer) } else { Indication::Written(answer) });
}

/// Sends to all replicas but the sender.
fn send_to_replicas(message: &Message, ctx: &mut Ctx<'_>) {
    let ReplicaGroup(replica_count) = ctx.options().group;
    ctx.send_all(ctx.others().filter(|process| process.0 < replica_count), message);
}
