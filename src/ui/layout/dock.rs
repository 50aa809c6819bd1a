//! The bottom: the scrubber and the transport.

use yew::prelude::*;

use super::branches;
use super::header::{button, emit, text_button};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::overview::scrubber::span;
use crate::session::{
    DiagramMessage, Panel, PanelMessage, PlaybackMessage, SPEEDS, SessionMessage, Shown, ViewMessage, Zoom,
};
use crate::ui::browser::browser;
use crate::ui::widgets::icon::{icon, sized_icon};

/// The playhead as an ordinary slider over the strip's line.
pub fn scrubber(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let dispatch = dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(event) = browser::field_number(&event) {
            dispatch.emit(SessionMessage::Playback(PlaybackMessage::Seek(event)));
        }
    });
    let (last, span) = (session.recording().last(), span(session.strip_tracks()));
    html! {
        <input type="range" class="scrubber" min="0" max={span.to_string()} value={session.playback.event.to_string()} {oninput}
            aria-label="Step" aria-valuetext={format!("step {} of {last}", session.playback.event)} />
    }
}

/// The part of the run that the diagram shows, as a slider over the minimap.
pub fn minimap(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let ((from, to), last, span) =
        (session.visible_event_range(), session.recording().last(), span(session.strip_tracks()));
    let centre = dispatch.clone();
    let oninput = Callback::from(move |event: InputEvent| {
        if let Some(event) = browser::field_number(&event) {
            centre.emit(SessionMessage::Diagram(DiagramMessage::Centre(event)));
        }
    });
    let scroll = dispatch.clone();
    // A step of one event would move nothing that could be seen.
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let message = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => SessionMessage::Diagram(DiagramMessage::Page(-1)),
            "ArrowRight" | "ArrowUp" => SessionMessage::Diagram(DiagramMessage::Page(1)),
            "PageUp" => SessionMessage::Diagram(DiagramMessage::Page(-4)),
            "PageDown" => SessionMessage::Diagram(DiagramMessage::Page(4)),
            "Home" => SessionMessage::Diagram(DiagramMessage::Centre(0)),
            "End" => SessionMessage::Diagram(DiagramMessage::Centre(last)),
            _ => return,
        };
        event.prevent_default();
        scroll.emit(message);
    });
    html! {
        <input type="range" class="minimap" min="0" max={span.to_string()} value={from.midpoint(to).to_string()} {oninput} {onkeydown}
            aria-label="Part of the run in the diagram" aria-valuetext={format!("events {from} to {to} of {last}")} />
    }
}

pub fn transport(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let last = session.recording().last();
    let play = if session.playback.playing { (GlyphKind::IconPause, "Pause") } else { (GlyphKind::IconPlay, "Play") };
    let choose = dispatch.clone();
    let onchange = Callback::from(move |event: Event| {
        if let Some(speed) = browser::field_number(&event) {
            choose.emit(SessionMessage::Playback(PlaybackMessage::SetSpeed(speed)));
        }
    });
    let now = session.clock_text();
    html! {
        <div class="transport" role="group" aria-label="Time">
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::Start), "go edge", "Jump to the start (Home)", icon(GlyphKind::IconStart)) }
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::PreviousInteresting), "go", "Previous interesting event (Shift+Left)", icon(GlyphKind::IconPrevBig)) }
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::Step(-1)), "go", "Back one event (Left)", icon(GlyphKind::IconPrev)) }
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::TogglePlay), "go boxed", play.1, sized_icon(play.0, 18, "")) }
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::Step(1)), "go", "Forward one event (Right)", icon(GlyphKind::IconNext)) }
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::NextInteresting), "go", "Next interesting event (Shift+Right)", icon(GlyphKind::IconNextBig)) }
            { button(dispatch, SessionMessage::Playback(PlaybackMessage::Newest), "go edge", "Jump to the newest event (End)", icon(GlyphKind::IconEnd)) }
            <span class="count"><b>{ session.playback.event }</b>{ format!(" of {last}") }</span>
            <span class="label clock">{ now }</span>
            <label class="speed"><span class="unseen">{ "Speed" }</span>
                <select {onchange}>
                    for index in 0..SPEEDS.len() {
                        <option value={index.to_string()} selected={index == session.view.speed}>{ speed_name(index) }</option>
                    }
                </select>
            </label>
            <span class="push"></span>
            <span class="zoom">
                { button(dispatch, SessionMessage::Diagram(DiagramMessage::Zoom(-1)), "", "Zoom out", html! { <span class="sign">{ "−" }</span> }) }
                <span class="label">{ "Zoom" }</span>
                { button(dispatch, SessionMessage::Diagram(DiagramMessage::Zoom(1)), "", "Zoom in", html! { <span class="sign">{ "+" }</span> }) }
                { text_button(dispatch, SessionMessage::Diagram(DiagramMessage::Fit), "fit", html! { { if session.diagram.zoom == Zoom::Whole { "Closer" } else { "Fit" } } }) }
                // It keeps its place, so that nothing moves when the diagram is shifted.
                <button type="button" disabled={session.diagram.scroll.is_none() && !matches!(session.diagram.zoom, Zoom::At(_))}
                    onclick={emit(dispatch, DiagramMessage::Follow)}>{ "Follow" }</button>
            </span>
            { text_button(dispatch, SessionMessage::View(ViewMessage::ToggleOptions), "", html! { <>{ icon(GlyphKind::IconEye) }<span>{ "View" }</span></> }) }
            { branches::panel_button(session, dispatch) }
            { text_button(dispatch, SessionMessage::Panel(PanelMessage::Show(Panel::Events)), "", html! { <>{ icon(GlyphKind::IconList) }<span>{ "Events" }</span></> }) }
            // Nothing in a record is left to chance.
            if session.recording().plan().recorded.is_none() {
                <span class="label seed">{ format!("seed {}", session.recording().plan().seed) }</span>
            }
        </div>
    }
}

fn speed_name(index: usize) -> &'static str {
    const NAMES: [&str; SPEEDS.len()] = [
        "¼ event a second",
        "½ event a second",
        "1 event a second",
        "2 events a second",
        "4 events a second",
        "10 events a second",
        "50 events a second",
        "250 events a second",
        "1000 events a second",
    ];
    NAMES[index.min(NAMES.len() - 1)]
}
