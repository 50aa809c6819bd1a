//! The page of a playground: the headline, the settings beside it, the chips, and the footer with its buttons.

mod charts;
mod foot;
mod frame;
mod scrubber;
mod settings;
mod why;

pub use charts::charts_pane;
pub use frame::{LiveFrames, advance};
pub use why::explanation_pane;

use yew::prelude::*;

use super::browser::sheets;
use super::calm::{self, WatchParts};
use super::{tools, watch};
use crate::embedded::embedded_text;
use crate::session::page::heading::Heading;
use crate::session::watch::chips::{chips, setting_chips};
use crate::session::watch::live::violated_property;
use crate::session::{Input, Session};

pub fn playground_parts(session: &Session, dispatch: &Callback<Input>) -> WatchParts {
    sheets::adopt_styles(embedded_text!("static/playground.css"));
    let (headline, detail) = session.live.as_ref().map(|live| live.text.clone()).unwrap_or_default();
    let text = Heading { title: vec![session.run.title.clone()], verdict: None, headline, detail };
    let mut chips = chips(session);
    chips.extend(setting_chips(session));
    let is_explaining = session.causality.explained.is_some() && violated_property(session).is_some();
    WatchParts {
        heading: calm::heading(session, &text, html! {}, dispatch),
        beside: Some(settings::settings(session, dispatch)),
        overlay: html! {
            <>
                { watch::chip_bar(session, &chips, html! {}, dispatch) }
                if let Some(tools) = tools::loaded().filter(|_| is_explaining) {
                    { (tools.explanation_pane)(session, dispatch) }
                } else if session.view.looks.code {
                    { watch::pseudocode_pane(session, dispatch) }
                } else if let Some(tools) = tools::loaded().filter(|_| charts::are_shown(session)) {
                    { (tools.charts_pane)(session, dispatch) }
                }
            </>
        },
        footer: foot::footer(session, dispatch),
        announcement: text.spoken(),
    }
}
