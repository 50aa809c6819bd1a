//! “What a partition costs”: two copies of one value, and four ways to answer with and without a cut between them.

mod picture;
mod store;
mod view;

pub use store::{ClientResult, Outcome, ServerMessage, Store};

use super::{LabKind, LabState, Marks, Move, Screen, Verb, Words};

/// Longest delay between the servers, in milliseconds.
const MAX_DISTANCE: usize = 150;
/// Bits of a way to answer: which server asks the other first.
const A_ASKS: usize = 0b10;
const B_ASKS: usize = 0b01;
const WAYS: usize = 4;
const ALL_WAYS: u8 = (1 << WAYS) - 1;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// What is Ben told?
    Asked,
    /// The learner has just given this answer.
    Told(usize),
    Trying,
    /// “There is no such way”, before all were tried.
    TooEarly,
    /// The same, after all four.
    Claimed,
    /// The question about three copies, with the last answer.
    Closing(Option<usize>),
}

/// State of the laboratory.
pub(super) struct PartitionLab {
    store: Store,
    stage: Stage,
    /// Ways that were tried under the cut, a bit for each.
    tried: u8,
}

impl PartitionLab {
    pub fn new() -> PartitionLab {
        PartitionLab {
            store: Store { copies: 2, way: 0, is_cut: true, distance: 40, ann_writes: true },
            stage: Stage::Asked,
            tried: 0,
        }
    }

    /// Three copies with majorities, of which one is cut off.
    fn three_copies() -> Store {
        Store { copies: 3, way: A_ASKS | B_ASKS, distance: 10, ..PartitionLab::new().store }
    }

    /// Whether the closing question has its right answer: everybody, some, or nobody.
    fn is_understood(&self) -> bool {
        let Stage::Closing(Some(given)) = self.stage else { return false };
        let outcome = PartitionLab::three_copies().run();
        let served = outcome
            .bars
            .iter()
            .filter(|bar| matches!(outcome.result(bar), ClientResult::Stored | ClientResult::Right))
            .count();
        given == usize::from(served < outcome.bars.len()) + usize::from(served == 0)
    }
}

impl LabState for PartitionLab {
    fn apply(&mut self, Move { verb, number }: Move) -> Option<()> {
        let store = &mut self.store;
        match (verb, self.stage) {
            (Verb::Answer, Stage::Asked) if number < 3 => self.stage = Stage::Told(number),
            (Verb::Answer, Stage::Closing(_)) if number < 3 => self.stage = Stage::Closing(Some(number)),
            (_, Stage::Asked) => return None,
            (Verb::Way, _) if number < WAYS => (store.way, self.stage) = (number, Stage::Trying),
            (Verb::Heal, _) => (store.is_cut, self.stage) = (!store.is_cut, Stage::Trying),
            (Verb::Distance, _) if number <= MAX_DISTANCE => store.distance = number,
            (Verb::View, Stage::Claimed) => store.ann_writes ^= true,
            (Verb::Next, Stage::Claimed) => self.stage = Stage::Closing(None),
            (Verb::Next, _) if store.is_cut => {
                self.stage = if self.tried == ALL_WAYS { Stage::Claimed } else { Stage::TooEarly }
            }
            _ => return None,
        }
        store.ann_writes |= self.stage != Stage::Claimed;
        self.tried |= u8::from(store.is_cut) << store.way;
        Some(())
    }

    fn earned(&self) -> Marks {
        if self.is_understood() { LabKind::Partition.required_marks() } else { 0 }
    }

    fn show(&self, words: &Words, screen: &mut Screen) {
        match self.stage {
            Stage::Asked => self.ask(words, screen),
            Stage::Closing(given) => self.show_last_question(words, screen, given),
            _ => self.show_result(words, screen),
        }
    }
}
