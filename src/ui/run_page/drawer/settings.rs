//! The Settings tool: rules, parameters, the network, scheduled faults, and the seed.

use yew::prelude::*;

use super::schedule;
use crate::catalog;
use crate::model::{ProcessId, ProcessNames, Variant};
use crate::player::Shown;
use crate::player::control::Setting;
use crate::player::field::{FieldView, GroupView};
use crate::player::message::{FieldId, LinkField, PlayMessage, RunMessage, SelectionMessage, SetupMessage};
use crate::player::setup::algorithm::{consequence, parameters, process_count, rules, seed};
use crate::player::setup::plan;
use crate::player::setup::plan::{
    LinkCellView, link_table, links_summary, network_preset_field, setup_groups, single_link_fields,
};
use crate::scene::input::scene_input::Selection;
use crate::session::Input;
use crate::ui::widgets::buttons::{on_click_send, text_button};
use crate::ui::widgets::cached::cached;
use crate::ui::widgets::disclosure::Disclosure;
use crate::ui::widgets::fields;

/// Any further rules and parameters are folded away.
const MAX_FIRST_RULES: usize = 5;
const MAX_FIRST_PARAMETERS: usize = 4;

pub fn panel(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let control = |setting: &Setting| fields::setting(setting, dispatch, html! {});
    let (mut rules, mut parameters, mut groups) = (rules(shown), parameters(shown), setup_groups(shown));
    let more_rules = rules.split_off(rules.len().min(MAX_FIRST_RULES));
    let more_parameters = parameters.split_off(parameters.len().min(MAX_FIRST_PARAMETERS));
    let is_common = |field: &mut FieldView| {
        matches!(field.id(), FieldId::Links(None, LinkField::Least | LinkField::Spread | LinkField::Loss))
    };
    let common = groups.iter_mut().flat_map(|group| group.fields.extract_if(.., is_common));
    let network: Vec<FieldView> = [network_preset_field(shown)].into_iter().chain(common).collect();
    let off_count = more_rules.iter().filter(|(rule, _)| shown.has_variant(rule.id)).count();
    let note = shown.recording().algorithm().settings_note(shown.recording().plan());
    let more =
        html! { <>{ "More rules and options" }if off_count > 0 { <small>{ format!("{off_count} off") }</small> }</> };
    html! {
        <>
            <div class="fields is-brief">{ for process_count(shown).iter().map(control) }</div>
            if !rules.is_empty() {
                <h3>{ "Rules" }<small>{ "turn one off to see why it exists" }</small></h3>
                <div class="fields is-brief">{ rule_switches(shown, &rules, dispatch) }</div>
            }
            <h3>{ "Parameters" }<small>{ "changing one restarts the run" }</small></h3>
            <div class="fields is-brief">{ for parameters.iter().map(control) }</div>
            if let Some(note) = note { <p class="consequence" role="status">{ note }</p> }
            <div class="is-brief">{ fields::fields(&network, dispatch) }</div>
            { unmet_assumptions(shown) }
            <div class="tool-rows">
                if !more_rules.is_empty() || !more_parameters.is_empty() {
                    <Disclosure class="tool-fold" summary={more}>
                        <div class="fields is-brief">{ rule_switches(shown, &more_rules, dispatch) }</div>
                        <div class="fields">{ for more_parameters.iter().map(control) }</div>
                    </Disclosure>
                }
                <Disclosure class="tool-fold" summary={html! { "Links, clocks, and disks" }}>
                    { system_settings(shown, &groups, dispatch) }
                </Disclosure>
                { schedule::fold(shown, dispatch) }
                <div class="verbs is-brief seed-row">
                    { control(&seed(shown)) }
                    if shown.is_live() {
                        <button type="button" onclick={on_click_send(dispatch, PlayMessage::StartAgain)}>{ "Start again" }</button>
                    } else if shown.recording().plan().recorded.is_none() {
                        <button type="button" onclick={on_click_send(dispatch, PlayMessage::Continue)}>{ "Continue as a free run" }</button>
                    }
                </div>
            </div>
        </>
    }
}

/// A switch for each rule. One that is off says what can now go wrong.
pub fn rule_switches(shown: &Shown, rules: &[(&'static Variant, Setting)], dispatch: &Callback<Input>) -> Html {
    let switch = |(rule, setting): &(&'static Variant, Setting)| {
        let example = (shown.run.entry.card.id, rule.id, shown.run.shipped.as_ref().map(|scenario| scenario.id));
        let note = html! {
            if shown.has_variant(rule.id) {
                <p class="consequence">{ consequence(shown, rule) }{ " " }{ cached(example, dispatch, example_button) }</p>
            }
        };
        fields::setting(setting, dispatch, note)
    };
    rules.iter().map(switch).collect()
}

/// Opens the first scenario of the algorithm that disables only this rule, unless that one is open.
fn example_button(&(algorithm, rule, open): &(&str, &str, Option<&str>), dispatch: &Callback<Input>) -> Html {
    let mut scenarios = catalog::find(algorithm).into_iter().flat_map(|entry| (entry.scenarios)());
    let example = scenarios.find(|scenario| scenario.plan.variants.iter().eq([rule]));
    let Some(example) = example.filter(|scenario| Some(scenario.id) != open) else { return html! {} };
    let load = RunMessage::Play { algorithm: algorithm.to_owned(), scenario: example.id.to_owned() };
    html! { <button type="button" title={example.title} onclick={on_click_send(dispatch, load)}>{ "Show me" }</button> }
}

fn system_settings(shown: &Shown, groups: &[GroupView], dispatch: &Callback<Input>) -> Html {
    let group = |group: &GroupView| {
        let has_clocks = group.fields.iter().any(|field| matches!(field.id(), FieldId::Offset(_)));
        let reset = html! {
            if has_clocks && !shown.recording().plan().clocks.is_empty() {
                { text_button(dispatch, RunMessage::Configure(SetupMessage::PerfectClocks).into(), "boxed", html! { "Make every clock perfect" }) }
            }
        };
        fields::group(group, dispatch, false, reset)
    };
    html! { <div>{ for groups.iter().map(group) }{ link_settings(shown, dispatch) }</div> }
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
                    <thead><tr><td></td>for from in ProcessId::all(rows.len() as u16) { <th scope="col">{ shown.names().of(from).to_string() }</th> }</tr></thead>
                    <tbody>
                        for row in rows.iter() {
                            <tr>
                                <th scope="row">{ shown.names().of(row[0].link.0).to_string() }</th>
                                for cell in row.iter() { <td>{ link_cell(cell, dispatch, shown.names()) }</td> }
                            </tr>
                        }
                    </tbody>
                </table>
            }
            { fields::fields(&single_link_fields(shown), dispatch) }
            if !shown.recording().plan().links.is_empty() {
                { text_button(dispatch, RunMessage::Configure(SetupMessage::Alike).into(), "boxed", html! { "Make all links the same" }) }
            }
        </details>
    }
}

fn link_cell(cell: &LinkCellView, dispatch: &Callback<Input>, names: ProcessNames<'_>) -> Html {
    let LinkCellView { link: (from, to), sign, meaning, selected } = *cell;
    if from == to {
        return html! {};
    }
    let name = format!("{} to {}: {meaning}", names.of(from), names.of(to));
    html! {
        <button type="button" title={name.clone()} aria-label={name} aria-pressed={selected.to_string()}
            onclick={on_click_send(dispatch, SelectionMessage::Select(Selection::Link(from, to)))}>{ sign }</button>
    }
}
