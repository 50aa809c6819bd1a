//! Chord: nodes on a ring find the owner of a key in few steps, although each knows only a few others.
//!
//! Nodes and keys have places on the same ring, and a key belongs to the first node at its place or after it. Each node
//! knows its next few successors, and fingers: the owners of the places 1, 2, 4, 8 … further on. To find a key, it asks
//! the closest preceding node that it knows; each step at least halves the remaining distance.
//!
//! Nodes come and go. So each periodically asks its successor for its predecessor, and takes that node as its successor
//! if it is nearer. These are the rules as corrected by P. Zave: with those of the first paper, the ring can fall apart
//! for good.

mod appearance;
mod card;
mod label;
mod messages;
mod picture;
mod properties;
mod reason;
mod ring;
mod words;
pub use messages::{Indication, Message, Purpose, Request, Timer};
pub use properties::Ghost;
pub use ring::Ring;

use crate::sim::prelude::*;

/// State of a node, with the variables of the card's pseudocode.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Chord {
    is_member: bool,
    /// The next nodes on the ring, the nearest first.
    successors: Vec<ProcessId>,
    predecessor: Option<ProcessId>,
    /// Finger i is the owner of the place 2^i further on.
    fingers: Vec<Option<ProcessId>>,
    /// The finger that is looked up next, and whether the one before it has been found.
    next_finger: u32,
    last_finger_found: bool,
    /// Node that was asked for its neighbours.
    asked_node: Option<ProcessId>,
    lookup_key: Option<u32>,
    /// Node that the last attempt went to, and node that the next one avoids.
    last_first_hop: Option<ProcessId>,
    avoided_hop: Option<ProcessId>,
    /// Number of lookups begun, and the result of the last one.
    lookup_count: u32,
    last_result: Option<(u32, ProcessId)>,
    /// Number of attempts to join.
    join_attempts: u32,
    /// A copy of the option for the narration, which can't read the options.
    ring: Unhashed<Option<Ring>>,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(with = Ring::of)]
    ring: Ring,
    /// Number of processes, from the first on, that are on the ring from the start.
    members: u16,
    /// r: how many successors a node knows.
    successors: u32,
    #[option(ms)]
    period: u64,
    #[option(ms)]
    timeout: u64,
    /// Variant: the rules of the 2001 paper. A node takes over one successor only, and completes its list later.
    #[option(name = "rules-of-2001")]
    old_rules: bool,
    /// Variant: a key at exactly a node's place belongs to the next node.
    key_to_next: bool,
}

type Ctx<'a> = Context<'a, Chord>;

