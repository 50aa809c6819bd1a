//! Lectures: the list under Teach, and the page with the steps of the selected one.

use yew::html::Scope;
use yew::prelude::*;

use super::slide_menu::slide_menu;
use super::slide_row::{RESTORE_ID, focus_after_render, slide_row};
use crate::history::counted;
use crate::lesson::Lecture;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::lecture::view::slide_count_text;
use crate::session::route::Page;
use crate::session::{
    DeckSource, Input, LectureField, LectureId, LectureMessage, LectureRow, LectureView, MAX_FIELD_CHARS, Session,
    SpeakerMessage,
};
use crate::ui::app::{App, SharedSession};
use crate::ui::browser::browser;
use crate::ui::places::{heading, missing_list, on_click_copy};
use crate::ui::single_file::{self, Opens};
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::fields::switch;
use crate::ui::widgets::icon::icon;
use crate::ui::widgets::text_field::{TextField, TextKind};

/// File systems allow about 255 bytes, and a character takes up to three.
const MAX_FILE_NAME_CHARS: usize = 75;

/// The user's own lectures, then the built-in ones, and the button that starts a new one.
pub fn list(session: &Session, dispatch: &Callback<Input>) -> Html {
    let (own, shipped) = session.workspace.lectures.lecture_list();
    let (first_step, start): (_, Input) = match session.has_opened_run() {
        true => (Some(format!("The first slide will be the run “{}”", session.run.title)), LectureMessage::New.into()),
        false => (None, Input::Speaker(SpeakerMessage::AddText { is_new_lecture: true })),
    };
    html! {
        <>
            <ul class="rows lectures">{ for own.iter().chain(&shipped).map(|lecture| row(lecture, dispatch)) }</ul>
            if shipped.is_empty() { { missing_list(session, "lectures") } }
            <p class="lesson-doors">
                <button type="button" class="boxed" title={first_step}
                    onclick={on_click_send(dispatch, start)}>{ "Build your own lecture" }</button>
                if session.workspace.lectures.has_deleted_lecture() {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::UndoDelete)}>{ "Restore the deleted lecture" }</button>
                }
            </p>
            <p class="hint">{ "Press Page Down to advance through the lecture and reveal the answers. Press N to open your notes in a separate window." }</p>
        </>
    }
}

/// The button that continues the paused lecture, if there is one.
pub fn continue_button(session: &Session, dispatch: &Callback<Input>) -> Html {
    let Some((title, step_number)) = session.workspace.lectures.interrupted_lecture() else { return html! {} };
    html! {
        <p class="lecture-paused">
            <span>{ format!("The lecture “{title}” is paused.") }</span>
            <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::Resume)}>{ format!("Continue at slide {step_number}") }</button>
        </p>
    }
}

fn row(lecture: &LectureRow, dispatch: &Callback<Input>) -> Html {
    let key = match &lecture.id {
        LectureId::Own(index) => format!("own-{index}"),
        LectureId::Shipped(index) => format!("shipped-{index}"),
        LectureId::Lesson(id) => id.clone(),
    };
    let whose = if matches!(lecture.id, LectureId::Own(_)) { "yours · " } else { "" };
    let length = format!("{whose}{}", counted(lecture.minutes as usize, "minute", "minutes"));
    let (select_message, present_message) =
        (LectureMessage::Select(Some(lecture.id.clone())), LectureMessage::Present(lecture.id.clone()));
    html! {
        <li {key}>
            <button type="button" class="row-link" aria-label={format!("Slides and notes: {}", lecture.title)} title={lecture.question.clone()}
                onclick={on_click_send(dispatch, select_message)}>{ lecture.title.clone() }</button>
            <span class="row-fact">{ length }</span>
            <button type="button" aria-label={format!("Present: {}", lecture.title)} onclick={on_click_send(dispatch, present_message)}>{ icon(GlyphKind::IconPresent) }{ "Present" }</button>
        </li>
    }
}

