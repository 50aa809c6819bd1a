//! The released functions that run a [`Program`]. Each converts it and calls the function with the same name.

use std::rc::Rc;

use super::program::{Program, program_definition, released_program};
use crate::program::LineTrace;
use crate::program::traced_line::TracedLine;
use crate::program_run::{algorithm as adapter, planned, settings, tracing};
use crate::sim::{DynAlgorithm, Plan, PlanError, ProcessStep};

/// The algorithm of this program, with the plan's processes, parameters, and links.
pub fn algorithm(program: &Rc<Program>, plan: &Plan) -> Rc<dyn DynAlgorithm> {
    adapter::algorithm(&Rc::new(program_definition(program)), plan)
}

/// The lines that a step of a process executed, with their results, in the order of their first execution.
pub fn trace_lines(program: &Program, plan: &Plan, step: &ProcessStep<'_>) -> Vec<LineTrace> {
    tracing::trace_lines(&program_definition(program), plan, step).into_iter().map(TracedLine::into_released).collect()
}

/// Parses the program that a plan carries. On failure, it reports the program's first error.
pub fn program_of(plan: &Plan) -> Result<Rc<Program>, PlanError> {
    planned::definition_of(plan).map(|definition| Rc::new(released_program(&definition)))
}

/// The plan that a program runs with if nothing else is asked for.
pub fn default_plan(program: &Program) -> Plan {
    settings::default_plan(&program_definition(program))
}

/// A title that describes the first requests of a plan, such as “A and B want to enter”.
pub fn plan_title(program: &Program, plan: &Plan) -> String {
    settings::plan_title(&program_definition(program), plan)
}

/// Checks that a plan fits a program.
pub fn validate(program: &Program, plan: &Plan) -> Result<(), PlanError> {
    settings::validate(&program_definition(program), plan)
}
