//! The list of lessons: what each is about, how long it takes, and how far the person is.

use yew::html::Scope;
use yew::prelude::*;

use super::summary::name_field;
use crate::lesson::Homework;
use crate::session::{Input, LectureId, LectureMessage, LessonMessage, LessonRow, Session};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::{address, browser};
use crate::ui::panels::share;
use crate::ui::widgets::buttons::on_click_send;

pub fn lessons(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let rows = session.workspace.learning.lesson_list();
    let learning = &session.workspace.learning;
    let homework: Vec<LessonRow> =
        learning.lessons().all_homework().map(|homework| learning.row_of(&homework.lesson)).collect();
    let has_progress = homework.iter().chain(&rows).any(|row| !learning.progress.work_in(&row.id).is_empty());
    html! {
        <div class="lessons">
            <nav class="lesson-doors" aria-label="In this panel">
                { for [("lectures-title", "Lectures"), ("receive", "Grade submissions")].map(|(id, name)| html! {
                    <button type="button" class="boxed" onclick={Callback::from(move |_: MouseEvent| _ = browser::focus(id))}>{ name }</button>
                }) }
            </nav>
            if rows.is_empty() {
                <p role="status">{ if session.wanted_lessons().is_empty() { "The lessons couldn't be loaded. Check your connection and try again." } else { "Loading the lessons …" } }</p>
            }
            if has_progress { { name_field(session, dispatch) } }
            <ul>{ for homework.iter().chain(&rows).map(|row| lesson_row(session, row, link, dispatch)) }</ul>
            if has_progress {
                <p class="hint">{ "Your progress is saved only in this browser." }
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::Forget)}>{ "Clear my progress" }</button>
                </p>
            }
        </div>
    }
}

fn lesson_row(session: &Session, row: &LessonRow, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let label = match row.done {
        0 => "Start",
        done if done < row.beats => "Continue",
        _ => "Start over",
    };
    let message = LessonMessage::Open(row.id.clone());
    let copy = |fragment: String| {
        let address = share::base_url() + &fragment;
        link.callback(move |_: MouseEvent| AppMessage::CopyToClipboard(address.clone()))
    };
    let homework = session.workspace.learning.homework(&row.id);
    let subject = match homework {
        Some(Homework { code, .. }) => format!("Homework {code}"),
        None => format!("{} · {} minutes", row.chapter, row.minutes),
    };
    html! {
        <li key={row.id.clone()}>
            <h3>{ row.title.clone() }</h3>
            <p class="lesson-facts">{ format!("{subject} · {} of {} done", row.done, row.beats) }</p>
            <ul class="plain">{ for row.learns.iter().map(|sentence| html! { <li>{ sentence.clone() }</li> }) }</ul>
            <p class="lesson-doors">
                <button type="button" class="boxed" aria-label={format!("{label}: {}", row.title)} onclick={on_click_send(dispatch, message)}>{ label }</button>
                if homework.is_none() {
                    <button type="button" aria-label={format!("Present lesson: {}", row.title)}
                        onclick={on_click_send(dispatch, LectureMessage::Present(LectureId::Lesson(row.id.clone())))}>{ "Present lesson" }</button>
                }
                <button type="button" aria-label={format!("Copy the lesson's link: {}", row.title)}
                    onclick={copy(address::lesson_link(session, &row.id))}>{ "Copy the lesson's link" }</button>
                if let Some(fragment) = session.workspace.learning.submission_link(&row.id) {
                    <button type="button" aria-label={format!("Copy the submission link: {}", row.title)} onclick={copy(fragment)}>{ "Copy the submission link" }</button>
                }
            </p>
        </li>
    }
}
