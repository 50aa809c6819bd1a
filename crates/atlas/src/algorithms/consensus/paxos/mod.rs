//! Paxos for one decision: proposers ask for promises, then for votes, and a majority of votes chooses.
//!
//! A ballot is a number with its proposer's name. An acceptor that promises a ballot will accept nothing in a lower
//! one, and says what it has accepted so far. So a proposer with a majority of promises knows of any value that can
//! have been chosen before: it is that of the highest ballot among them, and the proposer must ask for that one again.
//!
//! Safety needs no clock. Progress needs proposers that give way to one another: two that keep overtaking each other,
//! each before the other's votes are in, choose nothing for ever (the variant `no-backoff`).
//!
//! This file is classic Paxos. Settings make it Flexible Paxos (`quorums.rs`) or Fast Paxos (`fast.rs`).

mod appearance;
mod card;
mod fast;
mod fast_words;
mod label;
mod quorums;
mod messages;
mod parts;
mod properties;
mod reason;
mod view;
mod words;
pub use messages::{Indication, Message, Propose, Timer};
pub use properties::Ghost;

use crate::model::Unhashed;
use crate::sim::prelude::*;
use fast::{COORDINATOR, FAST_BALLOT, FastState};
use quorums::Quorums;

/// Ordered by round, then by proposer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Ballot {
    pub round: u32,
    pub proposer: ProcessId,
}

/// A value accepted in a ballot; in a classic ballot there is only one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Vote {
    pub ballot: Ballot,
    pub value: u32,
}

/// State of a process: proposer, acceptor and learner.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Paxos {
    #[variable(stored)]
    stable: Stable,
    /// Proposer: what it wants to be chosen, until it learns what is.
    own: Option<u32>,
    /// Proposer: its current ballot; none while it waits to try again.
    #[variable(each = appearance::attempt_variables)]
    attempt: Option<Attempt>,
    /// Learner: who has accepted in which ballot.
    #[variable(with = appearance::votes_value)]
    votes: Map<Ballot, Set<ProcessId>>,
    chosen: Option<u32>,
    #[variable(each = appearance::fast_variables)]
    fast: FastState,
    /// Sizes of quorums for pictures and sentences, which cannot see the settings.
    #[variable(skip)]
    quorums: Unhashed<Quorums>,
    #[variable(skip)]
    learned: Unhashed<Option<Learned>>,
    /// Whether it may propose after it has learned the chosen value.
    #[variable(skip)]
    proposes_late: bool,
}

/// What the state table still shows after a process has learned the value. No handler reads it.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Learned {
    own: Option<u32>,
    ballot: Ballot,
    voters: Set<ProcessId>,
}

/// Stable storage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct Stable {
    /// Proposer: the highest round it has used or heard of, so that no ballot is used twice.
    round: u32,
    /// Acceptor: the highest ballot that it has promised.
    promised: Option<Ballot>,
    accepted: Option<Vote>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Attempt {
    ballot: Ballot,
    promises: Map<ProcessId, Option<Vote>>,
    /// Value picked once a quorum has promised.
    value: Option<u32>,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    timeout: u64,
    #[option(ms)]
    backoff: u64,
    own_value: bool,
    lowest_ballot: bool,
    no_check: bool,
    volatile_acceptor: bool,
    half_quorum: bool,
    no_backoff: bool,
    promise_quorum: u16,
    vote_quorum: u16,
    /// 1 for Fast Paxos, 0 for classic Paxos.
    fast: u8,
    majority_of_promises: bool,
    majority_of_votes: bool,
    fast_majority: bool,
    pick_any: bool,
    #[option(equals = 1)]
    late_proposals: bool,
}

