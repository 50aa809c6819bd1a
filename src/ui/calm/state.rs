//! The state table as a real table, for screen readers. The canvas draws the visible one.

use orrery_scene::internal::{StateTable, TableCell, TableColumn, TableRow};
use yew::prelude::*;

pub fn hidden_table(table: &StateTable) -> Html {
    let heading = |TableColumn { column, note }: &TableColumn| {
        let parts = [column.heading, note, if column.is_on_disk { "on disk" } else { "" }];
        html! { <th scope="col">{ join(&parts) }</th> }
    };
    let row = |row: &TableRow| {
        let pairs: Vec<String> = row.pairs.iter().map(|(name, cell)| format!("{name} {}", cell_text(cell))).collect();
        html! {
            <tr>
                <th scope="row">{ row.process.to_string() }</th>
                <td>{ join(&[&row.role, &row.role_note]) }</td>
                if pairs.is_empty() {
                    { for row.cells.iter().map(|cell| html! { <td>{ cell_text(cell) }</td> }) }
                } else {
                    <td colspan={table.columns.len().max(1).to_string()}>{ pairs.join("; ") }</td>
                }
            </tr>
        }
    };
    html! {
        <div class="unseen">
            <table aria-label="State of the processes">
                <thead><tr><th scope="col">{ "Process" }</th><th scope="col">{ "Role" }</th>{ for table.columns.iter().map(heading) }</tr></thead>
                <tbody>{ for table.rows.iter().map(row) }</tbody>
            </table>
        </div>
    }
}

fn cell_text(cell: &TableCell) -> String {
    let was = cell.was.as_ref().map(ToString::to_string).filter(|was| !was.is_empty());
    was.map_or_else(|| cell.content.to_string(), |was| format!("{}, was {was}", cell.content))
}

fn join(parts: &[&str]) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(", ")
}
