//! What the calm view shows beside the lanes of a program's run: what each process holds, and which processes conflict
//! in a violation.

use super::algorithm::ProgramAlgorithm;
use super::interning::intern_bounded;
use super::process::{ProcessState, initial_values};
use crate::model::ProcessId;
use crate::program::Datum;
use crate::sim::{DynGlobalState, Evidence, HeldCell, Holdings};

/// Greatest number of variables shown beside a process.
const MAX_CELLS: usize = 3;
/// Greatest length of a shown value, in characters.
const MAX_CELL_LENGTH: usize = 14;

impl ProgramAlgorithm {
    /// Role of a process, and its variables that no longer have their initial value.
    pub fn holdings_of(&self, state: &ProcessState) -> Holdings {
        let (program, role) = (self.program(), self.names.role_variable());
        let initial = initial_values(program, &program.variables, &self.parameters, state.me, state.process_count)
            .unwrap_or_default();
        let declared = program.variables.iter().zip(&state.variables).enumerate();
        let changed =
            declared.filter(|(index, (_, value))| Some(*index) != role && initial.get(*index) != Some(*value));
        // What properties read comes first.
        let is_read = |index: usize| {
            program
                .properties
                .iter()
                .flat_map(|promise| &promise.variables_read)
                .any(|read| usize::from(*read) == index)
        };
        let (read, others): (Vec<_>, Vec<_>) = changed.partition(|(index, _)| is_read(*index));
        let cells = read
            .into_iter()
            .chain(others)
            .map(|(_, (declared, value))| HeldCell::new(&declared.name.name, value.to_source(&program.word_table)));
        let word = role.and_then(|role| state.variables.get(role)).map(|word| word.to_source(&program.word_table));
        Holdings {
            label: word.unwrap_or_default(),
            cells: cells.filter(|cell| cell.value.chars().count() <= MAX_CELL_LENGTH).take(MAX_CELLS).collect(),
            ..Holdings::default()
        }
    }

    /// Evidence for a violated property. If it reads one enumeration variable, and exactly two processes have a value
    /// other than the first, those two conflict: for example, both are in the critical section.
    pub fn evidence_of(&self, property: u8, global: &DynGlobalState<'_>) -> Option<Evidence> {
        let program = self.program();
        let promise = program.properties.get(usize::from(property.checked_sub(1)?))?;
        let named = Evidence { label: intern_bounded(&promise.name.name), ..Evidence::default() };
        let [variable] = promise.variables_read.as_slice() else { return Some(named) };
        let Some(first) = program.variables.get(usize::from(*variable))?.allowed_words.first() else {
            return Some(named);
        };
        let differs = |process: &ProcessId| {
            let state = global.hosts().get(process.index()).and_then(|host| ProcessState::of_host(host));
            let value = state.and_then(|state| state.variables.get(usize::from(*variable)));
            matches!(value, Some(Datum::Word(word)) if word != first)
        };
        let mut others = ProcessId::all(global.hosts().len() as u16).filter(differs);
        let pair = others.next().zip(others.next()).filter(|_| others.next().is_none());
        Some(Evidence { label: named.label, ..Evidence::between(pair) })
    }
}
