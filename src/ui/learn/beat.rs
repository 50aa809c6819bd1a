//! The open beat (one step of a lesson) above the pictures: one sentence, and what to do.

use yew::prelude::*;

use crate::question::GivenAnswer;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    ActGroup, ActMessage, BeatView, BlankView, CutRow, Density, ExerciseView, LessonMessage, Panel, Phase,
    QuestionMessage, Session, SessionMessage,
};
use crate::ui::browser::browser;
use crate::ui::layout::header::emit;
use crate::ui::widgets::icon::icon;

/// Id of the button that leads to the next beat.
const NEXT_ID: &str = "lesson-next";

/// Phase of the beat when the page was drawn last.
#[derive(Default)]
pub struct LessonFocus(Option<Phase>);

impl LessonFocus {
    /// Call after rendering. When a finished exercise has lost its buttons, the focus moves to the button for the next
    /// beat.
    pub fn follow(&mut self, whole: &Session) {
        let phase = whole.beat_view().map(|beat| beat.phase);
        let before = std::mem::replace(&mut self.0, phase);
        if before != phase && phase == Some(Phase::Told) && browser::has_lost_focus() {
            browser::focus(NEXT_ID);
        }
    }
}

/// `whole`: the session itself, of which the pictures may show a part. Nothing without an open lesson.
pub fn lesson_strip(whole: &Session, dispatch: &Callback<SessionMessage>) -> Html {
    let Some(beat) = whole.beat_view() else { return html! {} };
    // The calm view asks a question in its picture.
    let is_asked_below = whole.view.density == Density::Simple && beat.exercise == ExerciseView::Answer;
    let label = format!("Lesson: {}", beat.title);
    html! {
        <section class="lesson" aria-label={label} inert={whole.view.panel != Panel::None}>
            if beat.is_elsewhere {
                <div class="lesson-task">
                    <p>{ "This is another run than the lesson's." }</p>
                    <p><button type="button" class="boxed" onclick={emit(dispatch, LessonMessage::Again)}>{ "Back to the lesson" }</button></p>
                </div>
            } else if !is_asked_below {
                <div class="lesson-task">
                    { beat_heading(&beat) }
                    <div class="lesson-work">{ exercise(whole, &beat, dispatch) }</div>
                </div>
            }
            { footer(&beat, dispatch) }
        </section>
    }
}

fn beat_heading(beat: &BeatView) -> Html {
    let (line, sentence) = match &beat.told {
        Some(told) => (&beat.ask, told),
        None => (&beat.situation, &beat.ask),
    };
    html! {
        <div class="lesson-words" aria-live="polite">
            <p>{ line.clone() }</p>
            <h2>{ sentence.clone() }</h2>
            if let Some(remark) = &beat.remark { <p class="lesson-remark">{ remark.clone() }</p> }
            if let Some(Some(hint)) = &beat.hint { <p class="lesson-remark">{ hint.clone() }</p> }
        </div>
    }
}

fn exercise(whole: &Session, beat: &BeatView, dispatch: &Callback<SessionMessage>) -> Html {
    match &beat.exercise {
        ExerciseView::Answer => answers(whole, dispatch),
        ExerciseView::Act { groups, faults } => action_exercise(groups, *faults, dispatch),
        ExerciseView::Cut { rows, sum } => cut_exercise(rows, sum.as_ref(), beat.phase == Phase::Open, dispatch),
        ExerciseView::Fill(blanks) => blanks_exercise(blanks, beat.phase == Phase::Open, dispatch),
    }
}

/// The answers of the question that is asked, as buttons.
pub fn answers(whole: &Session, dispatch: &Callback<SessionMessage>) -> Html {
    let Some(question) = whole.visible().question_view() else { return html! {} };
    let answer = |(index, answer): (u16, &crate::session::AnswerView)| {
        let note = match (answer.chosen, answer.happened) {
            (true, true) => "as you said",
            (false, true) => "what happened",
            (true, false) => "your answer",
            (false, false) => "",
        };
        let message = QuestionMessage::Answer(GivenAnswer::Choice(index));
        html! {
            <li>
                <button type="button" class="boxed" disabled={question.phase != Phase::Open} onclick={emit(dispatch, message)}>
                    <span class="kbd" aria-hidden="true">{ index + 1 }</span>{ answer.text.clone() }
                    if !note.is_empty() { <small>{ note }</small> }
                </button>
            </li>
        }
    };
    html! {
        <>
            <ol class="lesson-answers">{ for (0..).zip(&question.answers).map(answer) }</ol>
            if let Some(why) = &question.why_not { <p class="lesson-remark">{ why.clone() }</p> }
        </>
    }
}

fn action_exercise(groups: &[ActGroup], faults: Option<(usize, u16)>, dispatch: &Callback<SessionMessage>) -> Html {
    let group = |group: &ActGroup| {
        let word = group.verb.word();
        let button = |what: &str, message: ActMessage| {
            html! { <button type="button" class="boxed" aria-label={format!("{word} {what}")} onclick={emit(dispatch, message)}>{ what.to_owned() }</button> }
        };
        let buttons = group.acts.iter().map(|(what, action)| button(what, ActMessage::Action(action.clone())));
        html! { <div role="group" aria-label={word}><span>{ word }</span>{ for buttons }</div> }
    };
    html! {
        <div class="lesson-acts">
            { for groups.iter().map(group) }
            if let Some((fault_count, max_faults)) = faults.filter(|(_, max_faults)| *max_faults > 0) { <p class="hint">{ format!("{fault_count} of at most {max_faults} faults made.") }</p> }
        </div>
    }
}

