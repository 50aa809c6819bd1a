//! Cristian's clock synchronisation: ask a server for the time, and allow for the delay of its answer.
//!
//! The answer was right when it left, so a client that waited RTT for it adds half of that. It cannot know how RTT was
//! split between the two directions, but neither is shorter than the minimum delay: the reading is wrong by at most
//! RTT/2 − d_min. A client whose clock is behind sets it forward; one that is ahead lets it run slower until it is
//! right, so that its time never goes back.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;

use super::signed_duration_text;
use crate::sim::prelude::*;

/// The time server.
pub const SERVER: ProcessId = ProcessId(0);

/// While a clock is ahead it runs this much slower, in parts per million.
const SLEW_PPM: i32 = 100_000;

/// State of a process. The server keeps nothing but its clock.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cristian {
    is_server: bool,
    /// The number of the last request.
    rid: u32,
    /// When the last request was sent, by the client's clock; `None` while no answer is awaited.
    t0: Option<Time>,
    /// The last answer that was accepted.
    reading: Option<Reading>,
    /// Whether the clock is being slowed down.
    slewing: bool,
}

/// What an answer says of the server's clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Reading {
    /// When the answer arrived, by the own clock.
    pub t1: Time,
    pub rtt: u64,
    /// Estimate of the server's clock at t1.
    pub target: Time,
    /// By how much the reading can be wrong, in microseconds.
    pub err: u64,
    /// By how much the clock was set forward, in microseconds.
    pub stepped: i64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("TIME-REQ", "REQ", Ask)]
    TimeReq { rid: u32 },
    #[message("TIME-RESP", "RESP", Answer)]
    TimeResp {
        rid: u32,
        #[field(name = "T")]
        time: Time,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("poll")]
    PollDue,
    #[timer("answer")]
    AnswerLate,
    #[timer("clock adjustment")]
    SlewDone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("ask for the time")]
    Ask,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication(
        "reading",
        Learn,
        "reads the server's clock as {_0.target} ± {Time(_0.err)}, {signed_duration_text(_0.gap())} from its own",
        fields = (ms = _0.target.0 / 1000)
    )]
    Accepted(Reading),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(ms)]
    period: u64,
    #[option(ms)]
    max_rtt: u64,
    #[option(ms)]
    min_delay: u64,
    /// ρ, in parts per million.
    #[option(name = "drift-bound")]
    drift: u64,
    /// Variant: the server's time is used without adding half the round trip.
    use_server_time: bool,
    /// Variant: a clock that is ahead is set back at once.
    step_back: bool,
    /// Variant: an answer to any request is accepted, and RTT is counted from the last request.
    #[option(name = "accept-old-reply")]
    accept_old: bool,
}

impl Algorithm for Cristian {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // A client that recovers asks again.
    type Options = Options;
    type Ghost = ();

