//! Maekawa's mutual exclusion: ask only the members of the own quorum, and enter when all of them are locked.
//!
//! Any two quorums have a member in common, and a member is locked for one request at a time, so two can never be
//! inside. But members can be locked for different requests that wait for each other. So requests carry Lamport
//! timestamps: a member that is locked for a later request inquires whether it can have the lock back. Whoever has
//! failed to lock some other member yields.
//!
//! A process is a member of its own quorum. It hears itself at once, without a message.

mod appearance;
mod card;
mod label;
mod picture;
mod properties;
mod quorums;
mod reason;
mod words;
pub use quorums::quorum_of;

use super::mutex_client::{Request, State, Timer, stamps_value};
use crate::model::Unhashed;
use crate::sim::prelude::*;

/// State of a process, with the variables of the card's pseudocode: first those of its own request, then those of a
/// member.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct Maekawa {
    state: State,
    clock: u64,
    /// The own request, while it is wanted or held.
    stamp: Option<LamportTimestamp>,
    /// Processes that this one asks, itself included.
    quorum: Set<ProcessId>,
    /// Members that are locked for the own request.
    locked: Set<ProcessId>,
    /// Members that are locked for another request, as far as is known.
    failed: Set<ProcessId>,
    /// Members that want their lock back.
    inquired: Set<ProcessId>,
    /// The request for which this process is locked as a member.
    lock: Option<LamportTimestamp>,
    /// The requests that wait for that lock, the earliest first.
    #[variable(with = stamps_value)]
    queue: Set<LamportTimestamp>,
    /// Whether this process has inquired after the lock, and not got it back.
    inquiring: bool,
    /// For the picture: when it last left the critical section.
    #[variable(skip)]
    left_at: Unhashed<Option<Time>>,
}

