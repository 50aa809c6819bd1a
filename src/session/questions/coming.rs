//! Loading screen for the run that a link or a card names: while its files are fetched, and after that has failed.

use crate::catalog;
use crate::lesson::CHALLENGES_FILE_ID;
use crate::question::QuestionRef;
use crate::session::Panel;
use crate::session::session::Session;

/// Loading screen: what will be shown once its files have arrived.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadingView {
    /// Name of the algorithm, or “Lesson” or “Challenge”.
    pub category: String,
    pub title: String,
    /// Whether fetching a file failed.
    pub has_failed: bool,
    /// Whether the run can be seen without its question.
    pub can_show_run: bool,
}

impl Session {
    /// Whether the loading screen is shown in place of a run, also after a failure.
    pub fn shows_loading(&self) -> bool {
        let is_awaited = self.workspace.awaited.is_some() || self.workspace.learning.pending_beat.is_some();
        (self.run.is_placeholder && (is_awaited || self.run.opening.is_some())) || self.has_load_failed()
    }

    /// Whether fetching a file failed that a pending question or lesson needs.
    pub(in crate::session) fn has_load_failed(&self) -> bool {
        self.question_load_failed() || self.lesson_load_failed()
    }

    /// Closes the panel if loading has just failed, so that the error can be seen.
    pub(in crate::session) fn reveal_load_failure(&mut self, had_failed: bool) {
        if !had_failed && self.has_load_failed() {
            self.view.panel = Panel::None;
        }
    }

    pub fn loading_view(&self) -> Option<LoadingView> {
        if !self.shows_loading() {
            return None;
        }
        if let Some(question_id) = &self.workspace.awaited {
            let entry = question_id.algorithm.as_deref().and_then(catalog::find)?;
            let title = entry.scenario(&question_id.scenario).map_or(entry.card.name, |shipped| shipped.title);
            let (category, title) = (entry.card.name.to_owned(), title.to_owned());
            return Some(LoadingView { category, title, has_failed: self.question_load_failed(), can_show_run: true });
        }
        let Some((id, _)) = &self.workspace.learning.pending_beat else {
            let (category, title) = (String::new(), "Opening a run".to_owned());
            return Some(LoadingView { category, title, has_failed: false, can_show_run: false });
        };
        if id == CHALLENGES_FILE_ID {
            let (category, title) = ("Challenge".to_owned(), "Opening a challenge".to_owned());
            return Some(LoadingView { category, title, has_failed: self.lesson_load_failed(), can_show_run: false });
        }
        // Until a lesson's file is loaded, its id serves as its title.
        let title_from_id = || id.replace('-', " ");
        let title = self.workspace.learning.lessons().get(id).map_or_else(title_from_id, |lesson| lesson.title.clone());
        Some(LoadingView {
            category: "Lesson".to_owned(),
            title,
            has_failed: self.lesson_load_failed(),
            can_show_run: false,
        })
    }

    /// The question whose file is being fetched, unless its run is already open.
    pub fn awaited_question(&self) -> Option<&QuestionRef> {
        self.workspace.awaited.as_ref().filter(|_| !self.awaits_question())
    }

    /// Whether fetching the file of the pending question failed.
    fn question_load_failed(&self) -> bool {
        let awaited = self.workspace.awaited.as_ref().and_then(|question_id| question_id.algorithm.as_ref());
        awaited.is_some_and(|algorithm| self.workspace.failed_question_files.contains(algorithm))
    }

    /// Fetches the files again that failed to load.
    pub(in crate::session) fn retry_loading(&mut self) {
        self.workspace.failed_question_files.clear();
        self.workspace.learning.failed_files.clear();
    }

    /// Stops waiting for files, and shows the run without its question.
    pub(in crate::session) fn skip_loading(&mut self) {
        self.workspace.learning.pending_beat = None;
        let Some(question_id) = self.workspace.awaited.take() else { return };
        // The run may be open already, with only its question missing.
        let is_run_open = self.questions.exercise.asks.take().is_some();
        let entry = question_id.algorithm.as_deref().and_then(catalog::find).filter(|_| !is_run_open);
        if let Some((entry, shipped)) = entry.and_then(|entry| Some((entry, entry.scenario(&question_id.scenario)?))) {
            self.begin_question(entry, shipped, &question_id);
        }
    }
}
