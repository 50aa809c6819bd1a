//! What Network draws for a process of a program, from the program's `show` lines and its `layout`.

use super::algorithm::ProgramAlgorithm;
use super::interning::intern_bounded;
use super::process::{ProcessState, env_at, read_only};
use crate::model::Time;
use crate::model::process_parts::{PartsData, ProcessPart, ProcessParts};
use crate::program::EvalResult;
use crate::program::definition::is_visible;
use crate::program::keywords::CellStyle;
use crate::program::parse_parts::{PartDeclaration, PartKind};

impl ProgramAlgorithm {
    /// The work isn't counted, because looking at a run must not use up its budget.
    pub fn parts_of(&self, state: &ProcessState, clock: Time) -> ProcessParts {
        let (program, role) = (self.program(), self.setup.role_of(state.me));
        let declared: Vec<&PartDeclaration> = program.parts.iter().filter(|it| is_visible(it.owner, role)).collect();
        let mut parts = ProcessParts::default();
        if !declared.is_empty() || !program.layout.places.is_empty() {
            let env = env_at(state.me, state.process_count, clock);
            read_only(program, &self.setup, &env, state, |interpreter| {
                interpreter.is_quiet = true;
                for place in program.layout.places.iter().filter(|it| is_visible(it.owner, role)) {
                    if parts.data.place.is_none() {
                        parts.data.place = or_noted(interpreter.eval_place(place), &mut parts.data);
                    }
                }

                // Each part has its own fuel, so that an expensive one doesn't take the others with it.
                for part in &declared {
                    if part.kind != PartKind::Fill || parts.data.fill.is_none() {
                        interpreter.fuel_used = 0;
                        let drawn = or_noted(interpreter.eval_part(part, intern_bounded(&part.label)), &mut parts.data);
                        add(&mut parts.data, part, drawn);
                    }
                }
            });
        }

        // A queue of the table is drawn too, unless the program has chosen what to draw beside this process.
        if declared.iter().all(|part| part.kind == PartKind::Fill) {
            let is_queue = |style: Option<CellStyle>| style == Some(CellStyle::Queue);
            for column in program.columns.iter().filter(|it| is_visible(it.owner, role) && is_queue(it.style)) {
                let label = intern_bounded(&column.label);
                if parts.data.parts.iter().all(|known| known.label != label) {
                    parts.column(label, label);
                }
            }
        }
        parts
    }
}

/// Adds what one declaration has drawn.
fn add(data: &mut PartsData, declared: &PartDeclaration, mut drawn: Vec<ProcessPart>) {
    match declared.kind {
        PartKind::Fill => data.fill = drawn.pop().and_then(|mut part| part.items.pop()),
        PartKind::Belief | PartKind::Outline | PartKind::Key => data.parts.append(&mut drawn),
        _ => data.parts.push(drawn.pop().unwrap_or_else(|| ProcessPart::hidden(declared.kind == PartKind::Queue))),
    }
}

/// The result, or nothing if the code has failed. The legend reports the first failure.
fn or_noted<T: Default>(result: EvalResult<T>, data: &mut PartsData) -> T {
    result.unwrap_or_else(|error| {
        let (line, problem) = (error.location.line, &error.problem);
        data.failure.get_or_insert_with(|| format!("A part is missing because of an error on line {line}: {problem}"));
        T::default()
    })
}
