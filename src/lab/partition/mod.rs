//! “What a partition costs”: two copies of one value, and four policies for answering, with and without a cut between
//! the copies.
//!
//! The client Ann writes at server A, and the client Ben reads at server B.

mod picture;
mod store;
mod view;

pub use store::{ClientResult, Outcome, Policy, ServerMessage, StoreSettings};

use super::{Badges, LabKind, LabState, LabTexts, Move, MoveKind, Screen};

/// Longest delay between the servers, in milliseconds.
const MAX_LATENCY_MS: usize = 150;
const POLICY_COUNT: usize = Policy::ALL.len();
const ALL_POLICIES_MASK: u8 = (1 << POLICY_COUNT) - 1;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The learner is to predict what Ben's read returns.
    FirstQuestion,
    /// The learner has just given this answer.
    Answered(usize),
    Trying,
    /// The learner claims that no policy works, but has not tried all.
    ClaimedTooEarly,
    /// The learner claims that no policy works, after trying all four.
    Claimed,
    /// The question about three copies, with the last answer.
    LastQuestion(Option<usize>),
}

/// State of the laboratory.
pub(super) struct PartitionLab {
    store: StoreSettings,
    stage: Stage,
    /// Policies that were tried under the cut, a bit for each.
    tried_policies: u8,
}

impl PartitionLab {
    pub fn new() -> PartitionLab {
        PartitionLab {
            store: StoreSettings {
                copies: 2,
                policy: Policy::NOBODY_ASKS,
                is_cut: true,
                latency_ms: 40,
                ann_writes: true,
            },
            stage: Stage::FirstQuestion,
            tried_policies: 0,
        }
    }

    /// Three copies with majorities, of which one is cut off.
    fn three_copies() -> StoreSettings {
        StoreSettings { copies: 3, policy: Policy::BOTH_ASK, latency_ms: 10, ..PartitionLab::new().store }
    }

    /// Whether the closing question has its right answer: everybody, some, or nobody.
    fn is_solved(&self) -> bool {
        let Stage::LastQuestion(Some(given)) = self.stage else { return false };
        let outcome = PartitionLab::three_copies().run();
        let served = outcome
            .operations
            .iter()
            .filter(|operation| matches!(outcome.result(operation), ClientResult::Stored | ClientResult::Fresh))
            .count();
        given == usize::from(served < outcome.operations.len()) + usize::from(served == 0)
    }
}

impl LabState for PartitionLab {
    fn apply(&mut self, Move { kind, number }: Move) -> Option<()> {
        let store = &mut self.store;
        match (kind, self.stage) {
            (MoveKind::Answer, Stage::FirstQuestion) if number < 3 => self.stage = Stage::Answered(number),
            (MoveKind::Answer, Stage::LastQuestion(_)) if number < 3 => self.stage = Stage::LastQuestion(Some(number)),
            (_, Stage::FirstQuestion) => return None,
            (MoveKind::SetPolicy, _) => (store.policy, self.stage) = (*Policy::ALL.get(number)?, Stage::Trying),
            (MoveKind::ToggleCut, _) => (store.is_cut, self.stage) = (!store.is_cut, Stage::Trying),
            (MoveKind::SetLatency, _) if number <= MAX_LATENCY_MS => store.latency_ms = number,
            (MoveKind::View, Stage::Claimed) => store.ann_writes ^= true,
            (MoveKind::Next, Stage::Claimed) => self.stage = Stage::LastQuestion(None),
            (MoveKind::Next, _) if store.is_cut => {
                self.stage =
                    if self.tried_policies == ALL_POLICIES_MASK { Stage::Claimed } else { Stage::ClaimedTooEarly }
            }
            _ => return None,
        }
        store.ann_writes |= self.stage != Stage::Claimed;
        self.tried_policies |= u8::from(store.is_cut) << store.policy.index();
        Some(())
    }

    fn earned_badges(&self) -> Badges {
        if self.is_solved() { LabKind::Partition.required_badges() } else { 0 }
    }

    fn show(&self, texts: &LabTexts, screen: &mut Screen) {
        match self.stage {
            Stage::FirstQuestion => self.show_first_question(texts, screen),
            Stage::LastQuestion(given) => self.show_last_question(texts, screen, given),
            _ => self.show_result(texts, screen),
        }
    }
}
