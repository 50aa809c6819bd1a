//! A guide's figure once it has come alive: a small playground that plays the figure's run until the reader changes it.

pub mod moves;
pub mod opening;
pub mod picture;
pub mod spec;
pub(crate) mod experiment;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use crate::player::{Player, PlayerInput};
use crate::scene::run_view::figure::FigurePictures;
use crate::scene::run_view::options::Screen;
use crate::scene::run_view::outline::{ColumnChoice, Outline};
use serde::{Deserialize, Serialize};

use crate::catalog::{self, CatalogEntry};
use crate::demo::figure::experiment::player_of_figure;
use crate::document::read_plain_link;
use crate::model::SECOND;
use crate::player::message::PlaybackMessage;
use crate::player::run_page::playground::clock::{is_ticking, now};
use crate::player::run_page::playground::headline::told;
use crate::scene::draw::display_list::DisplayList;
use crate::trace::Recording;
use moves::{Menu, Move};
use spec::{FigureSpec, FigureView};

/// How long the clock waits at a step until its text has been read, in real microseconds.
const STEP_MICROS: u64 = 3 * SECOND;

#[derive(Debug, thiserror::Error)]
pub enum FigureError {
    #[error("this figure's run can't be read, so the guide and the app may be of different versions; reload the page")]
    UnknownRun,
    #[error("after two minutes, the opening is at event {0} of {1}; name a shorter scenario under \"opening:\"")]
    EndlessOpening(u32, u32),
    #[error("a guide opens with its playground's first experiment, or with the scenario under \"opening:\"; add one")]
    NoOpening,
}

/// What the page's script asks of a figure.
#[derive(Clone, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Request {
    /// Lets this many real microseconds pass.
    Advance(u64),
    Play(bool),
    Seek(u32),
    Reset,
    /// Asks for the moves that are possible now, or for the one that is aimed at this point of the picture.
    Offer(Option<(f32, f32)>),
    Make(Move),
    /// Highlights the process or the messages with this name.
    Point(String),
    Link,
}

/// The answer to every request.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Status {
    pub event: u32,
    /// The events between which the reader can scrub.
    pub first: u32,
    pub last: u32,
    /// How many of the written steps have happened.
    pub steps_done: usize,
    /// The panel in which the run is shown, if each step has its own.
    pub panel: usize,
    pub is_playing: bool,
    pub time: String,
    /// After a move, the sentence that takes the place of the written steps.
    pub news: Option<String>,
    pub menu: Menu,
    pub link: String,
}

pub struct LiveFigure {
    spec: FigureSpec,
    entry: &'static CatalogEntry,
    /// The run as the guide describes it, up to the figure's start. A diagram shows it up to the last step.
    written: Recording,
    outline: Outline,
    player: Player,
    /// The outline of the player's run, as far as it has been drawn.
    played_outline: Outline,
    /// The event at which the reader first changed the run.
    changed_at: Option<u32>,
    news: String,
    pointed_name: String,
    /// The diagram, once it has been laid out for a screen.
    diagram: Option<(Screen, FigurePictures)>,
    /// The latest picture, which knows what a click hits.
    drawn: DisplayList,
}

impl LiveFigure {
    /// The figure at its start, paused.
    pub fn new(spec: FigureSpec) -> Result<LiveFigure, FigureError> {
        let entry = catalog::find(&spec.algorithm).ok_or(FigureError::UnknownRun)?;
        let plan = read_plain_link(&spec.link).map_err(|_| FigureError::UnknownRun)?.0.document.plan;
        let last = spec.steps.last().copied().ok_or(FigureError::UnknownRun)?;
        let mut written = Recording::new(entry.algorithm(&plan), Rc::new(plan), Vec::new());
        let shown_until = if spec.view == FigureView::Diagram { last } else { spec.start() };
        written.record_to(shown_until + 1);

        let scenario = Some(spec.scenario.clone());
        let choice = ColumnChoice { scenario, only: spec.columns.clone(), ..ColumnChoice::default() };
        Ok(LiveFigure {
            outline: Outline::of(&written, &choice, shown_until),
            player: fresh_player(entry, &written, &spec)?,
            played_outline: Outline::of(&written, &choice, 0),
            spec,
            entry,
            written,
            changed_at: None,
            news: String::new(),
            pointed_name: String::new(),
            diagram: None,
            drawn: DisplayList::default(),
        })
    }

