//! A run without a question: its narration, its timeline, its parameters, and the popovers of its messages and processes.

mod chips;
mod foot;
mod late;
mod legend;
mod moves;
mod parameters;
mod popover;
mod terms;

pub use chips::{CHIPS_ID, chip_bar};
pub use foot::{playback_controls, speed_slider, story_timeline};
pub use legend::legend_panel;
pub use moves::move_menu;
pub use parameters::stepper;
pub use popover::popover;
pub use terms::glossary_terms;

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::page::heading::Heading;
use crate::session::watch::chips::{chips as fault_chips, setting_chips, view_chips};
use crate::session::watch::view::suggest_next_run;
use crate::session::{
    BranchMessage, Input, LabMessage, MenuChoice, PlaybackMessage, SelectionMessage, Session, Shown, SummaryView,
    WatchView,
};
use crate::ui::calm::WatchParts;
use crate::ui::hub;
use crate::ui::widgets::buttons::on_click_send;
use crate::ui::widgets::icon::sized_icon;

/// The parts of the page for a run without a question, a lesson, or a challenge.
pub fn watch_parts(session: &Session, dispatch: &Callback<Input>) -> Option<WatchParts> {
    session.watch_view().map(|view| run_parts(session, &view, dispatch))
}

/// The same parts, for a caller that has the view already.
pub fn run_parts(session: &Session, view: &WatchView, dispatch: &Callback<Input>) -> WatchParts {
    let text = Heading::of_run(session, view);
    WatchParts {
        heading: hub::run_heading(session, &text, title_extras(session, view, dispatch), dispatch),
        beside: parameters::parameters(session, dispatch),
        overlay: overlay(session, view, dispatch),
        footer: foot::footer(session, view, dispatch),
        announcement: if session.speaks_aside { session.feedback.spoken.clone() } else { text.spoken() },
    }
}

/// The end of the title line: the step for an audience, who sees no timeline, and otherwise the way back from a change.
pub fn title_extras(session: &Session, view: &WatchView, dispatch: &Callback<Input>) -> Html {
    if session.view.presenting.is_some() {
        let event = session.visible().playback.event;
        let last = view.milestones.last().map_or(event, |stop| stop.event).max(event);
        return html! { <span class="step-count">{ format!("Step {event} of {last}") }</span> };
    }
    let Some(original) = &view.original else { return html! {} };
    let onclick = on_click_send(dispatch, BranchMessage::Switch(original.branch));
    html! { <button type="button" class="card-link as-it-was" {onclick}>{ original.label.clone() }</button> }
}

/// The elements over the picture: the introduction, the summary, and "When was it too late?"
fn overlay(session: &Session, view: &WatchView, dispatch: &Callback<Input>) -> Html {
    html! {
        <>
            { scenario_chips(session, view, dispatch) }
            if let Some(purpose) = view.introduction.first().filter(|_| session.open_tool().is_none()) { { introduction(session, purpose, dispatch) } }
            if let Some(summary) = &view.summary { { self::summary(session, summary, dispatch) } }
            if let Some(too_late_view) = session.workspace.labs.too_late_view(session) {
                <late::TooLateStrip key="late" view={too_late_view} is_in_lecture={session.workspace.lectures.lecture_progress().is_some()}
                    is_presenting={session.view.presenting.is_some()} dispatch={dispatch.clone()} />
            }
        </>
    }
}

/// The view options, and the active faults of a changed run. A presentation has no footer, so there the row also has *Undo*.
fn scenario_chips(session: &Session, view: &WatchView, dispatch: &Callback<Input>) -> Html {
    let mut all = view_chips(session, session.calm_run().picture());
    if session.is_changed() && session.lens.process.is_none() {
        all.extend(fault_chips(session));
        all.extend(setting_chips(session));
    } else if session.open_tool().is_some() {
        // The introduction, which names the disabled rules, isn't shown beside the drawer.
        all.extend(setting_chips(session));
    }
    if all.is_empty() && !session.is_changed() {
        return html! {};
    }
    chip_bar(session, all, session.view.presenting.is_some() && view.can_undo, dispatch)
}

/// What the algorithm is for, and which rules are disabled. It lies over the diagram, which is still empty.
fn introduction(shown: &Shown, purpose: &str, dispatch: &Callback<Input>) -> Html {
    html! {
        <div class="watch-start" tabindex="0" role="group" aria-label="Introduction">
            <p>{ purpose.to_owned() }</p>
            for rule in shown.run.entry.card.variants.iter().filter(|rule| shown.has_variant(rule.id)) {
                <p class="left-out"><span class="unseen">{ "Disabled rule: " }</span><s>{ rule.rule }</s>{ rule.instead }</p>
            }
            <button type="button" class="primary" onclick={on_click_send(dispatch, PlaybackMessage::TogglePlay)}>{ sized_icon(GlyphKind::IconPlay, 18, "") }{ "Play" }</button>
        </div>
    }
}

/// Summary of what was learnt, over the picture.
fn summary(shown: &Shown, summary: &SummaryView, dispatch: &Callback<Input>) -> Html {
    let next_run = suggest_next_run(shown);
    html! {
        <section key="summary" class="summary" aria-label="Summary">
            <p>{ format!("You've finished {}.", summary.name) }</p>
            <h2>{ summary.takeaway.clone() }</h2>
            <ul>
                for (sentence, was_wrong) in summary.outcomes.iter() {
                    <li>{ sentence.clone() }if *was_wrong { <small>{ "you predicted a different outcome" }</small> }</li>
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
                    <button type="button" class="boxed" onclick={on_click_send(dispatch, LabMessage::Show(kind))}>{ format!("Lab: {}", kind.title()) }</button>
                }
            </p>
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
