//! A question in the workbench: its text, its answers and a button to leave it, above the pictures.

use yew::prelude::*;

use super::header::on_click_send;
use crate::session::{Density, Input, Panel, QuestionMessage, Session};
use crate::ui::learn;

/// Question above the pictures. It is empty in the calm view and in a lesson, which show the question themselves.
pub fn strip(session: &Session, dispatch: &Callback<Input>) -> Html {
    let is_shown_elsewhere = session.view.density == Density::Simple || session.beat_view().is_some();
    let Some(question) = session.visible().question_view().filter(|_| !is_shown_elsewhere) else { return html! {} };
    let (lead_in, sentence) = question.heading();
    let turn_label = question.turn.as_ref().filter(|_| !question.turned);
    html! {
        <section class="lesson" aria-label="Question" inert={session.view.panel != Panel::None}>
            <div class="lesson-words" aria-live="polite"><p>{ lead_in.to_owned() }</p><h2>{ sentence.to_owned() }</h2></div>
            { learn::answer_buttons(session, dispatch) }
            <div class="lesson-foot">
                if let Some(label) = turn_label {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, QuestionMessage::Turn)}>{ label.clone() }</button>
                }
                if question.has_next && question.consequence.is_some() {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, QuestionMessage::Next)}>{ "Next question" }</button>
                }
                <button type="button" onclick={on_click_send(dispatch, QuestionMessage::Leave)}>{ "Leave the question" }</button>
            </div>
        </section>
    }
}