    pub fn handle(&mut self, request: Request) -> Status {
        let mut menu = Menu::default();
        let mut link = String::new();
        match request {
            Request::Advance(real_micros) => self.advance(real_micros),
            Request::Play(is_playing) => self.play(is_playing),
            Request::Seek(event) => self.seek(event),
            Request::Reset => self.reset(),
            Request::Offer(point) => menu = self.menu(point),
            Request::Make(chosen) => self.make(chosen),
            Request::Point(name) => self.pointed_name = name,
            Request::Link => link = self.player.fragment(),
        }
        if let Some(told) = told(&self.player) {
            self.news.clone_from(&told.headline);
        } else if self.changed_at.is_some_and(|changed_at| self.event() <= changed_at) {
            "You haven’t reached your change yet.".clone_into(&mut self.news);
        }
        Status { menu, link, ..self.status() }
    }

    /// The run with the reader's moves, as far as it has been played.
    pub fn run(&self) -> &Recording {
        self.player.recording()
    }

    fn status(&self) -> Status {
        let event = self.event();
        let steps = &self.spec.steps;
        let written_until = self.changed_at.map_or(event, |changed_at| changed_at.min(event));
        Status {
            event,
            first: self.spec.start(),
            last: self.end(),
            steps_done: steps.partition_point(|step| *step <= written_until),
            panel: steps.partition_point(|step| *step < self.changed_at.unwrap_or(event)).min(steps.len() - 1),
            is_playing: is_ticking(&self.player),
            time: now(&self.player).to_string(),
            news: self.changed_at.map(|_| self.news.clone()),
            menu: Menu::default(),
            link: String::new(),
        }
    }

    fn event(&self) -> u32 {
        self.player.playback.event
    }

    fn end(&self) -> u32 {
        if self.changed_at.is_none() {
            return self.spec.steps.last().copied().unwrap_or_default();
        }
        // A changed run is recorded only as far as it has played, so the reader may take one more step.
        let run = self.player.recording();
        run.last() + u32::from(run.next_event_time().is_some())
    }

    fn advance(&mut self, real_micros: u64) {
        let before = self.event();
        self.player.run_clock(real_micros);
        if self.changed_at.is_some() {
            return;
        }
        let reached = self.spec.steps.iter().copied().find(|step| (before + 1..=self.event()).contains(step));
        let Some(step) = reached else { return };

        // In a busy run, one frame can go past a step.
        if self.event() > step {
            self.seek(step);
        }
        self.player.playback.playing = step < self.end();
        self.hold(STEP_MICROS);
    }

    fn hold(&mut self, real_micros: u64) {
        self.player.playback.holds.left = real_micros;
    }

    fn play(&mut self, is_playing: bool) {
        if is_playing && self.changed_at.is_none() && self.event() >= self.end() {
            self.reset();
        }
        self.player.playback.playing = is_playing;
        self.hold(0);
    }

    fn seek(&mut self, event: u32) {
        let event = event.clamp(self.spec.start(), self.end());
        self.player.playback.playing = false;
        self.player.record_to(event + 1);
        self.player.handle(PlayerInput::Playback(PlaybackMessage::Seek(event)));
    }

    fn reset(&mut self) {
        if let Ok(player) = fresh_player(self.entry, &self.written, &self.spec) {
            self.player = player;
            self.played_outline = Outline::of(&self.written, self.outline.choice(), 0);
            self.changed_at = None;
        }
    }
}

fn fresh_player(entry: &'static CatalogEntry, run: &Recording, spec: &FigureSpec) -> Result<Player, FigureError> {
    player_of_figure(entry, run, &spec.scenario, spec.start(), &spec.steps, spec.speed).ok_or(FigureError::UnknownRun)
}
