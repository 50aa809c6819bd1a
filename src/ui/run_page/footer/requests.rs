//! The menu beside a playground's main request: the other requests, and the automatic ones.

use gloo_timers::callback::Timeout;
use yew::prelude::*;

use super::moves::{REQUESTS_ID, press};
use crate::model::ProcessId;
use crate::player::message::{ActMessage, PlayButton, SelectionMessage};
use crate::player::run_page::menus::choices::MenuChoice;
use crate::player::run_page::menus::requests::request_choices;
use crate::player::run_page::playground::buttons::{INTERVALS_MS, request_every, requesters};
use crate::player::{PlayerInput, Shown};
use crate::scene::input::scene_input::Selection;
use crate::session::Input;
use crate::sim::Action;
use crate::ui::browser::browser;
use crate::ui::run_page::heading::with_names;
use crate::ui::run_page::menus::fields::field_id;
use crate::ui::run_page::picture::marks::{POPOVER_ID, note_opener};
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::cached::cached;
use crate::ui::widgets::icon::sized_icon;
use crate::ui::widgets::menu;

pub fn request_list(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let request = |process: ProcessId, choice: MenuChoice| {
        let PlayerInput::Act(ActMessage::Action(Action::Request { offer, .. })) = choice.message else {
            return None;
        };
        // Requests come and go while the run goes on, and the focus has to stay with its own.
        Some(html! {
            <li key={format!("{} {offer}", process.0)}>
                <button type="button" disabled={choice.refusal.is_some()} title={choice.refusal.clone()} onclick={on_click_send(dispatch, choice.message)}>
                    { sized_icon(choice.icon, 16, "") }<span>{ with_names(shown, &format!("{} at {}", choice.name, shown.names().of(process))) }</span>
                </button>
                if choice.request_value.is_some() { { edit_button(process, offer, &choice.name, dispatch) } }
            </li>
        })
    };
    let rows = requesters(shown).into_iter().flat_map(|process| {
        request_choices(shown, process).into_iter().filter_map(move |choice| request(process, choice))
    });
    let interval_ms = shown.world().automatic_requests().map(|(_, interval_ms)| interval_ms);
    html! {
        <div class="foot-list what-if-list">
            <ul class="play-requests" onclick={|event: MouseEvent| menu::close_enclosing(&event)}>
                { rows.collect::<Html>() }
            </ul>
            <p>{ "To send a request to another process, click that process." }</p>
            <label class="play-switch">
                <input type="checkbox" checked={interval_ms.is_some()} onclick={press(PlayButton::AutomaticRequests, dispatch)} />{ "Automatic requests" }
            </label>
            if let Some(interval_ms) = interval_ms { { interval_slider(shown, interval_ms, dispatch) } }
        </div>
    }
}

/// Opens the process's own menu, and moves the focus to the request's first field.
fn edit_button(process: ProcessId, offer: u8, request: &str, dispatch: &Callback<Input>) -> Html {
    let onclick = dispatch.reform(move |_| {
        // That menu isn't in the page yet.
        let enter_menu = move || {
            _ = browser::focus(&field_id(offer, 0)) || browser::focus(POPOVER_ID);
            note_opener(REQUESTS_ID);
        };
        Timeout::new(0, enter_menu).forget();
        SelectionMessage::Select(Selection::Process(process)).into()
    });
    html! { <button type="button" aria-description={request.to_owned()} {onclick}>{ "Edit…" }</button> }
}

fn interval_slider(shown: &Shown, interval_ms: u32, dispatch: &Callback<Input>) -> Html {
    let actions = INTERVALS_MS.map(|interval_ms| request_every(shown, interval_ms));
    // The page is rendered several times a second, which would put the thumb back while it is being dragged.
    cached((interval_ms, actions), dispatch, draw_interval_slider)
}

fn draw_interval_slider(
    (interval_ms, actions): &(u32, [Option<Action>; INTERVALS_MS.len()]),
    dispatch: &Callback<Input>,
) -> Html {
    let (interval_ms, actions) = (*interval_ms, actions.clone());
    let onchange = dispatch.filter_reform(move |event: Event| {
        let action = actions.get(browser::field_number::<usize>(&event)?)?.clone()?;
        Some(ActMessage::Action(action).into())
    });
    let (text, index) = (format!("One every {interval_ms} ms"), INTERVALS_MS.partition_point(|ms| *ms < interval_ms));
    html! {
        <label class="play-interval">
            <span aria-hidden="true">{ text.clone() }</span>
            <input type="range" aria-label="Interval" aria-valuetext={text} max={(INTERVALS_MS.len() - 1).to_string()}
                value={index.to_string()} onchange={move |event| _ = onchange.emit(event)} />
        </label>
    }
}
