//! FloodSet: consensus in rounds, for systems in which a round is long enough for every message.
//!
//! In each round everybody tells everybody all values that it has heard of. A process may crash in the middle of a
//! round, so that only some have heard from it. But if at most f processes crash, then in f + 1 rounds there is one in
//! which nobody does, and after that all who are up know the same values. So all can decide by the same rule.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod view;
mod words;
pub use properties::Ghost;

use crate::sim::prelude::*;

/// State of a process, with the variables of the pseudocode.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Variables)]
pub struct FloodSet {
    /// The round that has begun last; 0 before the first.
    round: u32,
    /// W: all values that it has heard of.
    #[variable(name = "W")]
    values: Set<u32>,
    /// Size of `values` when the round began.
    #[variable(skip)]
    previous_count: u32,
    decided: Option<u32>,
    /// The number of times that it has started over.
    #[variable(skip)]
    repetition: u32,
    /// Its input for every later round 1, if that has replaced the one in the settings.
    #[variable(each = appearance::next_input_variable)]
    next_input: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message("VALUES", "VAL", Payload)]
pub struct Message {
    round: u32,
    values: Set<u32>,
    #[field(skip)]
    repetition: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Timer)]
pub enum Timer {
    #[timer("next round")]
    RoundDue,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
#[indication("decide", Decide, "decides {_0}")]
pub struct Decision(u32);

#[derive(Clone, Copy, Debug, Options)]
pub struct Options {
    /// f: number of crashes that it tolerates.
    failures: u32,
    #[option(ms)]
    round: u64,
    /// Only A has the value 1, and all others have 2.
    #[option(name = "inputs", equals = 1)]
    two_values: bool,
    one_round_less: bool,
    stop_when_unchanged: bool,
    /// The time between the last round and starting over, or 0 to run only once.
    #[option(ms)]
    repeat: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    /// Chooses the input for every later repetition.
    #[request("input")]
    Input(#[argument("value", 0..=99, default = 7)] u32),
}

type Ctx<'a> = Context<'a, FloodSet>;

impl Algorithm for FloodSet {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Decision;
    type Stable = (); // Whoever crashes does not come back.
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::MaxCrashes(|settings| settings.number("failures"))];
    const HINTS: Hints = Hints { random_reaches_state: false, ..Hints::DEFAULT };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        ctx.step(label::START);
        ctx.set_timer(Timer::RoundDue, ctx.options().round);
        FloodSet { values: Set::from([initial_value(ctx.me(), ctx.options())]), ..FloodSet::default() }
    }

    /// Outside the assumptions: whoever comes back takes no part.
    fn on_recover((): (), _: &mut Ctx<'_>) -> Self {
        FloodSet::default()
    }

    fn on_message(&mut self, _: ProcessId, message: Message, ctx: &mut Ctx<'_>) {
        if message.repetition != self.repetition {
            return ctx.ignore(reason::OTHER_REPETITION);
        }
        if message.round != self.round {
            return ctx.ignore(reason::ROUND_OVER);
        }
        ctx.step(label::HEAR);
        for value in message.values.iter() {
            self.values.insert(*value);
        }
    }

    fn on_timer(&mut self, Timer::RoundDue: Timer, ctx: &mut Ctx<'_>) {
        if self.decided.is_some() {
            return self.start_over(ctx);
        }
        let Options { failures, round, repeat, one_round_less, stop_when_unchanged, .. } = *ctx.options();
        let last_round = if one_round_less { failures } else { failures + 1 };
        let stops_early = stop_when_unchanged && self.round > 0 && self.values.len() as u32 == self.previous_count;
        if self.round >= last_round || stops_early {
            if repeat > 0 {
                // A process that stops early still starts over together with the others.
                ctx.set_timer(Timer::RoundDue, u64::from(last_round - self.round) * round + repeat);
            }
            return self.decide(ctx);
        }
        ctx.step(label::TELL);
        self.round += 1;
        self.previous_count = self.values.len() as u32;
        ctx.send_all(
            ctx.others(),
            &Message { round: self.round, values: self.values.clone(), repetition: self.repetition },
        );
        ctx.set_timer(Timer::RoundDue, ctx.options().round);
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let round_micros = settings.micros("round");
        if settings.longest_delay().is_some_and(|delay| delay >= round_micros) {
            return Some("assumes that a round is longer than the maximum message delay, but in this run it isn’t");
        }
        if !settings.clocks_have_same_rate() {
            return Some(
                "assumes that all processes start each round together, but their clocks run at different rates",
            );
        }
        (settings.faulty_processes().len() as i64 > settings.number("failures"))
            .then_some("assumes that at most f processes crash, but more than f crash in this run")
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        let Request::Input(value) = request;
        self.next_input = Some(value);
        self.take_input();
    }

    fn takes_requests(options: &Options) -> bool {
        options.repeat > 0
    }

    fn refusal(&self, _: &Request) -> Option<&'static str> {
        self.values.is_empty().then_some(reason::NO_LONGER_TAKES_PART)
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, state: &Self, Decision(value): &Decision) {
        ghost.observe(state.repetition, process, *value);
    }

    fn watch(view: &GlobalState<'_, Self>) -> Option<Ghost> {
        properties::with_new_input(view)
    }
}

impl FloodSet {
    fn start_over(&mut self, ctx: &mut Ctx<'_>) {
        *self = FloodSet { repetition: self.repetition + 1, next_input: self.next_input, ..Self::on_start(ctx) };
        self.take_input();
    }

    /// With no rounds at all, a process decides while it is still in round 0.
    fn is_before_rounds(&self) -> bool {
        self.round == 0 && self.decided.is_none()
    }

    /// Switches to the entered input, unless round 1 has begun.
    fn take_input(&mut self) {
        if let Some(input) = self.next_input
            && self.is_before_rounds()
        {
            self.values = Set::from([input]);
        }
    }

    fn decide(&mut self, ctx: &mut Ctx<'_>) {
        let Some(&min_value) = self.values.first() else { return ctx.ignore(reason::NO_VALUE) };
        ctx.step(label::DECIDE);
        self.decided = Some(min_value);
        ctx.indicate(Decision(min_value));
    }
}

/// Value that a process begins with.
fn initial_value(process: ProcessId, options: &Options) -> u32 {
    let number = u32::from(process.0) + 1;
    if options.two_values { number.min(2) } else { number }
}