    const CARD: Card = card::CARD;
    const HINTS: Hints = Hints { reads_clock: true, ..Hints::DEFAULT };
    const ASSUMPTIONS: &'static [SettingsAssumption] = &[
        SettingsAssumption::new(
            "assumes that no message takes less than d_min",
            &["reading within its error"],
            |settings| settings.shortest_delay() < settings.micros("min-delay"),
        ),
        SettingsAssumption::new(
            "assumes that some round trip takes at most max-rtt",
            &["every client reads the time"],
            |settings| 2 * settings.shortest_delay() > settings.micros("max-rtt"),
        ),
    ];
    const PREMISES: &'static [Premise] = &[Premise::MinimumDelay, Premise::OpenEnded];

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        let process = Cristian { is_server: ctx.me() == SERVER, rid: 0, t0: None, reading: None, slewing: false };
        process.schedule_poll(ctx);
        process
    }

    /// Stops any slewing, and takes a random request number, so that an answer from before the crash is not taken for a
    /// new one.
    fn on_recover((): (), ctx: &mut Context<'_, Self>) -> Self {
        ctx.slew_clock(0);
        let mut process = Self::on_start(ctx);
        process.rid = ctx.random_below(1 << 30) as u32;
        process
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Context<'_, Self>) {
        match message {
            Message::TimeReq { rid } => {
                ctx.step(label::SERVE);
                ctx.send(from, Message::TimeResp { rid, time: ctx.now() });
            }
            Message::TimeResp { rid, time } => self.upon_answer(rid, time, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Context<'_, Self>) {
        match timer {
            Timer::PollDue => {
                self.ask(ctx);
                self.schedule_poll(ctx);
            }
            Timer::AnswerLate => {
                ctx.step(label::RETRY);
                self.ask(ctx);
            }
            Timer::SlewDone => {
                ctx.step(label::SLEWED);
                self.stop_slewing(ctx);
            }
        }
    }

    fn on_request(&mut self, request: Request, ctx: &mut Context<'_, Self>) {
        match request {
            Request::Ask if self.is_server => ctx.ignore(reason::IS_SERVER),
            Request::Ask => self.ask(ctx),
        }
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        match request {
            Request::Ask if self.is_server => Some(reason::IS_SERVER),
            Request::Ask if self.t0.is_some() => Some(reason::AWAITING_ANSWER),
            Request::Ask => None,
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }
}

impl Cristian {
    fn schedule_poll(&self, ctx: &mut Context<'_, Self>) {
        let period = ctx.options().period;
        if !self.is_server && period > 0 {
            ctx.set_timer(Timer::PollDue, period);
        }
    }

    fn ask(&mut self, ctx: &mut Context<'_, Self>) {
        ctx.step(label::ASK);
        // RTT is measured at the clock's own rate.
        self.stop_slewing(ctx);
        self.rid += 1;
        self.t0 = Some(ctx.now());
        ctx.send(SERVER, Message::TimeReq { rid: self.rid });
        ctx.set_timer(Timer::AnswerLate, ctx.options().max_rtt);
    }

    fn upon_answer(&mut self, rid: u32, time: Time, ctx: &mut Context<'_, Self>) {
        let Options { min_delay, drift, use_server_time, step_back, accept_old, .. } = *ctx.options();
        let Some(t0) = self.t0.filter(|_| rid == self.rid || accept_old) else {
            ctx.step(label::DISCARD);
            return ctx.ignore(reason::OLD_REQUEST);
        };
        ctx.step(label::ACCEPT);
        self.t0 = None;
        ctx.cancel_timer(Timer::AnswerLate);
        let t1 = ctx.now();
        let rtt = t1.since(t0);
        let target = if use_server_time { time } else { time.after(rtt / 2) };
        let err = (rtt / 2).saturating_sub(min_delay) + 2 * drift * rtt / 1_000_000;
        let mut reading = Reading { t1, rtt, target, err, stepped: 0 };
        let gap = reading.gap();
        if gap >= 0 || step_back {
            ctx.step(label::FORWARD);
            reading.stepped = gap;
            ctx.adjust_clock(gap);
        } else {
            ctx.step(label::SLEW);
            self.slewing = true;
            ctx.slew_clock(-SLEW_PPM);
            ctx.set_timer(Timer::SlewDone, slew_duration(gap.unsigned_abs()));
        }
        self.reading = Some(reading);
        ctx.indicate(Indication::Accepted(reading));
    }

    fn stop_slewing(&mut self, ctx: &mut Context<'_, Self>) {
        if std::mem::take(&mut self.slewing) {
            ctx.cancel_timer(Timer::SlewDone);
            ctx.slew_clock(0);
        }
    }

    pub fn reading(&self) -> Option<Reading> {
        self.reading
    }
}

/// How long the slow clock must run, by its own time, to fall back by `gap` microseconds.
fn slew_duration(gap: u64) -> u64 {
    let slew = u64::from(SLEW_PPM.unsigned_abs());
    gap.saturating_mul(1_000_000 - slew) / slew
}

impl Reading {
    /// Lead of the server's clock over the own one, in microseconds; negative if it is behind.
    pub fn gap(&self) -> i64 {
        self.target.0.cast_signed() - self.t1.0.cast_signed()
    }
}
