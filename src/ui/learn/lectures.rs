//! Lectures: the list under Teach, and the page with the steps of the selected one.

use yew::html::Scope;
use yew::prelude::*;

use crate::history::counted;
use crate::lesson::{LectureItem, PlannedStep};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::lecture::thumbnail::step_thumbnail;
use crate::session::route::Page;
use crate::session::{
    DrawingPanel, Input, LectureField, LectureId, LectureMessage, LectureRow, LectureView, MAX_FIELD_CHARS, Session,
    SpeakerMessage, note_sections,
};
use crate::ui::app::App;
use crate::ui::browser::browser;
use crate::ui::places::{heading, missing_list, on_click_copy};
use crate::ui::single_file::{self, Opens};
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::cached::cached;
use crate::ui::widgets::icon::{icon, inline_svg};
use crate::ui::widgets::text_field::{TextField, TextKind};

/// The user's own lectures, then the built-in ones, and the button that starts a new one.
pub fn list(session: &Session, dispatch: &Callback<Input>) -> Html {
    let (own, shipped) = session.workspace.lectures.lecture_list();
    let first_step = match session.has_opened_run() {
        true => format!("The first slide will be the run “{}”", session.run.title),
        false => "The first slide will be an example, which you can remove later".to_owned(),
    };
    html! {
        <>
            <ul class="rows lectures">{ for own.iter().chain(&shipped).map(|lecture| row(lecture, dispatch)) }</ul>
            if shipped.is_empty() { { missing_list(session, "lectures") } }
            <p class="lesson-doors">
                <button type="button" class="boxed" title={first_step}
                    onclick={on_click_send(dispatch, LectureMessage::New)}>{ "Build your own lecture" }</button>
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
pub fn page(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let selected = session.workspace.lectures.selected_lecture(&session.workspace.learning);
    let Some((view, lecture)) = &session.lecture_view().zip(selected) else { return html! {} };
    let own_index = match view.id {
        LectureId::Own(index) => Some(index),
        _ => None,
    };
    let field = |label: &'static str, text: &str, field: LectureField| match own_index {
        Some(_) => text_field(label, text, field, dispatch),
        None if text.is_empty() => html! {},
        None => html! { <p><small>{ label }</small>{ text.to_owned() }</p> },
    };
    let json = lecture.to_json();
    let name = format!("{}.lecture.json", file_name(&lecture.title));
    let save = Callback::from(move |_: MouseEvent| _ = browser::download(&name, "application/json", &json));
    let saved = lecture.clone();
    let opens = move || Ok(Opens::lecture(&saved));
    html! {
        <section class="lecture">
            { heading(if lecture.title.is_empty() { "Untitled lecture" } else { &lecture.title }, &counted(lecture.steps.len(), "slide", "slides"), html! {}) }
            { continue_button(session, dispatch) }
            <p class="lesson-doors">
                <button type="button" class="boxed" onclick={on_click_send(dispatch, Input::Go(Page::Teach.into()))}>{ icon(GlyphKind::IconBack) }{ "All lectures" }</button>
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::Present(view.id.clone()))}>{ "Present" }</button>
                if let Some(fragment) = &view.link {
                    <button type="button" class="boxed" title="The link includes your notes" onclick={on_click_copy(link, fragment)}>{ icon(GlyphKind::IconCopy) }{ "Copy the link" }</button>
                }
                <button type="button" class="boxed" onclick={save}>{ icon(GlyphKind::IconSave) }{ "Save as a file" }</button>
                { single_file::save_button("Save as a web page", &file_name(&lecture.title), opens, dispatch) }
                if let Some(index) = own_index {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::Delete(index))}>{ "Delete" }</button>
                } else {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::Copy(view.id.clone()))}>{ "Edit a copy" }</button>
                }
            </p>
            if own_index.is_some() { { field("Title", &lecture.title, LectureField::Title) } }
            { field("Opening question: ", &lecture.ask, LectureField::Question) }
            <ol>{ for (0..).zip(&lecture.steps).map(|(index, step)| self::step_row(view, index, step, own_index.is_some(), dispatch)) }</ol>
            { field("Takeaway: ", &lecture.remember, LectureField::Takeaway) }
            if own_index.is_some() {
                <p class="lesson-doors">
                    if session.has_opened_run() {
                        <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::AddShown)}>{ "Add the last run you opened" }</button>
                    }
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LectureMessage::AddDrawing)}>{ "Add your drawing" }</button>
                </p>
                <p class="hint">{ "Open a question, a run, or part of a lesson, and then press F4 or come back here to add it. Drawings \
                                   are added exactly as you drew them." }</p>
            }
        </section>
    }
}

