//! Suzuki and Kasami's mutual exclusion: ask everybody for the one token, and enter when it comes.
//!
//! Requests are numbered, process by process. Everybody keeps the greatest number that it has heard from each (RN); the
//! token carries the number of each one's last request that was served (LN), and a queue. A request waits exactly if
//! its number is one more than what was served, so one that arrives late, after it was served, is told apart from a new
//! one.
//!
//! Links need not keep order: of several requests the greatest number counts.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;
pub use properties::Ghost;

use super::mutex_client::{Request, State, Timer};
use crate::model::Unhashed;
use crate::sim::prelude::*;

/// State of a process, with the variables of the card's pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SuzukiKasami {
    state: State,
    /// RN: the greatest number of a request heard from each process.
    request_numbers: PerProcess,
    token: Option<Token>,
    /// What its entries have cost, which only the picture reads.
    entries: Unhashed<Entries>,
}

/// The entries of one process into the critical section.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Entries {
    count: usize,
    /// One bit for each of the latest entries, with the newest lowest. It's set if the process already had the token.
    free: u64,
}

impl Entries {
    fn add(&mut self, is_free: bool) {
        self.count += 1;
        self.free = self.free << 1 | u64::from(is_free);
    }
}

/// The one token, whose holder may enter.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Token {
    /// LN: the number of each process's last request that was served.
    last_served: PerProcess,
    /// Q: the processes that get the token next, in order.
    queue: Vec<ProcessId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("REQUEST", "REQ", Ask)]
    Request(#[field(name = "n")] u32),
    #[message("TOKEN", "TOK", Special)]
    Token(#[field(each = Token::fields)] Token),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("ask", Note, "asks to enter the critical section")]
    Ask,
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
    /// Variant: whoever sends the token sends a copy of it, and keeps its own.
    keep_token: bool,
    /// Variant: an idle holder sends the token even for a request that has been served.
    no_outdated_check: bool,
    /// Variant: a process that leaves does not record its request as served in LN.
    not_noted: bool,
    /// Variant: RN takes the number that arrived last instead of the greatest.
    latest_arrived: bool,
}

/// First holder of the token.
const FIRST_HOLDER: ProcessId = ProcessId(0);

impl Algorithm for SuzukiKasami {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // The algorithm assumes that nobody crashes, so nothing is kept.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        clients_see: Some(ClientObject { spec: SequentialSpec::Mutex, initial: None }),
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let zeros = PerProcess::zero(ctx.count());
        let token = (ctx.me() == FIRST_HOLDER).then(|| Token { last_served: zeros.clone(), queue: Vec::new() });
        SuzukiKasami { state: State::Released, request_numbers: zeros, token, entries: Unhashed::default() }
    }

    /// Restarts the process without a token. Recovery is outside the assumptions.
    fn on_recover((): (), ctx: &mut Context<'_, Self>) -> Self {
        SuzukiKasami { token: None, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Request(number) => self.upon_request(from, number, ctx),
            Message::Token(token) => self.upon_token(token, ctx),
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
        let is_idle = settings.processes() == 2 && ["no-outdated-check", "latest-arrived"].contains(&id);
        is_idle.then_some(
            "with two processes, the receiver of a request always has the token, so requests are never \
                        outdated",
        )
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }

    /// Only processes that never ask to enter, and do not start with the token, are interchangeable: waiting ones are
    /// queued by identifier.
    fn is_interchangeable(_: &Options, process: ProcessId, gets_requests: bool) -> bool {
        process != FIRST_HOLDER && !gets_requests
    }
}

impl SuzukiKasami {
    fn upon_want(&mut self, ctx: &mut Context<'_, Self>) {
        if self.state != State::Released {
            return ctx.ignore(reason::ALREADY_ASKED);
        }
        ctx.indicate(Indication::Ask);
        if self.token.is_some() {
            ctx.step(label::RE_ENTER);
            self.entries.0.add(true);
            return self.enter(ctx);
        }
        ctx.step(label::WANT);
        self.state = State::Wanted;
        let number = &mut self.request_numbers[ctx.me().index()];
        *number += 1;
        ctx.send_all(ctx.others(), &Message::Request(*number));
    }

    fn upon_request(&mut self, from: ProcessId, number: u32, ctx: &mut Context<'_, Self>) {
        ctx.step(label::REQUEST);
        let known = &mut self.request_numbers[from.index()];
        *known = if ctx.options().latest_arrived { number } else { number.max(*known) };
        let is_idle_holder = self.state == State::Released && self.token.is_some();
        if is_idle_holder && (self.has_unserved_request(from) || ctx.options().no_outdated_check) {
            ctx.step(label::PASS);
            self.send_token(from, ctx);
        }
    }

    /// Whether the latest known request of this process is not served yet. Only the token can tell.
    fn has_unserved_request(&self, process: ProcessId) -> bool {
        let index = process.index();
        self.token.as_ref().is_some_and(|token| self.request_numbers[index] == token.last_served[index] + 1)
    }

    fn send_token(&mut self, to: ProcessId, ctx: &mut Context<'_, Self>) {
        let token = if ctx.options().keep_token { self.token.clone() } else { self.token.take() };
        if let Some(token) = token {
            ctx.send(to, Message::Token(token));
        }
    }

    fn upon_token(&mut self, token: Token, ctx: &mut Context<'_, Self>) {
        if self.token.is_some() {
            return ctx.ignore(reason::HAS_TOKEN);
        }
        ctx.step(label::TOKEN);
        self.token = Some(token);
        // A token that nobody asked for has no cost to show.
        if self.state != State::Released {
            self.entries.0.add(false);
        }
        self.enter(ctx);
    }

    fn enter(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ENTER);
        self.state = State::Held;
        ctx.indicate(Indication::Enter);
        ctx.set_timer(Timer::SectionDue, ctx.options().section);
    }

    fn upon_done(&mut self, ctx: &mut Context<'_, Self>) {
        if self.state != State::Held {
            return ctx.ignore(reason::NOT_INSIDE);
        }
        ctx.step(label::LEAVE);
        self.state = State::Released;
        ctx.cancel_timer(Timer::SectionDue);
        ctx.indicate(Indication::Leave);
        let waiting: Vec<ProcessId> = ctx.others().filter(|&process| self.has_unserved_request(process)).collect();
        let Some(token) = &mut self.token else { return };
        token.queue.retain(|&process| process != ctx.me()); // It is there only if the token was doubled.
        if !ctx.options().not_noted {
            token.last_served[ctx.me().index()] = self.request_numbers[ctx.me().index()];
        }
        let newly_waiting = waiting.into_iter().filter(|process| !token.queue.contains(process));
        let newly_waiting: Vec<ProcessId> = newly_waiting.collect();
        if !newly_waiting.is_empty() {
            ctx.step(label::ENQUEUE);
            token.queue.extend(newly_waiting);
        }
        if !token.queue.is_empty() {
            ctx.step(label::HAND_ON);
            let next = token.queue.remove(0);
            self.send_token(next, ctx);
        }
    }
}

impl Token {
    fn fields(&self) -> [(&'static str, Value); 2] {
        [("LN", self.last_served.to_value()), ("Q", self.queue.to_value())]
    }
}
