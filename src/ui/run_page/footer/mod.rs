//! The bar under every run: the track, the playback buttons, the moves, and the buttons of whoever hosts the run.

pub mod moves;
pub mod playback;
pub mod question;
pub mod requests;
mod scrubber;
mod speed_menu;
pub mod stories;
mod track;

use yew::prelude::*;

use crate::player::message::{BranchMessage, PlaybackMessage};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{Input, Session};
use crate::ui::tools;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::sized_icon;

/// The buttons that a story, a question, a lesson, a challenge, or a slide adds to the bar.
#[derive(Default)]
pub struct HostButtons {
    /// These go at the end of the track.
    pub extras: Html,
    /// These end the bar, and lead to whatever comes next.
    pub last: Html,
}

pub fn bar(session: &Session, buttons: HostButtons, dispatch: &Callback<Input>) -> Html {
    let buttons = match tools::loaded().filter(|_| session.view.presenting.is_some()) {
        Some(tools) => (tools.slide_buttons)(session, buttons, dispatch),
        None => buttons,
    };

    // A lesson or a challenge offers its own moves, and a frame without a heading couldn't say what came of one.
    let has_moves = !session.is_guided() && !session.has_goal() && !session.view.looks.is_bare_frame;
    let can_undo = session.can_undo() && session.offers_moves();
    html! {
        <footer class="foot bar">
            <div class="bar-track">
                <button type="button" class="bar-small" aria-label="Replay" onclick={on_click_send(dispatch, PlaybackMessage::Replay)}>
                    { sized_icon(GlyphKind::IconTurn, 16, "") }<span class="only-wide">{ "Replay" }</span>
                </button>
                { track::track(session.calm_run(), dispatch) }
                <div class="bar-extras">
                    { buttons.extras }
                    if can_undo {
                        <button type="button" class="bar-small" onclick={on_click_send(dispatch, BranchMessage::Undo)}>{ "Undo" }</button>
                    }
                </div>
            </div>
            // The Tab key goes from the host's extras straight to its last button, which the style sheet moves to the end.
            <div class="bar-buttons">
                <div class="bar-last">{ buttons.last }</div>
                { playback::buttons(session, dispatch) }
                if has_moves { { moves::buttons(session, dispatch) } }
            </div>
        </footer>
    }
}
