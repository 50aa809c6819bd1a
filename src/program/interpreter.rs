//! Interpreter: runs one event of one process, and notes what the process asks for.

use std::rc::Rc;

use super::datum::Datum;
use super::limits::{MAX_EFFECTS, MAX_LEVELS, MAX_ROUNDS, MAX_STEPS};
use super::mistake::{Mistake, Place, Problem};
use super::syntax::{Handler, Local, Node, Program, Promise, VariableDeclaration};
use crate::model::ProcessId;

/// Result of running a part of a program.
pub type Outcome<T> = Result<T, Box<Mistake>>;

pub fn fault<T>(place: Place, problem: Problem) -> Outcome<T> {
    Err(Box::new(Mistake { place, problem }))
}

/// What a program can read around it.
pub trait Surroundings {
    /// Process whose event it is; `None` for a property, which is about all.
    fn me(&self) -> Option<ProcessId>;
    /// Number of processes in the run.
    fn count(&self) -> u16;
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
pub struct Note {
    pub kind: u16,
    pub fields: Vec<Datum>,
}

/// Effect that a process asks for. Effects take place after the event, in their order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ProgramEffect {
    Send {
        to: ProcessId,
        message: Rc<Note>,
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
    Indicate(Note),
    /// Ends the operation of the client at this process.
    Answer(Datum),
}

/// Line that an event went through, with the value that it left.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    pub line: u16,
    /// What the variable was afterwards, whether the condition was true, to whom a message went; empty for other lines.
    pub value: String,
    /// How often the event went through the line. The value is that of the last time.
    pub times: u32,
}

/// Interpreter for one event, one condition or one property.
pub struct Interpreter<'p, 's> {
    pub(super) program: &'p Program,
    pub(super) around: &'s mut dyn Surroundings,
    /// Variables of the process; empty for a property.
    pub(super) variables: &'s mut Vec<Datum>,
    pub(super) observed: &'s mut Vec<Datum>,
    /// What the process asks for.
    pub effects: Vec<ProgramEffect>,
    /// Lines that were run, each once, in the order of their first time.
    pub lines: Vec<u16>,
    /// The same with values, if [`Interpreter::explain`] was called.
    pub passages: Option<Vec<Passage>>,
    /// Steps so far.
    pub steps: u32,
    levels: u16,
    pub(super) calls: u16,
    /// Names of the handlers and functions that are under way, and where those of the innermost begin.
    pub(super) locals: Vec<Option<Datum>>,
    pub(super) base: usize,
    /// Whether a durable variable has changed since the last write.
    pub(super) unsaved: bool,
}

impl<'p, 's> Interpreter<'p, 's> {
    pub fn new(
        program: &'p Program,
        around: &'s mut dyn Surroundings,
        variables: &'s mut Vec<Datum>,
        observed: &'s mut Vec<Datum>,
    ) -> Interpreter<'p, 's> {
        Interpreter {
            program,
            around,
            variables,
            observed,
            effects: Vec::new(),
            lines: Vec::new(),
            passages: None,
            steps: 0,
            levels: 0,
            calls: 0,
            locals: Vec::new(),
            base: 0,
            unsaved: false,
        }
    }

    /// Notes from here on what value each line leaves.
    pub fn explain(&mut self) {
        self.passages = Some(Vec::new());
    }

    /// Starts the process; with a stored record it recovers instead.
    pub fn begin(&mut self, stored: Option<&[Datum]>) -> Outcome<()> {
        let program = self.program;
        *self.variables = self.first_values(&program.variables)?;
        if let Some(stored) = stored {
            let durable = program.variables.iter().zip(self.variables.iter_mut()).filter(|(known, _)| known.durable);
            durable.zip(stored).for_each(|((_, variable), stored)| variable.clone_from(stored));
        }
        let recovery = program.recover.as_ref().filter(|_| stored.is_some());
        match recovery.or(program.start.as_ref()) {
            Some(handler) => self.handle(handler, &[]).map(|_| ()),
            None => self.settle(),
        }
    }

    /// Values that variables have at first.
    pub fn first_values(&mut self, variables: &'p [VariableDeclaration]) -> Outcome<Vec<Datum>> {
        variables.iter().map(|variable| self.framed(variable.locals, &[], |run| run.value(&variable.first))).collect()
    }

    /// Runs a handler, unless its condition is false: then nothing happens, and the answer is false.
    pub fn handle(&mut self, handler: &'p Handler, brings: &[Datum]) -> Outcome<bool> {
        if !self.allows(handler, brings)? {
            return Ok(false);
        }
        self.run(handler, brings)?;
        self.settle()?;
        Ok(true)
    }

    /// Whether the condition of a handler is true.
    pub fn allows(&mut self, handler: &'p Handler, brings: &[Datum]) -> Outcome<bool> {
        let Some(condition) = &handler.condition else { return Ok(true) };
        self.framed(handler.locals, brings, |run| run.truth(condition))
    }

