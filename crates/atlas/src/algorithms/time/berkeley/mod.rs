//! The Berkeley algorithm: nobody knows the time, so the clocks agree on their average.
//!
//! The master asks everybody for the time, allows for the delay of each answer, and estimates how far every clock is
//! from its own. It takes the mean of the clocks that agree well enough, and tells each by how much to change. It sends
//! a difference, not a time, because a difference does not go stale in transit.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;

use super::signed_duration_text;
use crate::sim;
use crate::sim::prelude::*;

pub const MASTER: ProcessId = ProcessId(0);

/// State of a process. A client keeps only what it was told last.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Berkeley {
    is_master: bool,
    /// The number of the round.
    round: u32,
    /// When the poll was sent, by the master's clock; nothing between rounds.
    polled_at: Option<Time>,
    /// The master's estimates of the clocks, from this round or the last.
    estimates: Map<ProcessId, Estimate>,
    /// Whose clocks entered the mean.
    agreeing: Set<ProcessId>,
    /// Latest adjustment of the clock.
    last_adjustment: Option<Adjustment>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Adjustment {
    pub round: u32,
    /// Amount added to the clock, in microseconds.
    pub by: i64,
    /// Reading of the clock after the adjustment.
    clock_after: Time,
}

/// How far a clock is ahead of the master's, and by how much that can be wrong, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Estimate {
    pub ahead: i64,
    pub err: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    Poll {
        round: u32,
    },
    Time {
        round: u32,
        clock: Time,
    },
    Adjust {
        round: u32,
        by: i64,
    },
    /// Only in the variant that sends a time instead of a difference.
    Set {
        round: u32,
        clock: Time,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("round")]
    RoundDue,
    #[timer("answer")]
    AnswersLate,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("poll the clocks")]
    Poll,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("adjust", Learn, "changes its clock by {signed_duration_text(*_0)}", fields = (ms = _0 / 1000))]
    Adjusted(i64),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    period: u64,
    /// How long the master waits for answers, in microseconds.
    #[option(ms)]
    patience: u64,
    /// γ, by how much two clocks in the mean may differ, in microseconds.
    #[option(ms)]
    tolerance: u64,
    #[option(ms)]
    min_delay: u64,
    /// ρ, in parts per million.
    #[option(name = "drift-bound")]
    drift: u64,
    /// Variant: the master sends a time instead of a difference.
    send_absolute: bool,
    /// Variant: all clocks enter the mean, outliers too.
    mean_of_all: bool,
    /// Variant: the master does not add half the round trip to a reported time.
    no_rtt: bool,
}