/// Messages, each with the stamp of the request that it is about.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(name = "r")] LamportTimestamp),
    #[message("LOCKED", "LOCK", Answer)]
    Locked(#[field(name = "r")] LamportTimestamp),
    #[message("FAILED", "FAIL", Answer)]
    Failed(#[field(name = "r")] LamportTimestamp),
    #[message("INQUIRE", "INQ", Control)]
    Inquire(#[field(name = "r")] LamportTimestamp),
    #[message("YIELD", "YLD", Control)]
    Yield(#[field(name = "r")] LamportTimestamp),
    #[message("RELEASE", "REL", Control)]
    Release(#[field(name = "r")] LamportTimestamp),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("enter", Enter, "enters the critical section", ends)]
    Enter,
    #[indication("leave", Leave, "leaves the critical section", does = Release)]
    Leave,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// How long the critical section lasts, in microseconds.
    #[option(ms)]
    section: u64,
    /// Whether 13 processes use grid quorums instead of the paper's, as documents before version 3 require.
    #[option(with = thirteen_in_grid)]
    thirteen_in_grid: bool,
    /// Variant: a member says LOCKED to every request at once.
    lock_for_all: bool,
    /// Variant: a member waits until its lock is released.
    no_inquire: bool,
    /// Variant: a request that is displaced from the head of the queue gets no FAILED, as in the paper of 1985.
    no_second_failed: bool,
}

fn thirteen_in_grid(settings: &PlanSettings<'_>) -> bool {
    settings.processes() == 13 && settings.rules_version() < 3
}

impl Algorithm for Maekawa {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // The algorithm assumes that nobody crashes: a process that recovers starts anew.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        clients_see: Some(ClientObject { spec: SequentialSpec::Mutex, initial: None }),
        ..Hints::DEFAULT
    };
    const CORRECTIONS: &'static [(u8, &'static str)] = &[(
        2,
        "thirteen processes have quorums of four, as in the paper, rather than the quorums of seven that a grid \
           would give",
    )];

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let build_quorum = if ctx.options().thirteen_in_grid { quorums::grid_quorum } else { quorum_of };
        Maekawa {
            state: State::Released,
            clock: 0,
            stamp: None,
            quorum: build_quorum(ctx.me(), ctx.count()),
            locked: Set::new(),
            failed: Set::new(),
            inquired: Set::new(),
            lock: None,
            queue: Set::new(),
            inquiring: false,
            left_at: Unhashed(None),
        }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Request(request) => self.upon_request(request, ctx),
            Message::Yield(request) => self.upon_yield(request, ctx),
            Message::Release(request) => self.upon_release(request, ctx),
            // The others are about the own request, if it still waits.
            Message::Locked(request) | Message::Failed(request) | Message::Inquire(request)
                if self.state != State::Wanted || self.stamp != Some(request) =>
            {
                ctx.ignore(reason::REQUEST_NOT_WAITING);
            }
            Message::Locked(_) => self.upon_locked(from, ctx),
            Message::Failed(_) => self.upon_failed(from, ctx),
            Message::Inquire(_) => self.upon_inquire(from, ctx),
        }
    }

    fn on_timer(&mut self, Timer::SectionDue: Timer, ctx: &mut Context<'_, Self>) {
        self.upon_done(ctx);
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match request {
            Request::Enter => self.upon_want(ctx),
            Request::Leave => self.upon_done(ctx),
        }
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        request.refusal_in(self.state)
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let is_idle = settings.processes() == 3 && id == "no-second-failed";
        is_idle.then_some(
            "with three processes, each member gets requests from only two of them, so a waiting request is never \
             displaced",
        )
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

/// The requester's part.
impl Maekawa {
    fn upon_want(&mut self, ctx: &mut Context<'_, Self>) {
        if self.state != State::Released {
            return ctx.ignore(reason::ALREADY_ASKED);
        }
        ctx.step(label::WANT);
        self.state = State::Wanted;
        self.clock += 1;
        let stamp = LamportTimestamp { clock: self.clock, process: ctx.me() };
        self.stamp = Some(stamp);
        self.send_to_quorum(&Message::Request(stamp), ctx);
    }

    fn upon_locked(&mut self, member: ProcessId, ctx: &mut Context<'_, Self>) {
        ctx.step(label::LOCKED);
        self.locked.insert(member);
        self.failed.remove(&member);
        if self.locked == self.quorum {
            ctx.step(label::ENTER);
            self.state = State::Held;
            ctx.indicate(Indication::Enter);
            ctx.set_timer(Timer::SectionDue, ctx.options().section);
        }
    }

    fn upon_failed(&mut self, member: ProcessId, ctx: &mut Context<'_, Self>) {
        ctx.step(label::FAILED);
        self.failed.insert(member);
        self.try_yield(ctx);
    }

    fn upon_inquire(&mut self, member: ProcessId, ctx: &mut Context<'_, Self>) {
        ctx.step(label::INQUIRED);
        self.inquired.insert(member);
        self.try_yield(ctx);
    }

    /// Yields the locks that were inquired after, once some member has answered FAILED. Until then the request may
    /// still succeed.
    fn try_yield(&mut self, ctx: &mut Context<'_, Self>) {
        let Some(stamp) = self.stamp.filter(|_| !self.failed.is_empty() && !self.inquired.is_empty()) else { return };
        ctx.step(label::YIELD);
        let inquired = std::mem::take(&mut self.inquired);
        self.locked.retain(|member| !inquired.contains(member));
        self.failed.extend(inquired.iter().copied());
        for member in inquired {
            self.send(member, Message::Yield(stamp), ctx);
        }
    }

    fn upon_done(&mut self, ctx: &mut Context<'_, Self>) {
        let (State::Held, Some(stamp)) = (self.state, self.stamp) else { return ctx.ignore(reason::NOT_INSIDE) };
        ctx.step(label::LEAVE);
        self.state = State::Released;
        ctx.cancel_timer(Timer::SectionDue);
        ctx.indicate(Indication::Leave);
        self.stamp = None;
        self.left_at.0 = Some(ctx.now_unchecked());
        self.locked.clear();
        self.inquired.clear();
        self.send_to_quorum(&Message::Release(stamp), ctx);
    }

    fn send_to_quorum(&mut self, message: &Message, ctx: &mut Context<'_, Self>) {
        for member in self.quorum.clone() {
            self.send(member, message.clone(), ctx);
        }
    }

    fn send(&mut self, to: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        if to == ctx.me() {
            self.on_message(to, message, ctx);
        } else {
            ctx.send(to, message);
        }
    }
}

/// A member of quorums.
impl Maekawa {
    fn upon_request(&mut self, request: LamportTimestamp, ctx: &mut Context<'_, Self>) {
        self.clock = self.clock.max(request.clock);
        let Some(locked_for) = self.lock.filter(|_| !ctx.options().lock_for_all) else {
            return self.lock_for(request, ctx);
        };
        let queue_head = self.queue.first().copied();
        self.queue.insert(request);
        if request > locked_for || queue_head.is_some_and(|queue_head| request > queue_head) {
            ctx.step(label::FAIL);
            return self.send(request.process, Message::Failed(request), ctx);
        }
        if let Some(displaced) =
            queue_head.filter(|queue_head| *queue_head < locked_for && !ctx.options().no_second_failed)
        {
            ctx.step(label::DISPLACE);
            self.send(displaced.process, Message::Failed(displaced), ctx);
        }
        if !self.inquiring && !ctx.options().no_inquire {
            ctx.step(label::INQUIRE);
            self.inquiring = true;
            self.send(locked_for.process, Message::Inquire(locked_for), ctx);
        }
    }

    fn lock_for(&mut self, request: LamportTimestamp, ctx: &mut Context<'_, Self>) {
        ctx.step(label::LOCK);
        self.lock = Some(request);
        self.send(request.process, Message::Locked(request), ctx);
    }

    fn upon_yield(&mut self, request: LamportTimestamp, ctx: &mut Context<'_, Self>) {
        if self.lock != Some(request) {
            return ctx.ignore(reason::NOT_LOCKED_FOR_REQUEST);
        }
        ctx.step(label::YIELDED);
        self.queue.insert(request);
        self.lock_for_next(ctx);
    }

    fn upon_release(&mut self, request: LamportTimestamp, ctx: &mut Context<'_, Self>) {
        if self.lock != Some(request) {
            return ctx.ignore(reason::NOT_LOCKED_FOR_REQUEST);
        }
        ctx.step(label::RELEASE);
        self.lock_for_next(ctx);
    }

    fn lock_for_next(&mut self, ctx: &mut Context<'_, Self>) {
        self.inquiring = false;
        self.lock = None;
        if let Some(next) = self.queue.first().copied() {
            self.queue.remove(&next);
            self.lock_for(next, ctx);
        }
    }
}
