//! Positions of the buttons in the picture of a question.

use crate::question::{AnswerTarget, GivenAnswer};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::path::Rect;
use crate::scene::simple::{Layout, Line, Way};
use crate::session::{Phase, QuestionMessage, QuestionView, Shown};

/// Id of the button that changes the run so that its question has another answer.
pub const TURN_BUTTON_ID: &str = "turn";

/// Id of the button that gives the drawn cut as the answer.
pub const CUT_BUTTON_ID: &str = "own-cut";

/// Id of the slider with which the keyboard moves the cut at this process.
pub fn cut_handle_id(process: u32) -> String {
    format!("handle-{process}")
}

/// Id of an answer's element, by its index.
pub fn answer_id(index: usize) -> String {
    format!("answer-{}", index + 1)
}

/// Distance by which the answer buttons move up on a phone once the question is decided, px.
const ANSWERS_LIFT_PX: f32 = 54.0;

/// The boxes of elements, by their ids.
pub type ElementRects = Vec<(String, Rect)>;

/// Whether the playhead is before the event of an unanswered question.
pub fn is_before_question(shown: &Shown, question: &QuestionView) -> bool {
    question.phase == Phase::Open && shown.playback.event < question.stop
}

/// The answer that this mark stands for, while it can be given.
pub fn answer_message(question: &QuestionView, hit: HitTarget) -> Option<QuestionMessage> {
    let is_open = question.phase == Phase::Open;
    let (_, number) = question.answer_marks().into_iter().find(|(choice, _)| is_open && *choice == hit)?;
    Some(QuestionMessage::Answer(GivenAnswer::Choice(number - 1)))
}

/// Lays out the buttons, and adds the lines that lead to them to `connectors`.
pub fn button_rects(
    layout: &Layout,
    connectors: &mut Vec<Way>,
    question: &QuestionView,
    is_looking_back: bool,
) -> ElementRects {
    if question.answers.is_empty() {
        return Vec::new();
    }
    let lanes = layout.lanes();
    // Without a process in question the answers stand in the middle.
    let Some(lane) = question.about.or(lanes.get(lanes.len() / 2).map(|lane| lane.0)) else { return Vec::new() };
    // A cut that is drawn has a button of its own.
    let cut_button_count = usize::from(question.cut.is_some());
    let mut buttons = layout.buttons(lane, question.answers.len() + cut_button_count);
    if layout.is_vertical() && question.phase == Phase::Told {
        // The turn button needs space under them.
        buttons.iter_mut().for_each(|button| button.y -= ANSWERS_LIFT_PX);
    }
    let has_turn = question.turn.is_some() && !question.turned;
    let mut turn_rect = layout.button_beside(question.turns.unwrap_or(lane), &buttons);
    if has_turn && buttons.iter().any(|button| button.intersects(&turn_rect)) {
        // No space is free for the turn button: the answers move together.
        buttons = layout.buttons(lane, buttons.len() + 1);
        turn_rect = buttons.pop().unwrap_or(turn_rect);
    }
    for (answer, button) in question.answers.iter().zip(&buttons) {
        let line_style = match question.phase {
            Phase::Open if !is_looking_back => Line::Open,
            Phase::Running if answer.chosen => Line::Chosen,
            Phase::Told if answer.happened => Line::Happened,
            Phase::Told if answer.chosen => Line::Chosen,
            _ => continue,
        };
        let answer_process = match answer.thing {
            Some(AnswerTarget::Process(process)) => Some(process),
            _ => None,
        };
        if let Some(from) = answer_process.or(question.about) {
            connectors.push(Way { from, to: layout.connector_end(button), line: line_style });
        }
    }
    let mut rects: ElementRects = Vec::new();
    if has_turn {
        let lane = question.turns.unwrap_or(lane);
        let mut button = turn_rect;
        if layout.is_vertical() {
            // Leave space for the result labels under the answers.
            button.y += 12.0;
            button.h = 48.0;
        }
        connectors.push(Way { from: lane, to: layout.connector_end(&button), line: Line::Act });
        rects.push((TURN_BUTTON_ID.to_owned(), button));
    }
    if cut_button_count > 0
        && let Some(button) = buttons.pop()
    {
        rects.push((CUT_BUTTON_ID.to_owned(), button));
    }
    rects.extend(buttons.into_iter().enumerate().map(|(index, button)| (answer_id(index), button)));
    rects
}
