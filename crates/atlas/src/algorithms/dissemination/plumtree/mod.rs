//! Plumtree: an epidemic broadcast that builds a spanning tree, and repairs it after failures.
//!
//! At first every process forwards each message to all neighbours. A process that gets a duplicate answers PRUNE, which
//! makes that link lazy: it then carries only announcements. The remaining eager links form a tree, over which each
//! message arrives once. If an announced message does not arrive in time, the process asks for it with GRAFT, which
//! makes that link eager again.

mod appearance;
mod card;
mod label;
mod messages;
mod properties;
mod reason;
mod words;
pub use messages::{Message, Timer};

use std::rc::Rc;

use crate::algorithms::broadcast::reliable::{BroadcastId, Data, Deliveries, broadcast_name};
use crate::algorithms::broadcast::sequencer::{Indication, Request};
use crate::sim::prelude::*;

/// State of a process, with the variables of the pseudocode.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Plumtree {
    /// Neighbours that get each message at once.
    eager: Set<ProcessId>,
    /// Neighbours that get only announcements.
    lazy: Set<ProcessId>,
    /// Payload and hop count of each message received.
    #[variable(with = appearance::received_value)]
    received: Map<BroadcastId, (u32, u32)>,
    /// Messages that were only announced: by whom, and with which hop count.
    #[variable(with = appearance::missing_value)]
    missing: Map<BroadcastId, Vec<(ProcessId, u32)>>,
    /// Number of its own broadcasts.
    sent: u32,
    /// Outside of the assumptions: it has crashed and come back.
    #[variable(skip)]
    recovered: bool,
}

#[derive(Clone, Debug, Options)]
pub struct Options {
    /// Neighbours of each process.
    #[option(with = graph)]
    graph: Rc<Vec<Vec<ProcessId>>>,
    #[option(ms)]
    patience: u64,
    /// Number of hops that a lazy path must save to replace the eager one; 0: it never does.
    threshold: u32,
    no_announcements: bool,
    ask_once: bool,
}

type Ctx<'a> = Context<'a, Plumtree>;

impl Algorithm for Plumtree {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Crash-stop: nobody comes back.
    type Options = Options;
    type Ghost = Deliveries;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints { random_reaches_state: false, ..Hints::DEFAULT };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        ctx.step(label::START);
        let eager = ctx.options().graph[ctx.me().index()].iter().copied().collect();
        Plumtree { eager, ..Plumtree::default() }
    }

    /// Outside the assumptions: begins anew, with numbers above those from before the crash.
    fn on_recover((): (), ctx: &mut Ctx<'_>) -> Self {
        let sent = (ctx.now_unchecked().0 / MILLISECOND) as u32;
        Plumtree { sent, recovered: true, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Gossip { data, round } => self.upon_gossip(from, data, round, ctx),
            Message::IHave { key, round } => self.upon_announcement(from, key, round, ctx),
            Message::Prune => {
                ctx.step(label::PRUNED);
                self.make_lazy(from);
            }
            Message::Graft { key } => {
                ctx.step(label::GRAFTED);
                self.make_eager(from);
                let Some(key) = key else { return };
                if let Some(&(payload, round)) = self.received.get(&key) {
                    ctx.send(from, Message::Gossip { data: Data { key, payload }, round: round + 1 });
                }
            }
        }
    }

    fn on_timer(&mut self, Timer(key): Timer, ctx: &mut Ctx<'_>) {
        self.upon_missing(key, ctx);
    }

    fn on_request(&mut self, Request(payload): Request, ctx: &mut Ctx<'_>) {
        ctx.step(label::BROADCAST);
        self.sent += 1;
        let data = Data { key: (ctx.me(), self.sent), payload };
        ctx.indicate(Indication::Broadcast(data.clone()));
        self.deliver(&data, 0, None, ctx);
    }

    fn idle_variant(_: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let degree_sum: usize = settings.graph().iter().map(Vec::len).sum();
        let is_tree = degree_sum < 2 * usize::from(settings.processes());
        is_tree.then_some("the network is already a tree, so there are no lazy links")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Deliveries, process: ProcessId, _: &Self, indication: &Indication) {
        match indication {
            Indication::Broadcast(data) => ghost.broadcast(data.key, digest_of(&data.payload)),
            Indication::Deliver(data) => ghost.deliver(process, data.key, digest_of(&data.payload)),
        }
    }
}

