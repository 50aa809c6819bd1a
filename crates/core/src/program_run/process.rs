//! State of a process that runs a program, and the interpreter's environments for handlers and properties.

use std::any::Any;
use std::rc::Rc;

use crate::links::process_random_below;
use crate::model::{ProcessId, Time};
use crate::program::{Datum, Environment, EvalResult, Interpreter, Program, ProgramError, VariableDeclaration};
use crate::sim::{DynGlobalState, DynValue, HandlerEnv, Host};

/// State of one process.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ProcessState {
    pub me: ProcessId,
    /// Number of processes.
    pub process_count: u16,
    pub variables: Vec<Datum>,
    /// Run-time error that has stopped the process, if any.
    pub error: Option<Rc<ProgramError>>,
}

/// What the observer remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ObserverState {
    pub variables: Vec<Datum>,
    /// Run-time error that has stopped the observer, if any.
    pub error: Option<Rc<ProgramError>>,
}

impl ProcessState {
    /// Downcasts a type-erased state, also inside a link layer; `None` if it belongs to another algorithm.
    pub fn downcast(state: &dyn DynValue) -> Option<&ProcessState> {
        state.as_any().downcast_ref().or_else(|| state.without_links().downcast_ref())
    }

    pub fn downcast_mut(state: &mut dyn DynValue) -> Option<&mut ProcessState> {
        let state: &mut dyn Any = state;
        state.downcast_mut()
    }

    /// State of a process in a world; `None` while it is down.
    pub fn of_host(host: &Host) -> Option<&ProcessState> {
        ProcessState::downcast(&**host.state.as_ref()?)
    }
}

/// Microseconds as a number of the language.
fn time_as_number(time: Time) -> i64 {
    i64::try_from(time.0).unwrap_or(i64::MAX)
}

/// Interpreter environment for one event of a process.
pub struct ProcessEnvironment<'a> {
    pub env: &'a HandlerEnv,
    pub parameters: &'a [i64],
    /// Number of random numbers that the process has drawn.
    pub draw_count: u32,
}

impl Environment for ProcessEnvironment<'_> {
    fn me(&self) -> Option<ProcessId> {
        Some(self.env.me)
    }

    fn process_count(&self) -> u16 {
        self.env.count
    }

    fn now(&self) -> i64 {
        time_as_number(self.env.now)
    }

    fn random_below(&mut self, bound: u64) -> u64 {
        let number = process_random_below(self.env.seed, self.env.me, self.draw_count, bound);
        self.draw_count = self.draw_count.wrapping_add(1);
        number
    }

    fn parameters(&self) -> &[i64] {
        self.parameters
    }

    fn variables(&self, _: ProcessId) -> Option<&[Datum]> {
        None
    }
}

/// Interpreter environment for a property: all processes at one moment.
pub struct PropertyEnvironment<'a> {
    pub global: &'a DynGlobalState<'a>,
    pub parameters: &'a [i64],
}

impl Environment for PropertyEnvironment<'_> {
    fn me(&self) -> Option<ProcessId> {
        None
    }

    fn process_count(&self) -> u16 {
        u16::try_from(self.global.hosts().len()).unwrap_or(u16::MAX)
    }

    fn now(&self) -> i64 {
        time_as_number(self.global.now)
    }

    /// Never called: a program whose property draws a random number is rejected when it is read.
    fn random_below(&mut self, _: u64) -> u64 {
        0
    }

    fn parameters(&self) -> &[i64] {
        self.parameters
    }

    fn variables(&self, process: ProcessId) -> Option<&[Datum]> {
        let state = ProcessState::of_host(self.global.hosts().get(process.index())?)?;
        Some(&state.variables)
    }
}

/// Environment at time 0 with seed 0, for initial values and conditions that are evaluated outside an event.
pub fn env_at_start(me: ProcessId, count: u16) -> HandlerEnv {
    HandlerEnv { me, count, now: Time::ZERO, seed: 0, has_legacy_rules: false }
}

/// Initial values of these variables at process `me`, in a run of `count` processes.
pub fn initial_values(
    program: &Program,
    declarations: &[VariableDeclaration],
    parameters: &[i64],
    me: ProcessId,
    count: u16,
) -> EvalResult<Vec<Datum>> {
    let mut environment = ProcessEnvironment { env: &env_at_start(me, count), parameters, draw_count: 0 };
    Interpreter::new(program, &mut environment, &mut Vec::new(), &mut Vec::new()).eval_initial_values(declarations)
}
