//! The question, and later its answer: the largest words of the page.

use yew::prelude::*;

use crate::session::{QuestionView, SessionMessage, Shown};
use crate::ui::tools;

/// The small line and the sentence. After the answer the question is the small line, and the sentence says the consequence.
/// Every other step has its own sentence.
pub fn heading(session: &Shown, question: Option<&QuestionView>, act: &Callback<SessionMessage>) -> Html {
    let name = session.card().name.to_owned();
    let Some(question) = question else {
        return html! { <div class="ask"><p>{ name }</p><h1>{ session.run.title.clone() }</h1></div> };
    };
    let (line, sentence) = match (step(session, question), &question.consequence) {
        (Some(step), _) => ("step by step", step),
        (None, Some(consequence)) => (question.ask.as_str(), consequence.clone()),
        (None, None) => (question.situation.as_str(), question.ask.clone()),
    };
    let left_out = session.run.entry.card.variants.iter().filter(|variant| session.has_variant(variant.id));
    let topic = match left_out.count() {
        0 => format!("{name}: "),
        1 => format!("{name}, with a rule left out: "),
        rules => format!("{name}, with {rules} rules left out: "),
    };
    html! {
        <div class="ask">
            <div class="ask-line"><span>{ topic }</span><p>{ line.to_owned() }</p></div>
            if let Some(tools) = tools::loaded() { { (tools.sentence)(session, sentence, act) } } else { <h1>{ sentence }</h1> }
        </div>
    }
}

/// Sentence of the step, where that is neither the one of the question nor that of its answer.
pub fn step(session: &Shown, question: &QuestionView) -> Option<String> {
    tools::loaded().filter(|_| session.is_beside(question)).map(|tools| (tools.step)(session))
}
