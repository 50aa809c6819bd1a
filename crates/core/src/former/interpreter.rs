//! The released interface of the interpreter. Each call builds the real interpreter, runs it, and converts its outputs.

use std::marker::PhantomData;
use std::mem::take;
use std::rc::Rc;

use super::program::{Program, program_definition};
use crate::model::ProcessId;
use crate::program::collections::get_item;
use crate::program::definition::Definition;
use crate::program::evaluate::with_location;
use crate::program::execute::Flow;
use crate::program::interpreter::{self, DrawRange, Memory, Surroundings};
use crate::program::keywords::{BuiltinFunction, MutatingMethod, Operator, ReadMethod};
use crate::program::output::{Agenda, Output, timer_index};
use crate::program::setup::Setup;
use crate::program::syntax::{AssignTarget, DrawCall, Expr, Local, Statement, Storage};
use crate::program::traced_line::TracedLine;
use crate::program::{
    Datum, ErrorKind, EvalResult, Handler, LineTrace, PropertyDeclaration, SourceLocation, TaggedValues,
    VariableDeclaration,
};
use crate::program_run::draws::option_for;

/// What a program can read of the run: identity, time, randomness, parameters, and other processes.
pub trait Environment {
    /// The process whose event it is, or `None` for a property, which is about all of them.
    fn me(&self) -> Option<ProcessId>;
    /// The number of processes in the run.
    fn process_count(&self) -> u16;
    /// Microseconds on the clock of the process, or true time for a property.
    fn now(&self) -> i64;
    /// A random number below `bound`, which is at least 1.
    fn random_below(&mut self, bound: u64) -> u64;
    /// The parameters of the run, in the order of the program.
    fn parameters(&self) -> &[i64];
    /// The variables of a process, for properties. Returns `None` while it is down.
    fn variables(&self, process: ProcessId) -> Option<&[Datum]>;
}

/// An effect that a process asks for. Effects take place after the event, in their order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgramEffect {
    Send {
        to: ProcessId,
        message: Rc<TaggedValues>,
        line: u16,
    },
    SetTimer {
        timer: u16,
        micros: u64,
    },
    CancelTimer {
        timer: u16,
    },
    /// Writes the durable variables, in their order.
    Store(Vec<Datum>),
    Indicate(TaggedValues),
    /// Ends the operation of the client at this process.
    Answer(Datum),
}

/// An interpreter for one event, one condition, or one property. It reports no timer keys, processing times, or
/// measures, so run a program that has them with [`program_run::algorithm`](crate::program_run::algorithm()).
pub struct Interpreter<'p, 's> {
    program: Definition,
    source: PhantomData<&'p Program>,
    environment: &'s mut dyn Environment,
    variables: &'s mut Vec<Datum>,
    observer_variables: &'s mut Vec<Datum>,
    /// The effects of the event so far, in order.
    pub effects: Vec<ProgramEffect>,
    /// The numbers of the executed lines, each once, in the order of their first execution.
    pub executed_lines: Vec<u16>,
    /// The executed lines with their results. It is `None` unless [`Interpreter::enable_tracing`] was called.
    pub line_traces: Option<Vec<LineTrace>>,
    /// The fuel spent so far, in evaluation steps.
    pub fuel_used: u32,
}

/// Defines methods that call the real interpreter's method with the same name.
macro_rules! forward {
    ($($name:ident($($argument:ident: $type:ty),*) -> $result:ty;)*) => {$(
        pub fn $name(&mut self, $($argument: $type),*) -> EvalResult<$result> {
            let environment = &mut *self.environment;
            let setup = Setup::new(&self.program, environment.process_count(), environment.parameters().to_vec());
            let (variables, observer_variables) = (&mut *self.variables, &mut *self.observer_variables);
            let memory = Memory { variables, agenda: &mut Agenda::default(), observer_variables };
            let mut surroundings = Adapted(environment);
            let mut inner = interpreter::Interpreter::new(&self.program, &setup, &mut surroundings, memory);
            inner.executed_lines = take(&mut self.executed_lines);
            let traces = self.line_traces.take();
            inner.line_traces = traces.map(|all| all.into_iter().map(TracedLine::from_released).collect());
            inner.fuel_used = self.fuel_used;
            let result = inner.$name($($argument),*);
            self.effects.extend(inner.outputs.into_iter().filter_map(released_effect));
            self.executed_lines = inner.executed_lines;
            self.line_traces = inner.line_traces.map(|all| all.into_iter().map(TracedLine::into_released).collect());
            self.fuel_used = inner.fuel_used;
            result
        }
    )*};
}

