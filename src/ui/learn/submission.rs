//! Submitted solutions, graded anew: one with its answers, or a whole class as a table.

use web_sys::HtmlTextAreaElement;
use yew::html::Scope;
use yew::prelude::*;

use crate::lesson::{Grade, GradedBeat, MAX_LEARNER_NAME_CHARS, SubmissionReport};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{ClassView, Input, LessonEndView, LessonMessage, Session};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;
use crate::ui::layout::header::on_click_send;
use crate::ui::panels::share;
use crate::ui::widgets::icon::icon;

pub fn submissions(view: &ClassView, dispatch: &Callback<Input>) -> Html {
    let csv = view.csv.clone();
    let save = Callback::from(move |_: MouseEvent| _ = browser::download("handed-in.csv", "text/csv", &csv));
    html! {
        <div class="lessons">
            if view.pending_count > 0 {
                <p role="status">{ "What was handed in is being marked." }</p>
            }
            { match view.reports.as_slice() {
                [] => html! {},
                [report] => html! {
                    <>
                        <h3>{ format!("Handed in: {}{}", report.lesson, author_suffix(&report.name)) }</h3>
                        <p role="status">{ format!("{} of {} right. Every answer and every act was run again just now.", report.right, report.beats.len()) }</p>
                        { graded_beats(report) }
                    </>
                },
                reports => class_list(reports),
            } }
            <p class="lesson-doors">
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::PutAway)}>{ "All lessons" }</button>
                <button type="button" class="boxed" onclick={save}>{ icon(GlyphKind::IconSave) }{ "Save as a table" }</button>
            </p>
        </div>
    }
}

/// Form into which a teacher pastes any number of submission links.
pub fn paste_form(dispatch: &Callback<Input>) -> Html {
    let dispatch = dispatch.clone();
    let field = NodeRef::default();
    let text_area = field.clone();
    // Grade on a click, not on blur: a teacher leaves the field to copy the next mail.
    let on_grade = Callback::from(move |_: MouseEvent| {
        let text = text_area.cast::<HtmlTextAreaElement>().map(|area| area.value()).unwrap_or_default();
        dispatch.emit(LessonMessage::Receive(text).into());
    });
    html! {
        <details class="receive">
            <summary id="receive">{ "Mark what a class has handed in" }</summary>
            <label><span class="label">{ "Paste all links, or the mails with them" }</span>
                <textarea ref={field} class="field mono" rows="4" spellcheck="false" /></label>
            <p class="lesson-doors"><button type="button" class="boxed" onclick={on_grade}>{ "Mark them" }</button></p>
        </details>
    }
}

/// After the last part of a lesson: what is to be remembered, the link to hand it in, and what was wrong.
pub fn lesson_summary(session: &Session, view: &LessonEndView, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let address = session.submission_link(&view.lesson_id).map(|fragment| format!("{}{fragment}", share::base_url()));
    let name_dispatch = dispatch.clone();
    let on_name = Callback::from(move |event: InputEvent| {
        let name = browser::field_text(&event);
        name_dispatch.emit(LessonMessage::SetLearnerName(name).into());
    });
    let missed_beats = (0..).zip(&view.report.beats).filter(|(_, beat)| beat.mark != Grade::Right);
    let retry_row = |(index, beat): (u16, &GradedBeat)| {
        let retry_message = LessonMessage::OpenAt(view.lesson_id.clone(), index);
        html! {
            <li key={index}><span>{ beat.ask.clone() }<small>{ beat.situation.clone() }</small></span><b>{ beat.mark.label() }</b>
                <button type="button" class="boxed" aria-label={format!("Again: {}", beat.ask)} onclick={on_click_send(dispatch, retry_message)}>{ "Again" }</button></li>
        }
    };
    html! {
        <section class="lessons lesson-end" aria-label="What you have learnt">
            <h3>{ format!("{}: {} of {} right", view.title, view.report.right, view.report.beats.len()) }</h3>
            <ul class="plain">for sentence in view.takeaways.iter() { <li>{ sentence.clone() }</li> }</ul>
            if let Some(address) = address {
                <h4>{ "Hand it in" }</h4>
                <label><span class="label">{ "Your name, if your teacher wants it" }</span>
                    <input class="field" type="text" maxlength={MAX_LEARNER_NAME_CHARS.to_string()} autocomplete="name"
                        ~defaultValue={session.workspace.learning.learner_name.clone()} oninput={on_name} /></label>
                <p class="lesson-doors"><button type="button" class="boxed" onclick={link.callback(move |_: MouseEvent| AppMessage::CopyToClipboard(address.clone()))}>
                    { icon(GlyphKind::IconCopy) }{ "Copy the link to hand in" }</button></p>
            }
            <p class="lesson-doors">
                if let Some((id, title)) = &view.next_lesson {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::Open(id.clone()))}>{ format!("Next lesson: {title}") }</button>
                }
                <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::PutAway)}>{ "All lessons" }</button>
            </p>
            if view.report.right < view.report.beats.len() {
                <h4>{ "Worth another look" }</h4>
                <ul class="handed">{ for missed_beats.map(retry_row) }</ul>
            }
        </section>
    }
}

fn author_suffix(name: &str) -> String {
    if name.is_empty() { String::new() } else { format!(", by {name}") }
}

fn graded_beats(report: &SubmissionReport) -> Html {
    let beat = |beat: &GradedBeat| {
        html! {
            <li><span>{ beat.ask.clone() }<small>{ beat.situation.clone() }</small></span>
                <span>{ beat.answer.clone() }</span>{ grade_label(beat.mark) }</li>
        }
    };
    html! { <ol class="handed">{ for report.beats.iter().map(beat) }</ol> }
}

fn grade_label(grade: Grade) -> Html {
    let glyph = match grade {
        Grade::Right => Some(GlyphKind::IconTick),
        Grade::Wrong => Some(GlyphKind::IconClose),
        Grade::Missing => None,
    };
    html! { <b>if let Some(glyph) = glyph { { icon(glyph) } }{ grade.label() }</b> }
}

/// A row for each learner; each opens into the answers.
fn class_list(reports: &[SubmissionReport]) -> Html {
    let row = |report: &SubmissionReport| {
        let name = if report.name.is_empty() { "(no name)" } else { &report.name };
        html! {
            <li><details>
                <summary>{ format!("{name}: {} of {} right, {}", report.right, report.beats.len(), report.lesson) }</summary>
                { graded_beats(report) }
            </details></li>
        }
    };
    html! {
        <>
            <h3>{ format!("{} handed in", reports.len()) }</h3>
            <p role="status">{ "Every answer and every act was run again just now." }</p>
            <ol class="class">{ for reports.iter().map(row) }</ol>
        </>
    }
}
