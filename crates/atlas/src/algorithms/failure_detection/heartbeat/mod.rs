//! The heartbeat failure detector: silence is taken for a crash.
//!
//! *Pull* asks everybody once a period, and suspects whoever has not answered when the period is over. *Push* lets
//! everybody send a heartbeat each period, and suspects whoever has been silent for too long. With a timeout that no
//! correct process can miss this is the perfect detector P. Where nobody knows such a timeout, ◇P makes it longer
//! after each mistake, until there are none.

mod appearance;
mod card;
pub(in crate::algorithms) mod label;
mod picture;
mod properties;
pub(in crate::algorithms) mod reason;
mod words;
pub use card::{CARD, CLASS, PERIOD, STEP, STYLE, TIMEOUT};

use crate::algorithms::has_version_3_rules;
use crate::sim;
use crate::sim::prelude::*;

/// State of a process, which watches all the others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Heartbeat {
    /// The number of the period.
    seq: u32,
    /// Pull: T, in microseconds.
    period: u64,
    /// Pull: who has answered in this period.
    alive: Set<ProcessId>,
    /// Push: how long each process may be silent, in microseconds.
    timeout: Map<ProcessId, u64>,
    /// Highest sequence number received from each process.
    last: Map<ProcessId, u32>,
    /// Suspected processes, each with the period in which the suspicion began.
    suspected: Map<ProcessId, u32>,
    /// Number of suspicions that were taken back.
    mistakes: u32,
    /// When it last took back a suspicion, by its own clock.
    last_restored_at: Unhashed<Option<Time>>,
    /// Outside the model: the process is back after a crash.
    has_recovered: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("PING", "PING", Ask)]
    Ping(#[field(name = "seq")] u32),
    #[message("ACK", "ACK", Answer)]
    Ack(#[field(name = "seq")] u32),
    #[message("HEARTBEAT", "HB", Control)]
    Heartbeat(#[field(name = "seq")] u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    /// The next period begins.
    Period,
    /// Push: this process has been silent for too long.
    Deadline(ProcessId),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("suspect", Abort, "suspects {_0}")]
    Suspect(ProcessId),
    #[indication("restore", Note, "trusts {_0} again")]
    Restore(ProcessId),
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(name = "detector", equals = 1)]
    push: bool,
    /// ◇P instead of P.
    #[option(name = "class", equals = 1)]
    adaptive: bool,
    #[option(ms)]
    timeout: u64,
    #[option(ms)]
    period: u64,
    /// ◇P: by how much a mistake makes the timeout longer, in microseconds.
    #[option(ms)]
    step: u64,
    /// Variant: the timeout stays as it is, and the same mistake is made again and again.
    fixed_timeout: bool,
    /// Variant: who is suspected once stays suspected, as in P.
    no_restore: bool,
    /// Variant: any ACK counts as a sign of life, also a copy of an old one.
    any_answer: bool,
    /// The run comes from a document of version 3 or earlier, and keeps the rules that it had.
    #[option(with = has_version_3_rules)]
    has_version_3_rules: bool,
}

impl Options {
    /// How long after a crash everybody suspects at the latest, if the timeout fits delays of up to `delay`.
    pub fn detection_bound(&self, delay: u64) -> u64 {
        if self.push { delay + self.timeout } else { 2 * self.timeout }
    }
}

type Ctx<'a> = Context<'a, Heartbeat>;

impl Algorithm for Heartbeat {
    type Message = Message;
    type Timer = Timer;
    type Request = NoRequest;
    type Indication = Indication;
    type Stable = (); // Crash-stop: nobody comes back.
    type Options = Options;
    /// When a suspicion was taken back last, by any process.
    type Ghost = Unhashed<Option<Time>>;

