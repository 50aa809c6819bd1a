//! Uniform reliable broadcast: nobody delivers before it is certain that all correct processes will.
//!
//! Everybody passes a message on before it delivers it, and waits until enough others have passed it on too: more than
//! half, so that one of them is correct (majority-ack), or all that a perfect failure detector has not reported
//! (all-ack). It stands on best-effort broadcast, and in all-ack mode on the heartbeat detector.

mod appearance;
mod card;
mod label;
mod messages;
mod properties;
mod reason;
mod words;
pub use messages::{Indication, Message, Original, Request, Timer};

use crate::algorithms::broadcast::reliable::{
    self, Broadcast, BroadcastId, Data, Deliver, Deliveries, RelayMode, Reliable, broadcast_name,
};
use crate::algorithms::failure_detection::heartbeat::{self, Heartbeat};
use crate::sim::prelude::*;

/// State of a process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Uniform {
    /// Number of its own broadcasts.
    n: u32,
    pending: Map<BroadcastId, u32>,
    /// Processes that have relayed each message.
    ack: Map<BroadcastId, Set<ProcessId>>,
    delivered: RangeSet,
    /// Whom the detector reports as crashed: all processes but the textbook's `correct`.
    crashed: Set<ProcessId>,
    best_effort: Reliable<Original>,
    /// All-ack: the failure detector.
    detector: Option<Heartbeat>,
    /// Outside the model: the process is back after a crash.
    recovered: bool,
}

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    #[option(name = "mode", equals = 1)]
    all_ack: bool,
    #[option(with = best_effort_options)]
    best_effort: reliable::Options,
    #[option(used = heartbeat::CARD)]
    detector: heartbeat::Options,
    deliver_first: bool,
    quorum_minus_one: bool,
}

type Ctx<'a> = Context<'a, Uniform>;

impl Uses<Reliable<Original>> for Uniform {
    fn wrap_message(below: reliable::Message<Original>) -> Message {
        Message::Data(below)
    }

    fn wrap_timer(below: reliable::Timer) -> Timer {
        Timer(below.0)
    }

    fn options_below(options: &Options) -> &reliable::Options {
        &options.best_effort
    }
}

impl Uses<Heartbeat> for Uniform {
    const DEPTH: u8 = 2;

    fn wrap_message(below: heartbeat::Message) -> Message {
        Message::Detector(below)
    }

    fn wrap_timer(below: heartbeat::Timer) -> Timer {
        Timer(below)
    }

    fn options_below(options: &Options) -> &heartbeat::Options {
        &options.detector
    }
}

impl Algorithm for Uniform {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = (); // Crash-stop: nobody comes back.
    type Options = Options;
    type Ghost = Deliveries;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::MaxCrashes(|settings| {
        i64::from(settings.processes() - 1) / if settings.number("mode") == 0 { 2 } else { 1 }
    })];
    const USES: &'static [&'static Card] = &[&reliable::CARD, &heartbeat::CARD];
    const HINTS: Hints = Hints {
        random_reaches_state: false, // Uses no random numbers.
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let (best_effort, _) = ctx.call(Reliable::on_start);
        let all_ack = ctx.options().all_ack;
        Uniform {
            n: 0,
            pending: Map::new(),
            ack: Map::new(),
            delivered: RangeSet::new(),
            crashed: Set::new(),
            best_effort,
            detector: all_ack.then(|| ctx.call(Heartbeat::on_start).0),
            recovered: false,
        }
    }

    /// Outside the assumptions: begins anew, with numbers above those from before the crash.
    fn on_recover((): (), ctx: &mut Ctx<'_>) -> Self {
        let (best_effort, _) = ctx.call(|ctx| Reliable::on_recover((), ctx));
        let n = (ctx.now_unchecked().0 / MILLISECOND) as u32;
        Uniform { n, best_effort, recovered: true, ..Self::on_start(ctx) }
    }

    fn on_message(&mut self, from: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        match message {
            Message::Data(message) => {
                let ((), deliveries) = ctx.call(|ctx| self.best_effort.on_message(from, message, ctx));
                self.upon_data(deliveries, ctx);
            }
            Message::Detector(message) => {
                self.run_detector(ctx, |detector, ctx| detector.on_message(from, message, ctx))
            }
        }
    }

    fn on_timer(&mut self, Timer(timer): Timer, ctx: &mut Ctx<'_>) {
        self.run_detector(ctx, |detector, ctx| detector.on_timer(timer, ctx));
    }

    fn on_request(&mut self, Request(number): Request, ctx: &mut Ctx<'_>) {
        ctx.step(label::BROADCAST);
        self.n += 1;
        let key = (ctx.me(), self.n);
        ctx.indicate(Indication::Broadcast(Original { key, number }));
        self.pass_on(Original { key, number }, ctx);
        self.try_deliver(key, ctx);
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        if settings.number("mode") == 0 {
            return None;
        }
        if settings.number("class") == 1 || settings.longest_delay().is_none() {
            return Some(
                "assumes that all-ack has a perfect failure detector (P), which needs links with bounded delays",
            );
        }
        Heartbeat::unmet_assumption(&settings.below(&heartbeat::CARD))
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        (id == "quorum-minus-one" && settings.number("mode") == 1)
            .then_some("all-ack waits for every process rather than a quorum")
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Deliveries, process: ProcessId, _: &Self, indication: &Indication) {
        match indication {
            Indication::Broadcast(original) => ghost.broadcast(original.key, digest_of(&original.number)),
            Indication::Deliver(original) => ghost.deliver(process, original.key, digest_of(&original.number)),
        }
    }

    /// The detector has a timer for each process.
    fn is_interchangeable(options: &Options, _: ProcessId, _: bool) -> bool {
        !options.all_ack
    }
}

