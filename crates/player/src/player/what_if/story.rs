//! The story that a run began as, and the two ways back to it: undoing every move, and comparing with it.

use crate::catalog::listing::listed_scenario;
use crate::player::Player;
use crate::player::run::branches::TOO_MANY_FORKS;
use crate::player::run::sharing::follows_plan;
use crate::player::run_page::playground::experiment;
use crate::player::shown::Shown;
use crate::program_run::scenarios::Annotation;
use crate::trace::Branch;

const NO_MOVES: &str = "You haven’t made any moves in this run.";

/// An experiment or a built-in scenario, as it was written.
pub(super) struct WrittenStory<'a> {
    pub starts_at: u32,
    pub ends_at: u32,
    pub landmarks: &'a [Annotation],
}

impl WrittenStory<'_> {
    /// The story of the shown run, unless its settings have been changed.
    pub(super) fn of(shown: &Shown) -> Option<WrittenStory<'_>> {
        if !is_open_to_what_ifs(shown) {
            return None;
        }
        let recording = shown.recording();
        if let Some(experiment) = experiment::current(shown) {
            let landmarks = &experiment.scenario.landmarks;
            let story = WrittenStory { starts_at: experiment.starts_at, ends_at: experiment.ends_at, landmarks };
            return follows_plan(recording, &experiment.plan).then_some(story);
        }

        let shipped = shown.run.shipped.as_ref().filter(|shipped| follows_plan(recording, &shipped.plan))?;

        // The ending of a scenario that opens as charts is about the charts, so no step can be compared with it.
        let listed = listed_scenario(shown.run.entry.card.id, shipped.id).filter(|it| !it.declared.opens_as_charts)?;
        let starts_at = recording.algorithm().view_spec().scenario(shipped.id).starts_at;
        Some(WrittenStory { starts_at, ends_at: listed.ends_at(), landmarks: &listed.declared.landmarks })
    }
}

/// Whether the run began as a story, and the user's moves in it are neither a task nor an answer.
pub(crate) fn is_open_to_what_ifs(shown: &Shown) -> bool {
    let is_story = experiment::current(shown).is_some() || shown.run.shipped.is_some();
    is_story && shown.offers_moves() && !shown.has_goal()
}

/// Undoes every move, and goes to the moment before the first one. This can be undone too.
pub(crate) fn undo_every_move(player: &mut Player) {
    let Some(first) = player.recording().decisions().first().map(|decision| decision.after) else {
        return player.refuse(NO_MOVES.to_owned());
    };
    let root = &player.run.branches.get(0).recording;
    let shared = root.decisions().first().map_or(root.last(), |decision| decision.after);
    let mut story = root.truncated_with(shared, []);
    story.record_to(first + 1);

    player.comparison.compare = None;
    player.replace_first_branch(shared, story, first);
    if !player.is_live() {
        player.record_ahead();
    }
}

/// The index of a fork that has the shown run without its moves. One is added if there is none.
pub(crate) fn fork_without_moves(player: &mut Player) -> Result<usize, String> {
    let recording = player.recording();
    let shared = recording.decisions().first().ok_or(NO_MOVES)?.after;
    let is_original =
        |branch: &Branch| branch.recording.decisions().is_empty() && branch.recording.plan() == recording.plan();
    if let Some(index) = player.run.branches.list().iter().position(is_original) {
        return Ok(index);
    }
    if player.run.branches.is_full() {
        return Err(TOO_MANY_FORKS.to_owned());
    }

    let mut original = recording.truncated_with(shared, []);
    original.record_to(recording.len());
    let parent = (player.run.branch, shared);
    player.run.branches.add("Original run".to_owned(), parent, false, original);
    if player.run.branch == 0 && player.run.branches.get(0).name == "main" {
        "Your run".clone_into(&mut player.run.branches.get_mut(0).name);
    }
    Ok(player.run.branches.list().len() - 1)
}
