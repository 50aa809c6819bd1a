//! The form in which a person prepares a run for others: a title, notes beside steps, and questions that the run
//! grades.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::document::Density;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    AnswerDraftView, Claim, DraftField, DraftView, ExerciseMessage, MAX_DRAFT_ANSWERS, SessionMessage, Shown,
};
use crate::ui::layout::header::{emit, text_button};
use crate::ui::widgets::fields::on_change;
use crate::ui::widgets::icon::icon;

/// Id of the `<datalist>` with the words that processes report in this run.
const SUGGESTIONS_ID: &str = "said-here";

pub fn panel(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let step = session.playback.event;
    let write = |message: fn(String) -> ExerciseMessage| on_change(dispatch, message);
    let density = session.exercise().density;
    let densities = [
        (None, "the simple view if something is asked"),
        (Some(Density::Simple), "the simple view"),
        (Some(Density::Tools), "all tools"),
    ];
    let on_select = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: Event| {
            let index = event.target_dyn_into::<HtmlSelectElement>().map_or(0, |select| select.selected_index());
            let density = usize::try_from(index).ok().and_then(|index| densities.get(index)).and_then(|(one, _)| *one);
            dispatch.emit(ExerciseMessage::Density(density).into());
        })
    };
    html! {
        <div class="exercise">
            { text_field("Title", &session.run.title, write(ExerciseMessage::Title), None) }
            { text_field(&format!("Words beside step {step}"), &session.own_note(), write(ExerciseMessage::Note), None) }
            <label><span class="label">{ "Others see" }</span>
                <select onchange={on_select}>
                    for (one, name) in densities { <option selected={one == density}>{ name }</option> }
                </select>
            </label>
            { questions(session, dispatch) }
            if let Some(draft) = session.draft_view() {
                { question_form(session, &draft, dispatch) }
            } else {
                { text_button(dispatch, ExerciseMessage::Begin.into(), "boxed", html! { format!("Ask something after step {step}") }) }
            }
        </div>
    }
}

fn questions(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let all = session.own_questions();
    if all.is_empty() {
        return html! {};
    }
    html! {
        <ul class="plain">
            for (index, (stop, ask)) in (0..).zip(all) {
                <li>
                    <span>{ match stop {
                        Some(stop) => format!("After step {stop}: {ask}"),
                        None => format!("{ask} (In the run as it is now, this does not come up.)"),
                    } }</span>
                    <button type="button" aria-label={format!("Remove: {ask}")} title="Remove" onclick={emit(dispatch, ExerciseMessage::Remove(index))}>
                        { icon(GlyphKind::IconClose) }
                    </button>
                </li>
            }
        </ul>
    }
}

fn question_form(session: &Shown, draft: &DraftView, dispatch: &Callback<SessionMessage>) -> Html {
    let write = |field: DraftField| on_change(dispatch, move |text| ExerciseMessage::Write(field, text));
    html! {
        <fieldset>
            <legend>{ format!("A question after step {}", draft.draft.stop) }</legend>
            { text_field("What has happened", &draft.draft.situation, write(DraftField::Situation), None) }
            { text_field("The question", &draft.draft.ask, write(DraftField::Ask), None) }
            <datalist id={SUGGESTIONS_ID}>for word in draft.words.iter() { <option value={word.clone()} /> }</datalist>
            for (index, answer) in (0..).zip(&draft.answers) { { answer_form(session, draft, index, answer, dispatch) } }
            if draft.answers.len() < MAX_DRAFT_ANSWERS {
                { text_button(dispatch, ExerciseMessage::AddAnswer.into(), "boxed", html! { "Add an answer" }) }
            }
            { text_field("What to say afterwards (may be empty)", &draft.draft.consequence, write(DraftField::Consequence), None) }
            if let Some(missing) = &draft.missing { <p class="hint" role="status">{ missing.clone() }</p> }
            <div class="verbs">
                <button type="button" class="boxed" onclick={emit(dispatch, ExerciseMessage::Keep)}>{ "Keep it and try it" }</button>
                { text_button(dispatch, ExerciseMessage::Drop.into(), "", html! { "Give it up" }) }
            </div>
        </fieldset>
    }
}

fn answer_form(
    session: &Shown,
    draft: &DraftView,
    answer_index: u8,
    answer: &AnswerDraftView,
    dispatch: &Callback<SessionMessage>,
) -> Html {
    let number = answer_index + 1;
    let write = |field: DraftField| on_change(dispatch, move |text| ExerciseMessage::Write(field, text));
    let on_select = on_change(dispatch, move |value| ExerciseMessage::Write(DraftField::Claim(answer_index), value));
    html! {
        <div class={classes!("answer-form", answer.is_right.then_some("is-right"))} role="group" aria-label={format!("Answer {number}")}>
            { text_field(&format!("Answer {number}"), &answer.draft.text, write(DraftField::Answer(answer_index)), None) }
            <label><span class="label">{ "is right when" }</span>
                <select data-now={answer.claim.to_string()} onchange={on_select}>
                    for (index, claim) in draft.claims.iter().enumerate() {
                        <option value={index.to_string()} selected={index == answer.claim}>{ claim.words.clone() }</option>
                    }
                </select>
            </label>
            if matches!(answer.draft.claim, Claim::Says(_)) {
                { text_field("this word", &answer.draft.word, write(DraftField::Word(answer_index)), Some(&draft.words)) }
            } else if answer.draft.claim.needs_word() {
                { text_field("this value", &answer.draft.word, write(DraftField::Word(answer_index)), None) }
            }
            <p class="mark">{ if answer.is_right && !answer.draft.text.is_empty() { html! { <>{ icon(GlyphKind::IconTick) }{ "Right in this run" }</> } } else { html! {} } }</p>
            if draft.answers.len() > 2 {
                <button type="button" aria-label={format!("Remove answer {number}")} title="Remove" onclick={emit(dispatch, ExerciseMessage::RemoveAnswer(answer_index))}>{ icon(GlyphKind::IconClose) }</button>
            }
            if let Some(example) = session.claim_example(&answer.draft.claim, draft.draft.stop) { <p class="hint">{ example }</p> }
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
