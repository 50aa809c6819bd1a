//! The parts of the page for a playground.

use yew::prelude::*;

use super::WatchParts;
use super::footer::bar;
use super::footer::stories::story_buttons;
use super::overlay::chips::chip_bar;
use super::overlay::side_pane;
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::playground::headline;
use crate::session::{Input, Session};
use crate::ui::browser::embedded::embedded_text;
use crate::ui::browser::sheets;
use crate::ui::hub;

pub fn playground_parts(session: &Session, dispatch: &Callback<Input>) -> WatchParts {
    adopt_styles();
    let text = Heading::of_playground(session);
    WatchParts {
        heading: hub::run_heading(session, &text, html! {}, dispatch),
        chips: chip_bar(session, dispatch),
        overlay: side_pane(session, &text, dispatch),
        footer: bar(session, story_buttons(session, dispatch), dispatch),
        announcement: announcement(session, &text),
        ..WatchParts::default()
    }
}

pub(super) fn adopt_styles() {
    sheets::adopt_styles(embedded_text!("static/playground.css"));
}

pub(super) fn announcement(session: &Session, text: &Heading) -> String {
    if headline::is_news(session) { text.announcement(session) } else { String::new() }
}
