//! Vote on a phone: the chosen answer fills the screen, so that it can be held up and seen from the front of a room.

use yew::prelude::*;

use crate::question::GivenAnswer;
use crate::session::{Input, QuestionMessage, QuestionView};
use crate::ui::layout::header::on_click_send;

/// Number of background patterns for vote cards; each has its own colour.
const PATTERN_COUNT: u16 = 4;

/// Card with the vote that was cast; `None` before voting. The outcome stays hidden until the voter presses “It was
/// shown”.
pub fn vote_card(question: &QuestionView, dispatch: &Callback<Input>) -> Option<Html> {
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
