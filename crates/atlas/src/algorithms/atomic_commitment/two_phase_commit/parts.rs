//! What Network draws: the coordinator’s votes, and each process’s state and log.

use super::*;
use crate::algorithms::replication::parts::SLATE;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(process: &TwoPhaseCommit, parts: &mut ProcessParts, env: &LocalEnv) {
    parts.place(u32::from(env.me != COORDINATOR));
    match process {
        TwoPhaseCommit::Coordinator(coordinator) => {
            let Coordinator { log, voting_on, voted_yes, voted_no, .. } = coordinator;
            parts.fill(match log.outcome(log.latest_transaction) {
                Some(outcome) => outcome_item(outcome),
                None if voting_on.is_some() => {
                    PartItem::new("collects votes").style(PartStyle::Active).symbol(PartSymbol::Flag)
                }
                None => PartItem::new("coordinator"),
            });

            let participants = ProcessId::all(env.process_count).filter(|other| *other != COORDINATOR);
            let pip = |voter: ProcessId| {
                let pip = PartItem::new(voter);
                if voted_no.contains(&voter) {
                    pip.color(NO_COLOR).symbol(PartSymbol::Cross).pending(true)
                } else {
                    pip.style(PartStyle::Good).pending(!voted_yes.contains(&voter))
                }
            };
            let outcome = log.outcome(log.latest_transaction);

            // The votes don't survive a crash.
            if voting_on.is_none() && voted_yes.is_empty() && voted_no.is_empty() && outcome.is_some() {
                parts.keep_room();
            } else {
                parts.tally("votes", participants.map(pip), u32::from(env.process_count) - 1);
            }
            parts.cells("log", outcome.map(outcome_item));
        }
        TwoPhaseCommit::Cohort(cohort) => {
            let phase = cohort.shown_phase();
            parts.fill(match phase {
                Phase::Prepared => PartItem::new("in doubt").style(PartStyle::Waiting).symbol(PartSymbol::Lock),
                _ if cohort.will_vote_no() => PartItem::new("will vote no"),
                Phase::Init => PartItem::new("participant"),
                Phase::Decided(outcome) => outcome_item(outcome),
            });

            if phase == Phase::Prepared {
                parts.cells("", [yes_vote(), PartItem::new("unknown").under("decision").pending(true)]);
            }
        }
    }
}

/// A participant's vote on its latest transaction, which its log no longer shows once it has decided. While it's in
/// doubt, an arrow points to a coordinator that is down.
pub(super) fn declare_vote(all: &GlobalState<'_, TwoPhaseCommit>, process: ProcessId, parts: &mut ProcessParts) {
    let Some(TwoPhaseCommit::Cohort(cohort)) = all.process(process) else { return };
    let transaction = cohort.latest_transaction();
    let has_refused = matches!(all.process(COORDINATOR), Some(TwoPhaseCommit::Coordinator(coordinator))
    if coordinator.log.latest_transaction == transaction && coordinator.voted_no.contains(&process));
    let has_agreed = all.ghost().voted_yes.get(&transaction).is_some_and(|voters| voters.contains(&process));
    if cohort.shown_phase() == Phase::Prepared {
        if !all.is_up(COORDINATOR) {
            parts.belief(COORDINATOR, PartItem::new("waits for").style(PartStyle::Waiting), Claim::Unjudged);
        }
    } else if has_refused {
        parts.fill(PartItem::new("aborted").color(NO_COLOR).symbol(PartSymbol::Cross));
        parts.cells("", [PartItem::new("no").under("vote").color(NO_COLOR)]);
    } else {
        parts.cells("", has_agreed.then(yes_vote));
    }
}

fn yes_vote() -> PartItem {
    PartItem::new("yes").under("vote").color(2)
}

/// Magenta, because a no vote isn't an error.
const NO_COLOR: u32 = 1;

fn outcome_item(outcome: Outcome) -> PartItem {
    match outcome {
        Outcome::Commit => PartItem::new("committed").style(PartStyle::Good),
        Outcome::Abort => PartItem::new("aborted").color(SLATE).symbol(PartSymbol::Cross),
    }
}
