//! A process without a simulator around it, and the examples.

use std::rc::Rc;

use crate::model::ProcessId;
use crate::program::{
    Datum, Environment, EvalResult, Interpreter, Program, ProgramEffect, ProgramError, parse_program,
};

macro_rules! examples {
    ($($name:literal)*) => {
        /// Programs that come with Orrery, by their names.
        pub const EXAMPLES: &[(&str, &str)] =
            &[$(($name, include_str!(concat!("../../../../../examples/programs/", $name, ".orr")))),*];
    };
}

examples! {
    "bully" "causal-broadcast" "central-server-mutex" "floodset" "greeting" "isis-total-order" "lamport-clock"
    "lamport-mutex" "lease" "logical-clock" "majority-election" "mutual-exclusion" "paxos" "reliable-broadcast" "ring-election"
    "shared-register" "suzuki-kasami" "token-ring-mutex" "total-order-sequencer" "two-generals" "two-phase-commit"
    "uniform-reliable-broadcast" "vector-clock"
}

/// Errors as the command prints them.
pub fn format_errors(errors: &[ProgramError]) -> String {
    errors.iter().map(|error| format!("{error}\n")).collect()
}

/// Environment of process A among three.
pub struct StubEnvironment {
    pub draw_count: u64,
}

impl Environment for StubEnvironment {
    fn me(&self) -> Option<ProcessId> {
        Some(ProcessId(0))
    }

    fn process_count(&self) -> u16 {
        3
    }

    fn now(&self) -> i64 {
        7
    }

    fn random_below(&mut self, bound: u64) -> u64 {
        self.draw_count += 1;
        self.draw_count % bound
    }

    fn parameters(&self) -> &[i64] {
        &[]
    }

    fn variables(&self, _: ProcessId) -> Option<&[Datum]> {
        None
    }
}

/// A started process.
pub struct Process {
    pub program: Rc<Program>,
    pub variables: Vec<Datum>,
    pub effects: Vec<ProgramEffect>,
    /// Lines of the last event.
    pub executed_lines: Vec<u16>,
}

impl Process {
    pub fn start(text: &str) -> EvalResult<Process> {
        let program = parse_program(text).unwrap_or_else(|errors| panic!("{text}\n{}", format_errors(&errors)));
        let mut process = Process {
            program: Rc::new(program),
            variables: Vec::new(),
            effects: Vec::new(),
            executed_lines: Vec::new(),
        };
        process.run_event(&process.program.clone(), |interpreter| interpreter.start_or_recover(None))?;
        Ok(process)
    }

    /// Makes the first request of the program.
    pub fn request(&mut self, arguments: &[Datum]) -> EvalResult<bool> {
        let program = self.program.clone();
        self.run_event(&program, |interpreter| interpreter.handle(&program.requests[0].handler, arguments))
    }

    /// Runs one event.
    pub fn run_event<'p, T>(
        &mut self,
        program: &'p Program,
        event: impl FnOnce(&mut Interpreter<'p, '_>) -> EvalResult<T>,
    ) -> EvalResult<T> {
        let (mut environment, mut observer_variables) = (StubEnvironment { draw_count: 0 }, Vec::new());
        let mut interpreter = Interpreter::new(program, &mut environment, &mut self.variables, &mut observer_variables);
        let result = event(&mut interpreter);
        (self.effects, self.executed_lines) =
            (std::mem::take(&mut interpreter.effects), std::mem::take(&mut interpreter.executed_lines));
        result
    }

    /// Value of a variable, as a program writes it.
    pub fn variable(&self, name: &str) -> String {
        let index = self.program.variables.iter().position(|variable| variable.name.name == name);
        let value = index.and_then(|index| self.variables.get(index));
        value.map_or("?".to_owned(), |value| value.to_source(&self.program.symbol_names))
    }
}
