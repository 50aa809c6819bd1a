//! The footer of a playground: playback, the speed, the scrubber, and the actions that take one click.

use yew::prelude::*;

use super::scrubber::scrubber;
use crate::model::ProcessId;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::run_page::menus::choices::request_choices;
use crate::session::run_page::playground::buttons::{
    INTERVALS_MS, button, can_await_request, request_every, requesters,
};
use crate::session::run_page::playground::clock::{LIVE_SPEEDS, is_full, speed, speed_index, speed_text};
use crate::session::{
    ActMessage, BranchMessage, Input, MenuChoice, PlayButton, PlayMessage, PlaybackMessage, Session, Shown,
};
use crate::sim::Action;
use crate::ui::browser::browser;
use crate::ui::run_page::footer::question::playback_button;
use crate::ui::run_page::footer::scenario;
use crate::ui::run_page::heading::with_names;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::cached::cached;
use crate::ui::widgets::icon::{icon, sized_icon};
use crate::ui::widgets::menu;

pub fn footer(session: &Session, dispatch: &Callback<Input>) -> Html {
    let world = session.world();
    let violation = world.violations().iter().find(|violation| violation.event == session.playback.event);
    let violated = violation.filter(|_| !session.playback.playing).map(|violation| violation.property);
    let hold = |holds| dispatch.reform(move |_: PointerEvent| Input::Play(PlayMessage::HoldTarget(holds)));
    let undo = session.can_undo().then(|| on_click_send(dispatch, BranchMessage::Undo));
    html! {
        <footer class={classes!("foot", "play-foot", violated.map(|_| "is-violated"))}>
            <div class="play-actions" role="group" aria-label="Actions" onpointerenter={hold(true)} onpointerleave={hold(false)}>
                <button type="button" class="wide play-undo" aria-label="Undo" title="Undo your last change"
                    aria-disabled={undo.is_none().then_some("true")} onclick={undo}>{ icon(GlyphKind::IconTurn) }<span>{ "Undo" }</span></button>
                if let Some(property) = violated {
                    <button type="button" class="wide boxed" onclick={on_click_send(dispatch, PlaybackMessage::TogglePlay)}>{ "Keep running" }</button>
                    <button type="button" class="wide primary" onclick={on_click_send(dispatch, Input::ShowWhy(property))}>{ "Show why" }</button>
                } else {
                    { fault_button(session, PlayButton::PartitionOrHeal, dispatch) }
                    { fault_button(session, PlayButton::CrashOrRestart, dispatch) }
                    <div class="play-request">
                        { request_button(session, dispatch) }
                        if !session.recording().algorithm().offers().is_empty() { { request_menu(session, dispatch) } }
                    </div>
                }
            </div>
            <div class="foot-time">{ playback_controls(session, dispatch) }</div>
            { speed_slider(session, dispatch) }
            { scrubber(session, dispatch) }
        </footer>
    }
}

fn playback_controls(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let button =
        |message, class, label, disabled, glyph| playback_button(dispatch, message, class, label, disabled, glyph);
    html! {
        <>
            <button type="button" class="go play-again" aria-label="Start again" title="Start again, without your moves"
                onclick={on_click_send(dispatch, Input::Play(PlayMessage::StartAgain))}>{ sized_icon(GlyphKind::IconStart, 18, "") }</button>
            { button(PlaybackMessage::Step(-1), "go", "Back one step", shown.playback.event == 0, GlyphKind::IconPrev) }
            { play_button(shown, dispatch) }
            { button(PlaybackMessage::Step(1), "go", "Forward one step", false, GlyphKind::IconNext) }
        </>
    }
}

pub fn play_button(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let (glyph, label) =
        if shown.playback.playing { (GlyphKind::IconPause, "Pause") } else { (GlyphKind::IconPlay, "Play") };
    playback_button(dispatch, PlaybackMessage::TogglePlay, "go boxed", label, false, glyph)
}

fn speed_slider(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let choose = dispatch.reform(|index: usize| Input::Play(PlayMessage::SetSpeed(LIVE_SPEEDS[index])));
    scenario::speed_slider(speed_text(speed(shown)), speed_index(shown), LIVE_SPEEDS.len(), choose)
}

/// The click decides what the button does, because the run may have moved on since the page was rendered.
fn press(pressed: PlayButton, dispatch: &Callback<Input>) -> Callback<MouseEvent> {
    on_click_send(dispatch, Input::Play(PlayMessage::Press(pressed)))
}

pub fn fault_button(shown: &Shown, pressed: PlayButton, dispatch: &Callback<Input>) -> Html {
    let Some(choice) = button(shown, pressed) else { return html! {} };
    // The style sheet makes room for the longest label, so that the buttons stay where they are.
    let names = ProcessId::all(shown.recording().plan().processes).map(|process| process.to_string());
    let widest = match pressed {
        PlayButton::CrashOrRestart => format!("Restart {}", names.max_by_key(String::len).unwrap_or_default()),
        _ => "Partition".to_owned(),
    };
    html! {
        <button type="button" class="wide boxed play-fault" onclick={press(pressed, dispatch)}>
            { sized_icon(choice.icon, 16, "") }<span data-widest={widest}>{ with_names(shown, &choice.name) }</span>
        </button>
    }
}

/// The main request. Once the run has reached its result, "Start again" takes its place.
pub fn request_button(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let request = button(shown, PlayButton::MainRequest).filter(|_| !is_full(shown));
    let start_again = on_click_send(dispatch, Input::Play(PlayMessage::StartAgain));
    let (send, is_waiting) =
        (press(PlayButton::MainRequest, dispatch), shown.live.as_ref().is_some_and(|live| live.awaits_request));
    let (label, title, onclick) = match request {
        Some(request) => (request.name, None, send),
        None if !can_await_request(shown) => ("Start again".to_owned(), None, start_again),
        None if is_waiting => ("Waiting to send…".to_owned(), Some("Click to cancel the request."), send),
        None => ("Send a request".to_owned(), Some("The request is sent as soon as a process can accept it."), send),
    };
    html! { <button type="button" class="wide primary" {title} {onclick}><span>{ with_names(shown, &label) }</span></button> }
}

fn request_menu(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let request = |process: ProcessId, choice: MenuChoice| {
        html! {
            <li><button type="button" disabled={choice.refusal.is_some()} title={choice.refusal.clone()} onclick={on_click_send(dispatch, choice.message)}>
                { sized_icon(choice.icon, 16, "") }<span>{ with_names(shown, &format!("{} at {process}", choice.name)) }</span>
            </button></li>
        }
    };
    let interval_ms = shown.world().automatic_requests().map(|(_, interval_ms)| interval_ms);
    html! {
        <details class="foot-menu" onkeydown={menu::close_on_escape}>
            <summary class="wide primary has-menu" aria-label="More requests"></summary>
            <div class="foot-list what-if-list">
                <ul onclick={|event: MouseEvent| menu::close_enclosing(&event)}>
                    for process in requesters(shown) { { for request_choices(shown, process).into_iter().map(|choice| request(process, choice)) } }
                </ul>
                <p>{ "Click any process to see more request options." }</p>
                <label class="play-switch">
                    <input type="checkbox" checked={interval_ms.is_some()} onclick={press(PlayButton::AutomaticRequests, dispatch)} />{ "Automatic requests" }
                </label>
                if let Some(interval_ms) = interval_ms { { interval_slider(shown, interval_ms, dispatch) } }
            </div>
        </details>
    }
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
