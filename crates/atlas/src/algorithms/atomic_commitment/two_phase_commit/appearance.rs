//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::ProcessParts;

impl Appearance for TwoPhaseCommit {
    const TAKEAWAY: &'static str =
        "After voting yes, a participant must wait for the decision, even if the coordinator fails.";
    const NEXT: &'static str = "three-phase-commit";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Abort];

    fn role(&self) -> Role {
        match self {
            Self::Coordinator(coordinator) => coordinator.role(),
            Self::Cohort(cohort) => cohort.role(),
        }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn parts(&self, parts: &mut ProcessParts, env: &LocalEnv, _: &Options) {
        parts::declare(self, parts, env);
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        parts::declare_vote(all, process, parts);
    }

    fn state_row(&self, env: &LocalEnv, options: &Self::Options) -> StateRow {
        view::state_row(self, env, options)
    }

    fn badge(&self) -> Option<Badge> {
        let number = match self {
            Self::Coordinator(coordinator) => coordinator.latest_transaction(),
            Self::Cohort(cohort) => cohort.latest_transaction(),
        };
        (number > 0).then_some(Badge { letter: 'T', number })
    }

    fn summary(&self, process_count: u16) -> ProcessSummary {
        match self {
            Self::Coordinator(coordinator) => coordinator.summary(process_count),
            Self::Cohort(cohort) => cohort.summary(),
        }
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        match self {
            Self::Coordinator(coordinator) => coordinator.counts_for(from, message),
            Self::Cohort(_) => None,
        }
    }
}

impl Variables for TwoPhaseCommit {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Coordinator(coordinator) => coordinator.variables(),
            Self::Cohort(cohort) => cohort.variables(),
        }
    }
}
