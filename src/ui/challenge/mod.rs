//! A challenge: the page of a watched run, with a goal instead of the step's sentence, and the allowed actions.

mod foot;
mod heading;

pub use heading::act_count_text;

use yew::prelude::*;

use super::browser::sheets;
use super::calm::WatchParts;
use super::{audience, watch, write};
use crate::embedded::embedded_text;
use crate::session::{ChallengeView, Input, Phase, Session};

/// The styles of challenges and of their list.
pub fn styles() -> &'static str {
    embedded_text!("static/challenge.css")
}

/// The parts of the page for a run that is watched: that of a challenge if one is open.
pub fn watch_parts(session: &Session, dispatch: &Callback<Input>) -> Option<WatchParts> {
    let Some(view) = session.challenge_view().filter(|_| session.view.presenting.is_none()) else {
        return audience::exercise_parts(session).or_else(|| write::watch_parts(session, dispatch));
    };
    let watch = session.watch_view()?;
    sheets::adopt_styles(styles());
    Some(WatchParts {
        heading: heading::heading(session, &view, &watch, dispatch),
        overlay: html! {
            <>
                if session.view.looks.code { { watch::pseudocode_pane(session, dispatch) } }
                if let Some(touch_view) = session.challenge_selection_menu() { { watch::touch_menu(&touch_view, dispatch) } }
            </>
        },
        footer: foot::footer(session, &view, &watch, dispatch),
        announcement: announcement(&view, &watch.sentence),
    })
}

/// What a screen reader says: the goal before anything has happened, each step, and what came of it.
fn announcement(view: &ChallengeView, step_sentence: &str) -> String {
    match (&view.explanation, &view.situation, &view.remark) {
        (Some(explanation), ..) => explanation.clone(),
        (None, Some(situation), _) => format!("{situation} {}", view.goal),
        (None, None, Some(remark)) if view.phase == Phase::Open => format!("{step_sentence} {remark}"),
        _ => step_sentence.to_owned(),
    }
}
