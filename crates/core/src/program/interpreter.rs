//! Interpreter: runs one event of one process, and collects its effects.

use std::rc::Rc;

use super::datum::Datum;
use super::limits::{MAX_EFFECTS, MAX_EVAL_DEPTH, MAX_FUEL, MAX_RULE_ROUNDS};
use super::mistake::{ErrorKind, ProgramError, SourceLocation, fail};
use super::syntax::{Expr, Handler, Local, Program, PropertyDeclaration, VariableDeclaration};
use crate::model::ProcessId;

/// Result of running a part of a program.
pub type EvalResult<T> = Result<T, Box<ProgramError>>;

/// What a program can read of the run: identity, time, randomness, parameters, and other processes.
pub trait Environment {
    /// Process whose event it is; `None` for a property, which is about all.
    fn me(&self) -> Option<ProcessId>;
    /// Number of processes in the run.
    fn process_count(&self) -> u16;
    /// Microseconds on the clock of the process, or true time for a property.
    fn now(&self) -> i64;
    /// Random number below `bound`, which is at least 1.
    fn random_below(&mut self, bound: u64) -> u64;
    /// Parameters of the run, in the order of the program.
    fn parameters(&self) -> &[i64];
    /// Variables of a process, for properties; `None` while it is down.
    fn variables(&self, process: ProcessId) -> Option<&[Datum]>;
}

/// Message or indication: its kind, and the values that go with it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TaggedValues {
    pub kind: u16,
    pub fields: Vec<Datum>,
}

/// Effect that a process asks for. Effects take place after the event, in their order.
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

/// Source line that an event executed, with its result as text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LineTrace {
    pub line: u16,
    /// Result as text: the new value of a variable, the truth of a condition, or the receivers of a message; else
    /// empty.
    pub value: String,
    /// Number of times that the event executed the line. `value` is from the last time.
    pub run_count: u32,
}

/// Interpreter for one event, one condition or one property.
pub struct Interpreter<'p, 's> {
    pub(super) program: &'p Program,
    pub(super) environment: &'s mut dyn Environment,
    /// Variables of the process; empty for a property.
    pub(super) variables: &'s mut Vec<Datum>,
    pub(super) observer_variables: &'s mut Vec<Datum>,
    /// Effects of the event so far, in order.
    pub effects: Vec<ProgramEffect>,
    /// Numbers of the executed lines, each once, in the order of first execution.
    pub executed_lines: Vec<u16>,
    /// Executed lines with their results; `None` unless [`Interpreter::enable_tracing`] was called.
    pub line_traces: Option<Vec<LineTrace>>,
    /// Fuel spent so far, in evaluation steps.
    pub fuel_used: u32,
    eval_depth: u16,
    pub(super) call_depth: u16,
    /// Stack of the locals of all active handlers and functions; `None` for one that is not set yet.
    pub(super) locals: Vec<Option<Datum>>,
    /// Index in `locals` at which the innermost frame begins.
    pub(super) frame_base: usize,
    /// Whether a durable variable has changed since the last write to stable storage.
    pub(super) has_unsaved_changes: bool,
}

impl<'p, 's> Interpreter<'p, 's> {
    pub fn new(
        program: &'p Program,
        environment: &'s mut dyn Environment,
        variables: &'s mut Vec<Datum>,
        observer_variables: &'s mut Vec<Datum>,
    ) -> Interpreter<'p, 's> {
        Interpreter {
            program,
            environment,
            variables,
            observer_variables,
            effects: Vec::new(),
            executed_lines: Vec::new(),
            line_traces: None,
            fuel_used: 0,
            eval_depth: 0,
            call_depth: 0,
            locals: Vec::new(),
            frame_base: 0,
            has_unsaved_changes: false,
        }
    }

    /// Records the result of each line that is executed from now on.
    pub fn enable_tracing(&mut self) {
        self.line_traces = Some(Vec::new());
    }

    /// Starts the process; with a stored record it recovers instead.
    pub fn start_or_recover(&mut self, stored: Option<&[Datum]>) -> EvalResult<()> {
        let program = self.program;
        *self.variables = self.eval_initial_values(&program.variables)?;
        if let Some(stored) = stored {
            let durable = program
                .variables
                .iter()
                .zip(self.variables.iter_mut())
                .filter(|(declaration, _)| declaration.is_durable);
            durable.zip(stored).for_each(|((_, variable), stored)| variable.clone_from(stored));
        }
        let recovery = program.on_recover.as_ref().filter(|_| stored.is_some());
        match recovery.or(program.on_start.as_ref()) {
            Some(handler) => self.handle(handler, &[]).map(|_| ()),
            None => self.run_rules_and_save(),
        }
    }

    /// Evaluates the initial values of these variables.
    pub fn eval_initial_values(&mut self, variables: &'p [VariableDeclaration]) -> EvalResult<Vec<Datum>> {
        variables
            .iter()
            .map(|variable| self.with_frame(variable.local_count, &[], |this| this.eval(&variable.initial)))
            .collect()
    }

    /// Runs a handler and then the `when` rules. Returns false, and does nothing, if the handler's condition is false.
    pub fn handle(&mut self, handler: &'p Handler, arguments: &[Datum]) -> EvalResult<bool> {
        if !self.guard_holds(handler, arguments)? {
            return Ok(false);
        }
        self.run_body(handler, arguments)?;
        self.run_rules_and_save()?;
        Ok(true)
    }

    /// Whether the condition of a handler is true.
    pub fn guard_holds(&mut self, handler: &'p Handler, arguments: &[Datum]) -> EvalResult<bool> {
        let Some(condition) = &handler.condition else { return Ok(true) };
        self.with_frame(handler.local_count, arguments, |this| this.eval_bool(condition))
    }

