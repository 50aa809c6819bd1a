//! What the player's owner has said about the run: how the user is guided through it, and how much of it may be shown.

use crate::document::Density;
use crate::model::Set;
use crate::player::message::Tool;
use crate::player::shown::Shown;
use crate::player::state::live::Live;
use crate::player::state::question::Phase;

/// What the user has been asked to do with the shown run. Opening another run ends that.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Guidance {
    #[default]
    None,
    /// The player's owner decides what is shown, and which moves are offered.
    Guided,
    /// The user makes moves to reach a goal.
    Goal,
}

/// What is to be opened once its file has been fetched, and the files that couldn't be. Opening another run cancels
/// what is pending.
#[derive(Clone, Default)]
pub struct Waiting {
    /// The id of a file that the player's owner waits for, and the index of the item to open in it.
    pub pending_item: Option<(String, Option<usize>)>,
    /// The link to open once that file is there.
    pub pending_link: Option<String>,
    pub failed_files: Set<String>,
    /// Algorithms whose file of questions could not be fetched.
    pub failed_question_files: Set<String>,
}

impl Shown {
    pub fn is_guided(&self) -> bool {
        self.guide == Guidance::Guided
    }

    pub fn has_goal(&self) -> bool {
        self.guide == Guidance::Goal
    }

    /// The tool in the drawer, if that is open.
    pub fn open_tool(&self) -> Option<Tool> {
        let first = if self.live.is_some() { Tool::Settings } else { Tool::Steps };
        self.drawer.filter(|drawer| drawer.is_open).map(|drawer| drawer.tool.unwrap_or(first))
    }

    pub fn close_drawer(&mut self) {
        if let Some(drawer) = &mut self.drawer {
            drawer.is_open = false;
        }
    }

    /// Whether the drawer has to stay closed, because its tools could give the answer to a question away.
    pub fn withholds_tools(&self) -> bool {
        let is_closed = self.drawer.is_some() && self.open_tool().is_none();
        is_closed && self.reveal_limit().is_some() && !self.allows_tools_in_questions()
    }

    /// Whether the author of the run's questions lets students use the tools.
    pub(crate) fn allows_tools_in_questions(&self) -> bool {
        self.questions.exercise.density == Some(Density::Tools)
    }

    /// Whether the run has a headline and key events, as it always does on the page.
    pub fn is_narrated(&self) -> bool {
        self.drawer.is_some() || self.view.wants_narration
    }

    /// Whether the drawer is open. A player without a page has none, and leaves out the narration instead.
    pub fn shows_tools(&self) -> bool {
        self.drawer.map_or(!self.view.wants_narration, |drawer| drawer.is_open)
    }

    pub fn show_tools(&mut self, is_shown: bool) {
        match &mut self.drawer {
            Some(drawer) => drawer.is_open = is_shown,
            None => self.view.wants_narration = !is_shown,
        }
    }

    /// Whether the run is narrated, with no tool beside it.
    pub fn is_run_alone(&self) -> bool {
        self.is_narrated() && self.open_tool().is_none()
    }

    /// Shows the narrated run with no tool beside it.
    pub fn show_run_alone(&mut self) {
        if !self.is_narrated() {
            self.view.wants_narration = true;
        }
        self.close_drawer();
    }

    /// Whether the run is narrated, without a question or a guide.
    pub fn is_watched(&self) -> bool {
        self.is_narrated() && self.questions.active.is_none() && !self.is_guided()
    }

    /// Whether the run is shown as a playground. In one process's view, it plays like any other run.
    pub fn is_live(&self) -> bool {
        self.live.is_some() && self.is_watched() && self.lens.process.is_none() && !self.hides_future()
    }

    /// In a playground, the simulated time that has passed since the current event, µs.
    pub(crate) fn waited(&self) -> u64 {
        let is_current = |live: &&Live| self.is_live() && live.position == Some((self.run.branch, self.playback.event));
        self.live.as_ref().filter(is_current).map_or(0, |_| self.playback.waited)
    }

    /// Whether a single step passes over routine events. An exercise may be about exactly those.
    pub fn skips_routine(&self) -> bool {
        self.view.skips_routine && self.guide == Guidance::None && self.lens.process.is_none()
    }

    /// Whether the picture lets the user change the run: it has no question, or the answer has been shown.
    pub fn offers_moves(&self) -> bool {
        let is_settled = self.questions.active.as_ref().is_none_or(|active| active.phase == Phase::Told);
        self.is_narrated() && is_settled && !self.is_guided()
    }

    /// The last event that the question allows to be shown.
    pub fn reveal_limit(&self) -> Option<u32> {
        self.questions.active.as_ref().and_then(|active| active.reveal_limit())
    }

    /// Is what comes after the playhead hidden?
    pub fn hides_future(&self) -> bool {
        // A narrated run never shows its future anyway, and a comparison of forks needs it.
        let is_presenting_tools =
            self.view.presenting.is_some() && !self.is_narrated() && self.comparison.compare.is_none();
        is_presenting_tools
            || self.questions.is_past_only
            || self.view.hides_future
            || self.awaits_question()
            || self.reveal_limit().is_some()
    }

    /// Whether the question that was shared with this run is still being loaded.
    pub fn awaits_question(&self) -> bool {
        self.questions.exercise.asks.is_some()
    }
}
