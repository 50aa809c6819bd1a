//! The bully algorithm: ask all processes above you, and lead if none of them answers.
//!
//! Every process knows the identifiers of all others; a later letter is a higher identifier. Whoever notices that the
//! leader is down asks the processes above itself. One that answers takes the election over, so each of them asks in
//! its turn, until the highest process that is up hears nothing. It leads, and tells everybody below.
//!
//! Silence is the only sign of a crash, so all rests on the timeout: within it the slowest answer must arrive.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;

use crate::sim::prelude::*;

/// State of a process, with the variables of the card's pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct Bully {
    #[variable(skip)]
    id: ProcessId,
    #[variable(with = State::label)]
    state: State,
    /// ⊥ while an election is going on.
    leader: Option<ProcessId>,
    /// Whether the process has recovered from a crash. Only the properties read it.
    #[variable(skip)]
    has_recovered: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub enum State {
    Normal,
    /// Has asked the higher processes, and waits for an answer.
    Candidate,
    /// A higher process has answered: waits until somebody leads.
    Waiting,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("ELECTION", "ELEC", Ask)]
    Election,
    #[message("ALIVE", "OK", Answer)]
    Alive,
    #[message("COORDINATOR", "LEAD", Payload)]
    Coordinator,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    /// T: an answer to ELECTION is due.
    #[timer("answer")]
    AnswerDue,
    /// T′: whoever has answered should lead by now.
    #[timer("coordinator")]
    CoordinatorDue,
}

/// Request of the layer above.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    /// The leader does not answer any more.
    #[request("start an election")]
    Start,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("leader", Elected, "leads")]
    Leads,
    #[indication("follower", Learn, "learns that {_0} leads")]
    Follows(ProcessId),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    answer_timeout: u64,
    #[option(ms)]
    coordinator_timeout: u64,
    /// Variant: a candidate asks the higher processes, and leads without waiting for their answers.
    no_wait: bool,
    /// Variant: a higher process answers ELECTION without starting an election itself.
    no_takeover: bool,
    /// Variant: whoever has an answer waits for the new leader, however long it takes.
    no_second_try: bool,
    /// Variant: a process that recovers waits until it hears of a leader.
    no_recovery_election: bool,
}

impl Algorithm for Bully {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Whoever recovers learns the leader from an election.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::QuietRestarts];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        Bully { id: ctx.me(), state: State::Normal, leader: ctx.all().next_back(), has_recovered: false }
    }

    fn on_recover((): (), ctx: &mut Context<'_, Self>) -> Self {
        let mut process = Bully { id: ctx.me(), state: State::Normal, leader: None, has_recovered: true };
        if !ctx.options().no_recovery_election {
            ctx.step(label::RECOVER);
            process.start_election(ctx);
        }
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Election => self.upon_election(from, ctx),
            Message::Alive => self.upon_alive(ctx),
            Message::Coordinator => self.upon_coordinator(from, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::AnswerDue => self.win(ctx),
            Timer::CoordinatorDue => self.upon_coordinator_due(ctx),
        }
    }

    fn on_request(&mut self, Request::Start: Request, ctx: &mut Context<'_, Self>) {
        self.upon_silent_leader(ctx);
    }

    fn refusal(&self, Request::Start: &Request) -> Option<&'static str> {
        match self.state {
            State::Normal if self.is_leader() => Some(reason::IS_LEADER),
            State::Normal => None,
            State::Candidate | State::Waiting => Some(reason::ALREADY_IN_ELECTION),
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let (answer_timeout, coordinator_timeout) =
            (settings.micros("answer-timeout"), settings.micros("coordinator-timeout"));
        let round_trip = 2 * settings.longest_delay()?;
        (answer_timeout <= round_trip || coordinator_timeout <= answer_timeout + round_trip)
            .then_some("assumes that T is longer than a round trip, and that T′ is longer than T plus a round trip")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl Bully {
    fn upon_silent_leader(&mut self, ctx: &mut Context<'_, Self>) {
        if let Some(reason) = self.refusal(&Request::Start) {
            return ctx.ignore(reason);
        }
        ctx.step(label::NOTICE);
        self.start_election(ctx);
    }

    fn start_election(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::START);
        self.state = State::Candidate;
        self.leader = None;
        let higher = ctx.others().filter(|&process| process > self.id);
        ctx.send_all(higher, &Message::Election);
        if ctx.others().all(|process| process < self.id) || ctx.options().no_wait {
            self.win(ctx);
        } else {
            ctx.set_timer(Timer::AnswerDue, ctx.options().answer_timeout);
        }
    }

    fn win(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::WIN);
        self.state = State::Normal;
        self.leader = Some(ctx.me());
        ctx.indicate(Indication::Leads);
        let lower = ctx.others().filter(|&process| process < self.id);
        ctx.send_all(lower, &Message::Coordinator);
    }

    fn upon_election(&mut self, from: ProcessId, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ANSWER);
        ctx.send(from, Message::Alive);
        if self.state == State::Normal && !ctx.options().no_takeover {
            ctx.step(label::TAKE_OVER);
            self.start_election(ctx);
        }
    }

    fn upon_alive(&mut self, ctx: &mut Context<'_, Self>) {
        match self.state {
            State::Normal => return ctx.ignore(reason::ELECTION_OVER),
            State::Waiting => return ctx.ignore(reason::OTHER_ANSWERED_FIRST),
            State::Candidate => {}
        }
        ctx.step(label::ALIVE);
        self.state = State::Waiting;
        ctx.cancel_timer(Timer::AnswerDue);
        if !ctx.options().no_second_try {
            ctx.set_timer(Timer::CoordinatorDue, ctx.options().coordinator_timeout);
        }
    }

    fn upon_coordinator_due(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::AGAIN);
        self.start_election(ctx);
    }

    fn upon_coordinator(&mut self, from: ProcessId, ctx: &mut Context<'_, Self>) {
        ctx.step(label::FOLLOW);
        self.state = State::Normal;
        self.leader = Some(from);
        ctx.cancel_timer(Timer::AnswerDue);
        ctx.cancel_timer(Timer::CoordinatorDue);
        ctx.indicate(Indication::Follows(from));
    }

    fn is_leader(&self) -> bool {
        self.leader == Some(self.id)
    }
}
