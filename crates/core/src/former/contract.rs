//! First contract of an algorithm, for programs that implement it. Whatever implements it has the traits of
//! [`prelude`] too.
#![allow(deprecated)] // This file implements the current traits by the deprecated one.

use std::hash::Hash;
use std::rc::Rc;

use crate::clocks::{ClockKind, Timestamp};
use crate::history::SequentialSpec;
use crate::model::{Badge, Card, IndicationKind, ProcessId, ProcessSummary, Role, Variable};
use crate::sim::prelude::{self, Appearance, ClientObject, Hints, Indication, Message, Request, Timer};
use crate::sim::{AlgorithmAdapter, Context, DynAlgorithm, GlobalState, Plan, PlanSettings, Property};

/// Process of an algorithm: the fields of the implementing type are its local variables.
///
/// A handler is a short synchronous function from (state, event) to (state, effects). The [`Context`] is the only way
/// out; its effects take place, in the order of the calls, when the handler returns. Handlers read no clock, no
/// randomness and no other process but through it.
#[deprecated(note = "implement `sim::prelude::Algorithm` and `sim::prelude::Appearance`")]
pub trait Algorithm: Clone + Eq + Hash + 'static {
    type Message: Message;
    type Timer: Timer;
    /// Requests of the layer above.
    type Request: Request;
    /// Indications to the layer above.
    type Indication: Indication;
    /// Record on stable storage, which survives a crash; its default is an empty disk.
    type Stable: Clone + Default + Eq + Hash + 'static;
    /// Parameters and "break it" switches, read from the plan once.
    type Options: Clone + 'static;
    /// State of the omniscient observer, for the properties. No handler ever reads it.
    type Ghost: Clone + Default + Eq + Hash + 'static;

    const CARD: Card;

    /// Cards of the algorithms that this one uses, from the top down: layer 1, layer 2 … ([`Uses`](crate::sim::Uses)).
    const BELOW: &'static [&'static Card] = &[];

    /// Rules that were corrected since documents of version 1 were written, each as a clause that follows "since then":
    /// "a useful contact resets the counter". Such documents keep their old rules ([`PlanSettings::version_1`]).
    const CORRECTIONS: &'static [&'static str] = &[];

    /// Whether each process sends only to the next one, and the last to the first. Then the picture shows no other
    /// link.
    const RING: bool = false;

    fn options(settings: &PlanSettings<'_>) -> Self::Options;

    /// Upon start: returns the initial state.
    fn on_start(ctx: &mut Context<'_, Self>) -> Self;

    /// Upon recovery from a crash: returns the state as far as `stable` gives it back. All timers are gone.
    fn on_recover(stable: Self::Stable, ctx: &mut Context<'_, Self>) -> Self;

    fn on_message(&mut self, from: ProcessId, message: Self::Message, ctx: &mut Context<'_, Self>);

    fn on_timer(&mut self, timer: Self::Timer, ctx: &mut Context<'_, Self>);

    fn on_request(&mut self, request: Self::Request, ctx: &mut Context<'_, Self>);

    /// Reason why this request cannot be made just now, in words for the user.
    fn refuses(&self, request: &Self::Request) -> Option<&'static str> {
        let _ = request;
        None
    }

    /// Forgeries: messages that a byzantine process may send instead of the right one, each by a name that follows
    /// "says". Only those that may do harm are listed. By default there is none.
    const FORGERIES: &'static [&'static str] = &[];

    /// Forgery at this place of [`Algorithm::FORGERIES`], for a message to `to`; `None` where there is none.
    fn forge(forgery: u8, message: &Self::Message, to: ProcessId, processes: u16) -> Option<Self::Message> {
        let _ = (forgery, message, to, processes);
        None
    }

    /// Assumption of the algorithm that these settings do not meet, for example a number of processes: a clause that
    /// begins with "assumes".
    fn shortfall(settings: &PlanSettings<'_>) -> Option<&'static str> {
        let _ = settings;
        None
    }

    /// Reason why this variant changes nothing with these settings: a clause that follows "Changes nothing here: ". It
    /// is told before the variant is chosen. By default each variant of the card can do what it says in any plan.
    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        let _ = (id, settings);
        None
    }

    /// Properties that the algorithm promises. Return a constant (`const { &[..] }`): a list made anew would be code
    /// for every field of every property.
    fn properties() -> &'static [Property<Self>];

    /// Updates the omniscient observer when `process` indicates something.
    fn observe(ghost: &mut Self::Ghost, process: ProcessId, state: &Self, indication: &Self::Indication);

    /// New state of the omniscient observer after an event, also where the process indicated nothing; `None` if nothing
    /// changed. It is asked for after every event, so `None` must be quick. By default the observer only goes by
    /// indications.
    fn watch(view: &GlobalState<'_, Self>) -> Option<Self::Ghost> {
        let _ = view;
        None
    }

    /// All variables. Destructure the state to list them, so that a new field breaks the build until it is shown or
    /// named `_`.
    fn variables(&self) -> Vec<Variable>;

    /// Variables on stable storage, which are all that is left of a crashed process.
    fn stable_variables(stable: &Self::Stable) -> Vec<Variable>;

    fn role(&self) -> Role;

    fn badge(&self) -> Option<Badge> {
        None
    }

    /// Summary of the process for the arena.
    fn portrait(&self, processes: u16) -> ProcessSummary;

    /// Marks of the indications that end a request: it is over when its process next gives one. By default charts tell
    /// nothing of requests.
    const ANSWERS: &'static [IndicationKind] = &[];

    /// Object that clients see, and its initial value if it is not the usual one. Then requests have a
    /// [`Request::call`], and indications an [`Indication::answer`].
    const OBJECT: Option<(SequentialSpec, Option<i64>)> = None;

    /// Whether the behaviour of a process depends on the time on its clock. A search must then let time pass.
    const READS_CLOCK: bool = false;

    /// Whether a random number of a process can reach its state or its messages. That is not so where chance only
    /// decides how long a timer runs: to a search, in which a timer may fire at any moment, two processes that differ
    /// only by how many numbers they have drawn are then alike. `true` is always right.
    const DRAWS_REACH_STATES: bool = true;

    /// Whether this process is interchangeable with all others for which this is true.
    ///
    /// **Invariant:** if two such processes change places in any state, names included, the same steps are possible as
    /// before, with the places changed, and they violate the same properties. That is not so where the order of the
    /// names matters, as in a ring or as a tie-break, nor where a name hides in a number, such as a timer's key. A list
    /// with an element for each process must be a [`PerProcess`](crate::model::PerProcess) or a map.
    ///
    /// `asked` tells whether the layer above may make requests of the process. `false` is always right.
    /// `tests/checker/symmetry.rs` tests the answers.
    fn is_interchangeable(options: &Self::Options, process: ProcessId, asked: bool) -> bool {
        let _ = (options, process, asked);
        false
    }

    /// Whether there is a role of [`RoleStyle::Leader`](crate::model::RoleStyle), so that a chart shows who leads when.
    const LEADS: bool = false;

    /// Names of the numbers that a chart over time shows of a process, each at most eleven letters long. By default
    /// none.
    const MEASURED: &'static [&'static str] = &[];

    /// Values of the numbers that [`Algorithm::MEASURED`] names, in that order.
    fn measures(&self) -> Vec<u32> {
        Vec::new()
    }

    /// Logical clock that the algorithm is about: its timestamps stand at the events when one of its runs is opened.
    const CLOCK: Option<ClockKind> = None;

    /// Timestamp of the last event of the process, if the algorithm is a logical clock.
    fn timestamp(&self) -> Option<Timestamp> {
        None
    }

    /// Whether the process has received this message, and holds it back until its turn to be handled comes. By default
    /// nothing is held back.
    fn holds(&self, message: &Self::Message) -> bool {
        let _ = message;
        false
    }

    /// Row of the portrait's dots in which this message would fill one if it arrived now. By default none.
    fn fills(&self, from: ProcessId, message: &Self::Message) -> Option<u8> {
        let _ = (from, message);
        None
    }
}

#[doc(hidden)]
impl<A: Algorithm> prelude::Variables for A {
    fn variables(&self) -> Vec<Variable> {
        Algorithm::variables(self)
    }
}

#[doc(hidden)]
impl<A: Algorithm> prelude::Algorithm for A {
    type Message = <A as Algorithm>::Message;
    type Timer = <A as Algorithm>::Timer;
    type Request = <A as Algorithm>::Request;
    type Indication = <A as Algorithm>::Indication;
    type Stable = <A as Algorithm>::Stable;
    type Options = <A as Algorithm>::Options;
    type Ghost = <A as Algorithm>::Ghost;

    const CARD: Card = <A as Algorithm>::CARD;
    const USES: &'static [&'static Card] = A::BELOW;
    const HINTS: Hints = Hints {
        reads_clock: A::READS_CLOCK,
        random_reaches_state: A::DRAWS_REACH_STATES,
        clients_see: match A::OBJECT {
            Some((spec, initial)) => Some(ClientObject { spec, initial }),
            None => None,
        },
    };
    const FORGERIES: &'static [&'static str] = <A as Algorithm>::FORGERIES;
    const CORRECTIONS: &'static [&'static str] = <A as Algorithm>::CORRECTIONS;

    fn on_start(ctx: &mut Context<'_, Self>) -> Self {
        <A as Algorithm>::on_start(ctx)
    }

    fn on_message(&mut self, from: ProcessId, message: Self::Message, ctx: &mut Context<'_, Self>) {
        Algorithm::on_message(self, from, message, ctx);
    }

    fn on_recover(stable: Self::Stable, ctx: &mut Context<'_, Self>) -> Self {
        <A as Algorithm>::on_recover(stable, ctx)
    }

    fn on_timer(&mut self, timer: Self::Timer, ctx: &mut Context<'_, Self>) {
        Algorithm::on_timer(self, timer, ctx);
    }

    fn on_request(&mut self, request: Self::Request, ctx: &mut Context<'_, Self>) {
        Algorithm::on_request(self, request, ctx);
    }

    fn refusal(&self, request: &Self::Request) -> Option<&'static str> {
        self.refuses(request)
    }

    fn unmet_assumption(settings: &PlanSettings<'_>) -> Option<&'static str> {
        A::shortfall(settings)
    }

    fn idle_variant(id: &str, settings: &PlanSettings<'_>) -> Option<&'static str> {
        <A as Algorithm>::idle_variant(id, settings)
    }

    fn forge(forgery: u8, message: &Self::Message, to: ProcessId, processes: u16) -> Option<Self::Message> {
        <A as Algorithm>::forge(forgery, message, to, processes)
    }

    fn properties() -> &'static [Property<Self>] {
        <A as Algorithm>::properties()
    }

    fn observe(ghost: &mut Self::Ghost, process: ProcessId, state: &Self, indication: &Self::Indication) {
        <A as Algorithm>::observe(ghost, process, state, indication);
    }

    fn watch(view: &GlobalState<'_, Self>) -> Option<Self::Ghost> {
        <A as Algorithm>::watch(view)
    }

    fn is_interchangeable(options: &Self::Options, process: ProcessId, asked: bool) -> bool {
        <A as Algorithm>::is_interchangeable(options, process, asked)
    }
}

