//! A challenge: the page for runs that are watched, with a goal in place of the sentence, and the acts that count.

mod foot;
mod heading;

pub use heading::acts_word;

use yew::prelude::*;

use super::browser::sheets;
use super::entrance::Watched;
use super::{room, watch, write};
use crate::session::{ChallengeView, Phase, Session, SessionMessage};

/// The styles of challenges and of their list.
pub const STYLES: &str = include_str!("../../../static/challenge.css");

/// The parts of the page for a run that is watched: that of a challenge if one is open.
pub fn watched(session: &Session, act: &Callback<SessionMessage>) -> Option<Watched> {
    let Some(view) = session.challenge_view().filter(|_| session.view.presenting.is_none()) else {
        return room::task(session).or_else(|| write::watched(session, act));
    };
    let watch = session.watch_view()?;
    sheets::adopt(STYLES);
    Some(Watched {
        heading: heading::heading(session, &view, &watch, act),
        over: html! {
            <>
                if session.view.looks.code { { watch::code(session, act) } }
                if let Some(touched) = session.challenge_touch_view() { { watch::choices(&touched, act) } }
            </>
        },
        foot: foot::foot(session, &view, &watch, act),
        spoken: spoken(&view, &watch.sentence),
    })
}

/// What a screen reader says: the goal before anything has happened, each step, and what came of it.
fn spoken(view: &ChallengeView, step: &str) -> String {
    match (&view.explanation, &view.situation, &view.remark) {
        (Some(told), ..) => told.clone(),
        (None, Some(situation), _) => format!("{situation} {}", view.goal),
        (None, None, Some(remark)) if view.phase == Phase::Open => format!("{step} {remark}"),
        _ => step.to_owned(),
    }
}
