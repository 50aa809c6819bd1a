//! Footer of a question: the playback controls, a hint on what to do, and the buttons that follow the answer.

use yew::prelude::*;

use super::picture;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{Input, LensMessage, PanelMessage, Phase, PlaybackMessage, QuestionMessage, QuestionView, Shown};
use crate::ui::layout::header::on_click_send;
use crate::ui::widgets::icon::{icon, sized_icon};

/// Id of the button that leads to the next question.
pub const NEXT_BUTTON_ID: &str = "next-question";

pub fn footer(shown: &Shown, question: Option<&QuestionView>, dispatch: &Callback<Input>) -> Html {
    html! {
        <footer class="foot">
            // In the order of the Tab key this follows the answers.
            <div class="foot-next">
                if let Some(question) = question {
                    { lens_button(shown, question, dispatch) }
                    { wrong_answer_reason(question) }
                    if question.phase == Phase::Told && question.has_next {
                        <button key="next" type="button" id={NEXT_BUTTON_ID} class="wide boxed" onclick={on_click_send(dispatch, QuestionMessage::Next)}>{ "Next question" }</button>
                    } else if question.is_last {
                        <button key="next" type="button" id={NEXT_BUTTON_ID} class="wide boxed" onclick={on_click_send(dispatch, QuestionMessage::ShowSummary)}>{ "What was learnt" }</button>
                    }
                }
            </div>
            <div class="foot-time">
                { playback_controls(shown, question, dispatch) }
                <p class="foot-hint">{ hint(shown, question) }</p>
            </div>
        </footer>
    }
}

/// A playback button that shows an icon instead of its label.
pub fn playback_button(
    dispatch: &Callback<Input>,
    message: PlaybackMessage,
    class: &'static str,
    label: &'static str,
    disabled: bool,
    glyph: GlyphKind,
) -> Html {
    html! {
        <button type="button" {class} {disabled} aria-label={label} title={label} onclick={on_click_send(dispatch, message)}>{ sized_icon(glyph, 18, "") }</button>
    }
}

fn playback_controls(shown: &Shown, question: Option<&QuestionView>, dispatch: &Callback<Input>) -> Html {
    let playing = shown.playback.playing;
    // Playback stops at an open question.
    let is_blocked =
        question.is_some_and(|question| question.phase == Phase::Open && shown.playback.event >= question.stop);
    let button =
        |message, class, label, disabled, glyph| playback_button(dispatch, message, class, label, disabled, glyph);
    let play = if playing { (GlyphKind::IconPause, "Pause") } else { (GlyphKind::IconPlay, "Play") };
    html! {
        <>
            { button(PlaybackMessage::Start, "go only-wide", "To the start", shown.playback.event == 0, GlyphKind::IconStart) }
            { button(PlaybackMessage::Step(-1), "go", "Back one event", shown.playback.event == 0, GlyphKind::IconPrev) }
            { button(PlaybackMessage::TogglePlay, "go boxed", play.1, is_blocked, play.0) }
            { button(PlaybackMessage::Step(1), "go", "Forward one event", is_blocked, GlyphKind::IconNext) }
        </>
    }
}

/// Hint on what the person can do now.
fn hint(shown: &Shown, question: Option<&QuestionView>) -> &'static str {
    match question {
        Some(question) if picture::is_before_question(shown, question) => {
            "You look back. Forward leads to the question again."
        }
        Some(question) if question.phase == Phase::Open && question.cut.is_some() => {
            "Press a lane to move your cut there, or choose an answer."
        }
        Some(question) if question.phase == Phase::Open => "Choose an answer, and the run goes on.",
        _ => "",
    }
}

/// Button that limits the picture to what the process in question knows.
fn lens_button(shown: &Shown, question: &QuestionView, dispatch: &Callback<Input>) -> Html {
    let lens_process = shown.lens.process;
    let Some(process) = lens_process.or(question.about.filter(|_| question.phase == Phase::Open)) else {
        return html! {};
    };
    let (dispatch, message) =
        (dispatch.clone(), LensMessage::SeeAs(if lens_process.is_some() { None } else { Some(process) }));
    let on_toggle = Callback::from(move |_: MouseEvent| {
        dispatch.emit(message.clone().into());
        // Dismiss the notice about the lens: the button shows its state.
        dispatch.emit(PanelMessage::Dismiss.into());
    });
    html! {
        <button key="eyes" type="button" class="wide" aria-pressed={lens_process.is_some().to_string()} onclick={on_toggle}>
            { icon(GlyphKind::IconEye) }
            <span><span class="only-wide">{ "See only what " }</span><span class="only-narrow">{ "What " }</span>{ format!("{process} knows") }</span>
        </button>
    }
}

/// Why an answer is wrong: the chosen one if it is wrong, else the first wrong one. The element is keyed by the
/// question, so that it starts collapsed for each.
fn wrong_answer_reason(question: &QuestionView) -> Html {
    let wrong_answers = || question.answers.iter().filter(|answer| !answer.happened && answer.why.is_some());
    let Some(answer) = wrong_answers().find(|answer| answer.chosen).or_else(|| wrong_answers().next()) else {
        return html! {};
    };
    html! {
        <details key={question.ask.clone()} class="reason">
            <summary class="wide"><span>{ format!("Why not {}?", inline_answer(&answer.text)) }</span></summary>
            <p>{ answer.why.clone().unwrap_or_default() }</p>
        </details>
    }
}

/// An answer as a part of a sentence: one word stands as it is, several are a quotation.
fn inline_answer(answer: &str) -> String {
    match answer.chars().any(|letter| !letter.is_alphabetic()) || answer.chars().count() < 2 {
        true => format!("“{answer}”"),
        false => answer.to_lowercase(),
    }
}
