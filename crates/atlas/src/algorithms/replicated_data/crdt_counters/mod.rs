//! Two counters and a register that merge: state-based convergent replicated data types.
//!
//! Every replica takes updates at once and asks nobody. From time to time it sends its whole state to another one,
//! which merges it into its own. The states are ordered, updates only go up, and merge takes the least state that is
//! above both. So it does not matter in which order states arrive, how often or how late: nothing is lost or counted
//! twice.
//!
//! * The G-Counter has one entry for each replica, which nobody else increments. Merge takes the greater of each pair.
//! * The PN-Counter is two of them: one for increments, one for decrements.
//! * The LWW-Register keeps the assignment with the greater timestamp: the last writer wins.
//!
//! Source: M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski, “A comprehensive study of Convergent and Commutative
//! Replicated Data Types”, 2011, specifications 6 to 8.

mod appearance;
mod card;
mod label;
mod properties;
mod reason;
mod words;
pub use properties::Ghost;

use super::state_based::{Replica, RoundRobin, Timer, merge_entries};
use crate::model::ProcessNames;
use crate::sim::prelude::*;

/// State of a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Variables)]
pub struct CrdtCounters {
    #[variable(stored)]
    state: State,
    /// Replicas of which the last merged state had updates that were new here.
    #[variable(name = "news of")]
    new_updates_from: Set<ProcessId>,
    #[variable(skip)]
    receivers: RoundRobin,
    /// A copy of the options for the narration, which can't read them.
    #[variable(skip)]
    options: Unhashed<Options>,
}

/// State that is sent, and that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    crdt: Crdt,
    /// For the observer: how many of each replica's updates the CRDT reflects.
    update_counts: PerProcess,
}

/// Payload of the CRDT, named as in the card's pseudocode: `p` counts increments and `m` decrements; `x` is the
/// register's value and `t` its timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Crdt {
    GCounter { p: PerProcess },
    PnCounter { p: PerProcess, m: PerProcess },
    LwwRegister { x: Option<u32>, t: LamportTimestamp },
}

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
#[message("STATE", "s", Payload)]
pub struct Message {
    #[field(each = State::fields)]
    state: State,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Request)]
pub enum Request {
    #[request("increment")]
    Increment,
    #[request("decrement")]
    Decrement,
    #[request("assign")]
    Assign(#[argument("value", 1..=99, default = 7)] u32),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("increment", Note, "counts up to {value}")]
    Increment { value: i64 },
    #[indication("decrement", Note, "counts down to {value}")]
    Decrement { value: i64 },
    #[indication("assign", Note, "assigns {value} at {t}")]
    Assign { value: u32, t: LamportTimestamp },
    #[indication("merge", Learn, "now reads {value}")]
    Merge { value: i64 },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Options)]
pub struct Options {
    /// Which CRDT is replicated: 0 for the G-Counter, 1 for the PN-Counter, 2 for the LWW-Register.
    object: u8,
    #[option(ms)]
    period: u64,
    /// Variant: merge adds the entries instead of taking the greater.
    sum_merge: bool,
    /// Variant: all replicas count in the first entry.
    one_entry: bool,
    /// Variant: a decrement takes one off the replica's entry in P.
    one_vector: bool,
    /// Variant: of two assignments at the same time, each replica keeps the one that it heard of first.
    no_tie_break: bool,
    /// Variant: a new timestamp is the replica's clock alone, even if that is not above the timestamp that it replaces.
    clock_only: bool,
}

type Ctx<'a> = Context<'a, CrdtCounters>;

impl Algorithm for CrdtCounters {
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Indication = Indication;
    type Stable = State;
    type Options = Options;
    type Ghost = Ghost;

    const CARD: Card = card::CARD;
    const PREMISES: &'static [Premise] = &[Premise::OpenEnded];
    const HINTS: Hints = Hints {
        reads_clock: true,           // Timestamps do.
        random_reaches_state: false, // Uses no random numbers.
        ..Hints::DEFAULT
    };

