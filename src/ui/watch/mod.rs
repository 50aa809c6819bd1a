//! A run that is watched: one sentence for each step, the story under the picture, and choices for whatever is touched.

mod foot;
mod late;
mod picture;
mod sentence;
mod touch;

pub use foot::{story_timeline, transport};
pub use picture::{button_rects, set_picture_options};
pub use sentence::sentence_heading;
pub use touch::touch_menu;

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    LabMessage, Panel, PanelMessage, PlaybackMessage, SelectionMessage, Session, SessionMessage, Shown, SuggestionView,
    SummaryView, TouchChoice, ViewMessage, WatchView, WriteMessage, equivalent_program,
};
use crate::ui::calm::WatchParts;
use crate::ui::layout::code::listing;
use crate::ui::layout::header::emit;
use crate::ui::widgets::icon::{icon, sized_icon};

/// Styles of what explains a run that is watched.
pub const STYLES: &str = include_str!("../../../static/watch.css");

/// The parts of the page for a run that is watched; none while something else is asked or taught.
pub fn watch_parts(session: &Session, dispatch: &Callback<SessionMessage>) -> Option<WatchParts> {
    let view = session.watch_view()?;
    Some(WatchParts {
        heading: heading(session, &view, dispatch),
        overlay: overlay(session, &view, dispatch),
        footer: foot::footer(session, &view, dispatch),
        announcement: view.sentence,
    })
}

/// The small line with the algorithm, which opens its card, and the sentence of the step.
fn heading(session: &Shown, view: &WatchView, dispatch: &Callback<SessionMessage>) -> Html {
    let card = emit(dispatch, PanelMessage::Show(Panel::Card));
    html! {
        <div class="ask">
            <p>
                <button type="button" class="card-link" onclick={card}>{ session.card().name.to_owned() }</button>
                { match view.disabled_rules.as_slice() {
                    // At the start of a program both say what is asked of it.
                    [] if view.context_line == view.sentence => String::new(),
                    [] => format!(": {}", view.context_line),
                    [rule] => format!(" without the rule “{}”", rule.trim_end_matches('.')),
                    rules => format!(" without {} rules", rules.len()),
                } }
            </p>
            { sentence_heading(session, view.sentence.clone(), dispatch) }
        </div>
    }
}

/// Elements over the picture: the introduction at the start, buttons that continue the run, and the choices for what is
/// touched.
fn overlay(session: &Session, view: &WatchView, dispatch: &Callback<SessionMessage>) -> Html {
    let continuation = |(index, continuation): (usize, &SuggestionView)| {
        let class = classes!("way", (index == 0 && view.suggestions.len() > 1).then_some("primary"));
        html! {
            <button key={index} type="button" id={picture::continue_button_id(index)} {class} onclick={on_choose(dispatch, &continuation.choice)}>
                { sized_icon(continuation.choice.icon, 18, "") }
                <span>{ continuation.choice.name.clone() }if view.suggestions.len() > 1 { <small>{ continuation.description.clone() }</small> }</span>
            </button>
        }
    };
    let play = emit(dispatch, PlaybackMessage::TogglePlay);
    html! {
        <>
            if !view.introduction.is_empty() {
                <div key="start" class="watch-start">
                    for paragraph in view.introduction.clone() { <p>{ paragraph }</p> }
                    for rule in session.run.entry.card.variants.iter().filter(|rule| session.has_variant(rule.id)) {
                        <p class="left-out"><span class="unseen">{ "Left out: " }</span><s>{ rule.rule }</s>{ rule.instead }</p>
                    }
                    <button type="button" class="primary" onclick={play}>{ sized_icon(GlyphKind::IconPlay, 18, "") }{ "Play" }</button>
                </div>
            }
            <ul class="unseen" aria-label="The processes now">
                for process in session.visible().processes_in_words() { <li>{ process }</li> }
            </ul>
            if let Some(summary) = &view.summary {
                { self::summary(session, summary, dispatch) }
            }
            if let Some(late) = session.too_late_view() {
                <late::TooLateStrip key="late" view={late} is_presenting={session.view.presenting.is_some()} dispatch={dispatch.clone()} />
            }
            if session.view.looks.code {
                { pseudocode_pane(session, dispatch) }
            }
            if let Some(touched) = session.touch_view() {
                { touch::touch_menu(&touched, dispatch) }
            } else {
                { for view.suggestions.iter().enumerate().map(continuation) }
            }
        </>
    }
}

/// Summary of what was learnt, over the picture.
fn summary(session: &Shown, summary: &SummaryView, dispatch: &Callback<SessionMessage>) -> Html {
    let next_run = session.suggest_next_run();
    html! {
        <section key="summary" class="summary" aria-label="What was learnt">
            <p>{ format!("That was {}.", summary.name) }</p>
            <h2>{ summary.takeaway.clone() }</h2>
            <ul>
                for (sentence, was_wrong) in summary.outcomes.iter() {
                    <li>{ sentence.clone() }if *was_wrong { <small>{ "you expected something else" }</small> }</li>
                }
            </ul>
            <p class="summary-next">
                if let Some((name, message)) = &summary.next {
                    <button type="button" class="primary" onclick={emit(dispatch, message.clone())}>{ format!("Next: {name}") }</button>
                }
                if let Some(continuation) = next_run {
                    <button type="button" class="boxed" onclick={on_choose(dispatch, &continuation.choice)}>{ format!("One more run: {}", continuation.choice.name) }</button>
                }
                if let Some(kind) = summary.laboratory {
                    <button type="button" class="boxed" onclick={emit(dispatch, LabMessage::Show(kind))}>{ format!("Laboratory: {}", kind.title()) }</button>
                }
            </p>
        </section>
    }
}

/// The pseudocode beside the run, with the lines of this step highlighted.
pub fn pseudocode_pane(session: &Shown, dispatch: &Callback<SessionMessage>) -> Html {
    let who = session.recording().row(session.event_for_code()).and_then(|row| row.at_process());
    let title = who.map_or("What each process does".to_owned(), |process| format!("What {process} just did"));
    html! {
        <section key="code" class="watch-code" aria-label="Pseudocode">
            <p><b>{ title }</b>
                <button type="button" aria-label="Close the pseudocode" onclick={emit(dispatch, ViewMessage::ToggleCode)}>{ icon(GlyphKind::IconClose) }</button>
            </p>
            // Whoever has no pointer scrolls it with the arrow keys.
            <div id="code-room" tabindex="0" role="group" aria-label="Lines">{ listing(session) }</div>
            if equivalent_program(session.run.entry.card.id).is_some() {
                <p><button type="button" class="boxed" onclick={emit(dispatch, WriteMessage::ChangeAlgorithm)}>{ "Change this algorithm" }</button></p>
            }
        </section>
    }
}

/// Click handler that sends the choice's message, closes the menu, and plays on if the choice changes the run.
fn on_choose(dispatch: &Callback<SessionMessage>, choice: &TouchChoice) -> Callback<MouseEvent> {
    let (dispatch, choice) = (dispatch.clone(), choice.clone());
    Callback::from(move |_: MouseEvent| {
        dispatch.emit(choice.message.clone());
        dispatch.emit(SelectionMessage::Select(Default::default()).into());
        if choice.plays_on {
            dispatch.emit(PlaybackMessage::TogglePlay.into());
        }
    })
}
