//! Features of built-in algorithms that their released types have no room for: one more kind of request, gauges,
//! named values, and repeated instances. An algorithm declares one by starting its `VIEW` with a function here.

use std::any::Any;
use std::rc::Rc;

use super::context::Context;
use super::contract::{Algorithm, RequestArgument, RequestKind};
use super::dyn_value::DynValue;
use super::effects::HandlerEffects;
use super::erased::{DynAlgorithm, downcast, downcast_mut};
use super::instances::{Repetition, with_instances};
use super::narration::Narration;
use super::parts::HandlerEnv;
use super::telling::ProcessStep;
use super::view_spec::ViewSpec;
use crate::model::argument::Argument;

/// A kind of request that comes after those of [`Algorithm::Request`].
pub trait AddedRequest: Algorithm {
    /// With several arguments, its range is that of the number that they share.
    const KIND: RequestKind;
    /// The arguments, if there are several.
    const ARGUMENTS: &'static [RequestArgument] = &[];

    /// Whether the request exists with these options. If it doesn't, searches and menus don't mention it.
    fn is_offered(options: &Self::Options) -> bool {
        let _ = options;
        true
    }

    /// `values` has one value for each argument.
    fn on_added_request(&mut self, values: &[u32], ctx: &mut Context<'_, Self>);

    fn added_refusal(&self, options: &Self::Options) -> Option<&'static str> {
        let _ = options;
        None
    }

    /// Narrates the request that led to this state. With `None`, it's narrated like the first kind of request.
    fn narrate_added(&self, step: &ProcessStep<'_>) -> Option<Narration> {
        let _ = step;
        None
    }
}

/// Names that a setting gives to the values of the one argument that all of an algorithm's requests take.
#[derive(Debug)]
pub struct ValueNames {
    /// The parameter that turns the names on.
    pub parameter: &'static str,
    /// One for each value, from the lowest up.
    pub names: &'static [&'static str],
    /// The sentence of an indication with these names, if it differs from the usual one.
    pub sentence: fn(&dyn Any) -> Option<String>,
}

impl ValueNames {
    pub(super) fn argument(&self, range: RequestArgument) -> Argument {
        let mut argument = Argument::new(range.name, range.min, range.max, range.default);
        argument.value_names = self.names;
        argument
    }
}

/// The name of a gauge, and the function that reads it from a process's state.
type Gauge = (&'static str, fn(&dyn Any) -> Option<usize>);
type Handler = fn(&mut dyn DynValue, &[u32], &dyn Any, &HandlerEnv, &mut HandlerEffects);
type Layer = fn(Rc<dyn DynAlgorithm>, Repetition, usize) -> Rc<dyn DynAlgorithm>;

/// The code is behind function pointers, so that it's downloaded only with the algorithms that use it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Addition {
    None,
    Request(&'static ErasedRequest),
    Gauges(&'static [Gauge]),
    ValueNames(&'static ValueNames),
    Instances(&'static Repetition, Layer),
}

/// An [`AddedRequest`] without its types. Each `dyn Any` is the algorithm's options.
#[derive(Debug)]
pub(crate) struct ErasedRequest {
    pub kind: RequestKind,
    arguments: &'static [RequestArgument],
    pub is_offered: fn(&dyn Any) -> bool,
    pub handle: Handler,
    pub refusal: fn(&dyn DynValue, &dyn Any) -> Option<&'static str>,
    pub narrate: fn(&ProcessStep<'_>) -> Option<Narration>,
}

impl ErasedRequest {
    pub fn arguments(&self) -> Vec<Argument> {
        let argument = |range: &RequestArgument| Argument::new(range.name, range.min, range.max, range.default);
        if self.arguments.is_empty() {
            return self.kind.argument.iter().map(argument).collect();
        }
        let mut arguments: Vec<Argument> = self.arguments.iter().map(argument).collect();
        Argument::share_number(&mut arguments);
        arguments
    }
}

/// Functions can't be compared, so additions are equal if they declare the same names.
impl PartialEq for Addition {
    fn eq(&self, other: &Addition) -> bool {
        match (self, other) {
            (Addition::None, Addition::None) => true,
            (Addition::Request(ours), Addition::Request(theirs)) => ours.kind == theirs.kind,
            (Addition::Gauges(ours), Addition::Gauges(theirs)) => {
                ours.iter().map(|gauge| gauge.0).eq(theirs.iter().map(|gauge| gauge.0))
            }
            (Addition::ValueNames(ours), Addition::ValueNames(theirs)) => ours.names == theirs.names,
            (Addition::Instances(ours, _), Addition::Instances(theirs, _)) => ours == theirs,
            _ => false,
        }
    }
}

impl Eq for Addition {}

/// A view that declares only the algorithm's added request.
pub const fn view_with_request<A: AddedRequest>() -> ViewSpec {
    let request = const {
        &ErasedRequest {
            kind: A::KIND,
            arguments: A::ARGUMENTS,
            is_offered: |options| A::is_offered(typed_options::<A>(options)),
            handle: |state, values, options, env, effects| {
                let mut ctx = Context::new(env, effects, typed_options::<A>(options));
                downcast_mut::<A>(state).on_added_request(values, &mut ctx);
            },
            refusal: |state, options| downcast::<A>(state).added_refusal(typed_options::<A>(options)),
            narrate: |step| downcast::<A>(step.after).narrate_added(step),
        }
    };
    ViewSpec { addition: Addition::Request(request), ..ViewSpec::new() }
}

/// The name and the arguments of the algorithm's added request, even if its settings don't offer that request.
pub(crate) fn added_signature(algorithm: &dyn DynAlgorithm) -> Option<(&'static str, Vec<Argument>)> {
    let Addition::Request(request) = algorithm.view_spec().addition else { return None };
    Some((request.kind.name, request.arguments()))
}

fn typed_options<A: Algorithm>(options: &dyn Any) -> &A::Options {
    options.downcast_ref().expect("a view declares the request of its own algorithm")
}

/// A view that declares only these gauges.
pub const fn view_with_gauges(gauges: &'static [Gauge]) -> ViewSpec {
    ViewSpec { addition: Addition::Gauges(gauges), ..ViewSpec::new() }
}

/// A view that declares only these names.
pub const fn view_with_value_names(names: &'static ValueNames) -> ViewSpec {
    ViewSpec { addition: Addition::ValueNames(names), ..ViewSpec::new() }
}

/// A view that declares only that a run can have several instances of the algorithm.
pub const fn view_with_instances(repetition: &'static Repetition) -> ViewSpec {
    ViewSpec { addition: Addition::Instances(repetition, with_instances), ..ViewSpec::new() }
}
