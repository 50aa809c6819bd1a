//! Chandra and Toueg's consensus: a coordinator proposes, and whoever has waited too long for it goes on to the next
//! one.
//!
//! The coordinator rotates from round to round. All send it their estimate, with the round in which they adopted it
//! (`ts`). It proposes the estimate with the greatest `ts`. If a majority adopts the proposal, it is decided: any later
//! coordinator asks a majority too, and so finds that value with the greatest `ts`.
//!
//! A process that waits in vain suspects the coordinator, rightly or not. Wrong suspicions cost rounds and never
//! agreement. Since everybody waits longer in each round, some day a coordinator has the time that it needs.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod view;
mod words;
pub use properties::Ghost;

use crate::model::Unhashed;
use crate::sim::prelude::*;

/// Value that processes agree on. Each begins with one of its own: A with 1, B with 2 …
pub type Proposal = u32;

/// State of a process, with the variables of the pseudocode.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct ChandraToueg {
    #[variable(name = "r")]
    round: u32,
    x: Proposal,
    /// Round in which it adopted `x` from a coordinator; 0 for its initial value.
    ts: u32,
    phase: Phase,
    decided: Option<Proposal>,
    /// At the coordinator: what each holds, and since which round.
    #[variable(with = appearance::estimates_value)]
    estimates: Map<ProcessId, Estimate>,
    /// At the coordinator: who has taken its proposal, and who has not.
    #[variable(with = appearance::replies_value)]
    replies: Map<ProcessId, bool>,
    /// The last round whose coordinator it suspected, which only the picture reads.
    #[variable(skip)]
    suspected_in: Unhashed<Option<u32>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Estimate {
    ts: u32,
    x: Proposal,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Label)]
pub enum Phase {
    /// As the coordinator, it waits for the estimates of a majority.
    Collecting,
    /// It waits for the coordinator's proposal.
    Waiting,
    /// It has taken the proposal, and waits for the decision.
    Agreed,
    Decided,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("ESTIMATE", "EST", Control)]
    Estimate {
        #[field(name = "r")]
        round: u32,
        x: Proposal,
        ts: u32,
    },
    #[message("PROPOSE", "PROP", Payload)]
    Propose {
        #[field(name = "r")]
        round: u32,
        v: Proposal,
    },
    #[message("REPLY", "REP", Answer, verdict = taken)]
    Reply {
        #[field(name = "r")]
        round: u32,
        taken: bool,
    },
    #[message("DECIDE", "DEC", Special)]
    Decide { v: Proposal },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("patience")]
    PatienceOver,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
#[indication("decide", Decide, "decides {_0}", fields = (value = _0))]
pub struct Decided(Proposal);

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    patience: u64,
    own_estimate: bool,
    /// Variant: half of the processes count as a quorum.
    half: bool,
    no_suspicion: bool,
}

type Ctx<'a> = Context<'a, ChandraToueg>;

impl Algorithm for ChandraToueg {
    type Message = Message;
    type Timer = Timer;
    type Request = NoRequest;
    type Indication = Decided;
    type Stable = (); // Crash-stop: nobody comes back.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::Majority, Premise::OpenEnded];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let mut process = ChandraToueg {
            round: 0,
            x: u32::from(ctx.me().0) + 1,
            ts: 0,
            phase: Phase::Waiting,
            decided: None,
            estimates: Map::new(),
            replies: Map::new(),
            suspected_in: Unhashed(None),
        };
        process.begin_round(1, ctx);
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Decide { v } => self.upon_decide(v, ctx),
            _ if self.phase == Phase::Decided => ctx.ignore(reason::DECIDED),
            Message::Estimate { round, x, ts } => self.upon_estimate(from, round, Estimate { ts, x }, ctx),
            Message::Propose { round, v } => self.upon_propose(from, round, v, ctx),
            Message::Reply { round, taken } => self.upon_reply(from, round, taken, ctx),
        }
    }

    fn on_timer(&mut self, Timer::PatienceOver: Timer, ctx: &mut Ctx<'_>) {
        if self.phase == Phase::Waiting {
            ctx.step(label::SUSPECT);
            self.suspected_in.0 = Some(self.round);
            ctx.send(coordinator(self.round, ctx), Message::Reply { round: self.round, taken: false });
        } else {
            ctx.step(label::GO_ON);
        }
        self.begin_round(self.round + 1, ctx);
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, _: &Self, &Decided(v): &Decided) {
        ghost.observe(process, v);
    }
}

