//! A watched run: one sentence for each step, its milestones under the picture, and a menu of actions for the selected
//! mark.

mod foot;
mod late;
mod picture;
mod sentence;
mod touch;

pub use foot::{playback_controls, story_timeline};
pub use picture::{button_rects, set_picture_options};
pub use sentence::sentence_heading;
pub use touch::touch_menu;

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::view::code::event_for_code;
use crate::session::watch::touch::selection_menu;
use crate::session::watch::view::{process_descriptions, suggest_next_run};
use crate::session::{
    Input, LabMessage, MenuChoice, Panel, PanelMessage, PlaybackMessage, SelectionMessage, Session, Shown,
    SuggestionView, SummaryView, ViewMessage, WatchView, WriteMessage, equivalent_program,
};
use crate::ui::calm::WatchParts;
use crate::ui::layout::code::listing;
use crate::ui::layout::header::on_click_send;
use crate::ui::widgets::icon::{icon, sized_icon};

/// The parts of the page for a run that is watched; none while something else is asked or taught.
pub fn watch_parts(session: &Session, dispatch: &Callback<Input>) -> Option<WatchParts> {
    let view = session.watch_view()?;
    Some(WatchParts {
        heading: heading(session, &view, dispatch),
        overlay: overlay(session, &view, dispatch),
        footer: foot::footer(session, &view, dispatch),
        announcement: view.sentence,
    })
}

/// The small line with the algorithm, which opens its card, and the sentence of the step.
fn heading(shown: &Shown, view: &WatchView, dispatch: &Callback<Input>) -> Html {
    let on_show_card = on_click_send(dispatch, PanelMessage::Show(Panel::Card));
    html! {
        <div class="ask">
            <p>
                <button type="button" class="card-link" onclick={on_show_card}>{ shown.card().name.to_owned() }</button>
                { match view.disabled_rules.as_slice() {
                    // At the start of a program the context line would repeat the sentence.
                    [] if view.context_line == view.sentence => String::new(),
                    // A recorded run without a title is called by the name of its card.
                    [] if view.context_line == shown.card().name => String::new(),
                    [] => format!(": {}", view.context_line),
                    [rule] => format!(" without the rule “{}”", rule.trim_end_matches('.')),
                    rules => format!(" without {} rules", rules.len()),
                } }
            </p>
            { sentence_heading(shown, view.sentence.clone(), dispatch) }
        </div>
    }
}

/// Elements over the picture: the introduction at the start, buttons that continue the run, and the choices for what is
/// touched.
fn overlay(session: &Session, view: &WatchView, dispatch: &Callback<Input>) -> Html {
    let suggestion = |(index, suggestion): (usize, &SuggestionView)| {
        let class = classes!("way", (index == 0 && view.suggestions.len() > 1).then_some("primary"));
        html! {
            <button key={index} type="button" id={picture::continue_button_id(index)} {class} onclick={on_choose(dispatch, &suggestion.choice)}>
                { sized_icon(suggestion.choice.icon, 18, "") }
                <span>{ suggestion.choice.name.clone() }if view.suggestions.len() > 1 { <small>{ suggestion.description.clone() }</small> }</span>
            </button>
        }
    };
    let on_play = on_click_send(dispatch, PlaybackMessage::TogglePlay);
    html! {
        <>
            if !view.introduction.is_empty() {
                <div key="start" class="watch-start">
                    for paragraph in view.introduction.clone() { <p>{ paragraph }</p> }
                    for rule in session.run.entry.card.variants.iter().filter(|rule| session.has_variant(rule.id)) {
                        <p class="left-out"><span class="unseen">{ "Left out: " }</span><s>{ rule.rule }</s>{ rule.instead }</p>
                    }
                    <button type="button" class="primary" onclick={on_play}>{ sized_icon(GlyphKind::IconPlay, 18, "") }{ "Play" }</button>
                </div>
            }
            <ul class="unseen" aria-label="The processes now">
                for process in process_descriptions(session.visible()) { <li>{ process }</li> }
            </ul>
            if let Some(summary) = &view.summary {
                { self::summary(session, summary, dispatch) }
            }
            if let Some(too_late_view) = session.workspace.labs.too_late_view(session) {
                <late::TooLateStrip key="late" view={too_late_view} is_presenting={session.view.presenting.is_some()} dispatch={dispatch.clone()} />
            }
            if session.view.looks.code {
                { pseudocode_pane(session, dispatch) }
            }
            if let Some(touch_view) = selection_menu(session) {
                { touch::touch_menu(&touch_view, dispatch) }
            } else {
                { for view.suggestions.iter().enumerate().map(suggestion) }
            }
        </>
    }
}

/// Summary of what was learnt, over the picture.
fn summary(shown: &Shown, summary: &SummaryView, dispatch: &Callback<Input>) -> Html {
    let next_run = suggest_next_run(shown);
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
                if let Some((name, message)) = &summary.next_algorithm {
                    <button type="button" class="primary" onclick={on_click_send(dispatch, message.clone())}>{ format!("Next: {name}") }</button>
                }
                if let Some(suggestion) = next_run {
                    <button type="button" class="boxed" onclick={on_choose(dispatch, &suggestion.choice)}>{ format!("One more run: {}", suggestion.choice.name) }</button>
                }
                if let Some(kind) = summary.laboratory {
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LabMessage::Show(kind))}>{ format!("Laboratory: {}", kind.title()) }</button>
                }
            </p>
        </section>
    }
}

/// The pseudocode beside the run, with the lines of this step highlighted.
pub fn pseudocode_pane(shown: &Shown, dispatch: &Callback<Input>) -> Html {
    let event_process = shown.recording().row(event_for_code(shown)).and_then(|row| row.at_process());
    let title = event_process.map_or("What each process does".to_owned(), |process| format!("What {process} just did"));
    html! {
        <section key="code" class="watch-code" aria-label="Pseudocode">
            <p><b>{ title }</b>
                <button type="button" aria-label="Close the pseudocode" onclick={on_click_send(dispatch, ViewMessage::ToggleCode)}>{ icon(GlyphKind::IconClose) }</button>
            </p>
            // Focusable, so that the arrow keys can scroll it.
            <div id="code-room" tabindex="0" role="group" aria-label="Lines">{ listing(shown) }</div>
            if equivalent_program(shown.run.entry.card.id).is_some() {
                <p><button type="button" class="boxed" onclick={on_click_send(dispatch, WriteMessage::ChangeAlgorithm)}>{ "Change this algorithm" }</button></p>
            }
        </section>
    }
}

/// Click handler that sends the choice's message, closes the menu, and plays on if the choice changes the run.
fn on_choose(dispatch: &Callback<Input>, choice: &MenuChoice) -> Callback<MouseEvent> {
    let (dispatch, choice) = (dispatch.clone(), choice.clone());
    Callback::from(move |_: MouseEvent| {
        dispatch.emit(choice.message.clone().into());
        dispatch.emit(SelectionMessage::Select(Default::default()).into());
        if choice.plays_on {
            dispatch.emit(PlaybackMessage::TogglePlay.into());
        }
    })
}
