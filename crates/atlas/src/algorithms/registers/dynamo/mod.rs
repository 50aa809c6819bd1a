//! Dynamo's object: replicas without a leader, of which any W take a write and any R answer a read.
//!
//! Every node knows the object's preference list: its N replicas, and after them the nodes that stand in for one that
//! does not answer. A replica that is asked coordinates the operation. It gives each write a version, which carries
//! what its client had read before; so a version replaces those that its writer knew, and all others stay beside it as
//! siblings, until a client that has read them writes one in their place.
//!
//! Nobody waits for all: a replica that missed a write gets it from the next read (read repair), or from its stand-in
//! (hinted handoff).
//!
//! A delete is a write too: its version is a tombstone. `tombstones.rs` says why, and for how long that is kept.

mod appearance;
mod card;
mod hints;
mod label;
mod messages;
mod parts;
mod properties;
mod reason;
mod tombstones;
mod versions;
mod words;
pub use messages::{Indication, Message, Request, Timer};
pub use properties::Ghost;
pub use versions::{Dot, Siblings, Version};

use crate::algorithms::has_version_3_rules;
use crate::history::Datum;
use crate::sim::prelude::*;

/// State of a node: the entry point of one client, and a replica or a stand-in.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct Dynamo {
    #[variable(stored)]
    stable: Stable,
    /// What its client had seen when its last read ended.
    #[variable(with = versions::clock_value)]
    context: VectorClock,
    #[variable(name = "client", with = appearance::pending_request_value)]
    pending_request: Option<PendingRequest>,
    /// Operations that this node coordinates, by number.
    #[variable(each = appearance::operation_variables)]
    operations: Map<u32, Operation>,
    #[variable(skip)]
    is_replica: bool,
    /// A copy of the option for the observer, which can't read the options.
    #[variable(skip)]
    has_version_3_rules: Unhashed<bool>,
    /// For the state table: what its client's last read returned.
    #[variable(skip)]
    last_read: Unhashed<Option<Siblings>>,
    /// For the narration: the number of each coordinator's last READ. A WRITE with that number is a read repair.
    #[variable(skip)]
    answered_reads: Unhashed<Map<ProcessId, u32>>,
}

/// Stable storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Stable {
    store: Siblings,
    /// How many writes it has coordinated: the number of its latest version.
    #[variable(name = "n")]
    write_count: u32,
    #[variable(with = appearance::hints_value)]
    hints: Map<ProcessId, Hint>,
    /// The number of its latest request or operation.
    #[variable(skip)]
    last_number: u32,
}

/// Versions that are meant for another node.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Hint {
    versions: Siblings,
    /// Operation number of the first HANDOFF that carried all these versions, or of the last one under the rules of
    /// version 3. It is 0 if there was none.
    handoff_number: u32,
}

/// Unanswered request of the node's own client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingRequest {
    request: Request,
    number: u32,
    coordinator: ProcessId,
}

/// An operation that the node coordinates.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Operation {
    client: ProcessId,
    /// The number of the client's request.
    request_number: u32,
    task: Task,
    /// Number of answers that a reply needs, and number of replicas.
    quorum_size: u16,
    replica_count: u16,
    /// Nodes that have answered; for a READ, with their versions.
    answers: Map<ProcessId, Siblings>,
    /// Enough have answered, and the client has its reply.
    has_replied: bool,
    /// Stand-ins have been asked in place of silent replicas.
    asked_stand_ins: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Task {
    Get,
    Put(Version),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// N: the number of replicas, which are the first nodes.
    #[option(with = replica_count)]
    replicas: u16,
    #[option(with = read_quorum)]
    read_quorum: u16,
    #[option(with = write_quorum)]
    write_quorum: u16,
    #[option(equals = 1)]
    sloppy: bool,
    #[option(ms)]
    timeout: u64,
    /// How often a stand-in tries to hand off its hints, in microseconds.
    #[option(ms)]
    handoff: u64,
    /// Variant: a version replaces another one if its vector clock is greater.
    compare_clocks: bool,
    /// Variant: a write sends the new version alone.
    new_version_alone: bool,
    /// Variant: a stand-in deletes a hint as soon as it has sent it.
    forget_hint: bool,
    /// How long a tombstone is kept; 0 for ever.
    #[option(ms)]
    grace: u64,
    /// Variant: a delete removes the value and leaves nothing.
    no_tombstone: bool,
    /// The run comes from a document of version 3 or earlier, and keeps the rules that it had.
    #[option(with = has_version_3_rules)]
    has_version_3_rules: bool,
}

