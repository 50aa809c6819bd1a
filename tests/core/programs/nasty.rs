//! Programs that mean harm: each ends in a sentence, within its steps, its memory and its messages.
//!
//! They are measured by what the language counts, not by a clock: the limits are those of docs/language.md, and the same on every
//! machine. `nasty.txt` has the programs, each with the sentence in which it ends.

use std::collections::VecDeque;
use std::fmt::Write;
use std::path::Path;
use std::thread;

use orrery::model::ProcessId;
use orrery::program::{Datum, Environment, EvalResult, Handler, Interpreter, Program, ProgramEffect, parse_program};

use crate::support::golden;

/// Programs, each followed by its sentence after `>`. What is one line stands in “on start”. ⟨text×9⟩ is nine times that text.
const NASTY: &str = include_str!("nasty.txt");
/// Steps of one event. The last piece of work may go beyond by what one value holds.
const STEPS: u32 = 20_000 + 5_000;
/// Messages, timers and indications of one event.
const EFFECTS: usize = 1_000;
/// Numbers, words and processes in one value.
const SIZE: u32 = 5_000;
/// Events after which a program that has done nothing wrong is left alone.
const EVENTS: u32 = 300;
/// Stack of the page's program, in bytes.
const STACK: usize = 1 << 20;

/// Surroundings of A among three processes, or of a property about three that are all like A.
struct Around<'a> {
    parameters: &'a [i64],
    all: Option<&'a [Datum]>,
    drawn: u64,
}

impl Environment for Around<'_> {
    fn me(&self) -> Option<ProcessId> {
        self.all.is_none().then_some(ProcessId(0))
    }

    fn process_count(&self) -> u16 {
        3
    }

    fn now(&self) -> i64 {
        i64::MAX
    }

    fn random_below(&mut self, bound: u64) -> u64 {
        self.drawn += 1;
        (bound - 1).saturating_sub(self.drawn)
    }

    fn parameters(&self) -> &[i64] {
        self.parameters
    }

    fn variables(&self, _: ProcessId) -> Option<&[Datum]> {
        self.all
    }
}

/// What can happen to a process.
enum Happening<'p> {
    Start,
    Handle(&'p Handler, Vec<Datum>),
}

/// A process, and the observer of a run in which all are like it.
#[derive(Default)]
struct Process {
    variables: Vec<Datum>,
    observed: Vec<Datum>,
}

impl Process {
    /// Does one thing within the limits. Returns what the process asks for.
    fn within<'p>(
        &mut self,
        program: &'p Program,
        sees_all: bool,
        work: impl FnOnce(&mut Interpreter<'p, '_>) -> EvalResult<()>,
    ) -> EvalResult<Vec<ProgramEffect>> {
        let parameters: Vec<i64> = program.parameters.iter().map(|parameter| parameter.default).collect();
        let all = self.variables.clone();
        let mut around = Around { parameters: &parameters, all: sees_all.then_some(&all), drawn: 0 };
        let mut run = Interpreter::new(program, &mut around, &mut self.variables, &mut self.observed);
        let done = work(&mut run);
        let (steps, effects) = (run.fuel_used, std::mem::take(&mut run.effects));
        let largest = self.variables.iter().chain(&self.observed).map(Datum::size).max().unwrap_or(0);
        assert!(
            steps <= STEPS && effects.len() <= EFFECTS && largest <= SIZE,
            "{steps} steps, {} messages, a value of {largest}:\n{}",
            effects.len(),
            program.text
        );
        done.map(|()| effects)
    }

    /// One event, as the simulator lets it happen: then the observer looks, and the properties are asked.
    fn event<'p>(&mut self, program: &'p Program, event: &Happening<'p>) -> EvalResult<Vec<ProgramEffect>> {
        let effects = self.within(program, false, |run| match event {
            Happening::Start => run.start_or_recover(None),
            Happening::Handle(handler, brings) => run.handle(handler, brings).map(|_| ()),
        })?;
        self.within(program, true, |run| run.run_observer())?;
        for promise in &program.properties {
            self.within(program, true, |run| run.property_holds(promise).map(|_| ()))?;
        }
        Ok(effects)
    }
}

/// Lets everything happen that the program asks for, until it ends.
fn play(program: &Program) -> EvalResult<()> {
    let (mut process, mut observed) = (Process::default(), Vec::new());
    process.within(program, true, |run| {
        observed = run.eval_initial_values(&program.observer_variables)?;
        Ok(())
    })?;
    process.observed = observed;
    let requests = program.requests.iter().map(|request| {
        let number = request.argument_range.as_ref().map(|(.., most)| Datum::Number(i64::from(*most)));
        Happening::Handle(&request.handler, number.into_iter().collect())
    });
    let mut next: VecDeque<Happening<'_>> = [Happening::Start].into_iter().chain(requests).collect();
    for _ in 0..EVENTS {
        let Some(event) = next.pop_front() else { break };
        for effect in process.event(program, &event)? {
            next.extend(match &effect {
                // What it sends to others comes back to it.
                ProgramEffect::Send { message, to, .. } => {
                    program.messages.get(usize::from(message.kind)).map(|known| {
                        let sender = Datum::Process(*to);
                        let brings =
                            message.fields.iter().cloned().chain([sender]).take(known.handler.parameters.len());
                        Happening::Handle(&known.handler, brings.collect())
                    })
                }
                ProgramEffect::SetTimer { timer, .. } => {
                    program.timers.get(usize::from(*timer)).map(|known| Happening::Handle(&known.handler, Vec::new()))
                }
                _ => None,
            });
        }
    }
    Ok(())
}

/// Text with what is to be repeated written out.
fn written_out(text: &str) -> String {
    let mut parts = text.split(['⟨', '⟩']);
    let mut written = parts.next().unwrap_or_default().to_owned();
    while let Some(repeated) = parts.next() {
        let (piece, times) = repeated.rsplit_once('×').expect("it says how often");
        written += &piece.repeat(times.parse().expect("a number"));
        written += parts.next().unwrap_or_default();
    }
    written
}

/// Sentence in which a program ends.
fn end_of(written: &str) -> String {
    let text = written_out(written);
    let text = if written.contains('\n') {
        format!("{text}\n")
    } else {
        format!(
            "state:\n    x = []\n    n = 0\non start:\n    {text}\non M(y):\n    n = 1\non timer t:\n    n = 2\n\
             def f(y):\n    return f(y + 1)\n"
        )
    };
    match parse_program(&text) {
        Err(mistakes) => mistakes.first().map_or_else(String::new, ToString::to_string),
        Ok(program) => play(&program).map_or_else(|mistake| mistake.to_string(), |()| "it goes on".to_owned()),
    }
}

#[test]
fn a_hundred_nasty_programs_end_in_a_sentence() {
    let sentences = || {
        let (mut found, mut count) = (String::new(), 0);
        for block in NASTY.split("\n\n") {
            let program = block.split("\n>").next().unwrap_or_default().trim_end_matches('\n');
            let _always_fits = write!(found, "{program}\n> {}\n\n", end_of(program));
            count += 1;
        }
        (found, count)
    };
    let thread = thread::Builder::new().stack_size(STACK).spawn(sentences).expect("a thread starts");
    let (found, count) = thread.join().expect("none panics, and all fit on the stack");
    assert!(count >= 100 && !found.contains("> it goes on"), "{count} programs\n{found}");
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("programs/nasty.txt");
    golden::file(&file, &format!("{}\n", found.trim_end()));
}
