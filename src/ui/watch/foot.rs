//! Footer of a watched run: playback controls, the timeline of its milestones, and the “What if…?” menu.

use yew::prelude::*;

use super::on_choose;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::view::code::pseudocode;
use crate::session::watch::touch::what_if_choices;
use crate::session::{BranchMessage, Input, MenuChoice, MilestoneView, PlaybackMessage, Shown, ViewMessage, WatchView};
use crate::ui::calm::playback_button;
use crate::ui::layout::header::on_click_send;
use crate::ui::widgets::icon::{icon, sized_icon};
use crate::ui::widgets::menu;

/// Speeds on offer, by their indices in [`SPEEDS`](crate::session::SPEEDS), with their names.
const WATCHED_SPEEDS: [(usize, &str); 4] = [(1, "½×"), (2, "1×"), (3, "2×"), (4, "4×")];

pub fn footer(shown: &Shown, view: &WatchView, dispatch: &Callback<Input>) -> Html {
    html! {
        <footer class="foot watch-foot">
            <div class="foot-next">
                if view.can_undo {
                    <button key="undo" type="button" class="wide" onclick={on_click_send(dispatch, BranchMessage::Undo)}>{ icon(GlyphKind::IconBack) }{ "Undo" }</button>
                }
                if pseudocode(shown).iter().any(|(_, lines)| !lines.is_empty()) {
                    <button key="code" type="button" class="wide only-wide" aria-pressed={shown.view.looks.code.to_string()}
                        onclick={on_click_send(dispatch, ViewMessage::ToggleCode)}>{ "Pseudocode" }</button>
                }
                { what_if_menu(shown, dispatch) }
            </div>
            <div class="foot-time">{ playback_controls(shown, dispatch) }{ story_timeline(view, dispatch) }</div>
        </footer>
    }
}

pub fn playback_controls(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let button =
        |message, class, label, disabled, glyph| playback_button(dispatch, message, class, label, disabled, glyph);
    let at_start = shown.playback.event == 0;
    let (play_glyph, label) = match shown.playback.playing {
        true => (GlyphKind::IconPause, "Pause"),
        false => (GlyphKind::IconPlay, "Play to what matters next"),
    };
    html! {
        <>
            if shown.playback.playing {
                { speed_button(shown, dispatch) }
            } else {
                { button(PlaybackMessage::Start, "go only-wide", "To the start", at_start, GlyphKind::IconStart) }
            }
            { button(PlaybackMessage::Step(-1), "go", "Back one step", at_start, GlyphKind::IconPrev) }
            { button(PlaybackMessage::TogglePlay, "go boxed", label, false, play_glyph) }
            { button(PlaybackMessage::Step(1), "go", "Forward one step", false, GlyphKind::IconNext) }
        </>
    }
}

/// Speed while the run plays. Each press takes the next one.
fn speed_button(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let speed_index = shown.view.speed;
    let (name, next_speed) = match WATCHED_SPEEDS.iter().position(|(speed, _)| *speed == speed_index) {
        Some(offered_index) => {
            (WATCHED_SPEEDS[offered_index].1, WATCHED_SPEEDS[(offered_index + 1) % WATCHED_SPEEDS.len()].0)
        }
        None => ("…×", WATCHED_SPEEDS[1].0),
    };
    let label = format!("Speed: {name}. Press for the next one");
    html! {
        <button type="button" class="go only-wide" aria-label={label.clone()} title={label} onclick={on_click_send(dispatch, PlaybackMessage::SetSpeed(next_speed))}>{ name }</button>
    }
}

/// The milestones of the story on a line. Those ahead of the playhead have no label.
pub fn story_timeline(view: &WatchView, dispatch: &Callback<Input>) -> Html {
    let original = view.original.as_ref();
    let milestone = |(index, milestone): (usize, &MilestoneView)| {
        let class = classes!("mark", milestone.is_past.then_some("past"), milestone.is_current.then_some("here"));
        let label = if milestone.is_past { milestone.label.clone() } else { "what comes next".to_owned() };
        html! {
            <li key={milestone.event} {class}>
                <button type="button" aria-label={label.clone()} title={label} aria-current={milestone.is_current.then_some("step")}
                    onclick={on_click_send(dispatch, PlaybackMessage::Seek(milestone.event))}>
                    if milestone.is_past && !milestone.is_current && milestone.event > 0 { { sized_icon(milestone.glyph, 16, "") } } else { <i></i> }
                </button>
                <span aria-hidden="true">{ milestone.label.clone() }</span>
                // The button back to the original run is at the last milestone that both runs share.
                if let Some(original) = original.filter(|original| original.last_shared_index == index) {
                    <button type="button" class="as-it-was" title="Show the run as it was"
                        onclick={on_click_send(dispatch, BranchMessage::Switch(original.branch))}>{ original.label.clone() }</button>
                }
            </li>
        }
    };
    html! {
        <ol class={classes!("story", original.map(|_| "has-original"))} aria-label="What matters in this run">
            { for view.milestones.iter().enumerate().map(milestone) }
        </ol>
    }
}

/// Menu of the changes that concern the whole run.
fn what_if_menu(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let choice_group = |(name, choices): (&'static str, Vec<MenuChoice>)| {
        html! {
            <li key={name}>
                <b>{ name }</b>
                <ul>
                    for choice in choices.iter() {
                        <li><button type="button" disabled={choice.refusal.is_some()} title={choice.refusal.clone()} onclick={on_choose(dispatch, choice)}>{ sized_icon(choice.icon, 16, "") }<span>{ choice.name.clone() }</span></button></li>
                    }
                </ul>
            </li>
        }
    };
    html! {
        <details key="what-if" class="reason what-if" onkeydown={|event: KeyboardEvent| if event.key() == "Escape" { menu::close_enclosing(&event) }}>
            <summary class="wide boxed">{ "What if…?" }</summary>
            <ul class="what-if-list" onclick={|event: MouseEvent| menu::close_enclosing(&event)}>{ for what_if_choices(shown).into_iter().map(choice_group) }</ul>
        </details>
    }
}
