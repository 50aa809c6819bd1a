//! The charts under the diagram in words: a table of their values at the playhead.

use yew::prelude::*;

use crate::session::Shown;

pub fn values_table(session: &Shown) -> Html {
    if !session.view.looks.charts {
        return html! {};
    }
    let (drawn, all) = session.charts_drawn();
    let drawn_note = if drawn < all { format!("; {drawn} of {all} drawn") } else { String::new() };
    html! {
        <details class="chart-words">
            <summary>{ format!("Charts in words, at step {}{drawn_note}", session.playback.event) }</summary>
            <table>
                for row in session.chart_rows() {
                    <tr>
                        <th scope="row">{ row.name }</th>
                        <td>{ if row.values.is_empty() { "nobody".to_owned() } else { row.values.join(", ") } }</td>
                    </tr>
                }
            </table>
        </details>
    }
}
