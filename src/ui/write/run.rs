//! The run beside a program: the page of a watched run, with the program's properties and the search for bugs.

use yew::prelude::*;

use super::start;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::path::Rect;
use crate::scene::simple::{Layout, Options, Screen};
use crate::session::watch::marks::story_milestones;
use crate::session::write::view::{numbered_events, program_properties};
use crate::session::{
    BugSearch, CheckMessage, Input, Panel, PanelMessage, Session, SessionMessage, Shown, StatusTone, WriteHeading,
    WriteMessage, WriteView,
};
use crate::ui::browser::browser;
use crate::ui::calm::WatchParts;
use crate::ui::layout::header::on_click_send;
use crate::ui::layout::property::status_icon;
use crate::ui::panels::check::format_thousands;
use crate::ui::watch;

/// Size of the button that sends a request to a process, and its distance from the lane, px.
const BUTTON_WIDTH: f32 = 184.0;
const BUTTON_HEIGHT: f32 = 36.0;
const BUTTON_LANE_GAP: f32 = 18.0;

/// The page *Write*. `None` in a presentation and in an embedded page, which only have space for the run.
pub fn visible_write_view(session: &Session) -> Option<WriteView> {
    session.write_view().filter(|_| session.view.presenting.is_none() && !browser::is_embedded())
}

/// The parts of the page for a run that is watched, whether it has a program beside it or not.
pub fn watch_parts(session: &Session, dispatch: &Callback<Input>) -> Option<WatchParts> {
    let base_parts = watch::watch_parts(session, dispatch)?;
    let Some(view) = visible_write_view(session) else { return Some(base_parts) };
    let heading = match &view.heading {
        Some(write_heading) => heading(session, write_heading, &base_parts.announcement, dispatch),
        None => base_parts.heading,
    };
    if view.is_choosing_program {
        return Some(WatchParts {
            heading,
            overlay: start::program_list(session, dispatch),
            footer: start::footer(session, dispatch),
            announcement: String::new(),
        });
    }
    let announcement = view
        .heading
        .as_ref()
        .and_then(|write_heading| write_heading.sentence.clone())
        .unwrap_or(base_parts.announcement);
    let foot = html! { <>{ properties_row(session, &view, dispatch) }{ base_parts.footer }</> };
    Some(WatchParts { heading, overlay: base_parts.overlay, footer: foot, announcement })
}

fn heading(shown: &Shown, write_heading: &WriteHeading, step_sentence: &str, dispatch: &Callback<Input>) -> Html {
    let on_show_card = on_click_send(dispatch, PanelMessage::Show(Panel::Card));
    html! {
        <div class="ask">
            <p>
                if write_heading.shows_algorithm { <button type="button" class="card-link" onclick={on_show_card}>{ shown.card().name.to_owned() }</button> }
                { write_heading.context_line.clone() }
            </p>
            <h1 key="sentence">{ write_heading.sentence.clone().unwrap_or_else(|| step_sentence.to_owned()) }</h1>
        </div>
    }
}

/// What the program promises, and the search for a run that breaks it.
fn properties_row(session: &Session, view: &WriteView, dispatch: &Callback<Input>) -> Html {
    let property_item = |(index, view): (u8, crate::session::PropertyView)| {
        let status_text = match view.state {
            StatusTone::Holds | StatusTone::Reached => "holds",
            StatusTone::Open => "not yet",
            StatusTone::Blocked => "waits",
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
            { bug_search(view, session.recording().plan().network.fifo, dispatch) }
        </div>
    }
}

fn bug_search(view: &WriteView, is_fifo: bool, dispatch: &Callback<Input>) -> Html {
    let button = |message: SessionMessage, name: &'static str| {
        html! { <button type="button" class="boxed" disabled={view.first_error.is_some()} onclick={on_click_send(dispatch, message)}>{ name }</button> }
    };
    let search_button = |fault_budget: &str, name| button(WriteMessage::FindBug(fault_budget.to_owned()).into(), name);
    html! {
        <div class="bug-search" role="status">
            if view.shows_found_bug {
                { button(WriteMessage::BackToRun.into(), "Back to your run") }{ search_button("", "Search again") }
            } else {
                { match view.search {
                    BugSearch::Idle => search_button("", "Find a bug"),
                    BugSearch::Running(states) => html! {
                        <><span>{ format!("Searching: {} states", format_thousands(states)) }</span>{ button(CheckMessage::Cancel.into(), "Stop") }</>
                    },
                    BugSearch::NotFound { states, is_exhaustive: true } => html! {
                        <>
                            <span>{ format!("Not broken {}: all {} states tried.", view.search_bounds, format_thousands(states)) }</span>
                            { search_button("crashes=1,recoveries=1", "Allow a crash") }{ search_button("drops=1", "Allow a lost message") }
                            if is_fifo { { button(WriteMessage::AllowOvertaking.into(), "Allow overtaking") } }
                        </>
                    },
                    BugSearch::NotFound { states, .. } => html! {
                        <><span>{ format!("Not broken in {} states.", format_thousands(states)) }</span>{ search_button("", "Search again") }</>
                    },
                    BugSearch::Failed => html! { <><span>{ "The search could not go on." }</span>{ search_button("", "Search again") }</> },
                } }
            }
        </div>
    }
}

/// Sets the picture options for a watched run. Events of a line, or those that explain a violation, get numbers.
pub fn set_picture_options(shown: &Shown, options: &mut Options) {
    watch::set_picture_options(shown, options);
    if shown.recording().plan().program.is_some() {
        if let Some(panel) = options.now_panel.as_mut().filter(|_| options.screen == Screen::Laptop) {
            // The button is above its lane, so the values can use the lane's full width.
            panel.buttons_width = 0.0;
        }
        // Beside a program the picture is narrow: it is compressed to keep the story's events in sight.
        options.kept_in_view.extend(story_milestones(shown));
        let events = numbered_events(shown);
        options.lit.extend(events.iter().copied());
        options.choices = events.iter().map(|event| HitTarget::Event(*event)).zip(1..).collect();
    }
}

/// Boxes of the buttons in the picture, by element id.
pub fn button_rects(shown: &Shown, layout: &Layout, size: (f32, f32)) -> Vec<(String, Rect)> {
    let mut rects = watch::button_rects(shown, layout, size);
    if shown.recording().plan().program.is_some() && !layout.is_vertical() {
        for (_, rect) in &mut rects {
            let lane_y = rect.y + rect.h / 2.0;
            *rect = Rect::new(
                rect.right() - BUTTON_WIDTH,
                lane_y - BUTTON_HEIGHT - BUTTON_LANE_GAP,
                BUTTON_WIDTH,
                BUTTON_HEIGHT,
            );
        }
    }
    rects
}
