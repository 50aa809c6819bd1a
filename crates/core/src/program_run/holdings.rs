//! What the run view shows beside the lanes of a program's run: each process's row in the state table, and which
//! processes conflict in a violation.

use super::algorithm::ProgramAlgorithm;
use super::interning::intern_bounded;
use super::process::{ProcessState, initial_values};
use crate::model::{ProcessId, Value};
use crate::program::Datum;
use crate::sim::{ColumnStyle, DynGlobalState, Evidence, HeldCell, Holdings, StateCell, StateRow};

/// Greatest number of variables shown beside a process.
const MAX_CELLS: usize = 3;
/// Greatest length of a shown value, in characters.
const MAX_CELL_CHARS: usize = 14;

impl ProgramAlgorithm {
    /// The role of a process and all its other variables, starting with those that a property reads.
    pub fn row_of(&self, state: &ProcessState) -> StateRow {
        let (program, role_index) = (self.program(), self.names.role_variable());
        let is_read = |index: u16| program.properties.iter().any(|property| property.variables_read.contains(&index));
        let mut variables: Vec<(u16, &Datum)> = (0..).zip(&state.variables).collect();
        variables.retain(|(index, _)| Some(usize::from(*index)) != role_index);
        variables.sort_by_key(|(index, _)| !is_read(*index));
        let role = if role_index.is_some() { self.names.role(Some(state)).name } else { "" };
        variables.into_iter().fold(StateRow::new(role), |row, (index, datum)| {
            let value = datum.to_value(&program.symbol_names);
            let cell = StateCell::of_variable(&value, style_of(&value, state.process_count));
            row.cell(self.names.variable_name(index), cell)
        })
    }

    /// Role of a process, and its variables that no longer have their initial value.
    pub fn holdings_of(&self, state: &ProcessState) -> Holdings {
        let (program, role_index) = (self.program(), self.names.role_variable());
        let initial = initial_values(program, &program.variables, &self.parameters, state.me, state.process_count)
            .unwrap_or_default();
        let declared = program.variables.iter().zip(&state.variables).enumerate();
        let changed =
            declared.filter(|(index, (_, value))| Some(*index) != role_index && initial.get(*index) != Some(*value));
        // What properties read comes first.
        let is_read = |index: usize| {
            program
                .properties
                .iter()
                .flat_map(|declaration| &declaration.variables_read)
                .any(|read| usize::from(*read) == index)
        };
        let (read, others): (Vec<_>, Vec<_>) = changed.partition(|(index, _)| is_read(*index));
        let cells = read
            .into_iter()
            .chain(others)
            .map(|(_, (declared, value))| HeldCell::new(&declared.name.name, value.to_source(&program.symbol_names)));
        let role_value = role_index
            .and_then(|role_index| state.variables.get(role_index))
            .map(|role_value| role_value.to_source(&program.symbol_names));
        Holdings {
            label: role_value.unwrap_or_default(),
            cells: cells.filter(|cell| cell.value.chars().count() <= MAX_CELL_CHARS).take(MAX_CELLS).collect(),
            ..Holdings::default()
        }
    }

    /// Evidence for a violated property. If it reads one enumeration variable, and exactly two processes have a value
    /// other than the first, those two conflict: for example, both are in the critical section.
    pub fn evidence_of(&self, property: u8, global: &DynGlobalState<'_>) -> Option<Evidence> {
        let program = self.program();
        let declaration = program.properties.get(usize::from(property.checked_sub(1)?))?;
        let label_only = Evidence { label: intern_bounded(&declaration.name.name), ..Evidence::default() };
        let [variable] = declaration.variables_read.as_slice() else { return Some(label_only) };
        let Some(first_symbol) = program.variables.get(usize::from(*variable))?.allowed_symbols.first() else {
            return Some(label_only);
        };
        let differs = |process: &ProcessId| {
            let state = global.hosts().get(process.index()).and_then(|host| ProcessState::of_host(host));
            let value = state.and_then(|state| state.variables.get(usize::from(*variable)));
            matches!(value, Some(Datum::Symbol(word)) if word != first_symbol)
        };
        let mut differing = ProcessId::all(global.hosts().len() as u16).filter(differs);
        let pair = differing.next().zip(differing.next()).filter(|_| differing.next().is_none());
        Some(Evidence { label: label_only.label, ..Evidence::between(pair) })
    }
}

/// A list of records is shown as a log, and a list with one number for each process as slots.
fn style_of(value: &Value, process_count: u16) -> ColumnStyle {
    let Value::List(items) = value else { return ColumnStyle::Text };
    let is_record = |item: &Value| matches!(item, Value::List(_) | Value::Stamp { .. });
    if items.len() == usize::from(process_count) && items.iter().all(|item| item.number().is_some()) {
        ColumnStyle::Slots
    } else if !items.is_empty() && items.iter().all(is_record) {
        ColumnStyle::Log
    } else {
        ColumnStyle::Text
    }
}
