//! A what-if is a story in which the user has made a move. This plays it to its end and says what the move changed.

mod changes;
mod difference;
mod ending;
mod outcomes;
pub(crate) mod redirect;
mod steps;
pub(crate) mod story;

use std::cell::OnceCell;
use std::rc::Rc;

use crate::model::digest_of;
use crate::player::cache::Cache;
use crate::player::run_page::story::Story;
use crate::player::shown::Shown;
use crate::scene::run_view::key_steps::KeyStep;
use crate::trace::{Recording, RunComparison};

pub use changes::Row;
pub use difference::Difference;
use ending::PlayedRuns;
use story::WrittenStory;

/// A move that comes this many events after the story would have ended is no longer compared with it.
const MAX_EXTRA_EVENTS: u32 = 1_000;

/// A story with the user's moves, compared with the story as it was written.
pub struct WhatIf {
    /// The changed run, recorded at least up to `ends_at`.
    pub recording: Recording,
    /// The key steps after the story's start, in order. The last one is at `ends_at`.
    pub steps: Vec<KeyStep>,
    /// The events of the user's moves, in order.
    pub moves: Vec<u32>,
    /// The first step after the latest move at which the two runs differ in a way that matters.
    pub first_difference: Option<Difference>,
    /// The events that lead from the moves to the first difference.
    pub causal_path: Vec<u32>,
    pub ends_at: u32,
    /// One sentence about the most important change.
    pub conclusion: String,
    pub rows: Vec<Row>,
    /// A sentence for each entry of the script that was redirected, was skipped, or is still waiting.
    pub notes: Vec<String>,
    /// The same steps, as the clock and the track need them.
    pub(crate) story: OnceCell<Rc<Story>>,
}

/// The key has the address of the plan, which the cached recording keeps alive, a digest of the decisions, and the
/// story's first and last event.
pub(crate) type WhatIfCache = Cache<(usize, u64, u32, u32), WhatIf>;

/// The shown run as a what-if. There is none in a free run or an unchanged story, or where it would reveal too much.
pub fn what_if(shown: &Shown) -> Option<Rc<WhatIf>> {
    let recording = shown.recording();
    if recording.decisions().is_empty() || shown.lens.process.is_some() || shown.hides_future() {
        return None;
    }
    let story = WrittenStory::of(shown).filter(|_| shown.incident().is_none())?;
    let first_move = redirect::own_moves(recording).next()?;

    // A story that has played on past its ending is a free run. In a playground, a move may come after a wait.
    let last_move = redirect::own_moves(recording).next_back().unwrap_or(first_move);
    let is_late =
        first_move > story.ends_at.saturating_add(2) || last_move > story.ends_at.saturating_add(MAX_EXTRA_EVENTS);
    if is_late {
        return None;
    }
    let key = (Rc::as_ptr(recording.plan()).addr(), digest_of(&recording.decisions()), story.starts_at, story.ends_at);
    Some(shown.caches.what_if.get_or_compute(key, || WhatIf::of(recording, &story, first_move)))
}

/// The what-if, if the pane *What changed* is open. It is at the first difference and at the ending, unless a card is.
pub fn explained_what_if(shown: &Shown) -> Option<Rc<WhatIf>> {
    let what_if = what_if(shown)?;
    let event = shown.playback.event;
    let is_difference = what_if.first_difference.as_ref().is_some_and(|difference| difference.event == event);
    let has_room = shown.is_watched() && !shown.has_card() && shown.compared_fork().is_none();
    (has_room && (is_difference || event == what_if.ends_at)).then_some(what_if)
}

impl WhatIf {
    fn of(recording: &Recording, story: &WrittenStory<'_>, first_move: u32) -> WhatIf {
        let moves: Vec<u32> = redirect::own_moves(recording).collect();
        let last_move = moves.last().copied().unwrap_or(first_move);
        let runs = PlayedRuns::of(recording, story.ends_at, last_move);

        let comparison = RunComparison::new(runs.recordings(), runs.shared);
        let other_outcome = difference::first_other_outcome(&runs, &comparison);
        let ends_at = runs.ending(other_outcome.as_ref().map(|difference| difference.event));
        let (change, rows) = changes::changes(&runs, &moves, ends_at);

        // A run can also end differently because something fails to happen, which no outcome marks.
        let other_step = || difference::first_other_step(&runs, &comparison, ends_at).filter(|_| change.is_some());
        let first_difference = other_outcome.or_else(other_step);
        let difference_at = first_difference.as_ref().map(|difference| difference.event);
        let subject = if moves.len() > 1 { "moves" } else { "move" };

        // Otherwise, a fault that no process ever notices would look like one that the algorithm tolerates.
        let is_unnoticed = runs.changed.recording.last() == last_move && runs.changed.recording.head().is_over();
        let conclusion = change.unwrap_or_else(|| match is_unnoticed {
            true => format!("Nothing follows your {subject}, because no messages or timers are pending."),
            false => format!("Your {subject} didn’t change the outcome."),
        });
        WhatIf {
            steps: steps::steps(&runs.changed.recording, story, &moves, difference_at, ends_at),
            causal_path: difference::causal_path(&runs, &comparison, &moves, difference_at),
            notes: redirect::notes(&runs, ends_at),
            recording: runs.changed.recording,
            moves,
            first_difference,
            ends_at,
            conclusion,
            rows,
            story: OnceCell::new(),
        }
    }
}
