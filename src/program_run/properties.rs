//! Properties of a program, and its observer, for a moment of a run.

use std::rc::Rc;

use super::algorithm::{ProgramAlgorithm, add_fuel_used};
use super::process::{ObserverState, ProcessState, PropertySurroundings, initial_values};
use crate::model::{FailureModel, ProcessId};
use crate::program::{EvalResult, Interpreter, Mistake, Problem, Program, PropertyDeclaration, TemporalOperator};
use crate::sim::{DynGlobalState, FirstViolation, LivenessProgress, Violation};

/// Index of the built-in property that no line fails.
const NO_MISTAKE_INDEX: u8 = 0;

/// What the observer of a program knows before anything happens.
pub fn initial_observer_state(program: &Program, parameters: &[i64]) -> ObserverState {
    match initial_values(program, &program.observer_variables, parameters, ProcessId(0), 0) {
        Ok(variables) => ObserverState { variables, error: None },
        Err(mistake) => ObserverState { variables: Vec::new(), error: Some(Rc::new(*mistake)) },
    }
}

impl ProgramAlgorithm {
    /// Runs the observer after an event. Returns its new state, or `None` if that is unchanged.
    pub fn run_observer(&self, global: &DynGlobalState<'_>) -> Option<ObserverState> {
        let before: &ObserverState = global.ghost.as_any().downcast_ref()?;
        if self.program().observer.is_none() || before.error.is_some() {
            return None;
        }
        let mut after = before.clone();
        let mut surroundings = PropertySurroundings { global, parameters: &self.parameters };
        let mut variables = Vec::new();
        let mut interpreter = Interpreter::new(self.program(), &mut surroundings, &mut variables, &mut after.variables);
        let outcome = interpreter.run_observer();
        add_fuel_used(interpreter.fuel_used);
        after.error = outcome.err().filter(|mistake| !is_read_of_crashed(mistake)).map(|mistake| Rc::new(*mistake));
        (after != *before).then_some(after)
    }

    /// Whether a property is true at this moment.
    fn holds(&self, promise: &PropertyDeclaration, global: &DynGlobalState<'_>) -> EvalResult<bool> {
        let mut observed =
            global.ghost.as_any().downcast_ref().map_or_else(Vec::new, |ghost: &ObserverState| ghost.variables.clone());
        let mut surroundings = PropertySurroundings { global, parameters: &self.parameters };
        let mut variables = Vec::new();
        let mut interpreter = Interpreter::new(self.program(), &mut surroundings, &mut variables, &mut observed);
        let holds = interpreter.property_holds(promise);
        add_fuel_used(interpreter.fuel_used);
        holds
    }

    /// Evaluates every safety property that is not broken yet.
    pub fn check_safety(&self, global: &DynGlobalState<'_>, event: u32, violations: &mut Rc<Vec<FirstViolation>>) {
        let is_broken =
            |violations: &Rc<Vec<FirstViolation>>, property| violations.iter().any(|one| one.property == property);
        let mut violate = |property: u8, process, variable, sentence| {
            if !is_broken(violations, property) {
                let violation = Violation { process, variable, sentence };
                Rc::make_mut(violations).push(FirstViolation { property, event, violation });
            }
        };
        if let Some((process, mistake)) = self.find_error(global) {
            violate(NO_MISTAKE_INDEX, process, "", failure_sentence(&mistake));
        }
        for (property, promise) in (NO_MISTAKE_INDEX + 1..).zip(&self.program().properties) {
            if promise.kind != TemporalOperator::Always {
                continue;
            }
            match self.holds(promise, global) {
                Ok(true) => {}
                Ok(false) => {
                    let variable = promise.variables_read.first().map_or("", |variable| self.names.variable(*variable));
                    violate(property, global.touched, variable, self.describe_values(promise, global));
                }
                // A property that reads a variable of a crashed process is skipped.
                Err(mistake) if is_read_of_crashed(&mistake) => {}
                Err(mistake) => violate(NO_MISTAKE_INDEX, None, "", failure_sentence(&mistake)),
            }
        }
    }

    /// Mistake that has ended a process or the observer.
    fn find_error(&self, global: &DynGlobalState<'_>) -> Option<(Option<ProcessId>, Rc<Mistake>)> {
        let observer_error = || global.ghost.as_any().downcast_ref::<ObserverState>()?.error.clone();
        let error_at = |process: ProcessId| {
            let state = ProcessState::of_host(global.hosts().get(process.index())?)?;
            Some((Some(process), state.error.clone()?))
        };
        // After an event only the process that moved can have failed anew.
        let found = match global.touched {
            Some(touched) => error_at(touched),
            None => (0..).map(ProcessId).zip(global.hosts()).find_map(|(process, _)| error_at(process)),
        };
        found.or_else(|| Some((None, observer_error()?)))
    }

    pub fn progress_of(&self, property: u8, global: &DynGlobalState<'_>) -> Option<LivenessProgress> {
        let promise = self.program().properties.get(usize::from(property.checked_sub(NO_MISTAKE_INDEX + 1)?))?;
        if promise.kind == TemporalOperator::Always {
            return None;
        }
        Some(match self.holds(promise, global) {
            Ok(true) => LivenessProgress::Reached,
            Ok(false) => match self.unexpectedly_down(global) {
                Some(down) => LivenessProgress::Blocked(format!("{down} is down")),
                None => LivenessProgress::NotYet(self.describe_values(promise, global)),
            },
            Err(mistake) if is_read_of_crashed(&mistake) => LivenessProgress::Blocked(mistake.problem.to_string()),
            Err(mistake) => LivenessProgress::NotYet(failure_sentence(&mistake)),
        })
    }

    /// Process that is down although the program assumes that none is.
    fn unexpectedly_down(&self, global: &DynGlobalState<'_>) -> Option<ProcessId> {
        if self.program_with_facts.borrow_dependent().card.failures != FailureModel::None {
            return None;
        }
        (0..).map(ProcessId).zip(global.hosts()).find(|(_, host)| host.state.is_none()).map(|(process, _)| process)
    }

    /// What the processes hold in the variables that a property reads.
    fn describe_values(&self, promise: &PropertyDeclaration, global: &DynGlobalState<'_>) -> String {
        let words = &self.program().word_table;
        let describe_process = |(process, host): (u16, &Rc<crate::sim::Host>)| {
            let state = ProcessState::of_host(host)?;
            let read = promise.variables_read.iter().filter_map(|variable| {
                let value = state.variables.get(usize::from(*variable))?;
                Some(format!("{} = {}", self.names.variable(*variable), value.to_source(words)))
            });
            let read: Vec<String> = read.collect();
            (!read.is_empty()).then(|| format!("{}: {}", ProcessId(process), read.join(", ")))
        };
        let all: Vec<String> = (0..).zip(global.hosts()).filter_map(describe_process).collect();
        if all.is_empty() { format!("{} is false", promise.condition_text) } else { all.join("; ") }
    }
}

fn is_read_of_crashed(mistake: &Mistake) -> bool {
    matches!(mistake.problem, Problem::ProcessDown { .. })
}

/// Mistake in a sentence about a run.
fn failure_sentence(mistake: &Mistake) -> String {
    format!("line {} fails: {}", mistake.location.line, mistake.problem)
}
