//! The user's latest change to a run, what came of it, and the way back to the original run.

use crate::scene::words::moves::moves_up_to;

use crate::player::run_page::footer::ending::ending_of;
use crate::player::shown::Shown;
use crate::player::what_if::redirect::own_moves;
use crate::scene::words::telling;
use crate::sim::directive::Directive;
use crate::trace::Decision;

/// The run as it was before somebody changed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OriginalRunView {
    pub branch: usize,
    /// The label of the button that returns to it.
    pub label: String,
}

/// The parent branch, and the last event that both share.
fn fork_point(shown: &Shown) -> Option<(usize, u32)> {
    shown.run.branches.get(shown.run.branch).parent
}

/// The user's latest move up to this event. A fork with another script has none, so its first event stands in.
pub(crate) fn change_up_to(shown: &Shown, event: u32) -> Option<u32> {
    let fork_start = fork_point(shown).map(|(_, last_shared)| last_shared + 1).filter(|start| *start <= event);
    moves_up_to(shown.recording(), event).next().max(fork_start)
}

/// The sentence of the latest change up to the current step.
pub(crate) fn change_summary(shown: &Shown) -> Option<String> {
    let change = change_up_to(shown, shown.playback.event).filter(|_| shown.lens.viewpoint().is_none())?;
    Some(telling::narrate(shown.recording(), change))
}

/// The event of the newest change to the shown run, if it was changed: the start of the fork, or a later action. There
/// is none while the future is cut off, because the outcome of a change would reveal it.
pub(in crate::player::run_page) fn last_change(shown: &Shown) -> Option<u32> {
    let is_whole_run = !shown.questions.is_past_only && shown.lens.viewpoint().is_none();
    let decisions = shown.recording().decisions();
    let is_redirection = |decision: &Decision| matches!(decision.action.directive(), Some(Directive::Redirect { .. }));
    let last_action = match decisions.last() {
        Some(last) if is_redirection(last) => own_moves(shown.recording()).next_back().map(|event| event - 1),
        last => last.map(|decision| decision.after),
    };
    let before = last_action.max(fork_point(shown).map(|(_, last_shared)| last_shared)).filter(|_| is_whole_run)?;
    Some(before.saturating_add(1))
}

/// What came of the newest change, as a headline and a second line.
pub(crate) fn outcome_of_change(shown: &Shown) -> Option<(String, String)> {
    Some(ending_of(shown, last_change(shown)?).outcome().clone())
}

/// The run that the shown fork began in.
pub(crate) fn original_view(shown: &Shown) -> Option<OriginalRunView> {
    let (branch, _) = fork_point(shown)?;
    Some(OriginalRunView { branch, label: "Show the original run".to_owned() })
}