impl Plumtree {
    fn make_eager(&mut self, neighbour: ProcessId) {
        self.lazy.remove(&neighbour);
        self.eager.insert(neighbour);
    }

    fn make_lazy(&mut self, neighbour: ProcessId) {
        self.eager.remove(&neighbour);
        self.lazy.insert(neighbour);
    }

    fn upon_gossip(&mut self, from: ProcessId, data: Data<u32>, round: u32, ctx: &mut Ctx<'_>) {
        if self.received.contains_key(&data.key) {
            ctx.step(label::PRUNE);
            self.make_lazy(from);
            return ctx.send(from, Message::Prune);
        }
        ctx.step(label::RECEIVE);
        self.make_eager(from);
        let announced = self.missing.remove(&data.key).unwrap_or_default();
        ctx.cancel_timer(Timer(data.key));
        self.deliver(&data, round, Some(from), ctx);
        self.shorten_path(from, round, &announced, ctx);
    }

    /// Delivers a message and passes it on: GOSSIP to eager neighbours, IHAVE to lazy ones.
    fn deliver(&mut self, data: &Data<u32>, round: u32, from: Option<ProcessId>, ctx: &mut Ctx<'_>) {
        self.received.insert(data.key, (data.payload, round));
        ctx.indicate(Indication::Deliver(data.clone()));
        let except_sender = |neighbours: &Set<ProcessId>| -> Vec<ProcessId> {
            neighbours.iter().copied().filter(|neighbour| Some(*neighbour) != from).collect()
        };
        ctx.send_all(except_sender(&self.eager), &Message::Gossip { data: data.clone(), round: round + 1 });
        if !ctx.options().no_announcements {
            ctx.send_all(except_sender(&self.lazy), &Message::IHave { key: data.key, round: round + 1 });
        }
    }

    /// Takes a lazy link into the tree in place of the one over which the message came, if that path is much shorter.
    fn shorten_path(&mut self, from: ProcessId, round: u32, announced: &[(ProcessId, u32)], ctx: &mut Ctx<'_>) {
        let threshold = ctx.options().threshold;
        let shorter =
            announced.iter().find(|(_, announced_round)| threshold > 0 && round >= announced_round + threshold);
        if let Some(&(neighbour, _)) = shorter {
            ctx.step(label::SHORTEN);
            self.make_eager(neighbour);
            ctx.send(neighbour, Message::Graft { key: None });
            self.make_lazy(from);
            ctx.send(from, Message::Prune);
        }
    }

    fn upon_announcement(&mut self, from: ProcessId, key: BroadcastId, round: u32, ctx: &mut Ctx<'_>) {
        if self.received.contains_key(&key) {
            return ctx.ignore(reason::DUPLICATE_MESSAGE);
        }
        ctx.step(label::HEAR_OF);
        let is_first = !self.missing.contains_key(&key);
        self.missing.get_or_insert_with(key, Vec::new).push((from, round));
        if is_first {
            ctx.set_timer(Timer(key), ctx.options().patience);
        }
    }

    /// Sends GRAFT to the first announcer of a missing message, and waits half of `patience` before it asks the next.
    fn upon_missing(&mut self, key: BroadcastId, ctx: &mut Ctx<'_>) {
        let announcers = self.missing.get_mut(&key).filter(|announcers| !announcers.is_empty());
        let Some(announcers) = announcers else {
            self.missing.remove(&key);
            return ctx.ignore(reason::NONE_LEFT_TO_ASK);
        };
        ctx.step(label::GRAFT);
        let (neighbour, _) = announcers.remove(0);
        self.make_eager(neighbour);
        ctx.send(neighbour, Message::Graft { key: Some(key) });
        if !ctx.options().ask_once {
            ctx.set_timer(Timer(key), ctx.options().patience / 2);
        }
    }
}

fn graph(settings: &PlanSettings<'_>) -> Rc<Vec<Vec<ProcessId>>> {
    Rc::new(settings.graph())
}
