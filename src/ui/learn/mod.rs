//! Learn: lessons, challenges and lectures, the current step (beat) of a lesson, and submitted solutions.

mod beat;
mod challenges;
mod submission;
mod lectures;
mod list;

pub use beat::{LessonFocus, answer_buttons, lesson_strip};

use yew::html::Scope;
use yew::prelude::*;

use super::app::App;
use crate::session::{Input, Session};

/// Panel of Learn: a submitted solution if there is one, else the lessons or the challenges.
pub fn panel(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    match (session.class_view(), session.lecture_view(), session.lesson_end()) {
        (Some(view), ..) => submission::submissions(&view, dispatch),
        (None, Some(view), _) => lectures::lecture_details(&view, link, dispatch),
        (None, None, Some(view)) => submission::lesson_summary(session, &view, link, dispatch),
        (None, None, None) if session.workspace.challenges.is_list_shown => {
            html! { <>{ challenges::tabs(session, dispatch) }{ challenges::challenges(session, dispatch) }</> }
        }
        (None, None, None) => html! {
            <>
                { challenges::tabs(session, dispatch) }
                { list::lessons(session, link, dispatch) }
                { submission::paste_form(dispatch) }
                { lectures::lectures(session, dispatch) }
            </>
        },
    }
}
