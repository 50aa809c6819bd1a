//! Vote on a phone: the chosen answer fills the screen, so that it can be held up and seen from the front of a room.

use yew::prelude::*;

use crate::question::GivenAnswer;
use crate::session::{QuestionMessage, QuestionView, SessionMessage};
use crate::ui::layout::header::on_click_send;

/// Number of patterns; each goes with a colour of its own.
const PATTERN_COUNT: u16 = 4;

/// The vote that was cast; none while somebody still thinks. What happens in the run stays hidden until it was shown.
pub fn vote_card(question: &QuestionView, dispatch: &Callback<SessionMessage>) -> Option<Html> {
    let index = question.vote?;
    let answer = question.answers.get(usize::from(index))?;
    let class = format!("vote is-{}", index % PATTERN_COUNT + 1);
    Some(html! {
        <section key="vote" {class} aria-label="Your vote">
            <b>{ index + 1 }</b>
            <p role="status">{ answer.text.clone() }</p>
            <div>
                <button type="button" class="boxed" onclick={on_click_send(dispatch, QuestionMessage::Vote(None))}>{ "Another answer" }</button>
                <button type="button" class="primary" onclick={on_click_send(dispatch, QuestionMessage::Answer(GivenAnswer::Choice(index)))}>{ "It was shown" }</button>
            </div>
        </section>
    })
}
