//! The end of a lesson: what to remember, the link to hand in, and the parts that are worth another look.

use yew::html::Scope;
use yew::prelude::*;

use crate::lesson::{Grade, GradedBeat, MAX_LEARNER_NAME_CHARS};
use crate::scene::draw::glyph::GlyphKind;
use crate::session::route::Page;
use crate::session::{Input, LessonMessage, Session};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;
use crate::ui::places::heading;
use crate::ui::run_page::panels::share;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::icon;

/// After the last part of a lesson: what is to be remembered, the link to hand it in, and what was wrong.
pub fn page(session: &Session, link: &Scope<App>, dispatch: &Callback<Input>) -> Html {
    let Some(view) = &session.workspace.learning.lesson_end() else {
        return heading("Results", "Grading your answers …", html! {});
    };
    let address = session
        .workspace
        .learning
        .submission_link(&view.lesson_id)
        .map(|fragment| format!("{}{fragment}", share::base_url()));
    let missed_beats = (0..).zip(&view.report.beats).filter(|(_, beat)| beat.mark != Grade::Right);
    let retry_row = |(index, beat): (u16, &GradedBeat)| {
        let retry_message = LessonMessage::OpenAt(view.lesson_id.clone(), index);
        html! {
            <li key={index}><span>{ beat.ask.clone() }<small>{ beat.situation.clone() }</small></span><b>{ beat.mark.label() }</b>
                <button type="button" class="boxed" aria-label={format!("Try again: {}", beat.ask)} onclick={on_click_send(dispatch, retry_message)}>{ "Try again" }</button></li>
        }
    };
    html! {
        <section class="lessons lesson-end" aria-label="What you learned">
            { heading(&format!("{}: {} of {} correct", view.title, view.report.right, view.report.beats.len()), "", html! {}) }
            <ul class="plain">for sentence in view.takeaways.iter() { <li>{ sentence.clone() }</li> }</ul>
            if let Some(address) = address {
                <h2>{ "Submit your work" }</h2>
                <p class="hint">{ "The link contains your answers, your first try at each part, and how many tries \
                                   you took." }</p>
                { name_field(session, dispatch) }
                <p class="lesson-doors"><button type="button" class="boxed" onclick={link.callback(move |_: MouseEvent| AppMessage::CopyToClipboard(address.clone()))}>
                    { icon(GlyphKind::IconCopy) }{ "Copy the submission link" }</button></p>
            }
            <p class="lesson-doors">
                if let Some((id, title)) = &view.next_lesson {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LessonMessage::Open(id.clone()))}>{ format!("Next lesson: {title}") }</button>
                }
                <button type="button" class="boxed" onclick={on_click_send(dispatch, Input::Go(Page::Practice.into()))}>{ "All lessons" }</button>
            </p>
            if view.report.right < view.report.beats.len() {
                <h2>{ "Worth another look" }</h2>
                <ul class="handed">{ for missed_beats.map(retry_row) }</ul>
            }
        </section>
    }
}

/// The field for the name that goes into every link that the student hands in.
pub fn name_field(session: &Session, dispatch: &Callback<Input>) -> Html {
    html! { <NameField name={session.workspace.learning.learner_name.clone()} dispatch={dispatch.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct NameProps {
    name: String,
    dispatch: Callback<Input>,
}

/// The field keeps its own text, because the session trims the space between two names while it is being typed.
#[function_component]
fn NameField(props: &NameProps) -> Html {
    let text = use_state(|| props.name.clone());
    let (typed, dispatch) = (text.clone(), props.dispatch.clone());
    let oninput = Callback::from(move |event: InputEvent| {
        let name = browser::field_text(&event);
        typed.set(name.clone());
        dispatch.emit(LessonMessage::SetLearnerName(name).into());
    });
    html! {
        <label class="learner-name"><span class="label">{ "Your name (if your teacher asks for it)" }</span>
            <input class="field" type="text" maxlength={MAX_LEARNER_NAME_CHARS.to_string()} autocomplete="name" value={(*text).clone()} {oninput} /></label>
    }
}