fn cut_exercise(
    rows: &[CutRow],
    sum: Option<&(String, i64, i64)>,
    is_open: bool,
    dispatch: &Callback<SessionMessage>,
) -> Html {
    let row = |row: &CutRow| {
        let CutRow { process, inside, of, .. } = *row;
        let to = |inside: u32| emit(dispatch, LessonMessage::Cut(process, inside));
        let earlier = format!("{process}: cut one event earlier");
        let later = format!("{process}: cut one event later");
        html! {
            <tr>
                <th scope="row">{ process.to_string() }</th>
                <td class="lesson-moves">
                    <button type="button" class="boxed" aria-label={earlier} disabled={!is_open || inside <= 1} onclick={to(inside.saturating_sub(1))}>{ icon(GlyphKind::IconPrev) }</button>
                    <button type="button" class="boxed" aria-label={later} disabled={!is_open || inside >= of} onclick={to(inside + 1)}>{ icon(GlyphKind::IconNext) }</button>
                </td>
                <td>{ row.last.clone() }</td>
                if let Some(count) = row.count { <td class="lesson-count">{ count }</td> }
            </tr>
        }
    };
    html! {
        <>
            <table class="lesson-cut">
                <thead><tr>
                    <th scope="col">{ "process" }</th><th scope="col">{ "move" }</th><th scope="col">{ "last event before the cut" }</th>
                    if let Some((of, ..)) = sum { <th scope="col">{ of.clone() }</th> }
                </tr></thead>
                <tbody>
                    { for rows.iter().map(row) }
                    if let Some((_, in_flight, all)) = sum {
                        <tr><th scope="row" colspan="3">{ "on the way" }</th><td class="lesson-count">{ *in_flight }</td></tr>
                        <tr><th scope="row" colspan="3">{ "together" }</th><td class="lesson-count"><b>{ *all }</b></td></tr>
                    }
                </tbody>
            </table>
            if is_open { { check_button(dispatch, "Check this cut") } }
        </>
    }
}

fn blanks_exercise(blanks: &[BlankView], is_open: bool, dispatch: &Callback<SessionMessage>) -> Html {
    let blank = |(index, blank): (u16, &BlankView)| {
        let write = dispatch.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let text = browser::field_text(&event);
            write.emit(LessonMessage::Fill(index, text).into());
        });
        let enter = dispatch.clone();
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Enter" {
                enter.emit(LessonMessage::Check.into());
            }
        });
        let word = match blank.is_right {
            Some(true) => "right",
            Some(false) => "not yet",
            None => "",
        };
        html! {
            <li>
                <label><span>{ blank.label.clone() }</span>
                    <input class="field" type="text" autocomplete="off" spellcheck="false" readonly={!is_open} value={blank.text.clone()}
                        aria-invalid={(blank.is_right == Some(false)).then_some("true")} {oninput} {onkeydown} />
                </label>
                <b>{ word }</b>
                if let Some(rule) = &blank.rule { <small>{ rule.clone() }</small> }
            </li>
        }
    };
    html! {
        <>
            <ol class="lesson-blanks">{ for (0..).zip(blanks).map(blank) }</ol>
            if is_open { { check_button(dispatch, "Check") } }
        </>
    }
}

fn check_button(dispatch: &Callback<SessionMessage>, label: &'static str) -> Html {
    html! { <p><button type="button" class="boxed lesson-check" onclick={emit(dispatch, LessonMessage::Check)}>{ label }</button></p> }
}

fn footer(beat: &BeatView, dispatch: &Callback<SessionMessage>) -> Html {
    let (number, count) = (beat.place + 1, beat.done.len());
    let next = match (number == count, matches!(beat.phase, Phase::Running | Phase::Told)) {
        (true, _) => "End the lesson",
        (false, true) => "Next",
        (false, false) => "Skip",
    };
    html! {
        <footer class="lesson-foot">
            <b>{ beat.title.clone() }</b>
            <span class="lesson-dots" aria-hidden="true">
                { for beat.done.iter().enumerate().map(|(at, done)| html! { <i class={classes!(done.then_some("is-done"), (at == beat.place).then_some("is-here"))} /> }) }
            </span>
            <span>{ format!("{number} of {count}") }</span>
            <span class="lesson-ways">
                if let Some(hint) = &beat.hint {
                    <button type="button" aria-expanded={hint.is_some().to_string()} onclick={emit(dispatch, LessonMessage::Hint)}>{ "Hint" }</button>
                }
                <button type="button" onclick={emit(dispatch, LessonMessage::Again)}>{ "Again" }</button>
                <button type="button" disabled={beat.place == 0} onclick={emit(dispatch, LessonMessage::Previous)}>{ "Back" }</button>
                <button type="button" onclick={emit(dispatch, LessonMessage::Leave)}>{ "Leave" }</button>
                <button type="button" id={NEXT_ID} class="boxed" onclick={emit(dispatch, LessonMessage::Next)}>{ next }</button>
            </span>
        </footer>
    }
}
