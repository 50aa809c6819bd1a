//! The moves that take one click, and *Settings*.

use yew::prelude::*;

use super::stories::loading_menu;
use crate::player::message::{PlayButton, PlayMessage, QuestionMessage, SplitMessage, Tool};
use crate::player::run_page::menus::choices::MenuChoice;
use crate::player::run_page::playground::buttons::{button, can_await_request};
use crate::player::run_page::playground::clock::is_full;
use crate::player::{PlayerInput, Shown};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::Input;
use crate::ui::run_page::heading::with_names;
use crate::ui::run_page::menus::on_choose;
use crate::ui::tools;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::sized_icon;
use crate::ui::widgets::menu;

/// The id of the button that opens the menu beside the main request.
pub(super) const REQUESTS_ID: &str = "more-requests";

pub(super) fn buttons(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    // Nobody knows what the system behind a log would have done after another fault.
    if shown.recording().plan().recorded.is_some() {
        return html! {};
    }
    let can_act = shown.offers_moves() && shown.lens.process.is_none();
    let is_compact = shown.view.looks.is_compact;
    let has_requests = !is_compact && !shown.recording().algorithm().offers().is_empty();
    let hold =
        |holds| shown.is_live().then(|| dispatch.reform(move |_: PointerEvent| PlayMessage::HoldTarget(holds).into()));
    let is_in_settings = shown.open_tool() == Some(Tool::Settings);
    let settings =
        if is_in_settings { QuestionMessage::ShowTools(false).into() } else { PlayerInput::Tool(Tool::Settings) };
    html! {
        <fieldset class={classes!("bar-moves", (!can_act).then_some("is-off"))} aria-label="Moves" disabled={!can_act}
            onpointerenter={hold(true)} onpointerleave={hold(false)}>
            if can_act {
                { crash_button(shown, dispatch) }
            } else {
                // Its target could give an answer away.
                <button type="button" class="wide boxed">{ sized_icon(GlyphKind::Crash, 16, "") }{ "Crash" }</button>
            }
            <button type="button" class="wide boxed" onclick={on_click_send(dispatch, PlayerInput::Split(SplitMessage::Toggle))}>
                { sized_icon(GlyphKind::IconKnife, 16, "") }{ "Split…" }
            </button>
            if has_requests && can_act {
                <div class="bar-pair">
                    { request_button(shown, dispatch) }
                    if shown.is_live() { { requests_menu(shown, dispatch) } }
                </div>
            }
            if !is_compact && !crate::ui::browser::browser::is_embedded() {
                <button type="button" class="wide boxed" aria-expanded={is_in_settings.to_string()} onclick={on_click_send(dispatch, settings)}>{ "Settings" }</button>
            }
        </fieldset>
    }
}

/// In a playground, the click decides what the button does, because the run may have moved on since the page was rendered.
pub(super) fn press(pressed: PlayButton, dispatch: &Callback<Input>) -> Callback<MouseEvent> {
    on_click_send(dispatch, PlayMessage::Press(pressed))
}

fn on_press(
    shown: &Shown,
    pressed: PlayButton,
    choice: &MenuChoice,
    dispatch: &Callback<Input>,
) -> Callback<MouseEvent> {
    if shown.is_live() { press(pressed, dispatch) } else { on_choose(dispatch, choice) }
}

fn crash_button(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let choice = button(shown, PlayButton::Crash);
    let onclick = choice.as_ref().map(|choice| on_press(shown, PlayButton::Crash, choice, dispatch));

    // The style sheet makes room for the longest label, so that the buttons stay where they are.
    let names = shown.names().of_first(shown.recording().plan().processes);
    let longest = names.into_iter().max_by_key(String::len).unwrap_or_default();
    let widest = format!("Crash\n{longest}");
    // A name that is more than a letter or two goes under the verb.
    let class = classes!("wide", "boxed", "play-fault", (longest.len() > 2).then_some("is-stacked"));
    html! {
        <button type="button" {class} aria-disabled={onclick.is_none().then_some("true")} {onclick}>
            { sized_icon(choice.as_ref().map_or(GlyphKind::Crash, |choice| choice.icon), 16, "") }
            <span data-widest={widest}>{ with_names(shown, choice.as_ref().map_or("Crash", |choice| &choice.name)) }</span>
        </button>
    }
}

/// The main request. If no process accepts it now, a playground sends it as soon as one does.
fn request_button(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let request = button(shown, PlayButton::MainRequest).filter(|_| !is_full(shown));
    let can_wait = shown.is_live() && can_await_request(shown);
    let is_waiting = shown.live.as_ref().is_some_and(|live| live.awaits_request);
    let (label, title) = match &request {
        Some(request) => (request.name.as_str(), request.name.as_str()),
        None if !can_wait => ("Send a request", "No process accepts a request right now."),
        None if is_waiting => ("Waiting to send…", "Click to cancel the request."),
        None => ("Send a request", "The request is sent as soon as a process can accept it."),
    };
    let onclick = match &request {
        Some(request) => Some(on_press(shown, PlayButton::MainRequest, request, dispatch)),
        None => can_wait.then(|| press(PlayButton::MainRequest, dispatch)),
    };
    html! {
        <button type="button" class="wide play-request boxed" title={title.to_owned()}
            aria-disabled={onclick.is_none().then_some("true")} {onclick}><span>{ with_names(shown, label) }</span></button>
    }
}

/// The menu's contents arrive with the drawer, so that a link needn't wait for them.
fn requests_menu(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    html! {
        <details class="foot-menu" onkeydown={menu::close_on_escape}>
            <summary id={REQUESTS_ID} class="boxed has-menu" aria-label="More requests"></summary>
            { tools::drawer().map_or_else(loading_menu, |drawer| (drawer.request_list)(shown, dispatch)) }
        </details>
    }
}
