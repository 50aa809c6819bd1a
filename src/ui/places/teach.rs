//! Teach: lectures to give, homework to assign, and submissions to grade.

use yew::html::Scope;
use yew::prelude::*;

use super::{copy_button, file_button, heading, missing_list};
use crate::lesson::Lesson;
use crate::session::{Input, LectureId, LectureMessage, Panel, PanelMessage, Session};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::address;
use crate::ui::learn::{gradebook, lectures};
use crate::ui::widgets::buttons::on_click_send;

pub fn page(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let lessons = session.workspace.learning.homework_and_lessons();
    let rows: Vec<Html> = lessons.map(|lesson| lesson_row(session, lesson, link, dispatch)).collect();
    let load_lesson = link.callback(|files: Vec<_>| AppMessage::OpenFile(files.into_iter().next()));
    html! {
        <>
            { heading("Teach", "You don't need a server or accounts.", html! {}) }
            { lectures::continue_button(session, dispatch) }
            <div class="cols">
                <section aria-label="Lectures"><h2>{ "Give a lecture" }</h2>{ lectures::list(session, dispatch) }</section>
                <section aria-label="Homework">
                    <h2>{ "Assign homework" }</h2>
                    <div class="tile">
                        <h3>{ "Send a link" }</h3>
                        <p>{ format!("Choose a lesson below, or write your own questions about the run “{}”. To ask about another run, open it first. \
                                      Each student sends a link back.", session.run.title) }</p>
                        <div class="lesson-doors">
                            <button type="button" class="boxed" onclick={on_click_send(dispatch, PanelMessage::Show(Panel::Exercise))}>{ "Write a question" }</button>
                            { file_button("Load a lesson from a file", false, load_lesson) }
                        </div>
                    </div>
                    if rows.is_empty() { { missing_list(session, "lessons") } } else { <ul class="rows">{ for rows }</ul> }
                </section>
                <section aria-label="Grading">
                    <h2>{ "Grade" }</h2>
                    { gradebook::paste_form(&session.workspace.learning.submissions, dispatch) }
                </section>
            </div>
        </>
    }
}

/// A lesson with its link. Its title unfolds into what it teaches.
fn lesson_row(session: &Session, lesson: &Lesson, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let homework = session.workspace.learning.homework(&lesson.id);
    let present = on_click_send(dispatch, LectureMessage::Present(LectureId::Lesson(lesson.id.clone())));
    html! {
        <li key={lesson.id.clone()} class="assignable">
            <details>
                <summary>{ lesson.title.clone() }</summary>
                <ul class="plain">for sentence in &lesson.learns { <li>{ sentence.clone() }</li> }</ul>
                if let Some(homework) = homework {
                    <p>{ format!("Homework {}", homework.code) }</p>
                } else {
                    <p>{ format!("{} · {} minutes", lesson.chapter, lesson.minutes) }</p>
                    <button type="button" class="boxed" aria-label={format!("Present lesson: {}", lesson.title)} onclick={present}>{ "Present lesson" }</button>
                }
            </details>
            { copy_button(link, "Copy link", &lesson.title, &address::lesson_link(session, &lesson.id)) }
        </li>
    }
}