    fn on_start(ctx: &mut Ctx<'_>) -> Self {
        let zeros = PerProcess::zero(ctx.count());
        let crdt = match ctx.options().object {
            0 => Crdt::GCounter { p: zeros.clone() },
            1 => Crdt::PnCounter { p: zeros.clone(), m: zeros.clone() },
            _ => Crdt::LwwRegister { x: None, t: LamportTimestamp { clock: 0, process: ProcessId(0) } },
        };
        Self::start_with(State { crdt, update_counts: zeros }, ctx)
    }

    fn on_recover(stored: State, ctx: &mut Ctx<'_>) -> Self {
        if stored.update_counts.is_empty() {
            return Self::on_start(ctx); // Nothing has been stored yet.
        }
        ctx.step(label::RECOVER);
        Self::start_with(stored, ctx)
    }

    fn on_message(&mut self, _: ProcessId, Message { state }: Message, ctx: &mut Ctx<'_>) {
        self.upon_state(state, ctx);
    }

    fn on_timer(&mut self, Timer::SendDue: Timer, ctx: &mut Ctx<'_>) {
        ctx.step(label::SEND);
        ctx.send(self.receivers.next(ctx.me(), ctx.count()), Message { state: self.state.clone() });
        ctx.set_timer(Timer::SendDue, ctx.options().period);
    }

    fn on_request(&mut self, request: Request, ctx: &mut Ctx<'_>) {
        if let Some(reason) = self.refusal(&request) {
            return ctx.ignore(reason);
        }
        match request {
            Request::Increment => self.upon_increment(ctx),
            Request::Decrement => self.upon_decrement(ctx),
            Request::Assign(value) => self.upon_assign(value, ctx),
        }
    }

    fn refusal(&self, request: &Request) -> Option<&'static str> {
        match (request, &self.state.crdt) {
            (Request::Increment | Request::Decrement, Crdt::LwwRegister { .. }) => Some(reason::IS_REGISTER),
            (Request::Decrement, Crdt::GCounter { .. }) => Some(reason::ONLY_GROWS),
            (Request::Assign(_), Crdt::GCounter { .. } | Crdt::PnCounter { .. }) => Some(reason::IS_COUNTER),
            _ => None,
        }
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let crdt_kind = settings.number("object");
        match id {
            "sum-merge" | "one-entry" if crdt_kind == 2 => Some("a register does not count"),
            "one-vector" if crdt_kind != 1 => Some("only a PN-Counter is decremented"),
            "no-tie-break" | "clock-only" if crdt_kind != 2 => Some("a counter has no timestamps"),
            _ => None,
        }
    }

    fn properties() -> &'static [Property<Self>] {
        properties::all()
    }

    fn observe(ghost: &mut Ghost, process: ProcessId, replica: &Self, indication: &Indication) {
        ghost.observe(process, replica, indication);
    }
}

impl CrdtCounters {
    fn start_with(state: State, ctx: &mut Ctx<'_>) -> Self {
        ctx.store(state.clone());
        ctx.set_timer(Timer::SendDue, ctx.options().period);
        CrdtCounters {
            state,
            new_updates_from: Set::new(),
            receivers: RoundRobin::default(),
            options: Unhashed(*ctx.options()),
        }
    }

