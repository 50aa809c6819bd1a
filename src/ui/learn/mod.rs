//! Learn: lessons, challenges and lectures, the current step (beat) of a lesson, and submitted solutions.

mod beat;
mod challenges;
mod gradebook;
mod idea;
mod lectures;
mod list;
mod simple;
mod summary;

pub use beat::{LessonFocus, lesson_strip};
pub use idea::idea_page;
pub use simple::lesson_parts;

use yew::html::Scope;
use yew::prelude::*;

use super::app::App;
use crate::session::{Input, Session};

/// Panel of Learn: a submitted solution if there is one, else the lessons or the challenges.
pub fn panel(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let submissions = &session.workspace.learning.submissions;
    let lecture = session.workspace.lectures.selected_lecture(&session.workspace.learning);
    match (session.lecture_view().zip(lecture), session.workspace.learning.lesson_end()) {
        (None, Some(view)) => summary::lesson_summary(session, &view, link, dispatch),
        _ if !submissions.rows.is_empty() => gradebook::submissions(submissions, dispatch),
        (Some((view, lecture)), _) => html! {
            <>{ lectures::continue_button(session, dispatch) }{ lectures::lecture_details(&view, &lecture, link, dispatch) }</>
        },
        (None, None) if session.workspace.challenges.is_list_shown => {
            html! { <>{ challenges::tabs(session, dispatch) }{ challenges::challenges(session, dispatch) }</> }
        }
        (None, None) => html! {
            <>
                { challenges::tabs(session, dispatch) }
                { lectures::continue_button(session, dispatch) }
                { list::lessons(session, link, dispatch) }
                { gradebook::paste_form(dispatch) }
                { lectures::lectures(session, dispatch) }
            </>
        },
    }
}