impl Uniform {
    /// Message whose acknowledgements the summary counts: the first undelivered one, else the last.
    fn shown_message(&self) -> Option<BroadcastId> {
        let newest = || self.pending.keys().next_back().copied();
        self.undelivered().next().or_else(newest)
    }

    /// Relays the message by best-effort broadcast, which delivers the local copy at once.
    fn pass_on(&mut self, original: Original, ctx: &mut Ctx<'_>) {
        self.pending.insert(original.key, original.number);
        let ((), deliveries) = ctx.call(|ctx| self.best_effort.on_request(Broadcast(original), ctx));
        self.record_acks(&deliveries, ctx);
    }

    fn record_acks(&mut self, deliveries: &[Deliver<Original>], ctx: &mut Ctx<'_>) {
        for Deliver(Data { key: (q, _), payload: original }) in deliveries {
            ctx.step(label::ACK);
            self.ack.get_or_insert_with(original.key, Set::new).insert(*q);
        }
    }

    fn upon_data(&mut self, deliveries: Vec<Deliver<Original>>, ctx: &mut Ctx<'_>) {
        self.record_acks(&deliveries, ctx);
        let mut new_keys = Vec::new();
        for Deliver(Data { payload: original, .. }) in deliveries {
            let key = original.key;
            if !self.pending.contains_key(&key) {
                ctx.step(label::PASS_ON);
                new_keys.push(key);
                self.pass_on(original, ctx);
            }
            self.try_deliver(key, ctx);
        }
        if new_keys.iter().any(|key| !self.delivered.contains(key)) {
            ctx.buffer();
        }
    }

    /// Lets the detector handle an event, and acts on what it indicates.
    fn run_detector(&mut self, ctx: &mut Ctx<'_>, handler: impl FnOnce(&mut Heartbeat, &mut Context<'_, Heartbeat>)) {
        let Some(detector) = &mut self.detector else { return ctx.ignore(reason::NO_DETECTOR) };
        let ((), indications) = ctx.call(|ctx| handler(detector, ctx));
        for indication in indications {
            match indication {
                heartbeat::Indication::Suspect(p) => {
                    ctx.step(label::CRASH);
                    self.crashed.insert(p);
                    let waiting: Vec<BroadcastId> = self.undelivered().collect();
                    waiting.into_iter().for_each(|key| self.try_deliver(key, ctx));
                }
                heartbeat::Indication::Restore(p) => _ = self.crashed.remove(&p),
            }
        }
    }

    /// Pending messages that are not delivered yet, in order.
    fn undelivered(&self) -> impl Iterator<Item = BroadcastId> + '_ {
        self.pending.keys().copied().filter(|key| !self.delivered.contains(key))
    }

    /// Delivers this message if enough others have it. Called whenever that can change: after a relay, and after a
    /// crash.
    fn try_deliver(&mut self, key: BroadcastId, ctx: &mut Ctx<'_>) {
        let Some(&number) = self.pending.get(&key) else { return };
        if !self.delivered.contains(&key) && self.enough(key, ctx) {
            ctx.step(label::DELIVER);
            self.delivered.insert(key);
            ctx.indicate(Indication::Deliver(Original { key, number }));
        }
    }

    fn enough(&self, key: BroadcastId, ctx: &Ctx<'_>) -> bool {
        let Options { all_ack, deliver_first, quorum_minus_one, .. } = *ctx.options();
        let Some(ack) = self.ack.get(&key) else { return false };
        if deliver_first {
            return true;
        }
        if all_ack {
            return ctx.all().all(|q| ack.contains(&q) || self.crashed.contains(&q));
        }
        ack.len() >= usize::from(if quorum_minus_one { ctx.majority() - 1 } else { ctx.majority() })
    }
}

/// Options of the broadcast below, without relaying: this algorithm relays by itself.
fn best_effort_options(settings: &PlanSettings<'_>) -> reliable::Options {
    use crate::sim::prelude::Options;
    let mut options: reliable::Options = Options::from_settings(&settings.below(&reliable::CARD));
    options.relays = RelayMode::BestEffort;
    options
}