    /// Runs the lines of a handler or a function. Returns what a function returns.
    pub(super) fn run_body(&mut self, handler: &'p Handler, arguments: &[Datum]) -> EvalResult<Datum> {
        self.trace_line(handler.location, |this| {
            let binding_text =
                |(local, value): (&Local, &Datum)| format!("{} = {}", local.name, this.source_text(value));
            handler.parameters.iter().zip(arguments).map(binding_text).collect::<Vec<_>>().join(", ")
        });
        self.with_frame(handler.local_count, arguments, |this| this.exec_block(&handler.body))
            .map(|flow| flow.into_return_value())
    }

    /// Runs `body` in a new frame of locals, the first of which hold the arguments.
    pub(super) fn with_frame<T>(
        &mut self,
        local_count: u16,
        arguments: &[Datum],
        body: impl FnOnce(&mut Self) -> EvalResult<T>,
    ) -> EvalResult<T> {
        let outer_base = std::mem::replace(&mut self.frame_base, self.locals.len());
        self.locals.extend(arguments.iter().cloned().map(Some));
        self.locals.resize(self.frame_base + usize::from(local_count).max(arguments.len()), None);
        let result = body(self);
        self.locals.truncate(self.frame_base);
        self.frame_base = outer_base;
        result
    }

    /// Runs the `when` rules until no condition is true, then saves the durable variables.
    fn run_rules_and_save(&mut self) -> EvalResult<()> {
        let rules = &self.program.rules;
        for round in 0.. {
            let mut last_fired = None;
            for rule in rules {
                if self.guard_holds(rule, &[])? {
                    self.run_body(rule, &[])?;
                    last_fired = Some(rule);
                }
            }
            let Some(rule) = last_fired else { break };
            if round >= MAX_RULE_ROUNDS {
                return fail(rule.location, ErrorKind::EndlessRule);
            }
        }
        self.save_durable()
    }

    /// Writes the durable variables, if one has changed.
    pub(super) fn save_durable(&mut self) -> EvalResult<()> {
        if !std::mem::take(&mut self.has_unsaved_changes) {
            return Ok(());
        }
        let durable =
            self.program.variables.iter().zip(self.variables.iter()).filter(|(declaration, _)| declaration.is_durable);
        let record = durable.map(|(_, value)| value.clone()).collect();
        // No source line asks for this write, so an error is reported at the last of the executed lines.
        let location = SourceLocation { line: self.executed_lines.last().copied().unwrap_or(1), column: 1, length: 0 };
        self.push_effect(location, ProgramEffect::Store(record))
    }

    pub(super) fn push_effect(&mut self, location: SourceLocation, effect: ProgramEffect) -> EvalResult<()> {
        if self.effects.len() >= MAX_EFFECTS {
            return fail(location, ErrorKind::TooManyEffects { most: MAX_EFFECTS });
        }
        self.effects.push(effect);
        Ok(())
    }

    /// Whether a property is true.
    pub fn property_holds(&mut self, property: &'p PropertyDeclaration) -> EvalResult<bool> {
        self.with_frame(property.local_count, &[], |this| this.eval_bool(&property.condition))
    }

    /// Runs the `after every event` block, which may read all processes.
    pub fn run_observer(&mut self) -> EvalResult<()> {
        let Some(observer) = &self.program.observer else { return Ok(()) };
        self.run_body(observer, &[]).map(|_| ())
    }

    /// Records that a line was executed. `value` is called only if tracing is enabled.
    pub(super) fn trace_line(&mut self, location: SourceLocation, value: impl FnOnce(&Self) -> String) {
        if !self.executed_lines.contains(&location.line) {
            self.executed_lines.push(location.line);
        }
        if self.line_traces.is_none() {
            return;
        }
        let value = value(self);
        let traces = self.line_traces.get_or_insert_default();
        match traces.iter_mut().find(|trace| trace.line == location.line) {
            Some(trace) => (trace.value, trace.run_count) = (value, trace.run_count.saturating_add(1)),
            None => traces.push(LineTrace { line: location.line, value, run_count: 1 }),
        }
    }

    pub(super) fn source_text(&self, value: &Datum) -> String {
        value.to_source(&self.program.symbol_names)
    }

    pub(super) fn describe(&self, value: &Datum) -> String {
        value.describe(&self.program.symbol_names)
    }

    /// Spends fuel for `steps` evaluation steps; fails when the event has used up its fuel.
    pub(super) fn spend_fuel(&mut self, location: SourceLocation, steps: u32) -> EvalResult<()> {
        self.fuel_used = self.fuel_used.saturating_add(steps);
        if self.fuel_used > MAX_FUEL { fail(location, ErrorKind::OutOfFuel) } else { Ok(()) }
    }

    /// Runs `body` one level of recursion deeper; fails before the stack could overflow.
    pub(super) fn with_depth_limit<T>(
        &mut self,
        location: SourceLocation,
        body: impl FnOnce(&mut Self) -> EvalResult<T>,
    ) -> EvalResult<T> {
        if self.eval_depth >= MAX_EVAL_DEPTH {
            return fail(location, ErrorKind::RecursionLimit);
        }
        self.eval_depth += 1;
        let result = body(self);
        self.eval_depth -= 1;
        result
    }

    /// Evaluates a condition; fails unless it is `True` or `False`.
    pub(super) fn eval_bool(&mut self, expr: &'p Expr) -> EvalResult<bool> {
        match self.eval(expr)? {
            Datum::Bool(truth) => Ok(truth),
            other => fail(expr.location, ErrorKind::NotBool { found: self.describe(&other) }),
        }
    }
}