fn step_row(view: &LectureView, index: u16, step: &PlannedStep, is_own: bool, dispatch: &Callback<Input>) -> Html {
    let title = view.step_titles.get(usize::from(index)).cloned().unwrap_or_default();
    let (last_index, number) = (view.lecture.steps.len() as u16 - 1, index + 1);
    let kind = match &step.show {
        LectureItem::Question(_) => "Question",
        LectureItem::QuestionTurn(_) => "Change",
        LectureItem::Run(_) => "Run",
        LectureItem::Lesson(_) => "Lesson",
        LectureItem::SharedLink { link, .. } if DrawingPanel::is_link(link) => "Drawing",
        LectureItem::SharedLink { link, .. } if link.starts_with(crate::lab::LAB_LINK_PREFIX) => "Lab",
        LectureItem::SharedLink { link, .. } if link.starts_with("?compare=") => "Comparison",
        LectureItem::SharedLink { link, .. } if link.starts_with("?charts=") => "Charts",
        LectureItem::SharedLink { .. } => "Your run",
    };
    let present_message = Input::Speaker(SpeakerMessage::PresentFrom(view.id.clone(), index));
    let present_button = html! {
        <button type="button" class="boxed lecture-start" onclick={dispatch.reform(move |_| present_message.clone())}>{ format!("Present from slide {number}") }</button>
    };
    let thumbnail = cached(step.show.clone(), dispatch, |item, _| {
        html! { if let Some(picture) = step_thumbnail(item) { <div class="lecture-thumbnail">{ inline_svg(&picture) }</div> } }
    });
    if !is_own {
        let minutes = counted(step.minutes.into(), "minute", "minutes");
        return html! {
            <li key={index}>
                { thumbnail }
                <b>{ title }</b><small>{ format!("{kind} · {minutes}") }</small>
                if !step.ask.is_empty() { <p>{ step.ask.clone() }</p> }
                { for note_sections(&step.note).into_iter().map(|(label, text)| html! { <p class="lecture-note"><b>{ label }{ ": " }</b>{ text }</p> }) }
                { present_button }
            </li>
        };
    }
    let rename = dispatch.reform(move |title: String| Input::Speaker(SpeakerMessage::RenameStep(index, title)));
    let icon_button = |message: LectureMessage, label: String, glyph: GlyphKind, disabled: bool| {
        html! { <button type="button" class="boxed" {disabled} aria-label={label.clone()} title={label} onclick={on_click_send(dispatch, message)}>{ icon(glyph) }</button> }
    };
    html! {
        <li key={index}>
            { thumbnail }
            <b>{ title }</b><small>{ kind }</small>
            <span class="lecture-moves">
                { icon_button(LectureMessage::MoveStep(index, -1), format!("Move slide {number} up"), GlyphKind::IconPrev, index == 0) }
                { icon_button(LectureMessage::MoveStep(index, 1), format!("Move slide {number} down"), GlyphKind::IconNext, index == last_index) }
                { icon_button(LectureMessage::RemoveStep(index), format!("Remove slide {number}"), GlyphKind::IconClose, last_index == 0) }
            </span>
            <TextField label="Custom slide title" value={step.title.clone()} on_text={rename} limit={MAX_FIELD_CHARS} kind={TextKind::Line} />
            if matches!(step.show, LectureItem::Run(_)) {
                { text_field("Question to ask before the run", &step.ask, LectureField::StepQuestion(index), dispatch) }
            }
            { text_field("Speaker notes (hidden from the audience)", &step.note, LectureField::Note(index), dispatch) }
            <div class="lecture-minutes">
                { text_field("Minutes", &step.minutes.to_string(), LectureField::Minutes(index), dispatch) }
                { present_button }
            </div>
        </li>
    }
}

fn text_field(label: &'static str, value: &str, field: LectureField, dispatch: &Callback<Input>) -> Html {
    let on_text = dispatch.reform(move |text: String| LectureMessage::SetField(field, text).into());
    let kind = match field {
        LectureField::Note(_) => TextKind::Paragraph,
        LectureField::Minutes(_) => TextKind::Number,
        _ => TextKind::Line,
    };
    html! { <TextField {label} value={value.to_owned()} {on_text} limit={MAX_FIELD_CHARS} {kind} /> }
}

/// A title as the name of a file: letters and digits, joined by hyphens.
fn file_name(title: &str) -> String {
    let words = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").to_lowercase()
}