impl Algorithm for Paxos {
    type Message = Message;
    type Timer = Timer;
    type Request = Propose;
    type Indication = Indication;
    type Stable = Stable;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::Majority];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // They only say how long a proposer waits.
        clients_see: Some(ClientObject { spec: SequentialSpec::CasRegister, initial: None }),
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let mut process = Paxos::new(Stable::default(), ctx);
        if ctx.options().is_fast() && ctx.me() == COORDINATOR {
            process.open_fast_ballot(ctx);
        }
        process
    }

    fn on_recover(stable: Stable, ctx: &mut Context<'_, Self>) -> Self {
        ctx.step(label::RECOVER);
        Paxos::new(stable, ctx)
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Prepare(ballot) => self.upon_prepare(from, ballot, ctx),
            Message::Promise { ballot, accepted } => self.upon_promise(from, ballot, accepted, ctx),
            Message::Accept(vote) => self.upon_accept(from, vote, ctx),
            Message::Accepted(vote) => self.upon_accepted(from, vote, ctx),
            Message::Nack { promised, .. } => self.upon_nack(promised, ctx),
            Message::Any(_) => self.upon_any(ctx),
            Message::Proposal(value) => self.upon_proposal(value, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::RetryDue => {
                ctx.step(label::RETRY);
                self.prepare(ctx);
            }
        }
    }

    fn on_request(&mut self, Propose(value): Propose, ctx: &mut Context<'_, Self>) {
        if self.refusal(&Propose(value)).is_some() {
            return ctx.ignore(reason::PROPOSING_OR_CHOSEN);
        }
        ctx.step(label::PROPOSE);
        // A late proposer forgets the outcome, so it has to find the chosen value in phase 1.
        let is_late = self.chosen.take().is_some();
        self.learned = Unhashed(None);
        self.own = Some(value);
        ctx.indicate(Indication::Proposed(value));
        if ctx.options().is_fast() && self.knows_no_classic_ballot() && !is_late {
            return self.propose_fast(value, ctx);
        }
        self.prepare(ctx);
    }

    fn refusal(&self, _: &Propose) -> Option<&'static str> {
        match (self.own, self.chosen) {
            (_, Some(_)) if !self.proposes_late => Some(reason::KNOWS_CHOSEN),
            (Some(_), _) => Some(reason::ALREADY_PROPOSING),
            (None, _) => None,
        }
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        match id {
            "no-backoff" if settings.number("backoff") == 0 => {
                Some("with a backoff of 0, proposers already retry immediately")
            }
            _ => quorums::idle_variant(id, settings),
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        quorums::unmet_assumption(settings)
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, indication: &Indication) {
        ghost.observe(process, indication);
    }

    /// Proposers are not interchangeable, because ballots are ordered by proposer too. Nor is the coordinator of Fast
    /// Paxos.
    fn is_interchangeable(options: &Options, process: ProcessId, gets_requests: bool) -> bool {
        !(gets_requests || options.is_fast() && process == COORDINATOR)
    }
}

impl Paxos {
    fn new(stable: Stable, ctx: &Context<'_, Self>) -> Paxos {
        let proposes_late = ctx.options().late_proposals;
        Paxos { stable, proposes_late, quorums: Unhashed(Quorums::for_processes(ctx)), ..Paxos::default() }
    }
}

/// Proposer.
impl Paxos {
    fn prepare(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::PREPARE);
        self.stable.round += 1;
        let ballot = Ballot { round: self.stable.round, proposer: ctx.me() };
        self.attempt = Some(Attempt { ballot, promises: Map::new(), value: None });
        // Its own acceptor has promised nothing higher, because `round` is the highest of all it has heard of.
        self.stable.promised = Some(ballot);
        self.store(ctx);
        set_retry_timer(ctx);
        ctx.send_all(ctx.others(), &Message::Prepare(ballot));
        self.upon_promise(ctx.me(), ballot, self.stable.accepted, ctx);
    }

    fn upon_promise(&mut self, from: ProcessId, ballot: Ballot, accepted: Option<Vote>, ctx: &mut Context<'_, Self>) {
        let is_current = |attempt: &&mut Attempt| attempt.ballot == ballot && attempt.value.is_none();
        let Some(attempt) = self.attempt.as_mut().filter(is_current) else {
            return ctx.ignore(reason::PROMISE_NOT_AWAITED);
        };
        ctx.step(label::COUNT);
        attempt.promises.insert(from, accepted);
        if attempt.promises.len() >= usize::from(Quorums::for_processes(ctx).promises) {
            self.pick_value(ctx);
        }
    }

    fn pick_value(&mut self, ctx: &mut Context<'_, Self>) {
        let Some(attempt) = &mut self.attempt else { return };
        ctx.step(label::PICK);
        let votes = attempt.promises.values().flatten();
        let adopted = if ctx.options().lowest_ballot { votes.min() } else { votes.max() };
        let adopted = match adopted {
            Some(Vote { ballot: FAST_BALLOT, .. }) => attempt.pick_fast(ctx),
            _ => adopted.map(|vote| vote.value),
        };
        attempt.value = if ctx.options().own_value { self.own.or(adopted) } else { adopted.or(self.own) };
        let Some(value) = attempt.value else { return };
        let vote = Vote { ballot: attempt.ballot, value };
        ctx.send_all(ctx.others(), &Message::Accept(vote));
        self.accept(vote, ctx);
    }

    /// Notes a ballot that it has heard of, and gives up a lower one of its own.
    fn note_ballot(&mut self, ballot: Ballot, ctx: &mut Context<'_, Self>) {
        self.stable.round = self.stable.round.max(ballot.round);
        if self.attempt.as_ref().is_none_or(|attempt| attempt.ballot >= ballot) {
            return;
        }
        ctx.step(label::OVERTAKEN);
        self.attempt = None;
        if self.own.is_none() {
            return; // The coordinator of Fast Paxos, which leaves it to the proposers to try again.
        }
        let max_wait = ctx.options().backoff * u64::from(self.stable.round.min(MAX_BACKOFF_ROUND));
        let wait = if ctx.options().no_backoff { 0 } else { ctx.random_below(max_wait + 1) };
        ctx.set_timer(Timer::RetryDue, wait);
    }

    fn upon_nack(&mut self, promised: Ballot, ctx: &mut Context<'_, Self>) {
        if self.attempt.as_ref().is_none_or(|attempt| attempt.ballot >= promised) {
            ctx.ignore(reason::BALLOT_ABANDONED);
        }
        self.note_ballot(promised, ctx);
    }
}