/// Coordinator of a round, in rotation: A in round 1.
fn coordinator(round: u32, ctx: &Ctx<'_>) -> ProcessId {
    coordinator_of(round, ctx.count())
}

fn coordinator_of(round: u32, process_count: u16) -> ProcessId {
    ProcessId(((round - 1) % u32::from(process_count)) as u16)
}

fn quorum_size(ctx: &Ctx<'_>) -> usize {
    usize::from(if ctx.options().half { ctx.count() / 2 } else { ctx.majority() })
}

impl ChandraToueg {
    fn begin_round(&mut self, round: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::ESTIMATE);
        self.round = round;
        self.estimates.clear();
        self.replies.clear();
        let (estimate, coordinator) = (Estimate { ts: self.ts, x: self.x }, coordinator(round, ctx));
        if !ctx.options().no_suspicion {
            // The coordinator waits twice as long, so that it gets the replies of processes that have timed out.
            let timeout_factor = if coordinator == ctx.me() { 2 * round } else { round };
            ctx.set_timer(Timer::PatienceOver, u64::from(timeout_factor) * ctx.options().patience);
        }
        if coordinator == ctx.me() {
            self.phase = Phase::Collecting;
            return self.collect_estimate(coordinator, estimate, ctx);
        }
        self.phase = Phase::Waiting;
        ctx.send(coordinator, Message::Estimate { round, x: estimate.x, ts: estimate.ts });
    }

    /// An estimate for a later round makes its coordinator leave the round that it is in.
    fn upon_estimate(&mut self, from: ProcessId, round: u32, estimate: Estimate, ctx: &mut Ctx<'_>) {
        if round < self.round || round == self.round && self.phase != Phase::Collecting {
            return ctx.ignore(reason::HAS_ENOUGH);
        }
        if round > self.round {
            self.begin_round(round, ctx);
        }
        // With the variant `half`, its own estimate may have been a quorum already.
        if self.phase == Phase::Collecting {
            self.collect_estimate(from, estimate, ctx);
        }
    }

    fn collect_estimate(&mut self, from: ProcessId, estimate: Estimate, ctx: &mut Ctx<'_>) {
        ctx.step(label::COLLECT);
        self.estimates.insert(from, estimate);
        if self.estimates.len() < quorum_size(ctx) {
            return;
        }
        ctx.step(label::PROPOSE);
        if !ctx.options().own_estimate {
            // Among equal timestamps, the first process wins.
            let newest = self.estimates.values().rev().max_by_key(|estimate| estimate.ts);
            self.x = newest.map_or(self.x, |estimate| estimate.x);
        }
        ctx.send_all(ctx.others(), &Message::Propose { round: self.round, v: self.x });
        self.ts = self.round;
        self.phase = Phase::Agreed;
        self.upon_reply(ctx.me(), self.round, true, ctx);
    }

    fn upon_propose(&mut self, from: ProcessId, round: u32, v: Proposal, ctx: &mut Ctx<'_>) {
        if round < self.round {
            return ctx.ignore(reason::IN_LATER_ROUND);
        }
        if round > self.round {
            self.begin_round(round, ctx);
        }
        ctx.step(label::TAKE);
        (self.x, self.ts, self.phase) = (v, round, Phase::Agreed);
        ctx.send(from, Message::Reply { round, taken: true });
    }

    fn upon_reply(&mut self, from: ProcessId, round: u32, taken: bool, ctx: &mut Ctx<'_>) {
        if round < self.round {
            return ctx.ignore(reason::ROUND_OVER);
        }
        // A no can overtake the ESTIMATE of its sender.
        if round > self.round {
            self.begin_round(round, ctx);
        }
        ctx.step(label::COUNT);
        self.replies.insert(from, taken);
        if self.replies.len() < quorum_size(ctx) {
            return;
        }
        if self.replies.values().all(|taken| *taken) {
            return self.upon_decide(self.x, ctx);
        }
        ctx.step(label::GIVE_UP);
        self.begin_round(round + 1, ctx);
    }

    /// Relays the decision to all others, in case its sender has crashed halfway.
    fn upon_decide(&mut self, v: Proposal, ctx: &mut Ctx<'_>) {
        if self.phase == Phase::Decided {
            return ctx.ignore(reason::DECIDED);
        }
        ctx.step(label::DECIDE);
        (self.x, self.phase, self.decided) = (v, Phase::Decided, Some(v));
        ctx.cancel_timer(Timer::PatienceOver);
        ctx.indicate(Decided(v));
        ctx.send_all(ctx.others(), &Message::Decide { v });
    }
}
