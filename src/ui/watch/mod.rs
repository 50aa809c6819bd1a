//! A run that is watched: one sentence for each step, the story under the picture, and choices for whatever is touched.

mod foot;
mod late;
mod picture;
mod sentence;
mod touch;

pub use foot::{story, transport};
pub use picture::{picture, places};
pub use sentence::sentence;
pub use touch::choices;

use yew::prelude::*;

use crate::scene::draw::glyph::GlyphKind;
use crate::session::{
    LabMessage, Panel, PanelMessage, PlaybackMessage, SelectionMessage, Session, SessionMessage, Shown, SuggestionView,
    SummaryView, TouchChoice, ViewMessage, WatchView, WriteMessage, equivalent_program,
};
use crate::ui::entrance::Watched;
use crate::ui::layout::code::listing;
use crate::ui::layout::header::emit;
use crate::ui::widgets::icon::{icon, sized};

/// Styles of what explains a run that is watched.
pub const STYLES: &str = include_str!("../../../static/watch.css");

/// The parts of the page for a run that is watched; none while something else is asked or taught.
pub fn watched(session: &Session, act: &Callback<SessionMessage>) -> Option<Watched> {
    let view = session.watch_view()?;
    Some(Watched {
        heading: heading(session, &view, act),
        over: over(session, &view, act),
        foot: foot::foot(session, &view, act),
        spoken: view.sentence,
    })
}

/// The small line with the algorithm, which opens its card, and the sentence of the step.
fn heading(session: &Shown, view: &WatchView, act: &Callback<SessionMessage>) -> Html {
    let card = emit(act, PanelMessage::Show(Panel::Card));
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
            { sentence(session, view.sentence.clone(), act) }
        </div>
    }
}

/// What stands in the picture: the idea at the start, the ways on, and the choices for what is touched.
fn over(session: &Session, view: &WatchView, act: &Callback<SessionMessage>) -> Html {
    let way = |(place, way): (usize, &SuggestionView)| {
        let class = classes!("way", (place == 0 && view.suggestions.len() > 1).then_some("primary"));
        html! {
            <button key={place} type="button" id={picture::way_id(place)} {class} onclick={chosen(act, &way.choice)}>
                { sized(way.choice.icon, 18, "") }
                <span>{ way.choice.name.clone() }if view.suggestions.len() > 1 { <small>{ way.description.clone() }</small> }</span>
            </button>
        }
    };
    let play = emit(act, PlaybackMessage::TogglePlay);
    html! {
        <>
            if !view.introduction.is_empty() {
                <div key="start" class="watch-start">
                    for paragraph in view.introduction.clone() { <p>{ paragraph }</p> }
                    for rule in session.run.entry.card.variants.iter().filter(|rule| session.has_variant(rule.id)) {
                        <p class="left-out"><span class="unseen">{ "Left out: " }</span><s>{ rule.rule }</s>{ rule.instead }</p>
                    }
                    <button type="button" class="primary" onclick={play}>{ sized(GlyphKind::IconPlay, 18, "") }{ "Play" }</button>
                </div>
            }
            <ul class="unseen" aria-label="The processes now">
                for process in session.visible().processes_in_words() { <li>{ process }</li> }
            </ul>
            if let Some(summary) = &view.summary {
                { self::summary(session, summary, act) }
            }
            if let Some(late) = session.too_late_view() {
                <late::Late key="late" view={late} is_room={session.view.presenting.is_some()} act={act.clone()} />
            }
            if session.view.looks.code {
                { code(session, act) }
            }
            if let Some(touched) = session.touch_view() {
                { touch::choices(&touched, act) }
            } else {
                { for view.suggestions.iter().enumerate().map(way) }
            }
        </>
    }
}

/// What is to be remembered, on the paper.
fn summary(session: &Shown, summary: &SummaryView, act: &Callback<SessionMessage>) -> Html {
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
                    <button type="button" class="primary" onclick={emit(act, message.clone())}>{ format!("Next: {name}") }</button>
                }
                if let Some(way) = next_run {
                    <button type="button" class="boxed" onclick={chosen(act, &way.choice)}>{ format!("One more run: {}", way.choice.name) }</button>
                }
                if let Some(kind) = summary.laboratory {
                    <button type="button" class="boxed" onclick={emit(act, LabMessage::Show(kind))}>{ format!("Laboratory: {}", kind.title()) }</button>
                }
            </p>
        </section>
    }
}

/// The pseudocode beside the run, with the lines of this step lit.
pub fn code(session: &Shown, act: &Callback<SessionMessage>) -> Html {
    let who = session.recording().row(session.event_for_code()).and_then(|row| row.at_process());
    let title = who.map_or("What each process does".to_owned(), |process| format!("What {process} just did"));
    html! {
        <section key="code" class="watch-code" aria-label="Pseudocode">
            <p><b>{ title }</b>
                <button type="button" aria-label="Close the pseudocode" onclick={emit(act, ViewMessage::ToggleCode)}>{ icon(GlyphKind::IconClose) }</button>
            </p>
            // Whoever has no pointer scrolls it with the arrow keys.
            <div id="code-room" tabindex="0" role="group" aria-label="Lines">{ listing(session) }</div>
            if equivalent_program(session.run.entry.card.id).is_some() {
                <p><button type="button" class="boxed" onclick={emit(act, WriteMessage::ChangeAlgorithm)}>{ "Change this algorithm" }</button></p>
            }
        </section>
    }
}

/// Does what is chosen, puts the choices away, and lets the run go on to what comes of it.
fn chosen(act: &Callback<SessionMessage>, choice: &TouchChoice) -> Callback<MouseEvent> {
    let (act, choice) = (act.clone(), choice.clone());
    Callback::from(move |_: MouseEvent| {
        act.emit(choice.message.clone());
        act.emit(SelectionMessage::Select(Default::default()).into());
        if choice.plays_on {
            act.emit(PlaybackMessage::TogglePlay.into());
        }
    })
}
