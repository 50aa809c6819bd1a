//! The parts of the page for a scenario, or for any other run that has no question and isn't a playground.

use yew::prelude::*;

use super::WatchParts;
use super::footer::bar;
use super::footer::stories::story_buttons;
use super::overlay::chips::chip_bar;
use super::overlay::overlay;
use crate::player::message::BranchMessage;
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::heading::narration::WatchView;
use crate::session::{Input, Session};
use crate::ui::hub;
use crate::ui::widgets::buttons::on_click_send;

/// The parts of the page for a run without a question, a lesson, or a challenge.
pub fn watch_parts(session: &Session, dispatch: &Callback<Input>) -> Option<WatchParts> {
    session.watch_view().map(|view| run_parts(session, &view, dispatch))
}

/// The same parts, for a caller that has the view already.
pub fn run_parts(session: &Session, view: &WatchView, dispatch: &Callback<Input>) -> WatchParts {
    let text = Heading::of_run(session, view);
    WatchParts {
        heading: hub::run_heading(session, &text, title_extras(view, dispatch), dispatch),
        chips: chip_bar(session, dispatch),
        beside: None,
        overlay: overlay(session, view, &text, dispatch),
        footer: bar(session, story_buttons(session, dispatch), dispatch),
        announcement: if session.speaks_aside { session.feedback.spoken.clone() } else { text.announcement(session) },
    }
}

/// The end of the title line, which is the way back from a change.
pub fn title_extras(view: &WatchView, dispatch: &Callback<Input>) -> Html {
    let Some(original) = &view.original else { return html! {} };
    let onclick = on_click_send(dispatch, BranchMessage::Switch(original.branch));
    html! { <button type="button" class="card-link as-it-was" {onclick}>{ original.label.clone() }</button> }
}
