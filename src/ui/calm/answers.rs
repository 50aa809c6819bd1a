//! Buttons for the answers to a question, and the turn button, which changes the run so that another answer is right.

use yew::prelude::*;

use super::picture::{CUT_BUTTON_ID, TURN_BUTTON_ID, answer_id, cut_handle_id};
use crate::model::ProcessId;
use crate::question::GivenAnswer;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{AnswerView, DrawnCut, Input, Phase, QuestionMessage, QuestionView};
use crate::ui::browser::browser;
use crate::ui::layout::header::on_click_send;
use crate::ui::widgets::icon::{icon, sized_icon};

/// Lengths of an answer beyond which its font gets smaller: each answer has the same space.
const LONG_ANSWER_CHARS: usize = 18;
const VERY_LONG_ANSWER_CHARS: usize = 36;

/// Buttons of the answers. With `is_vote` a chosen answer is only shown, not graded.
pub fn answer_buttons(question: &QuestionView, is_vote: bool, dispatch: &Callback<Input>) -> Html {
    let list = question.answers.iter().enumerate().map(|(index, answer)| {
        let id = answer_id(index);
        let message = match is_vote {
            true => QuestionMessage::Vote(Some(index as u16)),
            false => QuestionMessage::Answer(GivenAnswer::Choice(index as u16)),
        };
        let content = if question.phase == Phase::Open {
            answer_button(&id, index, answer, on_click_send(dispatch, message))
        } else {
            decided_answer(&id, answer)
        };
        html! { <li key={id}>{ content }</li> }
    });
    html! {
        <>
            if let Some(label) = question.turn.as_ref().filter(|_| !question.turned) {
                <button key={TURN_BUTTON_ID} type="button" id={TURN_BUTTON_ID} class={classes!("turn", "primary", size_class(label))}
                    onclick={on_click_send(dispatch, QuestionMessage::Turn)}>
                    { sized_icon(GlyphKind::IconTurn, 18, "") }<span>{ label.clone() }</span>
                    if label.chars().count() <= LONG_ANSWER_CHARS { <small>{ "change it" }</small> }
                </button>
            }
            if let Some(cut) = &question.cut { { cut_answer(cut, question, dispatch) } }
            <ol key="answers" class="answers" aria-label={question.ask.clone()}>{ for list }</ol>
        </>
    }
}

fn answer_button(id: &str, index: usize, answer: &AnswerView, onclick: Callback<MouseEvent>) -> Html {
    let number = (index + 1).to_string();
    html! {
        <button type="button" id={id.to_owned()} class={classes!("answer", size_class(&answer.text))} aria-keyshortcuts={number.clone()} {onclick}>
            <span class="answer-key" aria-hidden="true">{ number }</span><span>{ answer.text.clone() }</span>
        </button>
    }
}

/// The cut that is drawn: a handle on each lane for the keyboard, and the answer itself.
fn cut_answer(cut: &DrawnCut, question: &QuestionView, dispatch: &Callback<Input>) -> Html {
    if question.phase != Phase::Open {
        let (class, label) = match question.is_right {
            Some(true) => ("came", "right"),
            _ => ("yours", "your answer"),
        };
        return html! {
            <div key={CUT_BUTTON_ID} id={CUT_BUTTON_ID} class={classes!("answer", class)}>
                <span class="answer-key" aria-hidden="true"></span><span>{ "Your cut" }</span><small>{ label }</small>
            </div>
        };
    }
    let handle = |index: usize| {
        let process = ProcessId(index as u16);
        let dispatch = dispatch.clone();
        let on_move = Callback::from(move |event: InputEvent| {
            let events_before = browser::field_number(&event);
            if let Some(events_before) = events_before {
                dispatch.emit(QuestionMessage::MoveCut(process, events_before).into());
            }
        });
        let position_text = match cut.lanes[index] {
            1 => "before its first event".to_owned(),
            _ => format!("after step {}", cut.last.get(index).copied().unwrap_or_default()),
        };
        html! {
            <input key={cut_handle_id(index as u32)} id={cut_handle_id(index as u32)} class="handle" type="range" min="1"
                max={cut.most.get(index).copied().unwrap_or(1).to_string()} value={cut.lanes[index].to_string()}
                aria-label={format!("The cut at process {process}")} aria-valuetext={position_text} oninput={on_move} />
        }
    };
    let message = QuestionMessage::Answer(GivenAnswer::Cut(cut.lanes.clone()));
    html! {
        <>
            { for (0..cut.lanes.len()).map(handle) }
            <button key={CUT_BUTTON_ID} type="button" id={CUT_BUTTON_ID} class="answer" title="Press a lane to move the cut there" onclick={on_click_send(dispatch, message)}>
                <span class="answer-key" aria-hidden="true"></span><span>{ "Your cut" }</span>
            </button>
        </>
    }
}

/// An answer after the run has decided. Its border and its label show the result, without relying on colour.
fn decided_answer(id: &str, answer: &AnswerView) -> Html {
    let (class, label) = match (answer.chosen, answer.happened) {
        (true, true) => ("came", "as you said"),
        (false, true) => ("came", "what happened"),
        (true, false) => ("yours", "your answer"),
        (false, false) => ("past", ""),
    };
    html! {
        <div id={id.to_owned()} class={classes!("answer", class, size_class(&answer.text))}>
            <span class="answer-key" aria-hidden="true">if answer.happened { { icon(GlyphKind::IconTick) } }</span>
            <span>{ answer.text.clone() }</span>
            if !label.is_empty() { <small>{ label }</small> }
        </div>
    }
}

fn size_class(text: &str) -> Option<&'static str> {
    match text.chars().count() {
        0..=LONG_ANSWER_CHARS => None,
        count if count <= VERY_LONG_ANSWER_CHARS => Some("is-long"),
        _ => Some("is-very-long"),
    }
}