/// Acceptor.
impl Paxos {
    fn upon_prepare(&mut self, from: ProcessId, ballot: Ballot, ctx: &mut Context<'_, Self>) {
        if let Some(promised) = self.stable.promised.filter(|promised| *promised > ballot) {
            ctx.step(label::REFUSE);
            return ctx.send(from, Message::Nack { ballot, promised });
        }
        ctx.step(label::PROMISE);
        self.note_ballot(ballot, ctx);
        self.stable.promised = Some(ballot);
        self.store(ctx);
        ctx.send(from, Message::Promise { ballot, accepted: self.stable.accepted });
    }

    fn upon_accept(&mut self, from: ProcessId, vote: Vote, ctx: &mut Context<'_, Self>) {
        let higher = self.stable.promised.filter(|promised| *promised > vote.ballot && !ctx.options().no_check);
        if let Some(promised) = higher {
            ctx.step(label::REFUSE);
            return ctx.send(from, Message::Nack { ballot: vote.ballot, promised });
        }
        self.note_ballot(vote.ballot, ctx);
        self.accept(vote, ctx);
    }

    fn accept(&mut self, vote: Vote, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ACCEPT);
        self.stable.promised = self.stable.promised.max(Some(vote.ballot));
        self.stable.accepted = Some(vote);
        self.store(ctx);
        ctx.indicate(Indication::Accepted { ballot: vote.ballot, value: vote.value });
        ctx.send_all(ctx.others(), &Message::Accepted(vote));
        if self.chosen.is_none() {
            self.upon_accepted(ctx.me(), vote, ctx);
        }
    }

    fn store(&self, ctx: &mut Context<'_, Self>) {
        let round_only = Stable { round: self.stable.round, ..Stable::default() };
        ctx.store(if ctx.options().volatile_acceptor { round_only } else { self.stable });
    }
}

/// Learner.
impl Paxos {
    fn upon_accepted(&mut self, from: ProcessId, vote: Vote, ctx: &mut Context<'_, Self>) {
        if self.chosen.is_some() {
            return ctx.ignore(reason::KNOWS_CHOSEN);
        }
        if vote.ballot == FAST_BALLOT {
            return self.upon_fast_vote(from, vote, ctx);
        }
        ctx.step(label::VOTE);
        let votes = self.votes.get_or_insert_with(vote.ballot, Set::new);
        votes.insert(from);
        if votes.len() < usize::from(Quorums::for_processes(ctx).votes) {
            return;
        }
        ctx.step(label::CHOSEN);
        self.learn(vote, ctx);
    }

    fn learn(&mut self, Vote { ballot, value }: Vote, ctx: &mut Context<'_, Self>) {
        let voters = if ballot == FAST_BALLOT { self.fast.tally.get(&value) } else { self.votes.get(&ballot) };
        self.learned = Unhashed(voters.map(|voters| Learned { own: self.own, ballot, voters: voters.clone() }));
        (self.own, self.attempt, self.votes) = (None, None, Map::new());
        self.fast.tally.clear();
        self.chosen = Some(value);
        ctx.cancel_timer(Timer::RetryDue);
        ctx.indicate(Indication::Chosen { value, in_own_ballot: ballot.proposer == ctx.me() });
    }
}

/// Round from which the backoff of an overtaken proposer stops growing.
const MAX_BACKOFF_ROUND: u32 = 16;

/// Sets the time after which a proposer tries a higher ballot.
fn set_retry_timer(ctx: &mut Context<'_, Paxos>) {
    let wait = ctx.options().timeout + ctx.random_below(ctx.options().backoff + 1);
    ctx.set_timer(Timer::RetryDue, wait);
}

impl ToValue for Ballot {
    fn to_value(&self) -> Value {
        Value::Stamp { clock: u64::from(self.round), process: self.proposer }
    }
}

impl ToValue for Vote {
    fn to_value(&self) -> Value {
        Value::List(vec![self.ballot.to_value(), self.value.to_value()])
    }
}