/// The steps of a lecture with the speaker's notes. In the person's own lectures they can be edited and reordered.
pub fn page(shared: &SharedSession, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let session = &*shared.borrow();
    let Some(view) = &session.lecture_view() else { return html! {} };
    let lecture = &view.lecture;
    let is_own = matches!(view.id, LectureId::Own(_));
    let field = |label: &'static str, text: &str, field: LectureField| match is_own {
        true => text_field(label, text, field, dispatch),
        false if text.is_empty() => html! {},
        false => html! { <p><small>{ label }{ ": " }</small>{ text.to_owned() }</p> },
    };
    let count = lecture.steps.len();
    let add_text = dispatch.reform(move |_: MouseEvent| {
        focus_after_render(format!("#slide-{} input", count + 1));
        Input::Speaker(SpeakerMessage::AddText { is_new_lecture: false })
    });

    let toggle_notes = dispatch.reform(|_| Input::Speaker(SpeakerMessage::ToggleSharedNotes));

    // The offer to restore a slide takes the place in which the slide was.
    let mut rows: Vec<Html> =
        (0..).zip(&lecture.steps).map(|(index, step)| slide_row(shared, view, index, step, dispatch)).collect();
    if let Some((index, _)) = &session.workspace.lectures.last_removed {
        rows.insert(count.min(*index), restore_row(count.min(*index), dispatch));
    }
    html! {
        <section class="lecture">
            { heading(if lecture.title.is_empty() { "Untitled lecture" } else { &lecture.title }, &slide_count_text(lecture), html! {}) }
            { continue_button(session, dispatch) }
            { actions(view, &session.workspace.lectures.as_shared(lecture), link, dispatch) }
            <p class="lecture-sharing">{ switch("Include the speaker notes in the link, the file, and the web page", "", session.workspace.lectures.shares_notes, toggle_notes) }</p>
            <p class="hint" role="status">{ session.workspace.lectures.offline_status().unwrap_or_default() }</p>
            if is_own { { field("Title", &lecture.title, LectureField::Title) } }
            { field("Opening question", &lecture.ask, LectureField::Question) }
            if is_own { <p class="hint">{ "The title and the opening question appear on a title slide, before slide 1." }</p> }
            <ol>{ for rows }</ol>
            if is_own { { slide_menu(session, add_text, dispatch) } }
            { field("Takeaway", &lecture.remember, LectureField::Takeaway) }
            if is_own { <p class="hint">{ "If you write a takeaway, it gets the last slide." }</p> }
        </section>
    }
}

fn restore_row(index: usize, dispatch: &Callback<Input>) -> Html {
    let onclick = dispatch.reform(move |_: MouseEvent| {
        focus_after_render(format!("#slide-{} > select", index + 1));
        Input::Speaker(SpeakerMessage::RestoreStep)
    });
    html! {
        <li key="removed" class="lecture-removed">
            <button type="button" id={RESTORE_ID} class="boxed" {onclick}>{ icon(GlyphKind::IconTurn) }{ "Restore the removed slide" }</button>
        </li>
    }
}

/// The buttons that concern the lecture as a whole. They share `lecture` just as it is.
fn actions(view: &LectureView, lecture: &Lecture, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let json = lecture.to_json();
    let name = format!("{}.lecture.json", file_name(&lecture.title));
    let save = Callback::from(move |_: MouseEvent| _ = browser::download(&name, "application/json", &json));
    let preview = on_click_send(dispatch, Input::Speaker(SpeakerMessage::Preview(Some(DeckSource::Lecture))));
    let saved = lecture.clone();
    let opens = move || Ok(Opens::lecture(&saved));
    html! {
        <p class="lesson-doors">
            <button type="button" class="boxed" onclick={on_click_send(dispatch, Input::Go(Page::Teach.into()))}>{ icon(GlyphKind::IconBack) }{ "All lectures" }</button>
            <button type="button" class="primary" onclick={on_click_send(dispatch, LectureMessage::Present(view.id.clone()))}>{ icon(GlyphKind::IconPresent) }{ "Present" }</button>
            <button type="button" class="boxed" onclick={preview}>{ icon(GlyphKind::IconSave) }{ "Save as a PDF" }</button>
            if let Some(fragment) = &view.link {
                <button type="button" class="boxed" onclick={on_click_copy(link, fragment)}>{ icon(GlyphKind::IconCopy) }{ "Copy the link" }</button>
            }
            <button type="button" class="boxed" onclick={save}>{ icon(GlyphKind::IconSave) }{ "Save as a file" }</button>
            { single_file::save_button("Save as a web page", &file_name(&lecture.title), opens, dispatch) }
            if let LectureId::Own(index) = view.id {
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::Delete(index))}>{ "Delete" }</button>
            } else {
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::Copy(view.id.clone()))}>{ "Edit a copy" }</button>
            }
        </p>
    }
}

pub(super) fn text_field(label: &'static str, value: &str, field: LectureField, dispatch: &Callback<Input>) -> Html {
    let on_text = dispatch.reform(move |text: String| LectureMessage::SetField(field, text).into());
    let kind = match field {
        LectureField::Note(_) => TextKind::Paragraph,
        LectureField::Minutes(_) => TextKind::Number,
        _ => TextKind::Line,
    };
    html! { <TextField {label} value={value.to_owned()} {on_text} limit={MAX_FIELD_CHARS} {kind} /> }
}

/// A title as the name of a file: letters and digits, joined by hyphens.
pub(super) fn file_name(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let name: String = words.collect::<Vec<_>>().join("-").to_lowercase().chars().take(MAX_FILE_NAME_CHARS).collect();
    if name.is_empty() { "lecture".to_owned() } else { name }
}
