//! The page inside another page: what `?embed=1` and its `view` ask for.

use crate::scene::run_view::RunPicture;
use crate::scene::run_view::options::{RunOptions, Screen};
use yew::prelude::*;

use super::browser::browser;
use super::run_page::WatchParts;
use super::run_page::footer::{HostButtons, bar};
use super::widgets::icon::icon;
use crate::player::Shown;
use crate::player::run_page::heading::lines::Heading;
use crate::player::run_page::panels::export::ExportViews;
use crate::player::run_page::picture::figure::draw_views;
use crate::player::run_page::picture::outline::outline;
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::options::Picture;
use crate::session::{Input, Session};

/// A frame that is lower than this has no room for the legend, px.
const MIN_HEIGHT_FOR_LEGEND: f32 = 420.0;

/// Options of an embedded page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Embed {
    /// The pictures that it shows by themselves, or `None` for the whole view with its narration (`view=watch`).
    pub views: Option<ExportViews>,
    /// Refusal of an unknown view in the address.
    pub view_error: Option<&'static str>,
}

impl Embed {
    /// Reads the options from the address; `None` if the page is not embedded.
    pub fn from_address() -> Option<Embed> {
        if !browser::is_embedded() {
            return None;
        }
        let unknown = "The URL specifies an unknown view. Use watch, diagram, arena, or both.";
        let (views, view_error) = match browser::query_parameter("view").as_deref() {
            Some("watch") => (None, None),
            None | Some("" | "both") => (Some(ExportViews::Both), None),
            Some("diagram" | "space-time") => (Some(ExportViews::Diagram), None),
            Some("arena") => (Some(ExportViews::Arena), None),
            Some(_) => (Some(ExportViews::Both), Some(unknown)),
        };
        Some(Embed { views, view_error })
    }

    /// The picture that the pointer acts on, if the address decides it.
    pub fn picture(self) -> Option<Picture> {
        self.views.map(|views| if views == ExportViews::Arena { Picture::Network } else { Picture::Timeline })
    }

    pub fn class(self) -> Classes {
        classes!("is-embedded", if self.views.is_some() { "only-pictures" } else { "is-watched" })
    }
}

/// Draws the pictures of a frame. Its shape decides which way time runs.
pub fn draw(
    shown: &Shown,
    input: &SceneInput<'_>,
    views: ExportViews,
    options: &RunOptions,
    size: (f32, f32),
) -> RunPicture {
    let options =
        RunOptions { screen: Screen::Laptop, hides_legend: size.1 < MIN_HEIGHT_FOR_LEGEND, ..options.clone() };
    draw_views(shown, (input, &outline(shown)), (views, &options), size, |timeline| timeline)
}

/// The parts around those pictures, which are only the bar.
pub fn parts(session: &Session, dispatch: &Callback<Input>) -> WatchParts {
    let (view, fragment) = (session.watch_view(), browser::fragment());
    let full_page_url = format!("{}{fragment}", browser::address().split('?').next().unwrap_or_default());
    let last = html! {
        <a class="row-full" href={full_page_url} target="_blank" rel="noopener">{ icon(GlyphKind::IconOrrery) }<span>{ "Open in Orrery" }</span></a>
    };
    let extras = html! { <span class="count"><b>{ session.playback.event }</b>{ format!(" of {}", session.recording().last()) }</span> };
    let footer = bar(session, HostButtons { extras, last }, dispatch);
    WatchParts {
        heading: html! { <h1 class="unseen">{ session.run.title.clone() }</h1> },
        footer,
        announcement: view.map(|view| Heading::of_run(session, &view).spoken()).unwrap_or_default(),
        ..WatchParts::default()
    }
}
