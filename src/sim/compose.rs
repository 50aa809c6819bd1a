//! Composition: an algorithm that uses another one.
//!
//! The algorithm above holds the state of the one below as a field and lends it a context of its own. The one below is
//! an ordinary [`Algorithm`], which can also be run alone, and knows nothing of this. What it sends and what it sets
//! timers for is wrapped into a message and a timer of the algorithm above; what it stores becomes a part of the stored
//! record; what it indicates is returned by [`Context::call`].
//!
//! Steps, effects, ignored events, variables and kinds of message carry their **layer**: 0 is the algorithm itself, 1
//! and further what it uses, from the top down. The layer of an event is the uppermost one that had a part in it. Where
//! layers are folded, pictures and inspector show layer 0 alone.

use std::rc::Rc;

use super::context::Context;
use super::contract::{Algorithm, Indication, Message as _, PlanSettings, Timer as _};
use super::dyn_value::DynValue;
use super::effects::{Effect, HandlerEffects};
use super::erased::downcast;
use crate::model::{Card, IndicationKind};

/// Algorithm that uses the algorithm `L`, and holds its state as a field.
pub trait Uses<L: Algorithm>: Algorithm {
    /// Layer of `L`: its place in [`Algorithm::USES`], counted from 1.
    const DEPTH: u8 = 1;

    /// Wraps a message of `L` into a message of this algorithm.
    fn wrap_message(below: L::Message) -> Self::Message;

    /// Wraps a timer of `L` into a timer of this algorithm.
    fn wrap_timer(below: L::Timer) -> Self::Timer;

    fn options_below(own: &Self::Options) -> &L::Options;

    /// Part of the stored record that belongs to `L`; `None` if `L` stores nothing.
    fn stable_below(own: &mut Self::Stable) -> Option<&mut L::Stable> {
        let _ = own;
        None
    }
}

impl<A: Algorithm> Context<'_, A> {
    /// Calls a handler of the algorithm that this one uses. Returns its result and its indications. Its effects take
    /// their place among those of the calling handler.
    pub fn call<L: Algorithm, T>(&mut self, call: impl FnOnce(&mut Context<'_, L>) -> T) -> (T, Vec<L::Indication>)
    where
        A: Uses<L>,
    {
        let checkpoint = self.effects.checkpoint();
        let returned = call(&mut Context::new(self.env, self.effects, A::options_below(self.options)));
        (returned, wrap_effects::<A, L>(self.effects, checkpoint))
    }
}

impl PlanSettings<'_> {
    /// Settings for the algorithm that this one uses. Parameters that the uppermost card lists too have its default.
    pub fn below(&self, card: &'static Card) -> PlanSettings<'_> {
        PlanSettings { plan: self.plan, card, top_card: self.top_card.or(Some(self.card)) }
    }
}

/// Extent of a handler's effects before it calls the algorithm below.
struct Checkpoint {
    effect_count: usize,
    step_count: usize,
    ignored: Option<super::effects::IgnoredEvent>,
}

impl HandlerEffects {
    fn checkpoint(&mut self) -> Checkpoint {
        Checkpoint { effect_count: self.list.len(), step_count: self.steps.len(), ignored: self.ignored.take() }
    }

    /// Moves everything asked for since `checkpoint` this many layers down. Only `wrap` knows the types.
    fn nest_effects_since(&mut self, checkpoint: Checkpoint, depth: u8, wrap: &mut dyn FnMut(&mut Effect)) {
        for entry in &mut self.list[checkpoint.effect_count..] {
            entry.layer += depth;
            wrap(&mut entry.effect);
        }
        for step in &mut self.steps[checkpoint.step_count..] {
            step.layer += depth;
        }
        match &mut self.ignored {
            Some(ignored) => ignored.layer += depth,
            none => *none = checkpoint.ignored,
        }
    }
}

/// Turns the effects of `L` since `checkpoint` into effects of `A`. Returns the indications of `L`.
fn wrap_effects<A: Uses<L>, L: Algorithm>(effects: &mut HandlerEffects, checkpoint: Checkpoint) -> Vec<L::Indication> {
    let mut indications = Vec::new();
    effects.nest_effects_since(checkpoint, A::DEPTH, &mut |effect| match effect {
        Effect::Send { message, kind, sign, .. } => {
            let wrapped = A::wrap_message(downcast::<L::Message>(&**message).clone());
            (*kind, *sign) = (wrapped.kind(), wrapped.sign());
            *message = Rc::new(wrapped);
        }
        Effect::SetTimer { timer, .. } | Effect::CancelTimer { timer } => {
            let below = L::Timer::from_key(*timer).expect("a timer has the key that it gave");
            *timer = A::wrap_timer(below).key();
        }
        Effect::Store(stable) => {
            let stable = stable.clone();
            *effect = wrap_stable_update::<A, L>(Rc::new(move |_| stable.clone()));
        }
        Effect::Amend(change) => *effect = wrap_stable_update::<A, L>(change.clone()),
        Effect::Indicate { indication, mark } => {
            indications.push(downcast::<L::Indication>(&**indication).clone());
            let (indication, mark) = (indication.clone(), *mark);
            *effect = Effect::Inner { indication, mark, tell: describe_indication::<L::Indication> };
        }
        Effect::AdjustClock { .. } | Effect::SlewClock { .. } | Effect::Inner { .. } => {}
    });
    indications
}

/// Turns a change of the stored record of `L` into a change of the record of `A` around it.
fn wrap_stable_update<A: Uses<L>, L: Algorithm>(change: StableUpdate) -> Effect {
    Effect::Amend(Rc::new(move |stable| {
        let mut stable = stable.map(|stable| downcast::<A::Stable>(stable).clone()).unwrap_or_default();
        let below = A::stable_below(&mut stable).expect("what stands below stores, so it has its place");
        *below = downcast::<L::Stable>(&*change(Some(below))).clone();
        Rc::new(stable)
    }))
}

/// Change of a stored record: from the one that is stored, if any, to the new one.
pub type StableUpdate = Rc<dyn Fn(Option<&dyn DynValue>) -> Rc<dyn DynValue>>;

/// Name, mark and sentence of an indication, given without its type.
pub(super) fn describe_indication<I: Indication>(indication: &dyn DynValue) -> (&'static str, IndicationKind, String) {
    let indication: &I = downcast(indication);
    (indication.name(), indication.mark(), indication.sentence())
}
