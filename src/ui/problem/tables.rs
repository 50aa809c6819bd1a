//! The figures of a problem that are tables, including the logs of servers.

use yew::prelude::*;

use super::fields;
use crate::history::counted;
use crate::lesson::practice::Table;
use crate::session::lesson::problem::ProblemView;
use crate::session::{Input, ProblemMessage};
use crate::ui::run_page::heading::with_plain_names;
use crate::ui::widgets::buttons::on_click_send;

/// The number of colors that `static/practice.css` has for terms.
const TERM_COLORS: u32 = 4;

pub fn table(table: &Table, focus: &[String]) -> Html {
    html! {
        <table class="exam-table">
            <caption>{ table.caption.clone() }</caption>
            <thead><tr>for heading in &table.header { <th scope="col">{ with_plain_names(heading) }</th> }</tr></thead>
            <tbody>
                for (heading, cells) in table.rows.iter().filter_map(|row| row.split_first()) {
                    <tr class={focus.contains(heading).then_some("is-now")}>
                        <th scope="row">{ with_plain_names(heading) }</th>
                        for cell in cells { <td>{ with_plain_names(cell) }</td> }
                    </tr>
                }
            </tbody>
        </table>
    }
}

/// Each server's log, the button that selects the server, and scratch space for counting its votes.
pub fn logs(view: &ProblemView<'_>, logs: &[Vec<u32>], dispatch: &Callback<Input>) -> Html {
    let servers = view.state.problem.fields[0].entry.options();
    let length = logs.iter().map(Vec::len).max().unwrap_or(0);
    let row = |(candidate, (name, log)): (u16, (&String, &Vec<u32>))| {
        let count = view.state.votes.iter().filter(|vote| vote.0 == candidate).count();
        html! {
            <tr class={view.focus.contains(name).then_some("is-now")}>
                <th scope="row" translate="no">{ name.clone() }</th>
                <td><p class="exam-log">
                    for term in log { <span data-term={(term % TERM_COLORS).to_string()}>{ format!("{term} ") }</span> }
                    for _ in log.len()..length { <span></span> }
                </p></td>
                <td>{ fields::option(view, 0, name, format!("{name} can win"), dispatch) }</td>
                <td class="exam-scratch">
                    for (voter, voter_name) in (0..).zip(&servers) {
                        <button type="button" class="exam-option" translate="no" aria-label={format!("{voter_name} would vote for {name}")}
                            aria-pressed={view.state.votes.contains(&(candidate, voter)).to_string()}
                            onclick={on_click_send(dispatch, ProblemMessage::Vote(candidate, voter))}>{ voter_name.clone() }</button>
                    }
                    if count > 0 { <small>{ counted(count, "vote", "votes") }</small> }
                </td>
            </tr>
        }
    };
    html! {
        <table class="exam-logs">
            <thead><tr>
                <th scope="col">{ "Server" }</th>
                <th scope="col">
                    { "Log, with the term at each index" }
                    <p class="exam-log" aria-hidden="true">for index in 1..=length { <small>{ index }</small> }</p>
                </th>
                <th scope="col"><span class="exam-label">{ if view.state.walk.is_some() { "Solution" } else { "Your answer" } }{ fields::mark(view, 0) }</span></th>
                <th scope="col" class="exam-scratch">{ "Who would vote for this server?" }<p><small>{ "This is scratch space, and it isn't graded." }</small></p></th>
            </tr></thead>
            <tbody>{ for (0..).zip(servers.iter().zip(logs)).map(row) }</tbody>
        </table>
    }
}