impl<'p, 's> Interpreter<'p, 's> {
    pub fn new(
        program: &'p Program,
        environment: &'s mut dyn Environment,
        variables: &'s mut Vec<Datum>,
        observer_variables: &'s mut Vec<Datum>,
    ) -> Interpreter<'p, 's> {
        Interpreter {
            program: program_definition(program),
            source: PhantomData,
            environment,
            variables,
            observer_variables,
            effects: Vec::new(),
            executed_lines: Vec::new(),
            line_traces: None,
            fuel_used: 0,
        }
    }

    /// Records the result of each line that is executed from now on.
    pub fn enable_tracing(&mut self) {
        self.line_traces = Some(Vec::new());
    }

    forward! {
        start_or_recover(stored: Option<&[Datum]>) -> ();
        handle(handler: &'p Handler, arguments: &[Datum]) -> bool;
        guard_holds(handler: &'p Handler, arguments: &[Datum]) -> bool;
        property_holds(property: &'p PropertyDeclaration) -> bool;
        run_observer() -> ();
        eval_initial_values(variables: &'p [VariableDeclaration]) -> Vec<Datum>;
        eval(expr: &'p Expr) -> Datum;
        eval_all(exprs: &'p [Expr]) -> Vec<Datum>;
        eval_number(expr: &'p Expr) -> i64;
        eval_elements(expr: &'p Expr) -> Vec<Datum>;
        eval_path(target: &'p AssignTarget) -> Vec<Datum>;
        exec_block(block: &'p [Statement]) -> Flow;
        apply_operator(operator: Operator, left: &Datum, right: &Datum, location: SourceLocation) -> Datum;
        bind_loop_variables(names: &'p [Local], item: Datum) -> ();
        call_function(location: SourceLocation, function: u16, arguments: &'p [Expr]) -> Datum;
        call_builtin(location: SourceLocation, builtin: BuiltinFunction, arguments: &'p [Expr]) -> Datum;
        call_read_method(location: SourceLocation, object: &Datum, method: ReadMethod, arguments: &[Datum]) -> Datum;
        call_mutating_method(target: &'p AssignTarget, method: MutatingMethod, arguments: &'p [Expr]) -> Datum;
        mutate_variable(target: &AssignTarget, change: impl FnOnce(&mut Datum) -> Result<Datum, ErrorKind>) -> Datum;
    }

    /// The value of a variable of the process or the observer.
    pub fn read_variable(&self, storage: Storage, location: SourceLocation, name: &str) -> EvalResult<Datum> {
        let value = match storage {
            Storage::Process(slot) => self.variables.get(usize::from(slot)),
            Storage::Observer(slot) => self.observer_variables.get(usize::from(slot)),
            Storage::Local(_) | Storage::Unresolved => None,
        };
        with_location(location, value.cloned().ok_or_else(|| ErrorKind::UnsetVariable { name: name.to_owned() }))
    }

    /// An element of a list, or an entry of a map.
    pub fn get_item(&self, object: &Datum, index: &Datum, location: SourceLocation) -> EvalResult<Datum> {
        with_location(location, get_item(object, index, &self.program.symbol_names))
    }
}

impl<'p> interpreter::Interpreter<'p, '_> {
    /// Runs this handler and then the `when` blocks. Returns false, and does nothing, if its condition is false.
    fn handle(&mut self, handler: &'p Handler, arguments: &[Datum]) -> EvalResult<bool> {
        let holds = self.guard_holds(handler, arguments)?;
        if holds {
            self.run_body(handler, arguments)?;
            self.run_rules_and_save()?;
        }
        Ok(holds)
    }
}

fn released_effect(output: Output) -> Option<ProgramEffect> {
    Some(match output {
        Output::Send { to, message, line } => ProgramEffect::Send { to, message, line },
        Output::SetTimer { timer, micros } => ProgramEffect::SetTimer { timer: timer_index(timer), micros },
        Output::CancelTimer { timer } => ProgramEffect::CancelTimer { timer: timer_index(timer) },
        Output::Store(record) => ProgramEffect::Store(record),
        Output::Indicate(indication) => ProgramEffect::Indicate(indication),
        Output::Answer(value) => ProgramEffect::Answer(value),
        Output::Busy { .. } | Output::Report(_) => return None,
    })
}

struct Adapted<'e>(&'e mut dyn Environment);

impl Surroundings for Adapted<'_> {
    fn me(&self) -> Option<ProcessId> {
        self.0.me()
    }

    fn now(&self) -> i64 {
        self.0.now()
    }

    fn draw(&mut self, _: &DrawCall, range: DrawRange) -> u64 {
        option_for(range, |bound| self.0.random_below(bound))
    }

    fn variables(&self, process: ProcessId) -> Option<&[Datum]> {
        self.0.variables(process)
    }
}