impl Algorithm for Chord {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Whoever crashes joins anew.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints { random_reaches_state: false, ..Hints::DEFAULT };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let Options { ring, members, .. } = *ctx.options();
        let member_count = members.min(ctx.count());
        if ctx.me().0 >= member_count {
            return Self::on_recover((), ctx);
        }
        ctx.set_timer(Timer::StabiliseDue, ctx.options().period);
        ctx.set_timer(Timer::PredecessorSilent, 3 * ctx.options().period);
        let clockwise = ring.clockwise_from(ctx.me(), ProcessId::all(member_count));
        let owner = |place| ring.owner(place, ProcessId::all(member_count));
        Chord {
            is_member: true,
            predecessor: clockwise.last().copied(),
            successors: clockwise.into_iter().take(ctx.options().successors as usize).collect(),
            fingers: ring.finger_starts(ctx.me()).map(owner).collect(),
            last_finger_found: true,
            ..Self::on_recover((), ctx)
        }
    }

    fn on_recover((): (), ctx: &mut Ctx<'_>) -> Self {
        Chord { ring: Unhashed(Some(ctx.options().ring)), ..Chord::default() }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Found { key, owner, successors, purpose } => {
                self.upon_found(from, key, owner, successors, purpose, ctx);
            }
            _ if !self.is_member => ctx.ignore(reason::NOT_ON_RING),
            Message::Find { key, asker, purpose } => self.find(key, asker, purpose, ctx),
            Message::Neighbours => {
                ctx.step(label::TELL);
                let (predecessor, successors) = (self.predecessor, self.successors.clone());
                ctx.send(from, Message::Known { predecessor, successors });
            }
            Message::Known { predecessor, successors } => self.upon_neighbours(from, predecessor, successors, ctx),
            Message::Notify => self.upon_notify(from, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::StabiliseDue => self.stabilise(ctx),
            Timer::AnswerDue => self.upon_silence(ctx),
            Timer::PredecessorSilent => {
                ctx.step(label::FORGET);
                self.predecessor = None;
            }
            Timer::RetryDue => match self.lookup_key {
                Some(key) => {
                    self.avoided_hop = self.last_first_hop.take();
                    self.look_up(key, ctx);
                }
                None => self.join(ctx),
            },
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        match request {
            Request::Join => self.join(ctx),
            Request::LookUp(key) => {
                self.lookup_count += 1;
                let key = key % ctx.options().ring.size();
                ctx.indicate(Indication::Asks(key));
                self.look_up(key, ctx);
            }
        }
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        match (request, self.is_member) {
            (Request::Join, true) => Some(reason::ALREADY_ON_RING),
            (Request::LookUp(_), false) => Some(reason::NOT_ON_RING),
            (Request::LookUp(_), true) => self.lookup_key.is_some().then_some(reason::LOOKUP_IN_PROGRESS),
            (Request::Join, false) => None,
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let members = settings.number("members").min(settings.processes().into());
        if Ring::of(settings).has_collision(settings.processes()) {
            return Some("assumes that every node has a different identifier");
        }
        if settings.longest_delay().is_some_and(|delay| settings.micros("timeout") <= 2 * delay) {
            return Some("assumes that the timeout is longer than a round trip");
        }
        (members <= settings.number("successors"))
            .then_some("assumes that the ring starts with more nodes than a successor list has entries")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }

    fn watch(view: &GlobalState<'_, Self>) -> Option<Ghost> {
        properties::watch(view)
    }
}

/// Finding the owner of a key.
impl Chord {
    fn look_up(&mut self, key: u32, ctx: &mut Ctx<'_>) {
        self.lookup_key = Some(key);
        ctx.set_timer(Timer::RetryDue, 2 * ctx.options().period);
        self.find(key, ctx.me(), Purpose::Lookup(self.lookup_count), ctx);
    }

    fn find(&mut self, key: u32, asker: ProcessId, purpose: Purpose, ctx: &mut Ctx<'_>) {
        let (me, ring) = (ctx.me(), ctx.options().ring);
        let successor = self.successors.first().copied().unwrap_or(me);
        if ring.is_between(me, key, successor) {
            ctx.step(label::ANSWER);
            let successors = if purpose == Purpose::Join { self.successors.clone() } else { Vec::new() };
            let skips_owner =
                ctx.options().key_to_next && matches!(purpose, Purpose::Lookup(_)) && ring.place(successor) == key;
            let successor = self.successors.get(usize::from(skips_owner)).copied().unwrap_or(successor);
            if asker == me {
                return self.upon_found(me, key, successor, successors, purpose, ctx);
            }
            return ctx.send(asker, Message::Found { key, owner: successor, successors, purpose });
        }
        ctx.step(label::FORWARD);
        let known = self.successors.iter().copied().chain(self.fingers.iter().flatten().copied());
        let avoided = self.avoided_hop.filter(|_| asker == me);
        let next = known.filter(|node| *node != me && Some(*node) != avoided && ring.is_before(me, *node, key));
        let next = next.max_by_key(|node| ring.distance(me, *node)).unwrap_or(successor);
        if asker == me && matches!(purpose, Purpose::Lookup(_)) {
            self.last_first_hop = Some(next);
        }
        ctx.send(next, Message::Find { key, asker, purpose });
    }

    fn upon_found(
        &mut self,
        from: ProcessId,
        key: u32,
        owner: ProcessId,
        successors: Vec<ProcessId>,
        purpose: Purpose,
        ctx: &mut Ctx<'_>,
    ) {
        match purpose {
            Purpose::Lookup(number) if self.lookup_key.is_some() && number == self.lookup_count => {
                ctx.step(label::FOUND);
                ctx.cancel_timer(Timer::RetryDue);
                (self.lookup_key, self.last_result) = (None, Some((key, owner)));
                (self.last_first_hop, self.avoided_hop) = (None, None);
                ctx.indicate(Indication::Found { key, owner });
            }
            Purpose::Finger(finger) if self.is_member => {
                ctx.step(label::FINGER);
                self.last_finger_found = true;
                if let Some(known) = self.fingers.get_mut(usize::from(finger)) {
                    *known = Some(owner);
                }
            }
            Purpose::Join if !self.is_member => self.enter_ring(from, owner, successors, ctx),
            _ => ctx.ignore(reason::NOT_AWAITED),
        }
    }
}

/// Joining, and keeping the ring in order.
impl Chord {
    fn join(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::JOIN);
        let contact = ctx.others().nth(self.join_attempts as usize % usize::from(ctx.count() - 1));
        self.join_attempts += 1;
        ctx.set_timer(Timer::RetryDue, 2 * ctx.options().period);
        let key = ctx.options().ring.place(ctx.me());
        if let Some(contact) = contact {
            ctx.send(contact, Message::Find { key, asker: ctx.me(), purpose: Purpose::Join });
        }
    }

    /// Enters the ring after `from`, the node that has answered the join.
    fn enter_ring(&mut self, from: ProcessId, owner: ProcessId, successors: Vec<ProcessId>, ctx: &mut Ctx<'_>) {
        ctx.step(label::ENTER);
        ctx.cancel_timer(Timer::RetryDue);
        self.is_member = true;
        self.fingers = vec![None; ctx.options().ring.bits() as usize];
        if ctx.options().old_rules {
            // A node that rejoins before its crash was noticed may be told that it is its own successor.
            self.successors = vec![if owner == ctx.me() { from } else { owner }];
        } else {
            self.predecessor = Some(from);
            ctx.set_timer(Timer::PredecessorSilent, 3 * ctx.options().period);
            self.set_successors(owner, &successors, ctx);
        }
        ctx.indicate(Indication::Joined);
        self.stabilise(ctx);
    }

    /// Sets the successor list to `first`, followed by its successors `rest`.
    fn set_successors(&mut self, first: ProcessId, rest: &[ProcessId], ctx: &Ctx<'_>) {
        let mut list: Vec<ProcessId> = vec![first];
        list.extend(rest.iter().copied().filter(|node| *node != first));
        list.retain(|node| *node != ctx.me());
        list.truncate(ctx.options().successors as usize);
        self.successors = list;
    }

    fn stabilise(&mut self, ctx: &mut Ctx<'_>) {
        ctx.set_timer(Timer::StabiliseDue, ctx.options().period);
        self.refresh_finger(ctx);
        // A pending query must first be answered, or time out.
        if self.asked_node.is_none() {
            self.ask_successor(ctx);
        }
    }

    fn ask_successor(&mut self, ctx: &mut Ctx<'_>) {
        let Some(&successor) = self.successors.first() else { return ctx.ignore(reason::ALONE) };
        ctx.step(label::STABILISE);
        self.ask_neighbours(successor, ctx);
    }

    fn ask_neighbours(&mut self, node: ProcessId, ctx: &mut Ctx<'_>) {
        self.asked_node = Some(node);
        ctx.send(node, Message::Neighbours);
        ctx.set_timer(Timer::AnswerDue, ctx.options().timeout);
    }

    fn upon_neighbours(
        &mut self,
        from: ProcessId,
        predecessor: Option<ProcessId>,
        successors: Vec<ProcessId>,
        ctx: &mut Ctx<'_>,
    ) {
        if self.asked_node != Some(from) {
            return ctx.ignore(reason::NOT_REQUESTED);
        }
        ctx.step(label::ADOPT);
        self.set_successors(from, &successors, ctx);
        let ring = ctx.options().ring;
        let nearer = predecessor.filter(|node| *node != ctx.me() && ring.is_before(ctx.me(), *node, ring.place(from)));
        match nearer {
            Some(node) if ctx.options().old_rules => {
                self.successors[0] = node;
                self.notify(ctx);
            }
            Some(node) => {
                ctx.step(label::NEARER);
                self.ask_neighbours(node, ctx);
            }
            None => self.notify(ctx),
        }
    }

    fn notify(&mut self, ctx: &mut Ctx<'_>) {
        self.asked_node = None;
        ctx.cancel_timer(Timer::AnswerDue);
        if let Some(&successor) = self.successors.first() {
            ctx.step(label::NOTIFY);
            ctx.send(successor, Message::Notify);
        }
    }

    /// A node that does not answer counts as crashed.
    fn upon_silence(&mut self, ctx: &mut Ctx<'_>) {
        let Some(silent) = self.asked_node.take() else { return ctx.ignore(reason::NO_ANSWER_AWAITED) };
        if self.successors.first() != Some(&silent) {
            return self.notify(ctx);
        }
        ctx.step(label::DROP);
        self.successors.remove(0);
        self.fingers.iter_mut().filter(|finger| **finger == Some(silent)).for_each(|finger| *finger = None);
        self.ask_successor(ctx);
    }

    fn upon_notify(&mut self, from: ProcessId, ctx: &mut Ctx<'_>) {
        let ring = ctx.options().ring;
        let is_nearer = |known: ProcessId| ring.is_before(known, from, ring.place(ctx.me()));
        if self.predecessor.is_some_and(|known| known != from && !is_nearer(known)) {
            return ctx.ignore(reason::KNOWS_NEARER);
        }
        ctx.step(label::NOTIFIED);
        self.predecessor = Some(from);
        ctx.set_timer(Timer::PredecessorSilent, 3 * ctx.options().period);
        if self.successors.is_empty() {
            self.successors.push(from);
        }
    }

    /// Looks up the next finger in turn. Clears the previous one if its lookup got no answer: a node on its path may be
    /// down.
    fn refresh_finger(&mut self, ctx: &mut Ctx<'_>) {
        let bits = ctx.options().ring.bits();
        if !self.last_finger_found {
            let last = (self.next_finger + bits - 1) % bits;
            self.fingers[last as usize] = None;
        }
        let finger = self.next_finger;
        self.next_finger = (finger + 1) % bits;
        self.last_finger_found = false;
        if let Some(start) = ctx.options().ring.finger_starts(ctx.me()).nth(finger as usize) {
            ctx.step(label::REFRESH);
            self.find(start, ctx.me(), Purpose::Finger(finger as u8), ctx);
        }
    }
}