type Ctx<'a> = Context<'a, Dynamo>;

impl Algorithm for Dynamo {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        clients_see: Some(ClientObject { spec: SequentialSpec::Register, initial: None }),
        ..Hints::DEFAULT
    };
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[
        SettingsAssumption::new(
            "assumes that R + W > N, because reads are guaranteed to be fresh only if read and write quorums \
             overlap",
            &["fresh reads", "deleted stays deleted"],
            |settings| read_quorum(settings) + write_quorum(settings) <= replica_count(settings),
        ),
        SettingsAssumption::new(
            "assumes that a delete reaches every replica within the grace period, but nothing here ensures that",
            &["deleted stays deleted", "replicas converge"],
            |settings| settings.number("grace") > 0,
        ),
        SettingsAssumption::new(
            "assumes that a quorum includes no fallback nodes, because otherwise reads can be stale",
            &["fresh reads", "deleted stays deleted"],
            |settings| settings.number("sloppy") == 1 && settings.processes() > replica_count(settings),
        ),
    ];
    const CORRECTIONS: &'static [(u8, &'static str)] = &[
        (3, "a fallback node deletes a hint on the ACK of any HANDOFF that carried it"),
        (3, "the properties tell two writes apart even if a new disk has given them the same dot"),
    ];

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        Dynamo {
            stable: Stable::default(),
            context: VectorClock::new(ctx.count()),
            pending_request: None,
            operations: Map::new(),
            is_replica: ctx.me().0 < ctx.options().replicas,
            has_version_3_rules: Unhashed(ctx.options().has_version_3_rules),
            last_read: Unhashed(None),
            answered_reads: Unhashed(Map::new()),
        }
    }

    fn on_recover(stable: Stable, ctx: &mut Ctx<'_>) -> Self {
        ctx.step(label::RECOVER);
        if !stable.hints.is_empty() {
            ctx.set_timer(Timer::HandoffDue, ctx.options().handoff);
        }
        if !stable.store.tombstones().is_empty() {
            tombstones::begin_grace_period(ctx);
        }
        Dynamo { stable, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Get { request } => self.upon_get(from, request, ctx),
            Message::Put { request, value, context } => self.upon_put(from, request, value, context, ctx),
            Message::Reply { request, versions } => self.upon_reply(request, versions, ctx),
            Message::Failure { request } => self.upon_failure(request, ctx),
            Message::Read { operation } => {
                ctx.step(label::READ);
                self.answered_reads.insert(from, operation);
                ctx.send(from, Message::Versions { operation, versions: self.known_versions(ctx) });
            }
            Message::Versions { operation, versions } => self.upon_answer(from, operation, versions, ctx),
            Message::Write { operation, versions, hint: None } | Message::Handoff { operation, versions } => {
                ctx.step(label::STORE);
                self.adopt(&versions, ctx);
                ctx.send(from, Message::Ack { operation });
            }
            Message::Write { operation, versions, hint: Some(replica) } => {
                self.keep_hint(replica, versions, ctx);
                ctx.send(from, Message::Ack { operation });
            }
            Message::Ack { operation } => self.upon_ack(from, operation, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::ReplyDue => self.upon_reply_due(ctx),
            Timer::HandoffDue => self.upon_handoff_due(ctx),
            Timer::AnswersDue(operation) => self.upon_answers_due(operation, ctx),
            Timer::GraceOver => self.upon_grace_over(ctx),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        if request == Request::Delete {
            ctx.step(label::DELETE);
        }
        let number = self.next_number(ctx);
        ctx.indicate(Indication::Begins { request, number: operation_id(ctx.me(), number) });
        let coordinator = if self.is_replica { ctx.me() } else { FIRST_REPLICA };
        self.ask_coordinator(PendingRequest { request, number, coordinator }, ctx);
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        if self.pending_request.is_some() {
            return Some(reason::BUSY);
        }
        (*request == Request::Delete && self.context.total() == 0).then_some(reason::MUST_READ_FIRST)
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        match id {
            "forget-hint" if settings.number("sloppy") == 0 => Some("nobody stands in for a replica"),
            "forget-hint" if settings.processes() <= replica_count(settings) => Some("all nodes are replicas"),
            "new-version-alone" if replica_count(settings) == 1 => Some("there is one replica"),
            _ => None,
        }
    }

    /// A read of siblings returns all their values, which no register would do.
    fn client_result(indication: &Indication) -> Option<Datum> {
        let Indication::Returns { versions, .. } = indication else { return None };
        let mut values: Vec<Datum> =
            versions.without_tombstones().iter().map(|version| Datum::Number(version.value.into())).collect();
        if values.len() > 1 { Some(Datum::List(values)) } else { values.pop() }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, state: &Self, indication: &Indication) {
        if !*state.has_version_3_rules {
            ghost.note_reused_dot(indication);
        }
        ghost.observe(process, indication);
    }
}

/// The first node of the preference list.
const FIRST_REPLICA: ProcessId = ProcessId(0);

/// The client's side.
impl Dynamo {
    /// Passes the client's request to its coordinator, which is this node if it is a replica.
    fn ask_coordinator(&mut self, pending: PendingRequest, ctx: &mut Ctx<'_>) {
        let PendingRequest { request, number, coordinator } = pending;
        self.pending_request = Some(pending);
        match request.value() {
            None if coordinator == ctx.me() => return self.upon_get(coordinator, number, ctx),
            Some(value) if coordinator == ctx.me() => {
                return self.upon_put(coordinator, number, value, self.context.clone(), ctx);
            }
            None => {
                ctx.step(label::FORWARD);
                ctx.send(coordinator, Message::Get { request: number });
            }
            Some(value) => {
                ctx.step(label::FORWARD);
                let context = self.context.clone();
                ctx.send(coordinator, Message::Put { request: number, value, context });
            }
        }
        ctx.set_timer(Timer::ReplyDue, ctx.options().reply_timeout());
    }

    fn upon_reply_due(&mut self, ctx: &mut Ctx<'_>) {
        let Some(pending) = self.pending_request.take() else { return ctx.ignore(reason::NONE_WAITING) };
        let next = ProcessId(pending.coordinator.0 + 1);
        if next.0 < ctx.options().replicas {
            ctx.step(label::NEXT_REPLICA);
            return self.ask_coordinator(PendingRequest { coordinator: next, ..pending }, ctx);
        }
        ctx.step(label::GIVE_UP);
        ctx.indicate(Indication::Fails);
    }

    fn upon_reply(&mut self, request: u32, versions: Siblings, ctx: &mut Ctx<'_>) {
        let Some(pending) = self.take_pending_request(request, ctx) else { return };
        ctx.step(label::REPLY);
        let number = operation_id(ctx.me(), request);
        match pending.request {
            Request::Read => {
                self.context = versions.context(ctx.count());
                *self.last_read = Some(versions.clone());
                ctx.indicate(Indication::Returns { versions, number });
            }
            Request::Write(_) | Request::Delete => {
                for version in versions.iter().cloned() {
                    ctx.indicate(Indication::Written { version, number });
                }
            }
        }
    }

    fn upon_failure(&mut self, request: u32, ctx: &mut Ctx<'_>) {
        if self.take_pending_request(request, ctx).is_some() {
            ctx.step(label::GIVE_UP);
            ctx.indicate(Indication::Fails);
        }
    }

    /// Removes and returns the pending request if it has this number; otherwise ignores the event.
    fn take_pending_request(&mut self, request: u32, ctx: &mut Ctx<'_>) -> Option<PendingRequest> {
        if self.pending_request.as_ref().is_none_or(|pending| pending.number != request) {
            ctx.ignore(reason::CLIENT_NOT_WAITING);
            return None;
        }
        if !self.is_replica {
            ctx.cancel_timer(Timer::ReplyDue);
        }
        self.pending_request.take()
    }
}

/// The coordinator's side.
impl Dynamo {
    fn upon_put(&mut self, client: ProcessId, request: u32, value: u32, context: VectorClock, ctx: &mut Ctx<'_>) {
        ctx.step(label::PUT);
        self.stable.write_count += 1;
        let dot = Dot { replica: ctx.me(), number: self.stable.write_count };
        let version = Version { dot, value, context };
        ctx.indicate(Indication::Creates { client, version: version.clone() });
        self.merge_into_store(&Siblings::only(version.clone()), ctx);
        ctx.step(label::WRITE);
        self.begin_operation(client, request, Task::Put(version), ctx);
    }

    fn upon_get(&mut self, client: ProcessId, request: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::GET);
        self.begin_operation(client, request, Task::Get, ctx);
    }

    /// Asks the other replicas, and counts its own answer.
    fn begin_operation(&mut self, client: ProcessId, request: u32, task: Task, ctx: &mut Ctx<'_>) {
        let number = self.next_number(ctx);
        let others = ProcessId::all(ctx.options().replicas);
        ctx.send_all(others, &self.replica_request(number, &task, None, ctx));
        ctx.set_timer(Timer::AnswersDue(number), ctx.options().timeout);
        let &Options { replicas, read_quorum, write_quorum, .. } = ctx.options();
        let quorum_size = if task == Task::Get { read_quorum } else { write_quorum };
        let (answers, has_replied, asked_stand_ins) = (Map::new(), false, false);
        let operation = Operation {
            client,
            request_number: request,
            task,
            quorum_size,
            replica_count: replicas,
            answers,
            has_replied,
            asked_stand_ins,
        };
        self.operations.insert(number, operation);
        self.upon_answer(ctx.me(), number, self.stable.store.clone(), ctx);
    }

    /// The READ or WRITE of a task. A WRITE carries all siblings: the new version's dot alone would suggest that the
    /// receiver has all earlier versions too.
    fn replica_request(&self, operation: u32, task: &Task, hint: Option<ProcessId>, ctx: &Ctx<'_>) -> Message {
        let versions = match task {
            Task::Get => return Message::Read { operation },
            Task::Put(version) if ctx.options().new_version_alone => Siblings::only(version.clone()),
            // The store may have dropped the tombstone already.
            Task::Put(version) if version.is_tombstone() => {
                let mut versions = self.stable.store.clone();
                versions.merge(&Siblings::only(version.clone()), ctx.options().compare_clocks);
                versions
            }
            Task::Put(_) => self.stable.store.clone(),
        };
        Message::Write { operation, versions, hint }
    }

    /// Counts an answer to a READ or a WRITE.
    fn upon_answer(&mut self, from: ProcessId, number: u32, versions: Siblings, ctx: &mut Ctx<'_>) {
        let Some(mut operation) = self.operations.remove(&number) else {
            return ctx.ignore(reason::OPERATION_OVER);
        };
        ctx.step(if operation.task == Task::Get { label::VERSIONS } else { label::ACK });
        operation.answers.insert(from, versions);
        if !operation.has_replied && operation.answers.len() >= usize::from(operation.quorum_size) {
            operation.has_replied = true;
            self.reply(&operation, ctx);
        }
        if operation.answers.len() >= usize::from(ctx.options().replicas) {
            return self.finish_operation(number, &operation, ctx);
        }
        self.operations.insert(number, operation);
    }

    fn reply(&mut self, operation: &Operation, ctx: &mut Ctx<'_>) {
        let (client, request) = (operation.client, operation.request_number);
        let versions = match &operation.task {
            Task::Get => operation.merged_versions(ctx.options()),
            Task::Put(version) => Siblings::only(version.clone()),
        };
        match client == ctx.me() {
            true => self.upon_reply(request, versions, ctx),
            false => ctx.send(client, Message::Reply { request, versions }),
        }
    }

    /// Some replicas are silent. With a sloppy quorum the next nodes of the preference list are asked in their place.
    fn upon_answers_due(&mut self, number: u32, ctx: &mut Ctx<'_>) {
        let Some(mut operation) = self.operations.remove(&number) else {
            return ctx.ignore(reason::OPERATION_OVER);
        };
        let replicas = ctx.options().replicas;
        if !ctx.options().sloppy || operation.asked_stand_ins || replicas == ctx.count() {
            return self.finish_operation(number, &operation, ctx);
        }
        ctx.step(label::STAND_IN);
        operation.asked_stand_ins = true;
        let silent = ProcessId::all(replicas).filter(|replica| !operation.answers.contains_key(replica));
        for (replica, stand_in) in silent.zip(ctx.all().skip(usize::from(replicas))) {
            ctx.send(stand_in, self.replica_request(number, &operation.task, Some(replica), ctx));
        }
        ctx.set_timer(Timer::AnswersDue(number), ctx.options().timeout);
        self.operations.insert(number, operation);
    }

    /// Ends an operation when all have answered or its time is up: reports a failure, and runs read repair.
    fn finish_operation(&mut self, number: u32, operation: &Operation, ctx: &mut Ctx<'_>) {
        ctx.cancel_timer(Timer::AnswersDue(number));
        if !operation.has_replied {
            ctx.step(label::FAIL);
            match operation.client == ctx.me() {
                true => self.upon_failure(operation.request_number, ctx),
                false => ctx.send(operation.client, Message::Failure { request: operation.request_number }),
            }
        }
        if operation.task == Task::Get {
            self.read_repair(number, operation, ctx);
        } else if operation.has_replied && operation.answers.len() < usize::from(operation.replica_count) {
            ctx.step(label::LEAVE);
        }
    }

    /// Read repair: whoever answered with less than all of them together gets the rest.
    fn read_repair(&mut self, number: u32, operation: &Operation, ctx: &mut Ctx<'_>) {
        let versions = operation.merged_versions(ctx.options());
        let answers = operation.answers.iter().filter(|(node, _)| node.0 < ctx.options().replicas);
        let stale: Set<ProcessId> = answers.filter(|(_, known)| **known != versions).map(|(node, _)| *node).collect();
        if stale.is_empty() {
            return;
        }
        ctx.step(label::REPAIR);
        ctx.indicate(Indication::Repairs { replicas: stale.clone() });
        self.adopt(&versions, ctx);
        ctx.send_all(stale, &Message::Write { operation: number, versions, hint: None });
    }
}

