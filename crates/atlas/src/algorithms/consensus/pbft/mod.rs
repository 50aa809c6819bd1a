//! PBFT, practical Byzantine fault tolerance: replicas execute the same requests in the same order although some of
//! them lie.
//!
//! One replica, the primary, gives each request a sequence number. The others exchange PREPAREs and go on only when a
//! quorum matches, so two requests cannot have the same number (prepared). Then they exchange COMMITs and execute once
//! a quorum has prepared (committed), so the next primary is sure to hear of the request.
//!
//! If the primary is too slow or lies, the others move to the next view, in which the next replica is primary. Their
//! prepared requests tell the new primary what may have been executed.
//!
//! Reading order: this file for state and messages, `normal_case.rs`, `view_change.rs`, `client.rs`.

mod appearance;
mod card;
mod client;
mod label;
mod messages;
mod normal_case;
mod parts;
mod properties;
mod reason;
mod view_change;
mod view;
mod words;
pub use client::RequestingClient;
pub use messages::{Indication, Message, Timer, ViewChange};
pub use properties::Ghost;
pub use view_change::requests_of_new_view;

use crate::algorithms::replication::client::{Answer, BUSY, Client, Command, CommandLog, Request};
use crate::sim::prelude::*;

/// Request of a sequence number; `None` is the null request with which a new view fills a gap.
pub type SlotRequest = Option<Command>;

/// State of a process, which is a replica or a client for the whole run.
#[allow(clippy::large_enum_variant, reason = "nearly all processes are replicas")]
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Pbft {
    Replica(Replica),
    Client(RequestingClient),
    /// Outside of the assumptions: it has crashed and come back.
    Gone,
}

/// A replica's variables.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    view: u32,
    /// For observers: it is the primary of the view.
    is_primary: Unhashed<bool>,
    /// For observers: the sizes of its quorums.
    thresholds: Unhashed<view::Thresholds>,
    /// Whether it has left the view before and waits for the primary of this one.
    is_changing_view: bool,
    /// Primary only: the last sequence number that it has assigned.
    last_number: u32,
    /// Slot of each sequence number after the stable checkpoint.
    slots: Map<u32, Slot>,
    /// Senders of PREPARE and COMMIT with their requests, by view and number.
    prepares: Map<(u32, u32), Map<ProcessId, SlotRequest>>,
    commits: Map<(u32, u32), Map<ProcessId, SlotRequest>>,
    /// Executed requests, by sequence number from 1.
    executed: Vec<SlotRequest>,
    /// Executed commands, without null requests and duplicates.
    log: CommandLog,
    /// Requests that it has heard of and not executed.
    pending: Vec<Command>,
    /// h: sequence number of the last stable checkpoint.
    stable_checkpoint: u32,
    /// State digests of CHECKPOINT messages, by sequence number and sender.
    checkpoints: Map<u32, Map<ProcessId, u64>>,
    /// View changes, by new view and sender.
    view_changes: Map<u32, Map<ProcessId, ViewChange>>,
    /// Number of views in a row without progress.
    failed_views: u32,
    /// Requests that this replica lacks and others say they have executed, by number and sender.
    executed_reports: Map<u32, Map<ProcessId, SlotRequest>>,
    /// Requests numbered by the primaries of views that this replica has not entered yet, by view and number.
    early_pre_prepares: Map<(u32, u32), SlotRequest>,
}

/// State of one sequence number at a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Slot {
    /// View in which the primary assigned this sequence number to `request`.
    view: u32,
    request: SlotRequest,
    is_prepared: bool,
    is_committed: bool,
    /// The latest view in which a request was prepared for this number, and which one.
    certificate: Option<(u32, SlotRequest)>,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(with = replica_count)]
    replicas: u16,
    #[option(ms)]
    timeout: u64,
    /// K: number of requests between checkpoints.
    checkpoint: u32,
    small_quorum: bool,
    execute_prepared: bool,
    forget_prepared: bool,
    first_reply: bool,
    /// A PRE-PREPARE that comes before its NEW-VIEW is lost, and replicas relay what other replicas have relayed: only
    /// in documents of versions 1 and 2.
    #[option(with = has_former_rules)]
    forgets_early: bool,
}

