//! The form in which a person prepares a run for others: a title, words beside steps, and questions that the run marks.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::document::Density;
use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    AnswerDraftView, Claim, DraftField, DraftView, ExerciseMessage, MAX_DRAFT_ANSWERS, SessionMessage, Shown,
};
use crate::ui::browser::browser;
use crate::ui::layout::header::{emit, text_button};
use crate::ui::widgets::icon::icon;

/// The words that this run can tell, for fields in which one of them is typed.
const WORDS_ID: &str = "said-here";

pub fn panel(session: &Shown, act: &Callback<SessionMessage>) -> Html {
    let step = session.playback.event;
    let write = |message: fn(String) -> ExerciseMessage| typed(act, message);
    let density = session.exercise().density;
    let densities = [
        (None, "the simple view if something is asked"),
        (Some(Density::Simple), "the simple view"),
        (Some(Density::Tools), "all tools"),
    ];
    let chosen = {
        let act = act.clone();
        Callback::from(move |event: Event| {
            let place = event.target_dyn_into::<HtmlSelectElement>().map_or(0, |select| select.selected_index());
            let density = usize::try_from(place).ok().and_then(|place| densities.get(place)).and_then(|(one, _)| *one);
            act.emit(ExerciseMessage::Density(density).into());
        })
    };
    html! {
        <div class="exercise">
            { line("Title", &session.run.title, write(ExerciseMessage::Title), None) }
            { line(&format!("Words beside step {step}"), &session.own_note(), write(ExerciseMessage::Note), None) }
            <label><span class="label">{ "Others see" }</span>
                <select onchange={chosen}>
                    for (one, name) in densities { <option selected={one == density}>{ name }</option> }
                </select>
            </label>
            { questions(session, act) }
            if let Some(draft) = session.draft_view() {
                { form(session, &draft, act) }
            } else {
                { text_button(act, ExerciseMessage::Begin.into(), "boxed", html! { format!("Ask something after step {step}") }) }
            }
        </div>
    }
}

fn questions(session: &Shown, act: &Callback<SessionMessage>) -> Html {
    let all = session.own_questions();
    if all.is_empty() {
        return html! {};
    }
    html! {
        <ul class="plain">
            for (place, (stop, ask)) in (0..).zip(all) {
                <li>
                    <span>{ match stop {
                        Some(stop) => format!("After step {stop}: {ask}"),
                        None => format!("{ask} (In the run as it is now, this does not come up.)"),
                    } }</span>
                    <button type="button" aria-label={format!("Remove: {ask}")} title="Remove" onclick={emit(act, ExerciseMessage::Remove(place))}>
                        { icon(GlyphKind::IconClose) }
                    </button>
                </li>
            }
        </ul>
    }
}

fn form(session: &Shown, draft: &DraftView, act: &Callback<SessionMessage>) -> Html {
    let write = |field: DraftField| typed(act, move |text| ExerciseMessage::Write(field, text));
    html! {
        <fieldset>
            <legend>{ format!("A question after step {}", draft.draft.stop) }</legend>
            { line("What has happened", &draft.draft.situation, write(DraftField::Situation), None) }
            { line("The question", &draft.draft.ask, write(DraftField::Ask), None) }
            <datalist id={WORDS_ID}>for word in draft.words.iter() { <option value={word.clone()} /> }</datalist>
            for (place, answer) in (0..).zip(&draft.answers) { { answer_form(session, draft, place, answer, act) } }
            if draft.answers.len() < MAX_DRAFT_ANSWERS {
                { text_button(act, ExerciseMessage::AddAnswer.into(), "boxed", html! { "Add an answer" }) }
            }
            { line("What to say afterwards (may be empty)", &draft.draft.consequence, write(DraftField::Consequence), None) }
            if let Some(missing) = &draft.missing { <p class="hint" role="status">{ missing.clone() }</p> }
            <div class="verbs">
                <button type="button" class="boxed" onclick={emit(act, ExerciseMessage::Keep)}>{ "Keep it and try it" }</button>
                { text_button(act, ExerciseMessage::Drop.into(), "", html! { "Give it up" }) }
            </div>
        </fieldset>
    }
}

fn answer_form(
    session: &Shown,
    draft: &DraftView,
    place: u8,
    answer: &AnswerDraftView,
    act: &Callback<SessionMessage>,
) -> Html {
    let number = place + 1;
    let write = |field: DraftField| typed(act, move |text| ExerciseMessage::Write(field, text));
    let chosen = {
        let act = act.clone();
        Callback::from(move |event: Event| {
            let value = browser::field_text(&event);
            act.emit(ExerciseMessage::Write(DraftField::Claim(place), value).into());
        })
    };
    html! {
        <div class={classes!("answer-form", answer.is_right.then_some("is-right"))} role="group" aria-label={format!("Answer {number}")}>
            { line(&format!("Answer {number}"), &answer.draft.text, write(DraftField::Answer(place)), None) }
            <label><span class="label">{ "is right when" }</span>
                <select data-now={answer.claim.to_string()} onchange={chosen}>
                    for (index, claim) in draft.claims.iter().enumerate() {
                        <option value={index.to_string()} selected={index == answer.claim}>{ claim.words.clone() }</option>
                    }
                </select>
            </label>
            if matches!(answer.draft.claim, Claim::Says(_)) {
                { line("this word", &answer.draft.word, write(DraftField::Word(place)), Some(&draft.words)) }
            } else if answer.draft.claim.needs_word() {
                { line("this value", &answer.draft.word, write(DraftField::Word(place)), None) }
            }
            <p class="mark">{ if answer.is_right && !answer.draft.text.is_empty() { html! { <>{ icon(GlyphKind::IconTick) }{ "Right in this run" }</> } } else { html! {} } }</p>
            if draft.answers.len() > 2 {
                <button type="button" aria-label={format!("Remove answer {number}")} title="Remove" onclick={emit(act, ExerciseMessage::RemoveAnswer(place))}>{ icon(GlyphKind::IconClose) }</button>
            }
            if let Some(example) = session.claim_example(&answer.draft.claim, draft.draft.stop) { <p class="hint">{ example }</p> }
        </div>
    }
}

/// Line of text. It is taken when the field is left, or with Enter.
/// `words`: what may stand there.
fn line(label: &str, value: &str, onchange: Callback<Event>, words: Option<&[String]>) -> Html {
    let example = words.and_then(|words| words.first()).map(|word| format!("for example: {word}"));
    html! {
        <label><span class="label">{ label.to_owned() }</span>
            <input class="field" type="text" value={value.to_owned()} {onchange} list={words.map(|_| WORDS_ID)} placeholder={example} autocomplete="off" />
        </label>
    }
}

fn typed(act: &Callback<SessionMessage>, message: impl Fn(String) -> ExerciseMessage + 'static) -> Callback<Event> {
    let act = act.clone();
    Callback::from(move |event: Event| {
        let text = browser::field_text(&event);
        act.emit(message(text).into());
    })
}
