//! NTP's offset: four times of one exchange, the best of eight exchanges, and what most servers agree on.
//!
//! Client and server write down when question and answer left and arrived, each by its own clock. From the four times
//! follow the offset θ between the clocks and the delay δ of both ways together, and the true offset is at most δ/2
//! from θ. Of the last eight samples of a server the one with the smallest δ says most; and where the intervals of more
//! than half of the servers meet, there the time is, whatever the others say.

mod appearance;
mod card;
mod label;
mod picture;
mod properties;
mod reason;
mod select;
mod words;
pub use select::{Interval, majority_interval};

use super::signed_duration_text;
use crate::sim::prelude::*;

pub const CLIENT: ProcessId = ProcessId(0);

/// Number of samples that are kept of each server.
const MAX_SAMPLES: usize = 8;

/// State of a process: the client, or a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct NtpOffset {
    is_client: bool,
    /// At the client: for each server, when the unanswered request was sent, and the last samples.
    servers: Map<ProcessId, Server>,
    /// At the client: the offset from its own clock on which a majority of the servers agree.
    offset: Option<Interval>,
    /// At a server: the clients that wait for an answer, with T1 and T2.
    waiting: Vec<(ProcessId, Time, Time)>,
}

/// What the client knows of one server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    asked_at: Option<Time>,
    samples: Vec<Sample>,
}

/// Result of one exchange, in microseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sample {
    /// θ: how far the server's clock is ahead.
    pub offset: i64,
    /// δ: the round-trip delay, without the server's turnaround.
    pub delay: u64,
    /// T1 and T4: when the exchange began and ended, by the client's clock.
    pub t1: Time,
    pub t4: Time,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("NTP", "NTP", Ask)]
    Ntp {
        #[field(name = "T1")]
        t1: Time,
    },
    #[message("NTP-R", "R", Answer)]
    NtpReply {
        #[field(name = "T1")]
        t1: Time,
        #[field(name = "T2")]
        t2: Time,
        #[field(name = "T3")]
        t3: Time,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("poll")]
    PollDue,
    #[timer("answer")]
    AnswerReady,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("ask the servers")]
    Poll,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication(
        "sample",
        Learn,
        "finds {_0} ahead by {signed_duration_text(_1.offset)}, with a delay of {Time(_1.delay)}",
        fields = (server = _0, offset_ms = _1.offset / 1000, delay_ms = _1.delay / 1000)
    )]
    Sampled(ProcessId, Sample),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    period: u64,
    /// How long a server takes to answer, in microseconds.
    #[option(ms)]
    turnaround: u64,
    /// By how much two clocks drift apart at most, in parts per million.
    #[option(with = relative_drift_ppm)]
    drift: u64,
    /// Variant: the offsets of all samples are averaged, instead of taking the one with the smallest delay.
    #[option(name = "average-all-samples")]
    average: bool,
    /// Variant: the mean of what all servers say is taken.
    no_selection: bool,
}

impl Algorithm for NtpOffset {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // A client that recovers asks again.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints { reads_clock: true, ..Hints::DEFAULT };
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[SettingsAssumption::new(
        "assumes that the period is longer than a server's turnaround time",
        &["the time is found"],
        |settings| (1..=settings.number("turnaround")).contains(&settings.number("period")),
    )];
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let is_client = ctx.me() == CLIENT;
        let servers =
            if is_client { ctx.others().map(|server| (server, Server::default())).collect() } else { Map::new() };
        let process = NtpOffset { is_client, servers, offset: None, waiting: Vec::new() };
        process.schedule_poll(ctx);
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::Ntp { t1 } => {
                ctx.step(label::QUESTION);
                self.waiting.push((from, t1, ctx.now()));
                match ctx.options().turnaround {
                    0 => self.send_replies(ctx),
                    micros => ctx.set_timer(Timer::AnswerReady, micros),
                }
            }
            Message::NtpReply { t1, t2, t3 } => self.upon_answer(from, [t1, t2, t3, ctx.now()], ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::PollDue => {
                self.poll(ctx);
                self.schedule_poll(ctx);
            }
            Timer::AnswerReady => self.send_replies(ctx),
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match request {
            Request::Poll if self.is_client => self.poll(ctx),
            Request::Poll => ctx.ignore(reason::IS_SERVER),
        }
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        match request {
            Request::Poll => (!self.is_client).then_some(reason::IS_SERVER),
        }
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        (id == "no-selection" && settings.processes() == 2).then_some("there is only one server")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl NtpOffset {
    fn schedule_poll(&self, ctx: &mut Context<'_, Self>) {
        let period = ctx.options().period;
        if self.is_client && period > 0 {
            ctx.set_timer(Timer::PollDue, period);
        }
    }

    fn poll(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::POLL);
        let t1 = ctx.now();
        for (_, server) in self.servers.iter_mut() {
            server.asked_at = Some(t1);
        }
        ctx.send_all(ctx.others(), &Message::Ntp { t1 });
    }

    fn send_replies(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ANSWER);
        for (client, t1, t2) in std::mem::take(&mut self.waiting) {
            ctx.send(client, Message::NtpReply { t1, t2, t3: ctx.now() });
        }
    }

