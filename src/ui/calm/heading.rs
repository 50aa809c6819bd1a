//! Heading of the calm view: the question, and later its answer.

use yew::prelude::*;

use crate::session::page::calm_export::algorithm_heading;
use crate::session::page::calm_picture::is_playhead_away_from;
use crate::session::{Input, QuestionView, Shown};
use crate::ui::tools;

/// Heading of the question; at any other step of its run, the sentence of that step.
pub fn heading(shown: &Shown, question: Option<&QuestionView>, dispatch: &Callback<Input>) -> Html {
    let algorithm_name = shown.card().name.to_owned();
    let Some(question) = question else {
        return html! { <div class="ask"><p>{ algorithm_name }</p><h1>{ shown.run.title.clone() }</h1></div> };
    };
    let (lead_in, sentence) = question.heading();
    let (lead_in, sentence) =
        step_sentence(shown, question).map_or_else(|| (lead_in, sentence.to_owned()), |step| ("step by step", step));
    let topic = algorithm_heading(shown) + ": ";
    html! {
        <div class="ask">
            <div class="ask-line"><span>{ topic }</span><p>{ lead_in.to_owned() }</p></div>
            if let Some(tools) = tools::watching() { { (tools.sentence_heading)(shown, sentence, dispatch) } } else { <h1>{ sentence }</h1> }
        </div>
    }
}

/// Sentence for the current step, unless the question is asked or answered at that step.
pub fn step_sentence(shown: &Shown, question: &QuestionView) -> Option<String> {
    tools::watching().filter(|_| is_playhead_away_from(shown, question)).map(|tools| (tools.step_sentence)(shown))
}
