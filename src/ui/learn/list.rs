//! The list of lessons: what each is about, how long it takes, and how far the person is.

use yew::html::Scope;
use yew::prelude::*;

use crate::session::{Input, LectureId, LectureMessage, LessonMessage, LessonRow, Session};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;
use crate::ui::layout::header::on_click_send;

pub fn lessons(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let rows = session.lesson_list();
    let has_progress = rows.iter().any(|row| row.done > 0);
    html! {
        <div class="lessons">
            <nav class="lesson-doors" aria-label="In this panel">
                { for [("lectures-title", "Lectures for a room"), ("receive", "Mark what was handed in")].map(|(id, name)| html! {
                    <button type="button" class="boxed" onclick={Callback::from(move |_: MouseEvent| _ = browser::focus(id))}>{ name }</button>
                }) }
            </nav>
            if rows.is_empty() {
                <p role="status">{ if session.wanted_lessons().is_empty() { "The lessons could not be loaded. Try again when you are connected." } else { "The lessons are being loaded." } }</p>
            }
            <ul>{ for rows.iter().map(|row| lesson_row(session, row, link, dispatch)) }</ul>
            if has_progress {
                <p class="hint">{ "What you do stays in this browser." }
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::Forget)}>{ "Forget it" }</button>
                </p>
            }
        </div>
    }
}

fn lesson_row(session: &Session, row: &LessonRow, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let label = match row.done {
        0 => "Begin",
        done if done < row.beats => "Go on",
        _ => "Begin again",
    };
    let message = LessonMessage::Open(row.id.clone());
    let submission_link = session.submission_link(&row.id).map(|fragment| format!("{}{fragment}", browser::address()));
    html! {
        <li key={row.id.clone()}>
            <h3>{ row.title.clone() }</h3>
            <p class="lesson-facts">{ format!("{} · {} minutes · {} of {} done", row.chapter, row.minutes, row.done, row.beats) }</p>
            <ul class="plain">{ for row.learns.iter().map(|sentence| html! { <li>{ sentence.clone() }</li> }) }</ul>
            <p class="lesson-doors">
                <button type="button" class="boxed" aria-label={format!("{label}: {}", row.title)} onclick={on_click_send(dispatch, message)}>{ label }</button>
                <button type="button" aria-label={format!("Present it: {}", row.title)}
                    onclick={on_click_send(dispatch, LectureMessage::Present(LectureId::Lesson(row.id.clone())))}>{ "Present it" }</button>
                if let Some(address) = submission_link {
                    <button type="button" aria-label={format!("Copy the link to hand in: {}", row.title)}
                        onclick={link.callback(move |_: MouseEvent| AppMessage::CopyToClipboard(address.clone()))}>{ "Copy the link to hand in" }</button>
                }
            </p>
        </li>
    }
}
