//! The question, and later its answer: the largest words of the page.

use yew::prelude::*;

use crate::session::{QuestionView, SessionMessage, Shown};
use crate::ui::tools;

/// Heading of the question; at any other step of its run, the sentence of that step.
pub fn heading(session: &Shown, question: Option<&QuestionView>, dispatch: &Callback<SessionMessage>) -> Html {
    let name = session.card().name.to_owned();
    let Some(question) = question else {
        return html! { <div class="ask"><p>{ name }</p><h1>{ session.run.title.clone() }</h1></div> };
    };
    let (line, sentence) = question.heading();
    let (line, sentence) =
        step_sentence(session, question).map_or_else(|| (line, sentence.to_owned()), |step| ("step by step", step));
    let topic = session.algorithm_heading() + ": ";
    html! {
        <div class="ask">
            <div class="ask-line"><span>{ topic }</span><p>{ line.to_owned() }</p></div>
            if let Some(tools) = tools::loaded() { { (tools.sentence_heading)(session, sentence, dispatch) } } else { <h1>{ sentence }</h1> }
        </div>
    }
}

/// Sentence of the step, where that is neither the one of the question nor that of its answer.
pub fn step_sentence(session: &Shown, question: &QuestionView) -> Option<String> {
    tools::loaded().filter(|_| session.is_away_from(question)).map(|tools| (tools.step_sentence)(session))
}
