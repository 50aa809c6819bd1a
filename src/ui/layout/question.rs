//! A question among all tools: its words, its answers, and the way out stand above the pictures.

use yew::prelude::*;

use super::header::emit;
use crate::session::{Density, Panel, QuestionMessage, Session, SessionMessage};
use crate::ui::learn;

/// Question above the pictures. It is empty in the calm view, which asks in its picture, and in a lesson, which has
/// its own place for it.
pub fn strip(whole: &Session, dispatch: &Callback<SessionMessage>) -> Html {
    let is_elsewhere = whole.view.density == Density::Simple || whole.beat_view().is_some();
    let Some(question) = whole.visible().question_view().filter(|_| !is_elsewhere) else { return html! {} };
    let (line, sentence) = question.heading();
    let turn = question.turn.as_ref().filter(|_| !question.turned);
    html! {
        <section class="lesson" aria-label="Question" inert={whole.view.panel != Panel::None}>
            <div class="lesson-words" aria-live="polite"><p>{ line.to_owned() }</p><h2>{ sentence.to_owned() }</h2></div>
            { learn::answers(whole, dispatch) }
            <div class="lesson-foot">
                if let Some(label) = turn {
                    <button type="button" class="boxed" onclick={emit(dispatch, QuestionMessage::Turn)}>{ label.clone() }</button>
                }
                if question.has_next && question.consequence.is_some() {
                    <button type="button" class="boxed" onclick={emit(dispatch, QuestionMessage::Next)}>{ "Next question" }</button>
                }
                <button type="button" onclick={emit(dispatch, QuestionMessage::Leave)}>{ "Leave the question" }</button>
            </div>
        </section>
    }
}
