//! A process without a simulator around it, and the examples.

use std::rc::Rc;

use crate::model::ProcessId;
use crate::program::{Datum, Environment, EvalResult, Interpreter, Mistake, Program, ProgramEffect, parse_program};

macro_rules! examples {
    ($($name:literal)*) => {
        /// Programs that come with Orrery, by their names.
        pub const EXAMPLES: &[(&str, &str)] =
            &[$(($name, include_str!(concat!("../../../examples/programs/", $name, ".orr")))),*];
    };
}

examples! {
    "bully" "causal-broadcast" "central-server-mutex" "floodset" "greeting" "isis-total-order" "lamport-clock"
    "lamport-mutex" "lease" "logical-clock" "majority-election" "mutual-exclusion" "paxos" "reliable-broadcast" "ring-election"
    "shared-register" "suzuki-kasami" "token-ring-mutex" "total-order-sequencer" "two-generals" "two-phase-commit"
    "uniform-reliable-broadcast" "vector-clock"
}

/// Mistakes as the command prints them.
pub fn format_mistakes(mistakes: &[Mistake]) -> String {
    mistakes.iter().map(|mistake| format!("{mistake}\n")).collect()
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
    pub lines: Vec<u16>,
}

impl Process {
    pub fn start(text: &str) -> EvalResult<Process> {
        let program = parse_program(text).unwrap_or_else(|mistakes| panic!("{text}\n{}", format_mistakes(&mistakes)));
        let mut process =
            Process { program: Rc::new(program), variables: Vec::new(), effects: Vec::new(), lines: Vec::new() };
        process.run_event(&process.program.clone(), |run| run.start_or_recover(None))?;
        Ok(process)
    }

    /// Makes the first request of the program.
    pub fn request(&mut self, arguments: &[Datum]) -> EvalResult<bool> {
        let program = self.program.clone();
        self.run_event(&program, |run| run.handle(&program.requests[0].handler, arguments))
    }

    /// Runs one event.
    pub fn run_event<'p, T>(
        &mut self,
        program: &'p Program,
        event: impl FnOnce(&mut Interpreter<'p, '_>) -> EvalResult<T>,
    ) -> EvalResult<T> {
        let (mut environment, mut observed) = (StubEnvironment { draw_count: 0 }, Vec::new());
        let mut run = Interpreter::new(program, &mut environment, &mut self.variables, &mut observed);
        let result = event(&mut run);
        (self.effects, self.lines) = (std::mem::take(&mut run.effects), std::mem::take(&mut run.executed_lines));
        result
    }

    /// Value of a variable, as a program writes it.
    pub fn variable(&self, name: &str) -> String {
        let index = self.program.variables.iter().position(|variable| variable.name.name == name);
        let value = index.and_then(|index| self.variables.get(index));
        value.map_or("?".to_owned(), |value| value.to_source(&self.program.word_table))
    }
}
