//! Setup of a run: processes, links, seed, parameters, rules.

use yew::prelude::*;

use crate::model::ProcessId;
use crate::scene::input::scene_input::Selection;
use crate::session::setup::plan::{
    self, link_table, links_summary, network_preset_field, setup_groups, single_link_fields,
};
use crate::session::{
    Input, LinkCellView, Panel, PanelMessage, RunMessage, SelectionMessage, SessionMessage, SetupMessage, Shown,
};
use crate::ui::browser::browser;
use crate::ui::widgets::buttons::{on_click_send, text_button};
use crate::ui::widgets::fields;

pub fn panel(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let (card, plan) = (shown.card(), shown.recording().plan());
    let process_range = card.processes;
    html! {
        <div class="setup">
            { unmet_assumptions(shown) }
            <p class="hint">{ "Every change restarts the run. A built-in scenario keeps its script, but Orrery skips any entries that no longer apply." }</p>
            <div class="fields">
                { number_field(dispatch, "Processes", &format!("{} to {}", process_range.min, process_range.max), i64::from(plan.processes), (i64::from(process_range.min), i64::from(process_range.max)),
                    |value| u16::try_from(value).ok().map(SetupMessage::Processes)) }
                { number_field(dispatch, "Seed", "the same seed gives the same run", i64::try_from(plan.seed).unwrap_or(0), (0, i64::MAX),
                    |value| u64::try_from(value).ok().map(SetupMessage::Seed)) }
                { fields::field(&network_preset_field(shown), dispatch) }
                for parameter in card.parameters.iter() {
                    { number_field(dispatch, parameter.name, parameter.meaning, shown.parameter(parameter.name), (parameter.min, parameter.max), {
                        let name = parameter.name.to_owned();
                        move |value| Some(SetupMessage::Parameter(name.clone(), value))
                    }) }
                }
            </div>
            <p>{ text_button(dispatch, SessionMessage::Panel(PanelMessage::Show(Panel::Sweep)), "boxed", html! { "Run many seeds" }) }</p>
            for group in setup_groups(shown).iter() {
                { fields::group(group, dispatch, false, if group.name == "Clocks" && !plan.clocks.is_empty() {
                    text_button(dispatch, SessionMessage::Run(RunMessage::Configure(SetupMessage::PerfectClocks)), "boxed", html! { "Make every clock perfect" })
                } else { html! {} }) }
            }
            { link_settings(shown, dispatch) }
            <details class="fold" open={shown.view.looks.tracks}><summary><b>{ "Scheduled faults" }</b></summary>{ super::schedule::tracks(shown, dispatch) }</details>
            <h3>{ "Rules (uncheck one to disable it)" }</h3>
            { rule_switches(shown, dispatch) }
        </div>
    }
}

/// Assumptions of the algorithm that this run does not meet.
pub fn unmet_assumptions(shown: &Shown) -> Html {
    let unmet_assumptions = plan::unmet_assumptions(shown);
    if unmet_assumptions.is_empty() {
        return html! {};
    }
    html! {
        <div class="shortfalls">
            <b>{ "Assumptions that this run does not meet" }</b>
            <ul class="plain">for assumption in unmet_assumptions { <li>{ assumption }</li> }</ul>
        </div>
    }
}

/// Settings of single links: a table to choose a link from, and the fields of the chosen one.
fn link_settings(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    html! {
        <details class="fold">
            <summary><b>{ "Individual links" }</b><span>{ links_summary(shown) }</span></summary>
            if let Some(rows) = link_table(shown) {
                <p class="hint">{ "Choose a link. Rows are senders, and columns are receivers. × means no link, ∿ means that the link flaps, and ≠ means that it has different settings." }</p>
                <table class="link-table">
                    <thead><tr><td></td>for from in ProcessId::all(rows.len() as u16) { <th scope="col">{ from.to_string() }</th> }</tr></thead>
                    <tbody>
                        for row in rows.iter() {
                            <tr>
                                <th scope="row">{ row[0].link.0.to_string() }</th>
                                for cell in row.iter() { <td>{ link_cell(cell, dispatch) }</td> }
                            </tr>
                        }
                    </tbody>
                </table>
            }
            { fields::fields(&single_link_fields(shown), dispatch) }
            if !shown.recording().plan().links.is_empty() {
                { text_button(dispatch, SessionMessage::Run(RunMessage::Configure(SetupMessage::Alike)), "boxed", html! { "Make all links the same" }) }
            }
        </details>
    }
}

fn link_cell(cell: &LinkCellView, dispatch: &Callback<Input>) -> Html {
    let LinkCellView { link: (from, to), sign, meaning, selected } = *cell;
    if from == to {
        return html! {};
    }
    let name = format!("{from} to {to}: {meaning}");
    html! {
        <button type="button" title={name.clone()} aria-label={name} aria-pressed={selected.to_string()}
            onclick={on_click_send(dispatch, SelectionMessage::Select(Selection::Link(from, to)))}>{ sign }</button>
    }
}

fn number_field(
    dispatch: &Callback<Input>,
    name: &str,
    meaning: &str,
    value: i64,
    (min, max): (i64, i64),
    setting: impl Fn(i64) -> Option<SetupMessage> + 'static,
) -> Html {
    let (dispatch, field_name) = (dispatch.clone(), name.to_owned());
    let onchange = Callback::from(move |event: Event| {
        let typed = browser::field_text(&event);
        match typed.trim().parse().ok().and_then(&setting) {
            Some(setting) => dispatch.emit(RunMessage::Configure(setting).into()),
            None => dispatch.emit(PanelMessage::Say(format!("{field_name} must be an integer.")).into()),
        }
    });
    html! {
        <label><span>{ name.to_owned() }</span>
            <input class="field" type="number" min={min.to_string()} max={max.to_string()} value={value.to_string()} {onchange} />
            <small>{ meaning.to_owned() }</small>
        </label>
    }
}

/// A checkbox for each rule of the algorithm; ticked means as in the paper.
pub fn rule_switches(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    html! {
        <ul class="rules">
            for variant in shown.run.entry.card.variants.iter() {
                <li>
                    <label class="check">
                        <input type="checkbox" checked={!shown.has_variant(variant.id)} onchange={
                            let (dispatch, message) = (dispatch.clone(), shown.toggle_variant_message(variant.id));
                            Callback::from(move |_: Event| dispatch.emit(message.clone().into()))
                        } />
                        <span>{ variant.rule }<small>{ format!("Without it: {}", variant.instead) }{ (!variant.breaks.is_empty()).then(|| format!(" This can violate: {}.", variant.breaks)) }</small>
                            if let Some(why) = shown.idle_variant(variant.id) {
                                <small class="idle">{ format!("This rule has no effect here: {why}.") }</small>
                            }
                        </span>
                    </label>
                </li>
            }
        </ul>
    }
}