    /// Runs the lines of a handler or a function. Returns what a function returns.
    pub(super) fn run(&mut self, handler: &'p Handler, brings: &[Datum]) -> Outcome<Datum> {
        self.pass(handler.place, |run| {
            let named = |(local, value): (&Local, &Datum)| format!("{} = {}", local.name, run.written(value));
            handler.brings.iter().zip(brings).map(named).collect::<Vec<_>>().join(", ")
        });
        self.framed(handler.locals, brings, |run| run.lines(&handler.body)).map(|flow| flow.returned())
    }

    /// Runs something with names of its own.
    pub(super) fn framed<T>(
        &mut self,
        locals: u16,
        brings: &[Datum],
        run: impl FnOnce(&mut Self) -> Outcome<T>,
    ) -> Outcome<T> {
        let before = std::mem::replace(&mut self.base, self.locals.len());
        self.locals.extend(brings.iter().cloned().map(Some));
        self.locals.resize(self.base + usize::from(locals).max(brings.len()), None);
        let found = run(self);
        self.locals.truncate(self.base);
        self.base = before;
        found
    }

    /// Runs the rules until no condition is true, and writes what changed.
    fn settle(&mut self) -> Outcome<()> {
        let rules = &self.program.rules;
        for round in 0.. {
            let mut last = None;
            for rule in rules {
                if self.allows(rule, &[])? {
                    self.run(rule, &[])?;
                    last = Some(rule);
                }
            }
            let Some(rule) = last else { break };
            if round >= MAX_ROUNDS {
                return fault(rule.place, Problem::Forever);
            }
        }
        self.save()
    }

    /// Writes the durable variables, if one has changed.
    pub(super) fn save(&mut self) -> Outcome<()> {
        if !std::mem::take(&mut self.unsaved) {
            return Ok(());
        }
        let durable = self.program.variables.iter().zip(self.variables.iter()).filter(|(known, _)| known.durable);
        let record = durable.map(|(_, value)| value.clone()).collect();
        // A write is no line of its own: it belongs to the one that was run last.
        let place = Place { line: self.lines.last().copied().unwrap_or(1), column: 1, length: 0 };
        self.push_effect(place, ProgramEffect::Store(record))
    }

    pub(super) fn push_effect(&mut self, place: Place, effect: ProgramEffect) -> Outcome<()> {
        if self.effects.len() >= MAX_EFFECTS {
            return fault(place, Problem::Effects { most: MAX_EFFECTS });
        }
        self.effects.push(effect);
        Ok(())
    }

    /// Whether a property is true.
    pub fn holds(&mut self, promise: &'p Promise) -> Outcome<bool> {
        self.framed(promise.locals, &[], |run| run.truth(&promise.condition))
    }

    /// Lets the observer look at all processes after an event.
    pub fn observe(&mut self) -> Outcome<()> {
        let Some(observer) = &self.program.observer else { return Ok(()) };
        self.run(observer, &[]).map(|_| ())
    }

    /// Notes that a line is run, with its value if anybody asks for that.
    pub(super) fn pass(&mut self, place: Place, value: impl FnOnce(&Self) -> String) {
        if !self.lines.contains(&place.line) {
            self.lines.push(place.line);
        }
        if self.passages.is_none() {
            return;
        }
        let value = value(self);
        let passages = self.passages.get_or_insert_default();
        match passages.iter_mut().find(|passage| passage.line == place.line) {
            Some(passage) => (passage.value, passage.times) = (value, passage.times.saturating_add(1)),
            None => passages.push(Passage { line: place.line, value, times: 1 }),
        }
    }

    pub(super) fn written(&self, value: &Datum) -> String {
        value.written(&self.program.words)
    }

    pub(super) fn described(&self, value: &Datum) -> String {
        value.described(&self.program.words)
    }

    /// Counts steps, and ends what takes too many.
    pub(super) fn work(&mut self, place: Place, steps: u32) -> Outcome<()> {
        self.steps = self.steps.saturating_add(steps);
        if self.steps > MAX_STEPS { fault(place, Problem::Steps) } else { Ok(()) }
    }

    /// Does a part of something larger, unless too many parts are under way.
    pub(super) fn deeper<T>(&mut self, place: Place, run: impl FnOnce(&mut Self) -> Outcome<T>) -> Outcome<T> {
        if self.levels >= MAX_LEVELS {
            return fault(place, Problem::Calls);
        }
        self.levels += 1;
        let found = run(self);
        self.levels -= 1;
        found
    }

    /// Works out a condition.
    pub(super) fn truth(&mut self, node: &'p Node) -> Outcome<bool> {
        match self.value(node)? {
            Datum::Truth(truth) => Ok(truth),
            other => fault(node.place, Problem::NotTruth { found: self.described(&other) }),
        }
    }
}