#[doc(hidden)]
impl<A: Algorithm> Appearance for A {
    const IN_RING: bool = A::RING;
    const HAS_LEADER: bool = A::LEADS;
    const CHARTED: &'static [&'static str] = A::MEASURED;
    const ENDS_REQUEST: &'static [IndicationKind] = A::ANSWERS;
    const CLOCK: Option<ClockKind> = <A as Algorithm>::CLOCK;

    fn role(&self) -> Role {
        Algorithm::role(self)
    }

    fn badge(&self) -> Option<Badge> {
        Algorithm::badge(self)
    }

    fn summary(&self, processes: u16) -> ProcessSummary {
        self.portrait(processes)
    }

    fn chart_values(&self) -> Vec<u32> {
        self.measures()
    }

    fn timestamp(&self) -> Option<Timestamp> {
        Algorithm::timestamp(self)
    }

    fn holds(&self, message: &Self::Message) -> bool {
        Algorithm::holds(self, message)
    }

    fn counts_for(&self, from: ProcessId, message: &Self::Message) -> Option<u8> {
        self.fills(from, message)
    }
}

/// An algorithm that programs could pass to `Adaptor::behaviour` in the first release. That includes every [`Algorithm`],
/// and the shipped algorithms that implemented it then.
pub trait HasBehaviour: prelude::Algorithm {
    fn erased(plan: &Plan) -> Rc<dyn DynAlgorithm>;
}

impl<A: Algorithm> HasBehaviour for A {
    fn erased(plan: &Plan) -> Rc<dyn DynAlgorithm> {
        AlgorithmAdapter::<A>::from_plan_with(plan, A::options, A::stable_variables)
    }
}

#[doc(hidden)]
impl<A: HasBehaviour> AlgorithmAdapter<A> {
    /// Erases the types of an algorithm, with the parameters and variants of this plan, on the links that the plan asks
    /// for.
    pub fn behaviour(plan: &Plan) -> Rc<dyn DynAlgorithm> {
        A::erased(plan)
    }
}
