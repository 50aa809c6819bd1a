//! “What may a read return?”: a history that the learner edits, judged by six consistency models.

mod import;
mod judge;
mod picture;
mod puzzles;
mod view;

pub use import::import;
pub use judge::{Bar, Model};

use super::{Badges, LabState, LabTexts, Move, MoveKind, Screen};
use judge::is_written;

/// End of the time axis.
const END_TIME: usize = 100;
const MAX_BARS: usize = 12;
const MAX_CLIENTS: usize = 4;
const MAX_VALUE: usize = 99;
/// Index of “reads ?” among the texts for what a bar does.
pub(super) const OPEN_READ_LABEL: usize = 3;
/// Length of the shortest bar, and of a new one.
const MIN_BAR_LENGTH: usize = 4;
const NEW_BAR_LENGTH: usize = 16;

/// History that is being edited. It has at least one bar.
#[derive(Clone)]
pub(super) struct Editor {
    bars: Vec<Bar>,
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
        let bars = puzzles::initial_bars(puzzle);
        let viewer = bars.last().map_or(0, |bar| bar.client);
        Editor {
            selected: bars.len() - 1,
            bars,
            model: puzzles::model(puzzle),
            viewer,
            puzzle,
            is_asking: false,
            guessed: 0,
        }
    }

    fn selected_bar(&self) -> Bar {
        self.bars[self.selected]
    }

    /// Whether the selected bar may become this one: a client does one thing at a time.
    fn fits(&self, bar: &Bar) -> bool {
        let mut others = self.bars.iter().enumerate().filter(|(index, _)| *index != self.selected);
        (bar.call + MIN_BAR_LENGTH..=END_TIME).contains(&bar.answer.unwrap_or(END_TIME))
            && bar.client < MAX_CLIENTS
            && (bar.writes || bar.answer.is_some())
            && others.all(|(_, other)| other.client != bar.client || !other.overlaps(bar))
    }

    /// A bar with its call, its answer or all of it at another time, if it fits there.
    fn try_move_bar(&self, bar: Bar, kind: MoveKind, time: usize) -> Option<Bar> {
        let moved = match kind {
            MoveKind::MoveCall => Bar { call: time, ..bar },
            MoveKind::MoveAnswer => Bar { answer: Some(time), ..bar },
            _ => Bar { call: time, answer: bar.answer.map(|answer| answer - bar.call + time), ..bar },
        };
        self.fits(&moved).then_some(moved)
    }

    fn nearest_fit(&self, bar: Bar, kind: MoveKind, wanted: usize) -> Option<Bar> {
        let free = (0..=END_TIME).filter_map(|time| Some((time.abs_diff(wanted), self.try_move_bar(bar, kind, time)?)));
        free.min_by_key(|(distance, _)| *distance).map(|(_, bar)| bar)
    }

    /// Adds a bar and selects it.
    fn push(&mut self, bar: Bar) -> Option<Bar> {
        self.selected = self.bars.len();
        self.bars.push(bar);
        (self.bars.len() <= MAX_BARS).then_some(bar)
    }

    /// The selected bar after a move that changes or adds it.
    fn edit_bar(&mut self, Move { kind, number }: Move) -> Option<Bar> {
        let bar = self.selected_bar();
        match kind {
            MoveKind::MoveBar | MoveKind::MoveCall | MoveKind::MoveAnswer => self.nearest_fit(bar, kind, number),
            MoveKind::SetValue if !bar.writes && is_written(&self.bars, number) => Some(Bar { value: number, ..bar }),
            MoveKind::ToggleAnswered if bar.answer.is_some() => Some(Bar { answer: None, ..bar }),
            MoveKind::ToggleAnswered => self.nearest_fit(bar, MoveKind::MoveAnswer, bar.call + NEW_BAR_LENGTH),
            MoveKind::SetClient => self.nearest_fit(Bar { client: number, ..bar }, MoveKind::MoveBar, bar.call),
            MoveKind::Add => {
                let writes = number == 1;
                let value =
                    if writes { (1..MAX_VALUE).find(|value| !is_written(&self.bars, *value))? } else { bar.value };
                let new = self.push(Bar { writes, value, call: 0, answer: Some(NEW_BAR_LENGTH), ..bar })?;
                let wanted = bar.answer.unwrap_or(bar.call) + MIN_BAR_LENGTH;
                let mut clients = (0..MAX_CLIENTS).map(|next| (bar.client + next) % MAX_CLIENTS);
                clients.find_map(|client| self.nearest_fit(Bar { client, ..new }, MoveKind::MoveBar, wanted))
            }
            MoveKind::Import => {
                if std::mem::take(&mut self.is_asking) {
                    self.bars.clear();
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
            MoveKind::Select => (next.selected, next.viewer) = (number, self.bars.get(number)?.client),
            MoveKind::Model => next.model = *Model::ALL.get(number)?,
            MoveKind::View => next.viewer = number,
            MoveKind::Remove if self.bars.len() > 1 => {
                let removed_value = next.bars.remove(self.selected).value;
                next.selected = self.selected.saturating_sub(1);
                if !is_written(&next.bars, removed_value) {
                    next.bars.iter_mut().filter(|bar| bar.value == removed_value).for_each(|bar| bar.value = 0);
                }
            }
            _ => {
                let bar = next.edit_bar(lab_move).filter(|bar| next.fits(bar))?;
                *next.bars.get_mut(next.selected)? = bar;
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
        if puzzles::solves(self.puzzle, &self.bars) { 1 << (self.puzzle - 1) } else { 0 }
    }

    fn show(&self, texts: &LabTexts, screen: &mut Screen) {
        if self.is_asking { self.show_first_question(texts, screen) } else { self.show_result(texts, screen) }
    }
}
