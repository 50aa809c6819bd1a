//! *Why?*, which opens the rest of a sentence's explanation beside the picture.

use crate::player::Player;
use crate::player::run_page::drawer::code::pseudocode_at;
use crate::player::run_page::story::story;
use crate::player::shown::Shown;
use crate::scene::input::scene_input::Selection;

impl Shown {
    /// Whether the heading keeps its explanation behind *Why?*. In a task, a counterexample, or an imported log, the
    /// second line is what the user came for, so it stays in sight.
    pub fn tells_one_sentence(&self) -> bool {
        let is_story = || self.run.shipped.is_some() && self.is_watched() && self.incident().is_none();
        self.is_live() || !self.is_guided() && !self.has_goal() && self.lens.process.is_none() && is_story()
    }

    /// Whether the pane is on screen. A card takes its place for as long as that is open.
    pub fn shows_why(&self) -> bool {
        self.view.explains && self.tells_one_sentence() && !self.waits_for_user()
    }
}

/// Pauses at this event and opens the pane, or else closes it.
pub(crate) fn explain(player: &mut Player, event: Option<u32>) {
    player.view.explains = event.is_some();
    if let Some(event) = event {
        (player.selection.selection, player.selection.split) = (Selection::Nothing, None);
        player.causality.pinned = None;
        player.seek(event);
    }
}

/// The lines of the pseudocode that this event went through. A story's first sentence isn't about a step, so it has none.
pub fn executed_lines(shown: &Shown, event: u32) -> Vec<&str> {
    if story(shown).is_some_and(|story| story.start == event) {
        return Vec::new();
    }
    let lines = pseudocode_at(shown, event).into_iter().flat_map(|(_, lines)| lines);
    lines.filter(|line| line.lit).map(|line| line.text).collect()
}
