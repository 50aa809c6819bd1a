//! Learn: lessons, challenges and lectures, the beat of the lesson that is open, and what somebody has handed in.

mod beat;
mod challenges;
mod handed;
mod lectures;
mod list;

pub use beat::{LessonFocus, answers, lesson_strip};

use yew::html::Scope;
use yew::prelude::*;

use super::app::App;
use crate::session::{Session, SessionMessage};

/// Panel of Learn: a submitted solution if there is one, else the lessons or the challenges.
pub fn panel(session: &Session, link: &Scope<App>, act: &Callback<SessionMessage>) -> Html {
    match (session.class_view(), session.lecture_view(), session.lesson_end()) {
        (Some(view), ..) => handed::submissions(&view, act),
        (None, Some(view), _) => lectures::lecture_details(&view, link, act),
        (None, None, Some(view)) => handed::lesson_summary(session, &view, link, act),
        (None, None, None) if session.workspace.challenges.is_listed => {
            html! { <>{ challenges::tabs(session, act) }{ challenges::challenges(session, act) }</> }
        }
        (None, None, None) => html! {
            <>
                { challenges::tabs(session, act) }
                { list::lessons(session, link, act) }
                { handed::paste_form(act) }
                { lectures::lectures(session, act) }
            </>
        },
    }
}
