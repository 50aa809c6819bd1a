//! “What may a read return?”: a history that the learner edits, judged by six consistency models.

mod import;
mod judge;
mod picture;
mod puzzles;
mod view;

pub use import::import;
pub use judge::{ClientOperation, Model};

use super::{Badges, LabState, LabTexts, Move, MoveKind, Screen};
use judge::is_written;

/// End of the time axis.
const END_TIME: usize = 100;
const MAX_OPERATIONS: usize = 12;
const MAX_CLIENTS: usize = 4;
const MAX_VALUE: usize = 99;
/// Length of the shortest operation, and of a new one.
const MIN_DURATION: usize = 4;
const NEW_DURATION: usize = 16;

/// History that is being edited. It has at least one operation.
#[derive(Clone)]
pub(super) struct Editor {
    operations: Vec<ClientOperation>,
    selected: usize,
    model: Model,
    /// Client whose order is drawn, where each has its own.
    viewer: usize,
    /// Number of the puzzle, or 0.
    puzzle: usize,
    /// Whether the first question is still open.
    is_asking: bool,
    /// Answers to the first question, a bit for each value.
    guessed: u8,
}

impl Editor {
    pub fn new() -> Editor {
        Editor { is_asking: true, ..Editor::for_puzzle(0) }
    }

    fn for_puzzle(puzzle: usize) -> Editor {
        let operations = puzzles::initial_operations(puzzle);
        let viewer = operations.last().map_or(0, |operation| operation.client);
        Editor {
            selected: operations.len() - 1,
            operations,
            model: puzzles::model(puzzle),
            viewer,
            puzzle,
            is_asking: false,
            guessed: 0,
        }
    }

    fn selected_operation(&self) -> ClientOperation {
        self.operations[self.selected]
    }

    /// Whether the selected operation may become this one: a client does one thing at a time.
    fn fits(&self, operation: &ClientOperation) -> bool {
        let mut others = self.operations.iter().enumerate().filter(|(index, _)| *index != self.selected);
        (operation.called_at + MIN_DURATION..=END_TIME).contains(&operation.answered_at.unwrap_or(END_TIME))
            && operation.client < MAX_CLIENTS
            && (operation.writes || operation.answered_at.is_some())
            && others.all(|(_, other)| other.client != operation.client || !other.overlaps(operation))
    }

    /// An operation with its call, its answer or all of it at another time, if it fits there.
    fn try_move_operation(&self, operation: ClientOperation, kind: MoveKind, time: usize) -> Option<ClientOperation> {
        let moved = match kind {
            MoveKind::MoveCall => ClientOperation { called_at: time, ..operation },
            MoveKind::MoveAnswer => ClientOperation { answered_at: Some(time), ..operation },
            _ => ClientOperation {
                called_at: time,
                answered_at: operation.answered_at.map(|answered_at| answered_at - operation.called_at + time),
                ..operation
            },
        };
        self.fits(&moved).then_some(moved)
    }

    fn nearest_fit(&self, operation: ClientOperation, kind: MoveKind, wanted: usize) -> Option<ClientOperation> {
        let free = (0..=END_TIME)
            .filter_map(|time| Some((time.abs_diff(wanted), self.try_move_operation(operation, kind, time)?)));
        free.min_by_key(|(distance, _)| *distance).map(|(_, operation)| operation)
    }

    /// Adds an operation and selects it.
    fn push(&mut self, operation: ClientOperation) -> Option<ClientOperation> {
        self.selected = self.operations.len();
        self.operations.push(operation);
        (self.operations.len() <= MAX_OPERATIONS).then_some(operation)
    }

    /// The selected operation after a move that changes or adds it.
    fn edit_operation(&mut self, Move { kind, number }: Move) -> Option<ClientOperation> {
        let operation = self.selected_operation();
        match kind {
            MoveKind::MoveOperation | MoveKind::MoveCall | MoveKind::MoveAnswer => {
                self.nearest_fit(operation, kind, number)
            }
            MoveKind::SetValue if !operation.writes && is_written(&self.operations, number) => {
                Some(ClientOperation { value: number, ..operation })
            }
            MoveKind::ToggleAnswered if operation.answered_at.is_some() => {
                Some(ClientOperation { answered_at: None, ..operation })
            }
            MoveKind::ToggleAnswered => {
                self.nearest_fit(operation, MoveKind::MoveAnswer, operation.called_at + NEW_DURATION)
            }
            MoveKind::SetClient => self.nearest_fit(
                ClientOperation { client: number, ..operation },
                MoveKind::MoveOperation,
                operation.called_at,
            ),
            MoveKind::Add => {
                let writes = number == 1;
                let value = if writes {
                    (1..MAX_VALUE).find(|value| !is_written(&self.operations, *value))?
                } else {
                    operation.value
                };
                let new = self.push(ClientOperation {
                    writes,
                    value,
                    called_at: 0,
                    answered_at: Some(NEW_DURATION),
                    ..operation
                })?;
                let wanted = operation.answered_at.unwrap_or(operation.called_at) + MIN_DURATION;
                let mut clients = (0..MAX_CLIENTS).map(|next| (operation.client + next) % MAX_CLIENTS);
                clients.find_map(|client| {
                    self.nearest_fit(ClientOperation { client, ..new }, MoveKind::MoveOperation, wanted)
                })
            }
            MoveKind::Import => {
                if std::mem::take(&mut self.is_asking) {
                    self.operations.clear();
                }
                self.push(import::unpack(number))
            }
            _ => None,
        }
    }

    /// The editor after a move, if that is possible.
    fn after_move(&self, lab_move: Move) -> Option<Editor> {
        let (mut next, number) = (self.clone(), lab_move.number);
        match lab_move.kind {
            MoveKind::Puzzle if number <= puzzles::PUZZLE_COUNT => next = Editor::for_puzzle(number),
            MoveKind::Answer if self.is_asking && number < 3 => next.guessed ^= 1 << number,
            MoveKind::Next if self.is_asking && self.guessed != 0 => next.is_asking = false,
            kind if self.is_asking && kind != MoveKind::Import => return None,
            MoveKind::Select => (next.selected, next.viewer) = (number, self.operations.get(number)?.client),
            MoveKind::Model => next.model = *Model::ALL.get(number)?,
            MoveKind::View => next.viewer = number,
            MoveKind::Remove if self.operations.len() > 1 => {
                let removed_value = next.operations.remove(self.selected).value;
                next.selected = self.selected.saturating_sub(1);
                if !is_written(&next.operations, removed_value) {
                    next.operations
                        .iter_mut()
                        .filter(|operation| operation.value == removed_value)
                        .for_each(|operation| operation.value = 0);
                }
            }
            _ => {
                let operation = next.edit_operation(lab_move).filter(|operation| next.fits(operation))?;
                *next.operations.get_mut(next.selected)? = operation;
            }
        }
        Some(next)
    }
}

impl LabState for Editor {
    fn apply(&mut self, lab_move: Move) -> Option<()> {
        self.after_move(lab_move).map(|next| *self = next)
    }

    fn earned_badges(&self) -> Badges {
        if puzzles::solves(self.puzzle, &self.operations) { 1 << (self.puzzle - 1) } else { 0 }
    }

    fn show(&self, texts: &LabTexts, screen: &mut Screen) {
        if self.is_asking { self.show_first_question(texts, screen) } else { self.show_result(texts, screen) }
    }
}