    fn upon_answer(&mut self, from: ProcessId, [t1, t2, t3, t4]: [Time; 4], ctx: &mut Context<'_, Self>) {
        let Some(server) = self.servers.get_mut(&from).filter(|server| server.asked_at == Some(t1)) else {
            ctx.step(label::DISCARD);
            return ctx.ignore(reason::OLD_OR_ANSWERED);
        };
        ctx.step(label::SAMPLE);
        server.asked_at = None;
        let offset = (lead_micros(t2, t1) + lead_micros(t3, t4)).div_euclid(2);
        let delay = t4.since(t1).saturating_sub(t3.since(t2));
        let sample = Sample { offset, delay, t1, t4 };
        if server.samples.len() == MAX_SAMPLES {
            server.samples.remove(0);
        }
        server.samples.push(sample);
        ctx.indicate(Indication::Sampled(from, sample));
        self.select_offset(ctx);
    }

    /// Takes the best sample of each server, and finds the interval on which most agree.
    fn select_offset(&mut self, ctx: &mut Context<'_, Self>) {
        let options = ctx.options();
        let intervals: Vec<Interval> =
            self.servers.values().filter_map(|server| server.offset_interval(ctx.now(), options)).collect();
        self.offset = if options.no_selection { Interval::mean(&intervals) } else { majority_interval(&intervals) };
        ctx.step(if self.offset.is_some() { label::SELECT } else { label::NO_MAJORITY });
    }

    /// Offset from the client's clock on which most servers agree.
    pub fn offset(&self) -> Option<Interval> {
        self.offset
    }

    /// The last sample of this server.
    pub fn last_sample(&self, server: ProcessId) -> Option<Sample> {
        self.servers.get(&server)?.samples.last().copied()
    }
}

impl Server {
    /// The clock filter: the sample with the smallest delay, and what the clocks may have drifted apart since.
    fn offset_interval(&self, now: Time, options: &Options) -> Option<Interval> {
        let best = self.samples.iter().rev().min_by_key(|sample| sample.delay)?;
        let sum: i64 = self.samples.iter().map(|sample| sample.offset).sum();
        let mean = sum.div_euclid(self.samples.len() as i64);
        let middle = if options.average { mean } else { best.offset };
        Some(best.interval(middle, now, options))
    }
}

/// Greatest drift between two clocks, in parts per million: twice the bound of one.
fn relative_drift_ppm(settings: &PlanSettings<'_>) -> u64 {
    2 * settings.number("drift-bound").unsigned_abs()
}

/// Lead of `one` over `other`, in microseconds.
fn lead_micros(one: Time, other: Time) -> i64 {
    one.0.cast_signed() - other.0.cast_signed()
}

impl Sample {
    /// The offsets around `middle` that this sample's delay, and the drift since then, leave possible.
    fn interval(&self, middle: i64, now: Time, options: &Options) -> Interval {
        let max_drift = options.drift * now.since(self.t1) / 1_000_000;
        Interval::around(middle, self.delay.div_ceil(2) + max_drift)
    }

    fn display_value(&self) -> Value {
        Value::text(format!("({}, {})", signed_duration_text(self.offset), Time(self.delay)))
    }
}
