//! What Network draws: the coordinator’s votes, and each process’s state and log.

use super::*;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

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
                    pip.color(ABORT_COLOR).symbol(PartSymbol::Cross)
                } else {
                    pip.style(PartStyle::Good).pending(!voted_yes.contains(&voter))
                }
            };
            parts.tally("votes", participants.map(pip), u32::from(env.process_count) - 1);
            let latest = log.latest_transaction;
            parts.cells("log", log.outcome(latest).map(outcome_item));
        }
        TwoPhaseCommit::Cohort(cohort) => {
            let phase = cohort.shown_phase();
            parts.fill(match phase {
                Phase::Prepared => PartItem::new("in doubt").style(PartStyle::Waiting).symbol(PartSymbol::Lock),
                _ if cohort.will_vote_no() => PartItem::new("will vote no"),
                Phase::Init => PartItem::new("participant"),
                Phase::Decided(outcome) => outcome_item(outcome),
            });

            let open = ["commit?", "abort?"].into_iter().filter(|_| phase == Phase::Prepared);
            parts.cells("voted yes", open.map(|name| PartItem::new(name).pending(true)));
        }
    }
}

/// Magenta, because an abort isn't an error.
const ABORT_COLOR: u32 = 1;

fn outcome_item(outcome: Outcome) -> PartItem {
    match outcome {
        Outcome::Commit => PartItem::new("committed").style(PartStyle::Good),
        Outcome::Abort => PartItem::new("aborted").color(ABORT_COLOR).symbol(PartSymbol::Cross),
    }
}
