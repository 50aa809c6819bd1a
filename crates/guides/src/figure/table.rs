//! The text alternative of a figure's state table.

use orrery_scene::scene::run_view::table::model::StateTable;
use orrery_sim::model::ProcessNames;

/// The table in words, for a screen reader.
pub(super) fn describe(table: &StateTable, names: ProcessNames<'_>) -> String {
    let mut sentences = Vec::new();
    for row in &table.rows {
        let in_columns = table.columns.iter().map(|column| column.column.heading).zip(&row.cells);
        let cells = in_columns.chain(row.pairs.iter().map(|(name, cell)| (*name, cell)));
        let cells = cells.map(|(name, cell)| (name, cell.content.to_string())).filter(|(_, value)| !value.is_empty());
        let values: String = cells.map(|(name, value)| format!("; {name}: {value}")).collect();
        let role = if row.role.is_empty() { String::new() } else { format!(", {}", row.role) };
        sentences.push(format!("{}{role}{values}.", names.of(row.process)));
    }
    sentences.join(" ")
}
