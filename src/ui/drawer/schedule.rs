//! The fault script as tracks on the run's time axis: one row for each fault, from its start to its repair.
//!
//! Both ends are ordinary sliders, so the pointer, a finger and the keyboard move them alike.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::model::ProcessId;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::setup::script::{self, script_acts, script_moments};
use crate::session::{
    FaultTrackView, Input, NewEntryForm, PanelMessage, ScriptEntryView, ScriptMessage, SessionMessage, Shown,
    ViewMessage,
};
use crate::ui::browser::browser;
use crate::ui::panels::fault_picker::FaultPicker;
use crate::ui::widgets::buttons::{on_click_send, text_button};
use crate::ui::widgets::icon::icon;

/// Position of an event on the axis, in thousandths of its length.
fn position_permille(event: u32, last_event: u32) -> u32 {
    (u64::from(event) * 1000 / u64::from(last_event.max(1))) as u32
}

pub fn tracks(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let (tracks, hidden_count) = script::tracks(shown);
    html! {
        <section key={shown.run.opened} class="tracks" id="tracks" tabindex="-1" aria-label="Fault script">
            <div class="tracks-head">
                <b>{ "Fault script" }</b>
                <small>{ "Drag either end of an entry, or move it with the arrow keys. Changing the past creates a fork." }</small>
                { text_button(dispatch, SessionMessage::Script(ScriptMessage::Keep), "", html! { "Add my changes to the script" }) }
                <button type="button" aria-label="Hide the fault script" title="Hide the fault script (f)" onclick={on_click_send(dispatch, ViewMessage::ToggleTracks)}>
                    { icon(GlyphKind::IconClose) }
                </button>
            </div>
            if tracks.is_empty() {
                <p class="hint">{ "This run's script is empty." }</p>
            }
            <ul>
                for track in tracks.iter() { { track_row(shown, dispatch, track) } }
            </ul>
            if hidden_count > 0 {
                <p class="hint">{ format!("{hidden_count} more entries are not shown.") }</p>
            }
            { new_entry_form(shown, dispatch) }
        </section>
    }
}

fn track_row(shown: &Shown, dispatch: &Callback<Input>, track: &FaultTrackView) -> Html {
    let last_event = shown.recording().last();
    let start_permille = track.start.event.map(|event| position_permille(event, last_event));
    let end_permille = track
        .end
        .as_ref()
        .and_then(|end| end.event)
        .map_or(if track.end.is_some() { 1000 } else { 0 }, |event| position_permille(event, last_event));
    let warning =
        |entry: &ScriptEntryView| (!entry.trouble.is_empty()).then(|| format!("{}: {}", entry.sentence, entry.trouble));
    let warnings: Vec<String> =
        [Some(&track.start), track.end.as_ref()].into_iter().flatten().filter_map(warning).collect();
    html! {
        <li>
            <div class="track-text">
                <span>{ track.start.sentence.clone() }</span>
                if let Some(end) = &track.end { <span>{ format!("… {}", end.sentence) }</span> }
                for warning in warnings { <small>{ warning }</small> }
            </div>
            <div class="track">
                <svg viewBox="0 0 1000 20" preserveAspectRatio="none" aria-hidden="true">
                    <line x1="0" y1="10" x2="1000" y2="10" class="track-line" />
                    if let Some(start_permille) = start_permille {
                        <rect x={start_permille.to_string()} y="5" width={end_permille.saturating_sub(start_permille).max(2).to_string()} height="10" class="track-span" />
                    }
                    <line x1={position_permille(shown.playback.event, last_event).to_string()} y1="0" x2={position_permille(shown.playback.event, last_event).to_string()} y2="20" class="track-now" />
                </svg>
                { slider(dispatch, &track.start, last_event) }
                if let Some(end) = &track.end { { slider(dispatch, end, last_event) } }
            </div>
            { remove_button(dispatch, &track.start) }
            if let Some(end) = &track.end { { remove_button(dispatch, end) } }
        </li>
    }
}

