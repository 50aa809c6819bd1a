//! A process without a simulator around it, and the examples.

use std::rc::Rc;

use crate::model::ProcessId;
use crate::program::{Datum, Interpreter, Mistake, Outcome, Program, ProgramEffect, Surroundings, read};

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
pub fn told(mistakes: &[Mistake]) -> String {
    mistakes.iter().map(|mistake| format!("{mistake}\n")).collect()
}

/// Surroundings of A among three processes.
pub struct Lone {
    pub drawn: u64,
}

impl Surroundings for Lone {
    fn me(&self) -> Option<ProcessId> {
        Some(ProcessId(0))
    }

    fn count(&self) -> u16 {
        3
    }

    fn now(&self) -> i64 {
        7
    }

    fn random_below(&mut self, bound: u64) -> u64 {
        self.drawn += 1;
        self.drawn % bound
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
    pub fn start(text: &str) -> Outcome<Process> {
        let program = read(text).unwrap_or_else(|mistakes| panic!("{text}\n{}", told(&mistakes)));
        let mut process =
            Process { program: Rc::new(program), variables: Vec::new(), effects: Vec::new(), lines: Vec::new() };
        process.event(&process.program.clone(), |run| run.begin(None))?;
        Ok(process)
    }

    /// Makes the first request of the program.
    pub fn request(&mut self, brings: &[Datum]) -> Outcome<bool> {
        let program = self.program.clone();
        self.event(&program, |run| run.handle(&program.requests[0].handler, brings))
    }

    /// Runs one event.
    pub fn event<'p, T>(
        &mut self,
        program: &'p Program,
        event: impl FnOnce(&mut Interpreter<'p, '_>) -> Outcome<T>,
    ) -> Outcome<T> {
        let (mut around, mut observed) = (Lone { drawn: 0 }, Vec::new());
        let mut run = Interpreter::new(program, &mut around, &mut self.variables, &mut observed);
        let found = event(&mut run);
        (self.effects, self.lines) = (std::mem::take(&mut run.effects), std::mem::take(&mut run.lines));
        found
    }

    /// Value of a variable, as a program writes it.
    pub fn variable(&self, name: &str) -> String {
        let place = self.program.variables.iter().position(|variable| variable.name.name == name);
        let value = place.and_then(|place| self.variables.get(place));
        value.map_or("?".to_owned(), |value| value.written(&self.program.words))
    }
}
