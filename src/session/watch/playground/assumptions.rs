//! Tells when the user's moves have taken a playground beyond what its algorithm is designed for.

use crate::faults::When;
use crate::model::{FailureModel, Time};
use crate::session::shown::Shown;
use crate::sim::{Plan, ScriptEntry, UnmetAssumption};

/// The assumption that the settings, the script, or the moves so far break, in words that follow "assumes".
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) fn broken_assumption(shown: &Shown) -> Option<&'static str> {
    let recording = shown.recording();
    let moves = recording.decisions().iter().filter(|decision| decision.after < shown.playback.event);
    let mut plan = Plan::clone(recording.plan());
    plan.script.extend(moves.map(|made| ScriptEntry { when: When::At(Time::ZERO), act: made.action.clone() }));
    plan.unmet_assumptions(recording.algorithm().card()).into_iter().find_map(|unmet| match unmet {
        UnmetAssumption::Failure { assumed: FailureModel::None, .. } => Some("no failures"),
        UnmetAssumption::Failure { given: FailureModel::Byzantine, .. } => Some("nobody lies"),
        UnmetAssumption::Failure { given: FailureModel::CrashRecovery, .. } => Some("no restarts"),
        UnmetAssumption::Failure { given: FailureModel::Omission, .. } => Some("no omissions"),
        UnmetAssumption::LossByHand { .. }
        | UnmetAssumption::Loss { .. }
        | UnmetAssumption::Corruption { .. }
        | UnmetAssumption::Flapping { .. }
        | UnmetAssumption::Duplication { .. } => Some("reliable links"),
        UnmetAssumption::Interference { .. } => Some("bounded delays"),
        _ => None,
    })
}
