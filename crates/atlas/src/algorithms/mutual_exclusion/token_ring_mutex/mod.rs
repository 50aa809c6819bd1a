//! Mutual exclusion by a token that goes round a ring: enter when it comes by.
//!
//! Each process sends the token to the next one, and the last to the first. Whoever wants to enter waits for the token,
//! keeps it while inside, and passes it on after that. Nobody asks anybody. Processes enter in the order of the ring,
//! not in the order in which they began to wait; each of the others goes first at most once.
//!
//! The token never rests, so an idle system sends messages too.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;

use crate::model::Unhashed;

use super::mutex_client::{Request, State};
use crate::sim::prelude::*;

/// State of a process, with the variables of the card's pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct TokenRingMutex {
    state: State,
    /// Whether the token is here.
    token: bool,
    /// For the picture: when it last wanted to enter, and when it then did.
    #[variable(skip)]
    wait: Unhashed<Option<(Time, Option<Time>)>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("TOKEN", "TOK", Special)]
    Token,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("critical section")]
    SectionDue,
    /// The token is overdue and taken for lost. Only with the variant `second-token`.
    #[timer("token")]
    TokenDue,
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
    /// With the variant second-token: how long A waits for the token before it makes a new one, in microseconds.
    #[option(ms)]
    patience: u64,
    /// Variant: whoever enters passes the token on at once.
    pass_while_inside: bool,
    /// Variant: whoever does not want to enter keeps the token until it does.
    keep_while_idle: bool,
    /// Variant: if the token stays away for longer than A's patience, A takes it for lost and makes a new one.
    second_token: bool,
}

/// First holder of the token.
const FIRST_HOLDER: ProcessId = ProcessId(0);

impl Algorithm for TokenRingMutex {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // The algorithm assumes that nobody crashes, so nothing is kept.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        clients_see: Some(ClientObject { spec: SequentialSpec::Mutex, initial: None }),
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let mut process = TokenRingMutex { state: State::Released, token: false, wait: Unhashed(None) };
        if ctx.me() == FIRST_HOLDER {
            process.upon_token(ctx);
        }
        process
    }

    /// Restarts the process without a token. Recovery is outside the assumptions.
    fn on_recover((): (), _: &mut Context<'_, Self>) -> Self {
        TokenRingMutex { state: State::Released, token: false, wait: Unhashed(None) }
    }

    fn on_message(&mut self, _: ProcessId, Message::Token: Message, ctx: &mut Context<'_, Self>) {
        self.upon_token(ctx);
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::SectionDue => self.upon_done(ctx),
            Timer::TokenDue => self.upon_token(ctx), // It makes one.
        }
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

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl TokenRingMutex {
    fn upon_want(&mut self, ctx: &mut Context<'_, Self>) {
        if self.state != State::Released {
            return ctx.ignore(reason::ALREADY_ASKED);
        }
        ctx.step(label::WANT);
        self.state = State::Wanted;
        self.wait.0 = Some((ctx.now_unchecked(), None));
        if self.token {
            self.enter(ctx); // Only with the variant `keep-while-idle`.
        }
    }

    fn upon_token(&mut self, ctx: &mut Context<'_, Self>) {
        if self.token {
            return ctx.ignore(reason::HAS_TOKEN);
        }
        self.token = true;
        if ctx.options().second_token {
            ctx.cancel_timer(Timer::TokenDue);
        }
        if self.state == State::Wanted {
            self.enter(ctx);
        } else if !ctx.options().keep_while_idle {
            ctx.step(label::PASS);
            self.pass_token(ctx);
        }
    }

    fn enter(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ENTER);
        self.state = State::Held;
        self.wait.0 = self.wait.0.map(|(since, _)| (since, Some(ctx.now_unchecked())));
        ctx.indicate(Indication::Enter);
        ctx.set_timer(Timer::SectionDue, ctx.options().section);
        if ctx.options().pass_while_inside {
            self.pass_token(ctx);
        }
    }

    fn upon_done(&mut self, ctx: &mut Context<'_, Self>) {
        if self.state != State::Held {
            return ctx.ignore(reason::NOT_INSIDE);
        }
        ctx.step(label::LEAVE);
        self.state = State::Released;
        ctx.cancel_timer(Timer::SectionDue);
        ctx.indicate(Indication::Leave);
        if self.token {
            self.pass_token(ctx);
        }
    }

    fn pass_token(&mut self, ctx: &mut Context<'_, Self>) {
        self.token = false;
        let next = ProcessId((ctx.me().0 + 1) % ctx.count());
        ctx.send(next, Message::Token);
        if ctx.options().second_token && ctx.me() == FIRST_HOLDER {
            ctx.set_timer(Timer::TokenDue, ctx.options().patience);
        }
    }
}
