//! The run beside a program: the page of a watched run, with the program's properties and the search for bugs.

use crate::model::words::with_commas;
use crate::scene::run_view::options::{QuestionMarks, RunOptions};
use yew::prelude::*;

use super::start;
use crate::player::Shown;
use crate::player::message::{Panel, PanelMessage};
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::menus::inspector::StatusTone;
use crate::scene::draw::display_list::HitTarget;
use crate::session::write::bug::KEEP_GOING;
use crate::session::write::unsent::unsent_explanation;
use crate::session::write::view::{numbered_events, program_properties};
use crate::session::{BugSearch, CheckJob, CheckMessage, Input, Session, WriteHeading, WriteMessage, WriteView};
use crate::ui::browser::browser;
use crate::ui::run_page::WatchParts;
use crate::ui::run_page::drawer::status_icon;
use crate::ui::run_page::heading::heading_under;
use crate::ui::run_page::scenario::run_parts;
use crate::ui::widgets::buttons::on_click_send;
use crate::verdicts::check_verdict::describe_undecided;

/// The number of events that can be marked with a letter.
const MAX_LETTERS: u16 = 26;

/// The page *Write*. `None` in a presentation and in an embedded page, which only have space for the run.
pub fn visible_write_view(session: &Session) -> Option<WriteView> {
    session.write_view().filter(|_| session.view.presenting.is_none() && !browser::is_embedded())
}

/// The parts of the page for a run that is watched, whether it has a program beside it or not.
pub fn watch_parts(session: &Session, dispatch: &Callback<Input>) -> Option<WatchParts> {
    let run = session.watch_view()?;
    let mut parts = run_parts(session, &run, dispatch);
    let Some(view) = visible_write_view(session) else { return Some(parts) };
    if let Some(write_heading) = &view.heading {
        let mut text = match &write_heading.sentence {
            Some(sentences) => Heading::of_sentences(sentences),
            None => Heading { brief: None, ..Heading::of_run(session, &run) },
        };
        if !view.is_choosing_program
            && let Some(unsent) = unsent_explanation(session)
        {
            text.detail = format!("{} {unsent}", text.detail).trim_start().to_owned();
        }
        let title = title_line(session, write_heading, dispatch);
        (parts.heading, parts.announcement) = (heading_under(title, session, &text, dispatch), text.spoken());
    }
    if view.is_choosing_program {
        let (overlay, footer) = (start::program_list(session, dispatch), start::footer(session, dispatch));
        return Some(WatchParts { heading: parts.heading, overlay, footer, ..WatchParts::default() });
    }
    let footer = html! { <>{ properties_row(session, &view, dispatch) }{ parts.footer }</> };
    Some(WatchParts { footer, ..parts })
}

fn title_line(shown: &Shown, write_heading: &WriteHeading, dispatch: &Callback<Input>) -> Html {
    let on_show_card = on_click_send(dispatch, PanelMessage::Show(Panel::Card));
    html! {
        <p class="title-line">
            if write_heading.shows_algorithm { <button type="button" class="card-link" onclick={on_show_card}>{ shown.card().name.to_owned() }</button> }
            { write_heading.context_line.clone() }
        </p>
    }
}

/// What the program promises, and the search for a run that breaks it.
fn properties_row(session: &Session, view: &WriteView, dispatch: &Callback<Input>) -> Html {
    let property_item = |(index, view): (u8, crate::player::run_page::menus::inspector::PropertyView)| {
        let status_text = match view.state {
            StatusTone::Holds | StatusTone::Reached => "holds",
            StatusTone::Open => "not yet",
            StatusTone::Blocked => "blocked",
            StatusTone::Broken => "violated",
        };
        let is_violated = view.state == StatusTone::Broken;
        let content = html! { <>{ status_icon(view.state) }<span>{ view.name.clone() }</span><span class="unseen">{ format!(": {status_text}") }</span></> };
        html! {
            <li key={index} class={is_violated.then_some("is-broken")} title={format!("{} {}", view.promise, view.sentence)}>
                if is_violated {
                    <button type="button" onclick={on_click_send(dispatch, WriteMessage::Explain(index))}>{ content }</button>
                } else {
                    { content }
                }
            </li>
        }
    };
    html! {
        <div class="promises">
            <ul aria-label="Properties">{ for program_properties(session).into_iter().map(property_item) }</ul>
            { bug_search(view, session.workspace.checks.last.as_ref(), dispatch) }
        </div>
    }
}

fn bug_search(view: &WriteView, check: Option<&CheckJob>, dispatch: &Callback<Input>) -> Html {
    let button = |message: Input, name: &'static str| {
        html! { <button type="button" class="boxed" disabled={view.first_error.is_some()} onclick={on_click_send(dispatch, message)}>{ name }</button> }
    };
    let search_button = |fault_budget: &str, name| button(WriteMessage::FindBug(fault_budget.to_owned()).into(), name);
    let details = || button(PanelMessage::Show(Panel::Check).into(), "Show details");
    let news = check.and_then(CheckJob::plain_news);
    let undecided = check.and_then(|check| {
        let describe = |(goal, name)| Some(format!("“{name}” is {}.", describe_undecided(check.undecided(goal)?)));
        check.names.iter().enumerate().find_map(describe)
    });
    let cause = check.and_then(CheckJob::found_run).and_then(|found| found.freedoms.first());
    let cause = cause.map(|cause| cause.describe()).or_else(|| undecided.clone());
    html! {
        <div class="bug-search" role="status">
            if view.shows_found_bug {
                if let Some(cause) = cause { <span>{ cause }</span>{ details() } }
                { button(WriteMessage::BackToRun.into(), "Back to your run") }{ search_button("", "Search again") }
            } else {
                { match view.search {
                    BugSearch::Idle => search_button("", "Find a bug"),
                    BugSearch::Running(states) => html! {
                        <><span>{ format!("Searching: {} states", with_commas(states)) }</span>{ button(CheckMessage::Cancel.into(), "Stop") }</>
                    },
                    BugSearch::NotFound { states, .. } => html! {
                        <>
                            <span>{ undecided.unwrap_or_else(|| format!("No violation found in {} states. This is not a proof.", with_commas(states))) }</span>
                            { details() }
                            if news.is_some_and(|news| news.can_go_on) { { search_button(KEEP_GOING, "Keep going") } }
                        </>
                    },
                    BugSearch::Failed => html! { <><span>{ "The search couldn't continue." }</span>{ search_button("", "Search again") }</> },
                } }
            }
        </div>
    }
}

/// Marks the events of the selected line, or those that explain a violation. The editor shows the same letters.
pub fn mark_program_events(shown: &Shown, options: &mut RunOptions) {
    let events = (shown.recording().plan().program.is_some() || shown.is_live()).then(|| numbered_events(shown));
    let Some(events) = events.filter(|events| !events.is_empty()) else { return };
    options.highlighted.extend(events.iter().copied());
    let choices = events.iter().map(|event| HitTarget::Event(*event)).zip(1..=MAX_LETTERS).collect();
    let stop = shown.playback.event;
    options.question = Some(QuestionMarks { stop, is_answered: true, choices, ..QuestionMarks::default() });
}