    const CARD: Card = CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const CORRECTIONS: &'static [(u8, &'static str)] =
        &[(3, "a process that recovers raises its sequence number before it sends its first message")];

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        Self::start_after(0, ctx)
    }

    /// Restarts with sequence numbers above those from before the crash. Recovery is outside the assumptions.
    fn on_recover((): (), ctx: &mut Ctx<'_>) -> Self {
        let seq = (ctx.now_unchecked().0 / MILLISECOND) as u32;
        if ctx.options().has_version_3_rules {
            return Heartbeat { seq, has_recovered: true, ..Self::on_start(ctx) };
        }
        Heartbeat { has_recovered: true, ..Self::start_after(seq, ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Ping(seq) => {
                ctx.step(label::ANSWER);
                ctx.send(from, Message::Ack(seq));
            }
            Message::Ack(seq) => self.upon_ack(from, seq, ctx),
            Message::Heartbeat(seq) => self.upon_heartbeat(from, seq, ctx),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx<'_>) {
        match timer {
            Timer::Period => self.upon_period(ctx),
            Timer::Deadline(q) => {
                ctx.step(label::SILENCE);
                self.suspect(q, ctx);
            }
        }
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        match id {
            "fixed-timeout" | "no-restore" if settings.number("class") == 0 => Some("P never retracts a suspicion"),
            "any-answer" if settings.number("detector") == 1 => Some("the push detector doesn’t use ACKs"),
            _ => None,
        }
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let (timeout, delay) = (settings.micros("timeout"), settings.longest_delay()?);
        match (settings.number("class"), settings.number("detector")) {
            (0, 0) if timeout <= 2 * delay => Some("assumes that P’s timeout is longer than a round trip"),
            (0, 1) if timeout <= settings.micros("period") + delay => {
                Some("assumes that P’s timeout is longer than one period plus one message delay")
            }
            _ => None,
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Unhashed<Option<Time>>, _: ProcessId, state: &Self, _: &Indication) {
        ghost.0 = ghost.0.max(state.last_restored_at.0);
    }
}

impl Heartbeat {
    /// Starts the first period, whose number is one above `seq`.
    fn start_after(seq: u32, ctx: &mut Ctx<'_>) -> Self {
        let Options { push, timeout, .. } = *ctx.options();
        let mut process = Heartbeat {
            seq,
            period: timeout,
            alive: ctx.others().collect(),
            timeout: Map::new(),
            last: Map::new(),
            suspected: Map::new(),
            mistakes: 0,
            last_restored_at: Unhashed(None),
            has_recovered: false,
        };
        if push {
            for q in ctx.others() {
                process.timeout.insert(q, timeout);
                ctx.set_timer(Timer::Deadline(q), timeout);
            }
        }
        process.upon_period(ctx);
        process
    }

    fn upon_period(&mut self, ctx: &mut Ctx<'_>) {
        self.seq += 1;
        if ctx.options().push {
            ctx.step(label::BEAT);
            ctx.send_all(ctx.others(), &Message::Heartbeat(self.seq));
            return ctx.set_timer(Timer::Period, ctx.options().period);
        }
        let alive = std::mem::take(&mut self.alive);
        let mistakes_before = self.mistakes;
        for q in ctx.others() {
            match (alive.contains(&q), self.suspected.contains_key(&q)) {
                (false, false) => {
                    ctx.step(label::SUSPECT);
                    self.suspect(q, ctx);
                }
                (true, true) => {
                    ctx.step(label::RESTORE);
                    self.restore(q, ctx);
                }
                (true, false) | (false, true) => {}
            }
        }
        if self.mistakes > mistakes_before && !ctx.options().fixed_timeout {
            self.period += ctx.options().step;
        }
        ctx.step(label::PING);
        ctx.send_all(ctx.others(), &Message::Ping(self.seq));
        ctx.set_timer(Timer::Period, self.period);
    }

    fn upon_ack(&mut self, from: ProcessId, seq: u32, ctx: &mut Ctx<'_>) {
        let is_suspected = self.suspected.contains_key(&from);
        if is_suspected && self.is_suspicion_final(ctx) {
            return ctx.ignore(reason::SUSPICION_IS_FINAL);
        }
        let is_new = self.last.get(&from).is_none_or(|&last| last < seq);
        if seq == self.seq || ctx.options().any_answer {
            ctx.step(label::ALIVE);
        } else if is_suspected && is_new {
            ctx.step(label::LATE);
        } else {
            return ctx.ignore(reason::OLD_PING);
        }
        self.last.insert(from, seq);
        self.alive.insert(from);
    }

    fn upon_heartbeat(&mut self, from: ProcessId, seq: u32, ctx: &mut Ctx<'_>) {
        if self.last.get(&from).is_some_and(|&last| seq <= last) {
            return ctx.ignore(reason::OLD_HEARTBEAT);
        }
        let is_suspected = self.suspected.contains_key(&from);
        if is_suspected && self.is_suspicion_final(ctx) {
            return ctx.ignore(reason::SUSPICION_IS_FINAL);
        }
        ctx.step(label::HEARD);
        self.last.insert(from, seq);
        if is_suspected {
            ctx.step(label::MISTAKEN);
            self.restore(from, ctx);
        }
        let timeout = self.timeout.get_or_insert_with(from, || ctx.options().timeout);
        if is_suspected && !ctx.options().fixed_timeout {
            *timeout += ctx.options().step;
        }
        ctx.set_timer(Timer::Deadline(from), *timeout);
    }

    /// Whether a suspicion is never taken back, as in P, which makes no mistakes.
    fn is_suspicion_final(&self, ctx: &Ctx<'_>) -> bool {
        !ctx.options().adaptive || ctx.options().no_restore
    }

    fn suspect(&mut self, q: ProcessId, ctx: &mut Ctx<'_>) {
        self.suspected.insert(q, self.seq);
        ctx.indicate(Indication::Suspect(q));
    }

    fn restore(&mut self, q: ProcessId, ctx: &mut Ctx<'_>) {
        self.suspected.remove(&q);
        self.mistakes += 1;
        self.last_restored_at = Unhashed(Some(ctx.now_unchecked()));
        ctx.indicate(Indication::Restore(q));
    }

    /// The longest time that it lets anybody be silent, in microseconds.
    fn longest_timeout(&self) -> u64 {
        self.timeout.values().copied().max().unwrap_or(self.period)
    }
}

impl sim::Timer for Timer {
    fn key(self) -> u32 {
        match self {
            Timer::Period => 0,
            Timer::Deadline(q) => 1 + u32::from(q.0),
        }
    }

    fn from_key(key: u32) -> Option<Self> {
        match key {
            0 => Some(Timer::Period),
            key => u16::try_from(key - 1).ok().map(|q| Timer::Deadline(ProcessId(q))),
        }
    }

    fn name(self) -> &'static str {
        match self {
            Timer::Period => "heartbeat",
            Timer::Deadline(_) => "suspicion",
        }
    }
}
