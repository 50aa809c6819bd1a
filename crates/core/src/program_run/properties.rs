//! Properties of a program, and its observer, for a moment of a run.

use std::rc::Rc;

use super::algorithm::{ProgramAlgorithm, add_fuel_used};
use super::process::{ObserverState, ProcessState, PropertyEnvironment, initial_values};
use crate::model::{FailureModel, ProcessId};
use crate::program::{
    ErrorKind, EvalResult, Interpreter, Program, ProgramError, PropertyDeclaration, TemporalOperator,
};
use crate::sim::{DynGlobalState, FirstViolation, LivenessProgress, Violation};

/// Index of the built-in property that no line fails.
const NO_ERROR_INDEX: u8 = 0;

/// What the observer of a program knows before anything happens.
pub fn initial_observer_state(program: &Program, parameters: &[i64]) -> ObserverState {
    match initial_values(program, &program.observer_variables, parameters, ProcessId(0), 0) {
        Ok(variables) => ObserverState { variables, error: None },
        Err(error) => ObserverState { variables: Vec::new(), error: Some(Rc::new(*error)) },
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
        let mut environment = PropertyEnvironment { global, parameters: &self.parameters };
        let mut variables = Vec::new();
        let mut interpreter = Interpreter::new(self.program(), &mut environment, &mut variables, &mut after.variables);
        let outcome = interpreter.run_observer();
        add_fuel_used(interpreter.fuel_used);
        after.error = outcome.err().filter(|error| !is_read_of_crashed(error)).map(|error| Rc::new(*error));
        (after != *before).then_some(after)
    }

    /// Whether a property is true at this moment.
    fn eval_property(&self, declaration: &PropertyDeclaration, global: &DynGlobalState<'_>) -> EvalResult<bool> {
        let mut observer_variables =
            global.ghost.as_any().downcast_ref().map_or_else(Vec::new, |ghost: &ObserverState| ghost.variables.clone());
        let mut environment = PropertyEnvironment { global, parameters: &self.parameters };
        let mut variables = Vec::new();
        let mut interpreter =
            Interpreter::new(self.program(), &mut environment, &mut variables, &mut observer_variables);
        let holds = interpreter.property_holds(declaration);
        add_fuel_used(interpreter.fuel_used);
        holds
    }

    /// Evaluates every safety property that is not broken yet.
    pub fn check_safety(&self, global: &DynGlobalState<'_>, event: u32, violations: &mut Rc<Vec<FirstViolation>>) {
        let is_broken = |violations: &Rc<Vec<FirstViolation>>, property| {
            violations.iter().any(|earlier| earlier.property == property)
        };
        let mut add_violation = |property: u8, process, variable, sentence| {
            if !is_broken(violations, property) {
                let violation = Violation { process, variable, sentence };
                Rc::make_mut(violations).push(FirstViolation { property, event, violation });
            }
        };
        if let Some((process, error)) = self.find_error(global) {
            add_violation(NO_ERROR_INDEX, process, "", failure_sentence(&error));
        }
        for (property, declaration) in (NO_ERROR_INDEX + 1..).zip(&self.program().properties) {
            if declaration.kind != TemporalOperator::Always {
                continue;
            }
            match self.eval_property(declaration, global) {
                Ok(true) => {}
                Ok(false) => {
                    let variable =
                        declaration.variables_read.first().map_or("", |variable| self.names.variable_name(*variable));
                    add_violation(property, global.touched, variable, self.describe_values(declaration, global));
                }
                // A property that reads a variable of a crashed process is skipped.
                Err(error) if is_read_of_crashed(&error) => {}
                Err(error) => add_violation(NO_ERROR_INDEX, None, "", failure_sentence(&error)),
            }
        }
    }

    /// Run-time error that has stopped a process or, with `None` as the process, the observer.
    fn find_error(&self, global: &DynGlobalState<'_>) -> Option<(Option<ProcessId>, Rc<ProgramError>)> {
        let observer_error = || global.ghost.as_any().downcast_ref::<ObserverState>()?.error.clone();
        let error_at = |process: ProcessId| {
            let state = ProcessState::of_host(global.hosts().get(process.index())?)?;
            Some((Some(process), state.error.clone()?))
        };
        // After an event, only the process whose handler ran can have a new error.
        let found = match global.touched {
            Some(touched) => error_at(touched),
            None => (0..).map(ProcessId).zip(global.hosts()).find_map(|(process, _)| error_at(process)),
        };
        found.or_else(|| Some((None, observer_error()?)))
    }

    pub fn progress_of(&self, property: u8, global: &DynGlobalState<'_>) -> Option<LivenessProgress> {
        let declaration = self.program().properties.get(usize::from(property.checked_sub(NO_ERROR_INDEX + 1)?))?;
        if declaration.kind == TemporalOperator::Always {
            return None;
        }
        Some(match self.eval_property(declaration, global) {
            Ok(true) => LivenessProgress::Reached,
            Ok(false) => match self.find_unexpected_crash(global) {
                Some(down) => LivenessProgress::Blocked(format!("{down} is down")),
                None => LivenessProgress::NotYet(self.describe_values(declaration, global)),
            },
            Err(error) if is_read_of_crashed(&error) => LivenessProgress::Blocked(error.problem.to_string()),
            Err(error) => LivenessProgress::NotYet(failure_sentence(&error)),
        })
    }

    /// Process that is down although the program assumes that none is.
    fn find_unexpected_crash(&self, global: &DynGlobalState<'_>) -> Option<ProcessId> {
        if self.program_with_facts.borrow_dependent().card.failures != FailureModel::None {
            return None;
        }
        (0..).map(ProcessId).zip(global.hosts()).find(|(_, host)| host.state.is_none()).map(|(process, _)| process)
    }

    /// What the processes hold in the variables that a property reads.
    fn describe_values(&self, declaration: &PropertyDeclaration, global: &DynGlobalState<'_>) -> String {
        let symbol_names = &self.program().symbol_names;
        let describe_process = |(process, host): (u16, &Rc<crate::sim::Host>)| {
            let state = ProcessState::of_host(host)?;
            let assignments = declaration.variables_read.iter().filter_map(|variable| {
                let value = state.variables.get(usize::from(*variable))?;
                Some(format!("{} = {}", self.names.variable_name(*variable), value.to_source(symbol_names)))
            });
            let assignments: Vec<String> = assignments.collect();
            (!assignments.is_empty()).then(|| format!("{}: {}", ProcessId(process), assignments.join(", ")))
        };
        let descriptions: Vec<String> = (0..).zip(global.hosts()).filter_map(describe_process).collect();
        if descriptions.is_empty() {
            format!("{} is false", declaration.condition_text)
        } else {
            descriptions.join("; ")
        }
    }
}

fn is_read_of_crashed(error: &ProgramError) -> bool {
    matches!(error.problem, ErrorKind::ProcessDown { .. })
}

/// Sentence that describes a run-time error, with its line.
fn failure_sentence(error: &ProgramError) -> String {
    format!("line {} fails: {}", error.location.line, error.problem)
}
