//! The heading of *All tools*: the same title and narration as in the Simple view, or the open question or lesson.

use yew::prelude::*;

use super::header::on_click_send;
use crate::document::full_title;
use crate::session::page::heading::Heading;
use crate::session::{Input, Phase, QuestionMessage, QuestionView, Session};
use crate::ui::{calm, learn};

/// The row under the top bar. A presentation has a caption instead, so there it only shows a question.
pub fn heading_row(session: &Session, dispatch: &Callback<Input>) -> Html {
    let (shown, is_presenting) = (session.visible(), session.view.presenting.is_some());
    if !is_presenting && session.beat_view().is_some() {
        return html! {
            <div class="heading-row">
                <h1 class="unseen">{ full_title(shown.card().name, &shown.run.title) }</h1>
                { learn::lesson_strip(session, dispatch) }
            </div>
        };
    }
    match shown.question_view() {
        Some(question) => question_row(session, question, dispatch),
        None if is_presenting => html! {},
        None => html! {
            <section key="step" class="heading-row" aria-label="Current step">
                { calm::heading(shown, &Heading::of_step(shown), html! {}, dispatch) }
            </section>
        },
    }
}

fn question_row(session: &Session, mut question: QuestionView, dispatch: &Callback<Input>) -> Html {
    let shown = session.visible();
    // Only the diagram of the Simple view lets the user draw a cut as the answer.
    question.cut.take_if(|_| question.phase == Phase::Open);
    let button = |label: &str, class: &'static str, message: QuestionMessage| {
        html! { <button type="button" {class} onclick={on_click_send(dispatch, message)}>{ label.to_owned() }</button> }
    };
    let actions = html! {
        <span class="question-actions">
            if let Some(label) = question.turn.as_ref().filter(|_| !question.turned) { { button(label, "boxed", QuestionMessage::Turn) } }
            if question.has_next && question.consequence.is_some() { { button("Next question", "boxed", QuestionMessage::Next) } }
            if session.view.presenting.is_none() { { button("Leave the question", "", QuestionMessage::Leave) } }
        </span>
    };
    html! {
        <section key="question" class="heading-row has-question" aria-label="Question">
            <div aria-live="polite">{ calm::heading(shown, &Heading::of_question(session, &question), actions, dispatch) }</div>
            <div id={calm::BESIDE_ID} class="beside">{ calm::answer_list(shown, &question, dispatch) }</div>
        </section>
    }
}
