//! Puzzles: the history with which each begins, and what solves it.

use super::judge::{ClientOperation, Model, kept_guarantees, read_from_future};

/// Number of puzzles; they count from 1.
pub const PUZZLE_COUNT: usize = 8;

const W: bool = true;
const R: bool = false;

/// History with which a puzzle begins; for 0, that of the first question.
pub fn initial_operations(puzzle: usize) -> Vec<ClientOperation> {
    // Client, kind, value, call, answer.
    let operations: &[(u8, bool, u8, u8, u8)] = match puzzle {
        0 => &[(0, W, 1, 2, 22), (1, R, 1, 28, 44), (0, W, 2, 50, 74), (1, R, 1, 60, 82)],
        1 => &[(0, W, 1, 4, 30), (1, W, 2, 36, 62), (2, R, 2, 70, 94)],
        2 => &[(0, W, 1, 2, 24), (1, W, 2, 30, 54), (2, R, 2, 70, 96), (0, R, 2, 64, 86)],
        3 => &[
            (0, W, 1, 2, 30),
            (1, W, 2, 8, 36),
            (2, R, 2, 42, 64),
            (2, R, 2, 72, 94),
            (3, R, 2, 46, 68),
            (3, R, 2, 76, 98),
        ],
        4 => &[(0, W, 1, 2, 18), (1, R, 1, 22, 38), (1, W, 2, 42, 58), (2, R, 2, 62, 78), (2, R, 2, 82, 98)],
        5 => &[(0, W, 1, 4, 30)],
        6 => &[(0, W, 1, 4, 30), (1, R, 1, 34, 52), (2, R, 1, 58, 76)],
        _ => &[(0, W, 1, 4, 30), (1, R, 1, 36, 58)],
    };
    operations
        .iter()
        .map(|&(client, writes, value, called_at, answered_at)| ClientOperation {
            client: client.into(),
            writes,
            value: value.into(),
            called_at: called_at.into(),
            answered_at: Some(answered_at.into()),
        })
        .collect()
}

/// Whether a history solves a puzzle. One that reads from the future solves none.
pub fn solves(puzzle: usize, operations: &[ClientOperation]) -> bool {
    let reads = || operations.iter().filter(|operation| !operation.writes);
    let strictest = || Model::ALL.into_iter().find(|model| model.allows(operations));
    let is_right_alone = |read: &ClientOperation| {
        Model::Linearizable.allows(
            &operations.iter().copied().filter(|operation| operation.writes || operation == read).collect::<Vec<_>>(),
        )
    };
    match puzzle {
        _ if read_from_future(operations).is_some() => false,
        1 => strictest() == Some(Model::Linearizable),
        2 => strictest() == Some(Model::Sequential),
        3 => strictest() == Some(Model::Causal),
        4 => strictest() == Some(Model::Session),
        5 => operations.len() == 2 && strictest() == Some(Model::Eventual),
        6 => !Model::Linearizable.allows(operations) && reads().all(is_right_alone),
        7 => kept_guarantees(operations) == [true, false, true, true],
        8 => {
            Model::Linearizable.allows(operations)
                && reads().any(|read| {
                    operations.iter().any(|operation| operation.answered_at.is_none() && operation.value == read.value)
                })
        }
        _ => false,
    }
}

/// Model that shows best what a puzzle is about.
pub fn model(puzzle: usize) -> Model {
    match puzzle {
        2 => Model::Sequential,
        3 => Model::Causal,
        4 | 5 | 7 => Model::Session,
        _ => Model::Linearizable,
    }
}