impl Algorithm for Berkeley {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Clocks run on; a master that recovers begins a new round.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints { reads_clock: true, ..Hints::DEFAULT };
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[
        SettingsAssumption::new("assumes that no message takes less than d_min", &["precision"], |settings| {
            settings.shortest_delay() < settings.micros("min-delay")
        }),
        SettingsAssumption::new(
            "assumes that the master's timeout is at least as long as a round trip",
            &["every clock is adjusted"],
            |settings| settings.longest_delay().is_some_and(|delay| 2 * delay > settings.micros("patience")),
        ),
    ];
    const PREMISES: &'static [Premise] = &[Premise::MinimumDelay, Premise::OpenEnded];

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let process = Berkeley {
            is_master: ctx.me() == MASTER,
            round: 0,
            polled_at: None,
            estimates: Map::new(),
            agreeing: Set::new(),
            last_adjustment: None,
        };
        process.schedule_round(ctx);
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Poll { round } => {
                ctx.step(label::ANSWER);
                self.round = round;
                ctx.send(from, Message::Time { round, clock: ctx.now() });
            }
            Message::Time { round, clock } => self.upon_time(from, round, clock, ctx),
            Message::Adjust { round, by } => self.upon_adjust(round, by, ctx),
            Message::Set { round, clock } => {
                self.upon_adjust(round, clock.0.cast_signed() - ctx.now().0.cast_signed(), ctx);
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::RoundDue => {
                self.poll(ctx);
                self.schedule_round(ctx);
            }
            Timer::AnswersLate => {
                ctx.step(label::LATE);
                self.finish_round(ctx);
            }
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match request {
            Request::Poll if self.is_master => self.poll(ctx),
            Request::Poll => ctx.ignore(reason::ONLY_MASTER),
        }
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        match request {
            Request::Poll if !self.is_master => Some(reason::ONLY_MASTER),
            Request::Poll if self.polled_at.is_some() => Some(reason::ROUND_IN_PROGRESS),
            Request::Poll => None,
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl Berkeley {
    fn schedule_round(&self, ctx: &mut Context<'_, Self>) {
        let period = ctx.options().period;
        if self.is_master && period > 0 {
            ctx.set_timer(Timer::RoundDue, period);
        }
    }

    fn poll(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::POLL);
        self.round += 1;
        self.polled_at = Some(ctx.now());
        self.estimates.clear();
        self.estimates.insert(ctx.me(), Estimate { ahead: 0, err: 0 });
        ctx.send_all(ctx.others(), &Message::Poll { round: self.round });
        ctx.set_timer(Timer::AnswersLate, ctx.options().patience);
    }

    fn upon_time(&mut self, from: ProcessId, round: u32, clock: Time, ctx: &mut Context<'_, Self>) {
        let Some(polled_at) = self.polled_at.filter(|_| round == self.round) else {
            return ctx.ignore(reason::ANSWER_FROM_OLD_ROUND);
        };
        ctx.step(label::ESTIMATE);
        let Options { min_delay, no_rtt, .. } = *ctx.options();
        let one_way_delay = ctx.now().since(polled_at) / 2;
        let remote_now = if no_rtt { clock } else { clock.after(one_way_delay) };
        let ahead = remote_now.0.cast_signed() - ctx.now().0.cast_signed();
        self.estimates.insert(from, Estimate { ahead, err: one_way_delay.saturating_sub(min_delay) });
        if self.estimates.len() == usize::from(ctx.count()) {
            self.finish_round(ctx);
        }
    }

    /// Ends a round when all have answered or time is up: computes the mean, and sends each process its adjustment.
    fn finish_round(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ADJUST);
        self.polled_at = None;
        ctx.cancel_timer(Timer::AnswersLate);
        let Options { tolerance, mean_of_all, send_absolute, .. } = *ctx.options();
        let tolerance = if mean_of_all { u64::MAX } else { tolerance };
        self.agreeing = largest_agreeing_set(&self.estimates, tolerance);
        let sum: i64 = self.agreeing.iter().filter_map(|process| Some(self.estimates.get(process)?.ahead)).sum();
        let mean = sum / self.agreeing.len() as i64;
        for (&process, estimate) in &self.estimates {
            if process == ctx.me() {
                continue;
            }
            let clock = Time(ctx.now().0.saturating_add_signed(mean));
            let adjust = Message::Adjust { round: self.round, by: mean - estimate.ahead };
            ctx.send(process, if send_absolute { Message::Set { round: self.round, clock } } else { adjust });
        }
        self.adjust(mean, ctx);
    }

    fn upon_adjust(&mut self, round: u32, delta_micros: i64, ctx: &mut Context<'_, Self>) {
        if round != self.round {
            return ctx.ignore(reason::OLD_ROUND);
        }
        ctx.step(label::OBEY);
        self.adjust(delta_micros, ctx);
    }

    fn adjust(&mut self, delta_micros: i64, ctx: &mut Context<'_, Self>) {
        let clock_after = Time(ctx.now().0.saturating_add_signed(delta_micros));
        self.last_adjustment = Some(Adjustment { round: self.round, by: delta_micros, clock_after });
        ctx.adjust_clock(delta_micros);
        ctx.indicate(Indication::Adjusted(delta_micros));
    }

    pub fn adjusted(&self) -> Option<Adjustment> {
        self.last_adjustment
    }

    pub fn agreeing(&self) -> &Set<ProcessId> {
        &self.agreeing
    }
}

/// The largest set of clocks of which no two differ by more than `tolerance`; of several the one that is furthest
/// behind. Such a set is all clocks from some clock on, up to `tolerance` ahead of it.
fn largest_agreeing_set(estimates: &Map<ProcessId, Estimate>, tolerance: u64) -> Set<ProcessId> {
    let mut largest = Set::new();
    let mut best_lowest = i64::MAX;
    for lowest in estimates.values().map(|estimate| estimate.ahead) {
        let agrees = |estimate: &Estimate| estimate.ahead >= lowest && estimate.ahead.abs_diff(lowest) <= tolerance;
        let set: Set<ProcessId> = estimates.iter().filter(|(_, estimate)| agrees(estimate)).map(|(&p, _)| p).collect();
        if (set.len(), std::cmp::Reverse(lowest)) > (largest.len(), std::cmp::Reverse(best_lowest)) {
            (largest, best_lowest) = (set, lowest);
        }
    }
    largest
}

impl sim::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind { name: "POLL", short: "POLL", family: MessageFamily::Ask, layer: 0 },
        MessageKind { name: "TIME", short: "TIME", family: MessageFamily::Answer, layer: 0 },
        MessageKind { name: "ADJUST", short: "ADJ", family: MessageFamily::Special, layer: 0 },
    ];

    fn kind(&self) -> u16 {
        match self {
            Message::Poll { .. } => 0,
            Message::Time { .. } => 1,
            Message::Adjust { .. } | Message::Set { .. } => 2,
        }
    }

    fn fields(&self) -> Vec<(&'static str, Value)> {
        match *self {
            Message::Poll { round } => vec![("r", round.into())],
            Message::Time { round, clock } => vec![("r", round.into()), ("C", Value::Time(clock))],
            Message::Adjust { round, by } => vec![("r", round.into()), ("δ", signed_duration_text(by))],
            Message::Set { round, clock } => vec![("r", round.into()), ("avg", Value::Time(clock))],
        }
    }
}
