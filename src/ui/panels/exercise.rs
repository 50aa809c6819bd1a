//! The form in which a person prepares a run for others: a title, notes beside steps, and questions that the run
//! grades.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::document::Density;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{AnswerDraftView, Claim, DraftField, DraftView, ExerciseMessage, Input, MAX_DRAFT_ANSWERS, Shown};
use crate::ui::layout::header::{on_click_send, text_button};
use crate::ui::widgets::fields::on_change;
use crate::ui::widgets::icon::icon;

/// Id of the `<datalist>` with the words that processes report in this run.
const SUGGESTIONS_ID: &str = "said-here";

pub fn panel(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let step = shown.playback.event;
    let on_edit = |message: fn(String) -> ExerciseMessage| on_change(dispatch, message);
    let selected_view = shown.exercise().density;
    let view_options = [
        (None, "the simple view if something is asked"),
        (Some(Density::Simple), "the simple view"),
        (Some(Density::Tools), "all tools"),
    ];
    let on_select = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let index = event.target_dyn_into::<HtmlSelectElement>().map_or(0, |select| select.selected_index());
            let selected_view = usize::try_from(index)
                .ok()
                .and_then(|index| view_options.get(index))
                .and_then(|(view_option, _)| *view_option);
            dispatch.emit(ExerciseMessage::Density(selected_view).into());
        })
    };
    html! {
        <div class="exercise">
            { text_field("Title", &shown.run.title, on_edit(ExerciseMessage::Title), None) }
            { text_field(&format!("Words beside step {step}"), &shown.own_note(), on_edit(ExerciseMessage::Note), None) }
            <label><span class="label">{ "Others see" }</span>
                <select onchange={on_select}>
                    for (view_option, name) in view_options { <option selected={view_option == selected_view}>{ name }</option> }
                </select>
            </label>
            { questions(shown, dispatch) }
            if let Some(draft) = shown.draft_view() {
                { question_form(shown, &draft, dispatch) }
            } else {
                { text_button(dispatch, ExerciseMessage::Begin.into(), "boxed", html! { format!("Ask something after step {step}") }) }
            }
        </div>
    }
}

fn questions(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let own_questions = shown.own_questions();
    if own_questions.is_empty() {
        return html! {};
    }
    html! {
        <ul class="plain">
            for (index, (stop_event, question_text)) in (0..).zip(own_questions) {
                <li>
                    <span>{ match stop_event {
                        Some(stop_event) => format!("After step {stop_event}: {question_text}"),
                        None => format!("{question_text} (In the run as it is now, this does not come up.)"),
                    } }</span>
                    <button type="button" aria-label={format!("Remove: {question_text}")} title="Remove" onclick={on_click_send(dispatch, ExerciseMessage::Remove(index))}>
                        { icon(GlyphKind::IconClose) }
                    </button>
                </li>
            }
        </ul>
    }
}

fn question_form(shown: &Shown, draft: &DraftView, dispatch: &Callback<Input>) -> Html {
    let on_edit = |field: DraftField| on_change(dispatch, move |text| ExerciseMessage::Write(field, text));
    html! {
        <fieldset>
            <legend>{ format!("A question after step {}", draft.draft.stop) }</legend>
            { text_field("What has happened", &draft.draft.situation, on_edit(DraftField::Situation), None) }
            { text_field("The question", &draft.draft.ask, on_edit(DraftField::Ask), None) }
            <datalist id={SUGGESTIONS_ID}>for word in draft.words.iter() { <option value={word.clone()} /> }</datalist>
            for (index, answer) in (0..).zip(&draft.answers) { { answer_form(shown, draft, index, answer, dispatch) } }
            if draft.answers.len() < MAX_DRAFT_ANSWERS {
                { text_button(dispatch, ExerciseMessage::AddAnswer.into(), "boxed", html! { "Add an answer" }) }
            }
            { text_field("What to say afterwards (may be empty)", &draft.draft.consequence, on_edit(DraftField::Consequence), None) }
            if let Some(missing) = &draft.missing { <p class="hint" role="status">{ missing.clone() }</p> }
            <div class="verbs">
                <button type="button" class="boxed" onclick={on_click_send(dispatch, ExerciseMessage::Keep)}>{ "Keep it and try it" }</button>
                { text_button(dispatch, ExerciseMessage::Drop.into(), "", html! { "Give it up" }) }
            </div>
        </fieldset>
    }
}

fn answer_form(
    shown: &Shown,
    draft: &DraftView,
    answer_index: u8,
    answer: &AnswerDraftView,
    dispatch: &Callback<Input>,
) -> Html {
    let number = answer_index + 1;
    let on_edit = |field: DraftField| on_change(dispatch, move |text| ExerciseMessage::Write(field, text));
    let on_select = on_change(dispatch, move |value| ExerciseMessage::Write(DraftField::Claim(answer_index), value));
    html! {
        <div class={classes!("answer-form", answer.is_right.then_some("is-right"))} role="group" aria-label={format!("Answer {number}")}>
            { text_field(&format!("Answer {number}"), &answer.draft.text, on_edit(DraftField::Answer(answer_index)), None) }
            <label><span class="label">{ "is right when" }</span>
                <select data-now={answer.claim.to_string()} onchange={on_select}>
                    for (index, claim) in draft.claims.iter().enumerate() {
                        <option value={index.to_string()} selected={index == answer.claim}>{ claim.words.clone() }</option>
                    }
                </select>
            </label>
            if matches!(answer.draft.claim, Claim::Says(_)) {
                { text_field("this word", &answer.draft.word, on_edit(DraftField::Word(answer_index)), Some(&draft.words)) }
            } else if answer.draft.claim.needs_word() {
                { text_field("this value", &answer.draft.word, on_edit(DraftField::Word(answer_index)), None) }
            }
            <p class="mark">{ if answer.is_right && !answer.draft.text.is_empty() { html! { <>{ icon(GlyphKind::IconTick) }{ "Right in this run" }</> } } else { html! {} } }</p>
            if draft.answers.len() > 2 {
                <button type="button" aria-label={format!("Remove answer {number}")} title="Remove" onclick={on_click_send(dispatch, ExerciseMessage::RemoveAnswer(answer_index))}>{ icon(GlyphKind::IconClose) }</button>
            }
            if let Some(example) = shown.claim_hint(&answer.draft.claim, draft.draft.stop) { <p class="hint">{ example }</p> }
        </div>
    }
}

/// Labelled text input. Its value is taken when the field is left, or with Enter.
fn text_field(label: &str, value: &str, onchange: Callback<Event>, suggestions: Option<&[String]>) -> Html {
    let example = suggestions.and_then(|suggestions| suggestions.first()).map(|word| format!("for example: {word}"));
    html! {
        <label><span class="label">{ label.to_owned() }</span>
            <input class="field" type="text" value={value.to_owned()} {onchange} list={suggestions.map(|_| SUGGESTIONS_ID)} placeholder={example} autocomplete="off" />
        </label>
    }
}
