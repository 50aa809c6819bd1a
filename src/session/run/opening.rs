//! Opening a link or a file. Its run has to be replayed, which may take long, so that happens in slices: between them
//! the page shows the progress and can be told to stop.

use std::time::Duration;

use crate::document::{self, Density, DocumentError, DocumentReplay, Exercise, OpenedDocument, Warning};
use crate::lesson::{Lecture, LessonWork};
use crate::model::ProcessId;
use crate::session::run::document::process_key;
use crate::session::session::{RECORDED_AHEAD, Session};
use crate::session::shown::Shown;
use crate::session::{LectureMessage, Zoom};

/// Number of events that are replayed in one slice.
const EVENTS_PER_SLICE: u32 = 5_000;

/// A document whose run is being replayed.
pub struct Opening {
    replay: DocumentReplay,
    warnings: Vec<Warning>,
    exercise: Exercise,
}

impl Opening {
    /// Number of recorded events, and the most that there will be.
    pub fn progress(&self) -> (u64, u64) {
        self.replay.progress()
    }
}

/// Messages to a document that takes long to open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OpenMessage {
    /// Begins to open a link's fragment, a whole link or the text of a file. A short run opens at once.
    Begin(String),
    /// Replays one more slice. The number is the time spent so far, ms.
    Go(u32),
    Stop,
}

impl Session {
    /// Opens a link or a file in one go.
    pub(in crate::session) fn open_text(&mut self, text: &str) {
        self.begin_opening(text);
        while self.run.opening.is_some() {
            self.replay_slice(0);
        }
    }

    pub(in crate::session) fn update_opening(&mut self, message: OpenMessage) {
        match message {
            OpenMessage::Begin(text) => self.begin_opening(&text),
            OpenMessage::Go(spent_ms) => self.replay_slice(spent_ms),
            OpenMessage::Stop => {
                if !self.stop_opening() {
                    self.notify("No run is being opened.".to_owned());
                }
            }
        }
    }

    /// Stops opening a document. Returns whether one was being opened.
    pub(in crate::session) fn stop_opening(&mut self) -> bool {
        let stopped = self.run.opening.take().is_some();
        if stopped {
            self.notify("Stopped. This is still the run from before.".to_owned());
        }
        stopped
    }

    pub(in crate::session) fn begin_opening(&mut self, text: &str) {
        if LessonWork::is_link(text) {
            return self.open_submissions(text);
        }
        if Lecture::is_link(text) || Lecture::is_file(text) {
            return self.update_lecture(LectureMessage::Import(text.to_owned()));
        }
        if self.open_homework(text) || self.open_worksheet(text) {
            return;
        }
        match document::open_exercise(text) {
            Ok((opened, exercise)) => self.begin_document(opened, exercise),
            Err(error) => self.refuse_document(&error),
        }
    }

    /// Begins to open a document that was read.
    pub(in crate::session) fn begin_document(&mut self, opened: OpenedDocument, exercise: Exercise) {
        let OpenedDocument { document, warnings } = opened;
        match DocumentReplay::new(document) {
            Ok(replay) => {
                self.run.opening = Some(Opening { replay, warnings, exercise });
                self.replay_slice(0);
            }
            Err(error) => self.refuse_document(&error),
        }
    }

    fn replay_slice(&mut self, spent_ms: u32) {
        let Some(mut opening) = self.run.opening.take() else { return };
        match opening.replay.advance(EVENTS_PER_SLICE, Duration::from_millis(spent_ms.into())) {
            Ok(false) => self.run.opening = Some(opening),
            Ok(true) => self.finish_opening(opening),
            Err(error) => self.refuse_document(&error),
        }
    }

    /// Refuses a document with a sentence. The run stays as it was.
    fn refuse_document(&mut self, error: &DocumentError) {
        self.run.opening = None;
        self.refuse(format!("Not opened: {error}."));
    }

    fn finish_opening(&mut self, Opening { replay, warnings, exercise }: Opening) {
        let document = replay.document().clone();
        let entry = match document.entry() {
            Ok(entry) => entry,
            Err(error) => return self.refuse_document(&error),
        };
        let replayed = replay.finish();
        let warnings: Vec<Warning> = warnings.into_iter().chain(replayed.warnings).collect();
        let branch = document.view.branch as usize;
        let mut next = Shown::from_branches(entry, replayed.branches, branch, document.view.event);
        next.diagram.zoom = Zoom::from_link_value(document.view.zoom);
        next.view.looks.apply_document_view(&document.view, document.plan.processes);
        let lens = document.view.lens.as_deref();
        next.lens.process =
            ProcessId::all(next.recording().plan().processes).find(|process| Some(&*process_key(*process)) == lens);
        next.run.title = document.title.clone();
        next.run.shipped = document.origin.as_deref().and_then(|id| entry.scenario(id));
        next.record_futures();
        *next.comparison.abandoned_branch_mut() = next.parent_or_newest_child();
        let is_first_program = self.recording().plan().program.is_none() && next.recording().plan().program.is_some();
        self.open_run(next);
        // Opening one of the person's saved programs sets this again afterwards.
        self.workspace.writing.saved.open_name = None;
        if is_first_program && self.view.presenting.is_none() {
            // A program is shown beside its run.
            self.view.density = Density::Simple;
        }
        self.begin_exercise(exercise);
        let texts: Vec<String> =
            warnings.iter().map(|warning| warning.to_string().trim_end_matches('.').to_owned()).collect();
        match texts.as_slice() {
            [] => {}
            // Warnings about the content of a recorded run are not errors of opening it.
            _ if warnings.iter().all(Warning::is_about_record) => self.notify(format!("Opened: {}.", texts.join("; "))),
            _ => self.refuse(format!("Opened, but {}.", texts.join("; "))),
        }
    }

    /// Records the shown branch until it has `events` events, or nothing more can happen.
    pub fn record_to(&mut self, events: u32) {
        self.recording_mut().record_to(events);
    }

    /// Records ahead of the playhead, far enough to show the future as a preview.
    pub(in crate::session) fn record_ahead(&mut self) {
        let scenario_len = self.run.shipped.as_ref().map_or(0, |scenario_len| scenario_len.events);
        let target_len = scenario_len.max(self.playback.event + RECORDED_AHEAD);
        self.recording_mut().record_to(target_len);
    }
}
