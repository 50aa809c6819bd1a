//! A change to a run, and the original run that it is compared with.

use crate::scene::words::{sentence, telling};
use crate::session::shown::Shown;
use crate::session::watch::outcome::{Outcome, leaders_phrase};

/// The run as it was before somebody changed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OriginalRunView {
    pub branch: usize,
    /// How it ended: “as it was: B leads”.
    pub label: String,
    /// Index of the last milestone that both runs share.
    pub last_shared_index: usize,
}

impl Shown {
    /// The parent branch, and the last event that both share.
    fn fork_point(&self) -> Option<(usize, u32)> {
        self.run.branches.get(self.run.branch).parent
    }

    /// Whether the playhead is at the first event of a fork: the person's change.
    pub(in crate::session) fn is_at_fork_start(&self) -> bool {
        self.fork_point().is_some_and(|(_, last_shared)| self.playback.event == last_shared + 1)
    }

    /// What was done, and how the run ended before.
    pub(in crate::session) fn change_summary(&self) -> Option<String> {
        let (branch, last_shared) = self.fork_point()?;
        let event_text = telling::narrate(self.recording(), last_shared + 1);
        let change_text = event_text.split([':', ',']).next().unwrap_or_default().trim_end_matches('.');
        let original_ending =
            self.ending_text(branch).map(|end| format!(" Without that: {}", sentence::with_full_stop(end)));
        Some(format!("{change_text}.{}", original_ending.unwrap_or_default()))
    }

    /// The event of the newest change to the shown run, if it was changed. There is none while the future is cut off,
    /// because the outcome of a change would reveal it.
    pub(super) fn last_change(&self) -> Option<u32> {
        let is_whole_run = !self.questions.is_past_only && self.lens.viewpoint().is_none();
        self.last_change_of(self.run.branch).filter(|_| is_whole_run)
    }

    /// The event of the newest change to a branch: the start of the fork, or a later action.
    pub(super) fn last_change_of(&self, branch: usize) -> Option<u32> {
        let branch = self.run.branches.get(branch);
        let last_action = branch.recording.decisions().last().map(|decision| decision.after);
        last_action.max(branch.parent.map(|(_, last_shared)| last_shared)).map(|before| before.saturating_add(1))
    }

    /// How a branch ended, in the words of its story if it has one and wasn't changed.
    fn ending_text(&self, branch: usize) -> Option<String> {
        let story = self.story_of(branch).filter(|_| self.last_change_of(branch).is_none());
        story.map(|story| story.ending.to_owned()).or_else(|| self.leaders_text(branch))
    }

    /// Who leads at the end of a branch, if any process does.
    fn leaders_text(&self, branch: usize) -> Option<String> {
        let leaders = self.ending_of(branch).leaders();
        leaders.filter(|leaders| !leaders.is_empty()).map(|leaders| leaders_phrase(&leaders))
    }

    /// What came of the change: what is different at the end, or that nothing is.
    pub(in crate::session) fn outcome_of_change(&self) -> Option<String> {
        let (branch, last_shared) = self.fork_point()?;
        let (original, changed) = (self.ending_of(branch), self.ending_of(self.run.branch));
        Some(Outcome { original: &original, changed: &changed, last_shared }.sentence())
    }

    /// The original run, for the second row of milestones.
    pub(in crate::session) fn original_view(&self, milestones: &[u32]) -> Option<OriginalRunView> {
        let (branch, last_shared) = self.fork_point()?;
        let milestone = milestones.partition_point(|milestone| *milestone <= last_shared).saturating_sub(1);
        Some(OriginalRunView {
            branch,
            label: self.leaders_text(branch).map_or("as it was".to_owned(), |text| format!("as it was: {text}")),
            last_shared_index: milestone,
        })
    }
}