/// The side of replicas and stand-ins.
impl Dynamo {
    fn adopt(&mut self, versions: &Siblings, ctx: &mut Ctx<'_>) {
        self.merge_into_store(versions, ctx);
        ctx.store(self.stable.clone());
    }

    /// What it knows of the object: a replica's own copy, or what a stand-in keeps for others.
    fn known_versions(&self, ctx: &Ctx<'_>) -> Siblings {
        let mut versions = self.stable.store.clone();
        self.stable.hints.values().for_each(|hint| versions.merge(&hint.versions, ctx.options().compare_clocks));
        versions
    }

    /// A number that this node has given to no request and no operation before.
    fn next_number(&mut self, ctx: &mut Ctx<'_>) -> u32 {
        self.stable.last_number += 1;
        ctx.store(self.stable.clone());
        self.stable.last_number
    }
}

impl Stable {
    /// Every version that it has, for itself or for others.
    fn versions(&self) -> impl Iterator<Item = &Version> {
        let hints = self.hints.values().flat_map(|hint| hint.versions.iter());
        self.store.iter().chain(hints)
    }
}

impl Operation {
    /// All versions of the answers to a READ, without those that another one replaces.
    fn merged_versions(&self, options: &Options) -> Siblings {
        let mut latest = Siblings::default();
        self.answers.values().for_each(|versions| latest.merge(versions, options.compare_clocks));
        latest
    }
}

impl Options {
    /// How long a client's node waits for a coordinator, which waits for replicas, and then for stand-ins.
    fn reply_timeout(&self) -> u64 {
        3 * self.timeout
    }
}

/// A number for a client's operation that no other node gives.
fn operation_id(client: ProcessId, request: u32) -> u64 {
    u64::from(client.0) << 32 | u64::from(request)
}

fn replica_count(settings: &PlanSettings<'_>) -> u16 {
    clamped_parameter(settings.processes(), "replicas", settings)
}

fn read_quorum(settings: &PlanSettings<'_>) -> u16 {
    clamped_parameter(replica_count(settings), "read-quorum", settings)
}

fn write_quorum(settings: &PlanSettings<'_>) -> u16 {
    clamped_parameter(replica_count(settings), "write-quorum", settings)
}

fn clamped_parameter(max: u16, name: &str, settings: &PlanSettings<'_>) -> u16 {
    u16::try_from(settings.number(name)).map_or(max, |number| number.clamp(1, max))
}
