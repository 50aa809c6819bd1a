//! Properties of a program, and its observer, for a moment of a run.

use std::rc::Rc;

use super::algorithm::{ProgramAlgorithm, count_steps};
use super::process::{Everybody, Observed, ProcessState, first_values};
use crate::model::{FailureModel, ProcessId};
use crate::program::{Interpreter, Mistake, Outcome, Problem, Program, Promise, PromiseKind};
use crate::sim::{DynGlobalState, FirstViolation, LivenessProgress, Violation};

/// Place of the property that no line fails.
const NO_MISTAKE: u8 = 0;

/// What the observer of a program knows before anything happens.
pub fn first_observed(program: &Program, parameters: &[i64]) -> Observed {
    match first_values(program, &program.observed, parameters, ProcessId(0), 0) {
        Ok(variables) => Observed { variables, failed: None },
        Err(mistake) => Observed { variables: Vec::new(), failed: Some(Rc::new(*mistake)) },
    }
}

impl ProgramAlgorithm {
    /// What the observer knows after an event, if that is new.
    pub fn watched(&self, moment: &DynGlobalState<'_>) -> Option<Observed> {
        let before: &Observed = moment.ghost.as_any().downcast_ref()?;
        if self.program().observer.is_none() || before.failed.is_some() {
            return None;
        }
        let mut after = before.clone();
        let mut around = Everybody { moment, parameters: &self.parameters };
        let mut variables = Vec::new();
        let done = Interpreter::new(self.program(), &mut around, &mut variables, &mut after.variables).observe();
        after.failed = done.err().filter(|mistake| !is_down(mistake)).map(|mistake| Rc::new(*mistake));
        (after != *before).then_some(after)
    }

    /// Whether a property is true at this moment.
    fn holds(&self, promise: &Promise, moment: &DynGlobalState<'_>) -> Outcome<bool> {
        let mut observed =
            moment.ghost.as_any().downcast_ref().map_or_else(Vec::new, |ghost: &Observed| ghost.variables.clone());
        let mut around = Everybody { moment, parameters: &self.parameters };
        let mut variables = Vec::new();
        let mut run = Interpreter::new(self.program(), &mut around, &mut variables, &mut observed);
        let holds = run.holds(promise);
        count_steps(run.steps);
        holds
    }

    /// Evaluates every safety property that is not broken yet.
    pub fn check_all(&self, moment: &DynGlobalState<'_>, event: u32, broken: &mut Rc<Vec<FirstViolation>>) {
        let is_broken = |broken: &Rc<Vec<FirstViolation>>, property| broken.iter().any(|one| one.property == property);
        let mut violate = |property: u8, process, variable, sentence| {
            if !is_broken(broken, property) {
                let violation = Violation { process, variable, sentence };
                Rc::make_mut(broken).push(FirstViolation { property, event, violation });
            }
        };
        if let Some((process, mistake)) = self.failed(moment) {
            violate(NO_MISTAKE, process, "", told(&mistake));
        }
        for (property, promise) in (NO_MISTAKE + 1..).zip(&self.program().promises) {
            if promise.kind != PromiseKind::Always {
                continue;
            }
            match self.holds(promise, moment) {
                Ok(true) => {}
                Ok(false) => {
                    let variable = promise.reads.first().map_or("", |variable| self.names.variable(*variable));
                    violate(property, moment.touched, variable, self.reason(promise, moment));
                }
                // Nobody can say what a process holds that is down.
                Err(mistake) if is_down(&mistake) => {}
                Err(mistake) => violate(NO_MISTAKE, None, "", told(&mistake)),
            }
        }
    }

    /// Mistake that has ended a process or the observer.
    fn failed(&self, moment: &DynGlobalState<'_>) -> Option<(Option<ProcessId>, Rc<Mistake>)> {
        let observed = || moment.ghost.as_any().downcast_ref::<Observed>()?.failed.clone();
        let of = |process: ProcessId| {
            let state = ProcessState::at(moment.hosts().get(process.index())?)?;
            Some((Some(process), state.failed.clone()?))
        };
        // After an event only the process that moved can have failed anew.
        let found = match moment.touched {
            Some(touched) => of(touched),
            None => (0..).map(ProcessId).zip(moment.hosts()).find_map(|(process, _)| of(process)),
        };
        found.or_else(|| Some((None, observed()?)))
    }

    pub fn progress_of(&self, property: u8, moment: &DynGlobalState<'_>) -> Option<LivenessProgress> {
        let promise = self.program().promises.get(usize::from(property.checked_sub(NO_MISTAKE + 1)?))?;
        if promise.kind == PromiseKind::Always {
            return None;
        }
        Some(match self.holds(promise, moment) {
            Ok(true) => LivenessProgress::Reached,
            Ok(false) => match self.is_waited_for(moment) {
                Some(down) => LivenessProgress::Blocked(format!("{down} is down")),
                None => LivenessProgress::NotYet(self.reason(promise, moment)),
            },
            Err(mistake) if is_down(&mistake) => LivenessProgress::Blocked(mistake.problem.to_string()),
            Err(mistake) => LivenessProgress::NotYet(told(&mistake)),
        })
    }

    /// Process that is down although the program assumes that none is.
    fn is_waited_for(&self, moment: &DynGlobalState<'_>) -> Option<ProcessId> {
        if self.source.borrow_dependent().card.failures != FailureModel::None {
            return None;
        }
        (0..).map(ProcessId).zip(moment.hosts()).find(|(_, host)| host.state.is_none()).map(|(process, _)| process)
    }

    /// What the processes hold in the variables that a property reads.
    fn reason(&self, promise: &Promise, moment: &DynGlobalState<'_>) -> String {
        let words = &self.program().words;
        let of = |(process, host): (u16, &Rc<crate::sim::Host>)| {
            let state = ProcessState::at(host)?;
            let read = promise.reads.iter().filter_map(|variable| {
                let value = state.variables.get(usize::from(*variable))?;
                Some(format!("{} = {}", self.names.variable(*variable), value.written(words)))
            });
            let read: Vec<String> = read.collect();
            (!read.is_empty()).then(|| format!("{}: {}", ProcessId(process), read.join(", ")))
        };
        let all: Vec<String> = (0..).zip(moment.hosts()).filter_map(of).collect();
        if all.is_empty() { format!("{} is false", promise.written) } else { all.join("; ") }
    }
}

fn is_down(mistake: &Mistake) -> bool {
    matches!(mistake.problem, Problem::Down { .. })
}

/// Mistake in a sentence about a run.
fn told(mistake: &Mistake) -> String {
    format!("line {} fails: {}", mistake.place.line, mistake.problem)
}
