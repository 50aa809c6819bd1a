//! Check of a proposed order of operations, for example after a linearization point was moved.

use super::datum::Datum;
use super::error::HistoryError;
use super::indexed::{IndexedHistory, StateTable};
use super::operation::History;
use super::spec::SequentialSpec;

/// Error in an order of operations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum OrderError {
    /// The answer of this operation is not what the object gives here. With the object's state in words.
    Answer { operation: u32, state: String },
    /// Operation that stands after `after`, although it had been answered before `after` was called.
    TooLate { operation: u32, after: u32 },
    /// Answered operation that is missing.
    Missing { operation: u32 },
    /// Number that stands for no operation, or for one that is in the order already.
    Twice { operation: u32 },
}

/// Checks whether an order of operations (indices into [`History::operations`]) explains every answer and keeps to real
/// time. The inner error names the first operation that does not fit.
pub fn check_order(
    history: &History,
    model: SequentialSpec,
    initial: Option<&Datum>,
    order: &[u32],
) -> Result<Result<(), OrderError>, HistoryError> {
    let indexed = IndexedHistory::new(history, model, initial)?;
    Ok(replay_order(history, &indexed, order))
}

fn replay_order(history: &History, indexed: &IndexedHistory, order: &[u32]) -> Result<(), OrderError> {
    let mut states = StateTable::new(&indexed.initial);
    let mut object_states = vec![0; indexed.object_count as usize];
    let mut seen = vec![false; indexed.operations.len()];
    // The operation with the latest call so far.
    let mut latest: Option<u32> = None;
    for operation in order.iter().copied() {
        match seen.get_mut(operation as usize) {
            Some(seen @ false) => *seen = true,
            _ => return Err(OrderError::Twice { operation }),
        }
        let entry = &history.operations[operation as usize];
        if let Some(after) = latest
            && entry.answer.is_some_and(|answer| answer < history.operations[after as usize].call)
        {
            return Err(OrderError::TooLate { operation, after });
        }
        if latest.is_none_or(|latest| latest < operation) {
            latest = Some(operation);
        }
        let Some(invocation) = indexed.operation(operation) else { continue };
        let object = &mut object_states[invocation.object as usize];
        let Some(next) = states.step(invocation, entry.answer.is_some(), &indexed.values, *object) else {
            let state = indexed.describe(states.get(*object), &history.clients);
            return Err(OrderError::Answer { operation, state });
        };
        *object = next;
    }
    let missing = |operation: &u32| {
        let answered = history.operations[*operation as usize].answer.is_some();
        answered && indexed.operation(*operation).is_some() && !seen[*operation as usize]
    };
    match (0..indexed.operations.len() as u32).find(missing) {
        Some(operation) => Err(OrderError::Missing { operation }),
        None => Ok(()),
    }
}