fn has_former_rules(settings: &PlanSettings<'_>) -> bool {
    settings.rules_version() <= 2
}

impl Options {
    /// f: greatest number of replicas that may lie.
    fn max_faulty(&self) -> usize {
        usize::from(self.replicas - 1) / 3
    }

    /// Size of a quorum, 2f + 1 of 3f + 1: any two quorums have a correct replica in common.
    fn quorum(&self) -> usize {
        (usize::from(self.replicas) + self.max_faulty()) / 2 + 1
    }

    fn primary(&self, view: u32) -> ProcessId {
        ProcessId((view % u32::from(self.replicas)) as u16)
    }

    fn all_replicas(&self) -> impl Iterator<Item = ProcessId> + Clone + use<> {
        ProcessId::all(self.replicas)
    }
}

type Ctx<'a> = Context<'a, Pbft>;

impl Algorithm for Pbft {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Whoever crashes counts among those that may lie.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] =
        &[Premise::MaxCrashes(|settings| (i64::from(replica_count(settings)) - 1) / 3), Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false,
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: Some(0) }),
        ..Hints::DEFAULT
    };
    const CORRECTIONS: &'static [(u8, &'static str)] = &[
        (2, "a PRE-PREPARE that arrives early is held until its NEW-VIEW arrives"),
        (2, "only requests that come directly from a client are forwarded to the primary"),
    ];
    const FORGERIES: &'static [&'static str] = &["another number", "another value", "nothing"];

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        if ctx.me().0 < ctx.options().replicas {
            Pbft::Replica(Replica {
                is_primary: Unhashed(ctx.me() == ctx.options().primary(0)),
                thresholds: Unhashed(view::Thresholds::of(ctx.options())),
                ..Replica::default()
            })
        } else {
            Pbft::Client(RequestingClient::default())
        }
    }

    fn on_recover((): (), _: &mut Ctx<'_>) -> Self {
        Pbft::Gone
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match (self, message) {
            (Self::Client(client), Message::Reply { view, answer }) => client.upon_reply(from, view, answer, ctx),
            (Self::Replica(replica), message) => replica.on_message(from, message, ctx),
            (Self::Client(_), _) => ctx.ignore(reason::FOR_REPLICA),
            (Self::Gone, _) => ctx.ignore(reason::HAS_CRASHED),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match (self, timer) {
            (Self::Replica(replica), Timer::ProgressDue) => replica.upon_no_progress(ctx),
            (Self::Client(client), Timer::ReplyDue) => client.ask_all(ctx),
            _ => ctx.ignore(reason::WRONG_ROLE),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        match (self.refusal(&request), self) {
            (None, Self::Client(client)) => client.begin(request, ctx),
            (reason, _) => ctx.ignore(reason.unwrap_or(reason::HAS_CRASHED)),
        }
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        match self {
            Self::Client(client) => client.is_busy().then_some(BUSY),
            Self::Replica(_) => Some(reason::ONLY_CLIENTS),
            Self::Gone => Some(reason::HAS_CRASHED),
        }
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        (id == "first-reply" && replica_count(settings) < 4)
            .then_some("with fewer than four replicas, one reply is already enough")
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let replicas = replica_count(settings);
        if replicas < 4 {
            return Some("assumes at least four replicas, the minimum needed to tolerate one Byzantine fault");
        }
        let faulty_count = settings.faulty_processes().iter().filter(|process| process.0 < replicas).count();
        (faulty_count > usize::from(replicas - 1) / 3)
            .then_some("assumes that at most f replicas out of 3f + 1 fail, but the script makes more of them fail")
    }

    fn forge(forgery: u8, message: &Message, _: ProcessId, _: u16) -> Option<Message> {
        message.forged(forgery)
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }
}

/// Number of processes that are not clients.
fn replica_count(settings: &PlanSettings<'_>) -> u16 {
    let clients = u16::try_from(settings.number("clients")).unwrap_or(1);
    settings.processes().saturating_sub(clients).max(1)
}
