//! Turns cells of the state table into parts, for an algorithm that draws some of its columns.

use std::rc::Rc;

use crate::model::process_parts::{MAX_CELLS, PartForm, ProcessPart, pips};
use crate::sim::long_lists::entry_count;

use super::look::with_hue;
use crate::model::{ProcessId, ProcessNames};
use crate::scene::run_view::rows::{Reading, Readings};
use crate::scene::run_view::table::strips::tint_of;
use crate::sim::{CellItem, ColumnStyle, DynValue, LocalEnv, PartItem, PartSymbol, StateCell, World};

/// Replaces each part that names a column by that column's cell. `finished` gives a quorum or a result that the process has forgotten.
pub(crate) fn fill_in_columns(
    parts: &mut [ProcessPart],
    (world, readings): (&World, &Readings),
    (state, env): (&Rc<dyn DynValue>, &LocalEnv),
    finished: &dyn Fn(&str) -> Option<StateCell>,
) {
    let mut reading = None;
    for part in parts {
        let PartForm::Column(name) = part.form else { continue };
        let reading = reading.get_or_insert_with(|| readings.of_state(world, env.me, state, env.clock));
        let is_empty = |cell: &StateCell| match cell {
            StateCell::Value(item) => item.value.is_empty(),
            other => *other == StateCell::Blank,
        };
        let cell = Some(cell_named(reading, world, name)).filter(|cell| !is_empty(cell));
        *part =
            part_of(part.label, &cell.or_else(|| finished(name)).unwrap_or_default(), env.process_count, world.names());
        part.column = Some(name);
    }
}

fn cell_named(reading: &Reading, world: &World, name: &str) -> StateCell {
    if let Some((_, cell)) = reading.row.pairs.iter().chain(&reading.row.cells).find(|(known, _)| *known == name) {
        return cell.clone();
    }
    let column = world.algorithm().view_spec().columns.iter().find(|column| column.name == name);
    let style = column.map_or(ColumnStyle::Text, |column| column.style);
    reading
        .variable(name)
        .map(|variable| StateCell::of_variable(&variable.value, style, world.names()))
        .unwrap_or_default()
}

fn part_of(label: &'static str, cell: &StateCell, process_count: u16, names: ProcessNames<'_>) -> ProcessPart {
    let folded_count = entry_count(cell.items()) - cell.items().len();
    let part = |form: PartForm, items: Vec<PartItem>| {
        let part = ProcessPart::new(label, form, items);
        ProcessPart { left_out: part.left_out + folded_count, ..part }
    };
    let items = || cell.items().iter().map(item_of).collect::<Vec<PartItem>>();
    match cell {
        StateCell::Value(item) => part(PartForm::Cells, vec![item_of(item).under(&item.note)]),
        StateCell::Queue(_) => part(PartForm::Queue { capacity: None }, items()),
        StateCell::Slots(_) => {
            let named = ProcessId::all(process_count).zip(items());
            let is_per_process =
                cell.items().len() == usize::from(process_count) && process_count as usize <= MAX_CELLS;
            let name = |(process, item): (ProcessId, PartItem)| item.under(names.of(process)).color_of(process);
            part(PartForm::Cells, if is_per_process { named.map(name).collect() } else { items() })
        }
        StateCell::Versions(versions) => {
            part(PartForm::Cells, versions.iter().rev().map(|item| item_of(item).under(&item.note)).collect())
        }
        StateCell::Log { first, committed, .. } => {
            let mark = |(index, entry): (u32, &CellItem)| {
                let item = item_of(entry).under(&entry.note);
                if entry.is_pending || index > *committed { item.pending(true) } else { item.symbol(PartSymbol::Check) }
            };
            let log = part(PartForm::Cells, (*first..).zip(cell.items()).map(mark).collect());
            ProcessPart { left_out: log.left_out + first.saturating_sub(1) as usize, ..log }
        }
        StateCell::Quorum { members, needed, total, subject } => {
            // The table doesn't say who the missing voters are, unless everybody is one.
            let everybody: Vec<ProcessId> = ProcessId::all(process_count).filter(|_| *total == process_count).collect();
            let mut pips = pips(members, &everybody, names);
            pips.resize(pips.len().max(usize::from(*total)), PartItem::new("").pending(true));
            ProcessPart { subject: subject.clone(), ..part(PartForm::Tally { needs: u32::from(*needed) }, pips) }
        }
        StateCell::Gauge(item, percent) => {
            part(PartForm::Gauge { value: i64::from(*percent), mark: None, max: 100 }, vec![item_of(item)])
        }
        _ => ProcessPart::hidden(false),
    }
}

/// An entry keeps the color that the table gives its term.
fn item_of(item: &CellItem) -> PartItem {
    let plain = PartItem::new(&item.value).pending(item.is_pending).lost(item.is_struck);
    match tint_of(item.tint) {
        Some(hue) => with_hue(plain, hue),
        None => plain,
    }
}