    fn upon_increment(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::INCREMENT);
        let entry = if ctx.options().one_entry { 0 } else { ctx.me().index() };
        if let Crdt::GCounter { p } | Crdt::PnCounter { p, .. } = &mut self.state.crdt {
            p[entry] = p[entry].saturating_add(1);
        }
        self.commit_update(Indication::Increment { value: self.state.crdt.value().unwrap_or_default() }, ctx);
    }

    fn upon_decrement(&mut self, ctx: &mut Ctx<'_>) {
        ctx.step(label::DECREMENT);
        let entry = if ctx.options().one_entry { 0 } else { ctx.me().index() };
        if let Crdt::PnCounter { p, m } = &mut self.state.crdt {
            if ctx.options().one_vector {
                p[entry] = p[entry].saturating_sub(1);
            } else {
                m[entry] = m[entry].saturating_add(1);
            }
        }
        self.commit_update(Indication::Decrement { value: self.state.crdt.value().unwrap_or_default() }, ctx);
    }

    fn upon_assign(&mut self, value: u32, ctx: &mut Ctx<'_>) {
        ctx.step(label::ASSIGN);
        let now = ctx.now().0 / MILLISECOND;
        if let Crdt::LwwRegister { x, t } = &mut self.state.crdt {
            let clock = if ctx.options().clock_only { now } else { now.max(t.clock + 1) };
            (*x, *t) = (Some(value), LamportTimestamp { clock, process: ctx.me() });
            let t = *t;
            self.commit_update(Indication::Assign { value, t }, ctx);
        }
    }

    /// Counts a local update, and stores it before anybody hears of it.
    fn commit_update(&mut self, indication: Indication, ctx: &mut Ctx<'_>) {
        self.state.update_counts[ctx.me().index()] += 1;
        self.new_updates_from.clear();
        ctx.store_and_indicate(self.state.clone(), [indication]);
    }

    /// Merges a received state into the own: their least upper bound.
    fn upon_state(&mut self, theirs: State, ctx: &mut Ctx<'_>) {
        let (value_before, options) = (self.state.crdt.value(), ctx.options());
        let has_new_updates =
            |replica: &ProcessId| theirs.update_counts[replica.index()] > self.state.update_counts[replica.index()];
        self.new_updates_from = ctx.all().filter(has_new_updates).collect();
        merge_entries(&mut self.state.update_counts, &theirs.update_counts);
        match (&mut self.state.crdt, &theirs.crdt) {
            (Crdt::GCounter { p }, Crdt::GCounter { p: their_p }) => {
                ctx.step(label::MAX);
                options.merge(p, their_p);
            }
            (Crdt::PnCounter { p, m }, Crdt::PnCounter { p: their_p, m: their_m }) => {
                ctx.step(label::MAX);
                options.merge(p, their_p);
                options.merge(m, their_m);
            }
            (Crdt::LwwRegister { x, t }, Crdt::LwwRegister { x: their_x, t: their_t }) => {
                let is_later = if options.no_tie_break { their_t.clock > t.clock } else { their_t > t };
                if !is_later {
                    return ctx.ignore(reason::NO_LATER_ASSIGNMENT);
                }
                ctx.step(label::LATER);
                (*x, *t) = (*their_x, *their_t);
            }
            _ => return ctx.ignore(reason::WRONG_TYPE),
        }
        let value = self.state.crdt.value().filter(|value| value_before != Some(*value));
        ctx.store_and_indicate(self.state.clone(), value.map(|value| Indication::Merge { value }));
    }
}

impl Crdt {
    /// The value that a query returns; `None` before the first assignment to a register.
    pub fn value(&self) -> Option<i64> {
        let sum = |entries: &PerProcess| entries.iter().copied().map(i64::from).sum::<i64>();
        match self {
            Crdt::GCounter { p } => Some(sum(p)),
            Crdt::PnCounter { p, m } => Some(sum(p) - sum(m)),
            Crdt::LwwRegister { x, .. } => x.map(i64::from),
        }
    }
}

/// Placeholder for stable storage on which nothing has been stored yet.
impl Default for Crdt {
    fn default() -> Crdt {
        Crdt::GCounter { p: PerProcess::default() }
    }
}

impl Options {
    fn merge(&self, own: &mut PerProcess, theirs: &PerProcess) {
        if self.sum_merge {
            own.iter_mut().zip(theirs.iter()).for_each(|(own, theirs)| *own = own.saturating_add(*theirs));
        } else {
            merge_entries(own, theirs);
        }
    }
}

impl Replica for CrdtCounters {
    type Object = Crdt;

    fn object(&self) -> &Crdt {
        &self.state.crdt
    }

    fn updates(&self) -> &PerProcess {
        &self.state.update_counts
    }

    /// The value that a query returns, as text.
    fn reads(&self) -> String {
        self.state.crdt.value().to_value().to_phrase(ProcessNames::LETTERS)
    }

    fn period(options: &Options) -> u64 {
        options.period
    }
}