/// Slider that moves a script entry in time. Empty for an entry that is triggered by a condition.
fn slider(dispatch: &Callback<Input>, entry: &ScriptEntryView, last_event: u32) -> Html {
    let (Some(_), Some(event)) = (entry.at, entry.event) else { return html! {} };
    let (dispatch, entry_index) = (dispatch.clone(), entry.index());
    let onchange = Callback::from(move |event: Event| {
        if let Some(event) = browser::field_number(&event) {
            dispatch.emit(ScriptMessage::Move { cue: entry_index, event }.into());
        }
    });
    html! {
        <input type="range" min="0" max={last_event.to_string()} value={event.to_string()} {onchange}
            aria-label={entry.sentence.clone()} aria-valuetext={format!("before event {}", event + 1)} title={entry.sentence.clone()} />
    }
}

fn remove_button(dispatch: &Callback<Input>, entry: &ScriptEntryView) -> Html {
    let label = format!("Remove: {}", entry.sentence);
    html! {
        <button type="button" class="verb" aria-label={label.clone()} title={label}
            onclick={on_click_send(dispatch, ScriptMessage::Remove { cue: entry.index() })}>{ icon(GlyphKind::IconClose) }</button>
    }
}

const ACTION_FIELD_ID: &str = "script-act";
const MOMENT_FIELD_ID: &str = "script-moment";
const PROCESS_FIELD_ID: &str = "script-who";
const COUNT_FIELD_ID: &str = "script-count";
const DELAY_FIELD_ID: &str = "script-later";

/// Value of a field of the form.
fn field_value(id: &str) -> String {
    let Some(element) = browser::element(id) else { return String::new() };
    match element.dyn_into::<HtmlSelectElement>() {
        Ok(select) => select.value(),
        Err(element) => element.dyn_into::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default(),
    }
}

fn new_entry_form(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let actions = script_acts(shown);
    let moments = script_moments(shown);
    let add_dispatch = dispatch.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        let number = |id: &str| field_value(id).trim().parse::<u32>().ok();
        let (Some(action_index), Some(count), Some(delay_ms)) =
            (number(ACTION_FIELD_ID), number(COUNT_FIELD_ID), number(DELAY_FIELD_ID))
        else {
            return add_dispatch.emit(
                PanelMessage::Say("Choose an action, and enter integers for the delay and the occurrence.".to_owned())
                    .into(),
            );
        };
        let moment = number(MOMENT_FIELD_ID).map(|moment| moment as usize);
        let process = number(PROCESS_FIELD_ID).map(|process| ProcessId(process as u16));
        let form = NewEntryForm { act: action_index as usize, moment, process, count, ms: u64::from(delay_ms) };
        add_dispatch.emit(ScriptMessage::Compose(form).into());
    });
    // Only the names are shown; an action is chosen by its index.
    let groups: Vec<_> = actions
        .into_iter()
        .map(|(group, actions)| (group, actions.into_iter().map(|(name, _)| name).collect::<Vec<_>>()))
        .collect();
    html! {
        <div class="tracks-form">
            <FaultPicker id={ACTION_FIELD_ID} {groups} />
            <label><span>{ "when" }</span>
                <select id={MOMENT_FIELD_ID}>
                    <option value="" selected=true>{ "at the current step" }</option>
                    for (index, (name, _)) in moments.iter().enumerate() { <option value={index.to_string()}>{ name.clone() }</option> }
                </select>
            </label>
            <label><span>{ "at process" }</span>
                <select id={PROCESS_FIELD_ID}>
                    <option value="" selected=true>{ "any" }</option>
                    for process in ProcessId::all(shown.recording().plan().processes) {
                        <option value={process.0.to_string()}>{ process.to_string() }</option>
                    }
                </select>
            </label>
            <label><span>{ "occurrence number" }</span><input id={COUNT_FIELD_ID} class="field" type="number" min="1" value="1" /></label>
            <label><span>{ "delay in ms" }</span><input id={DELAY_FIELD_ID} class="field" type="number" min="0" value="0" /></label>
            <button type="button" class="button" {onclick}>{ "Add to the script" }</button>
        </div>
    }
}
