//! The buttons that move through a run, the speed, and *Skip routine*.

use yew::prelude::*;

use super::speed_menu::speed_menu;
use crate::player::Shown;
use crate::player::message::PlaybackMessage;
use crate::player::run::policy::Guidance;
use crate::player::run_page::playground::pace::SPEEDS;
use crate::player::run_page::story::story;
use crate::player::state::question::Phase;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::Input;
use crate::ui::browser::browser;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::cached::cached;
use crate::ui::widgets::icon::sized_icon;

#[derive(PartialEq)]
struct State {
    is_at_start: bool,
    is_playing: bool,
    /// Whether the run waits for an answer.
    is_blocked: bool,
    /// Whether the clock has paused at a key step before the ending.
    is_interrupted: bool,
    speed: usize,
    /// It's `None` in a lesson or a challenge, which shows every event.
    skips_routine: Option<bool>,
    is_compact: bool,
}

pub(super) fn buttons(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let event = shown.playback.event;
    let question = shown.questions.active.as_ref();
    let is_playing = shown.playback.playing;
    let pauses_here = story(shown).is_some_and(|story| event < story.end() && story.pauses.contains(&event));
    let state = State {
        is_at_start: event == 0,
        is_playing,
        is_blocked: question.is_some_and(|question| question.phase == Phase::Open && event >= question.stop_event),
        is_interrupted: pauses_here && !is_playing && !shown.has_goal(),
        speed: shown.view.speed,
        skips_routine: (shown.guide == Guidance::None).then_some(shown.view.skips_routine),
        is_compact: shown.view.looks.is_compact,
    };
    cached(state, dispatch, draw)
}

fn draw(state: &State, dispatch: &Callback<Input>) -> Html {
    let button = |name: &'static str, label: &'static str, glyph, disabled: bool, message: PlaybackMessage| {
        let is_main = state.is_interrupted && message == PlaybackMessage::NextInteresting;
        html! {
            <button type="button" class={if is_main { "primary" } else { "boxed" }} aria-label={name} title={name} {disabled}
                onclick={on_click_send(dispatch, message)}>{ sized_icon(glyph, 16, "") }<span>{ label }</span></button>
        }
    };
    let (glyph, play) = if state.is_playing { (GlyphKind::IconPause, "Pause") } else { (GlyphKind::IconPlay, "Play") };
    let choose_speed =
        dispatch.filter_reform(|event: Event| Some(PlaybackMessage::SetSpeed(browser::field_number(&event)?).into()));
    let skip_routine = html! {
        if let Some(skips) = state.skips_routine {
            <label title="Back and Step pass over routine events, such as heartbeats.">
                <input type="checkbox" checked={skips} onclick={on_click_send(dispatch, PlaybackMessage::SkipRoutine(!skips))} />
                { "Skip routine" }
            </label>
        }
    };
    html! {
        <div class="bar-playback" role="group" aria-label="Playback">
            { button("Back one step", "Back", GlyphKind::IconPrev, state.is_at_start, PlaybackMessage::Step(-1)) }
            { button(play, play, glyph, state.is_blocked, PlaybackMessage::TogglePlay) }
            { button("Forward one step", "Step", GlyphKind::IconNext, state.is_blocked, PlaybackMessage::Step(1)) }
            { button("Next key step", "Next key step", GlyphKind::IconNextBig, state.is_blocked, PlaybackMessage::NextInteresting) }
            if state.is_compact {
                { speed_menu(state.speed, skip_routine, dispatch) }
            } else {
                <select aria-label="Speed" title="Speed" onchange={move |event| _ = choose_speed.emit(event)}>
                    for (index, speed) in SPEEDS.iter().enumerate() {
                        <option value={index.to_string()} selected={index == state.speed}>{ speed.name }</option>
                    }
                </select>
                { skip_routine }
            }
        </div>
    }
}

/// A playback button that shows an icon instead of its label.
pub fn playback_button(
    dispatch: &Callback<Input>,
    message: PlaybackMessage,
    class: &'static str,
    label: &'static str,
    disabled: bool,
    glyph: GlyphKind,
) -> Html {
    html! {
        <button type="button" {class} {disabled} aria-label={label} title={label} onclick={on_click_send(dispatch, message)}>{ sized_icon(glyph, 18, "") }</button>
    }
}

fn play_button(is_playing: bool, disabled: bool, dispatch: &Callback<Input>) -> Html {
    let (glyph, label) = if is_playing { (GlyphKind::IconPause, "Pause") } else { (GlyphKind::IconPlay, "Play") };
    playback_button(dispatch, PlaybackMessage::TogglePlay, "go boxed", label, disabled, glyph)
}

/// Four playback buttons, for something that has steps but isn't a run.
pub fn step_controls(is_at_start: bool, playing: bool, is_blocked: bool, dispatch: &Callback<Input>) -> Html {
    let button =
        |message, class, label, disabled, glyph| playback_button(dispatch, message, class, label, disabled, glyph);
    html! {
        <>
            { button(PlaybackMessage::Start, "go only-wide", "Go to the start", is_at_start, GlyphKind::IconStart) }
            { button(PlaybackMessage::Step(-1), "go", "Back one step", is_at_start, GlyphKind::IconPrev) }
            { play_button(playing, is_blocked, dispatch) }
            { button(PlaybackMessage::Step(1), "go", "Forward one step", is_blocked, GlyphKind::IconNext) }
        </>
    }
}
