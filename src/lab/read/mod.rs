//! “What may a read return?”: a history that the learner edits, judged by six consistency models.

mod import;
mod judge;
mod picture;
mod puzzles;
mod view;

pub use import::import;
pub use judge::{Bar, Model};

use super::{LabState, Marks, Move, Screen, Verb, Words};
use judge::is_written;

/// End of the time axis.
const END: usize = 100;
const MAX_BARS: usize = 12;
const MAX_CLIENTS: usize = 4;
const MAX_VALUE: usize = 99;
/// Place of “reads ?” among the words for what a bar does.
pub(super) const OPEN_READ: usize = 3;
/// Length of the shortest bar, and of a new one.
const SHORTEST: usize = 4;
const NEW_LENGTH: usize = 16;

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
    is_asking: bool,
    /// Answers to the first question, a bit for each value.
    guessed: u8,
}

impl Editor {
    pub fn new() -> Editor {
        Editor { is_asking: true, ..Editor::at(0) }
    }

    fn at(puzzle: usize) -> Editor {
        let bars = puzzles::start(puzzle);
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

    fn bar(&self) -> Bar {
        self.bars[self.selected]
    }

    /// Whether the selected bar may become this one: a client does one thing at a time.
    fn fits(&self, bar: &Bar) -> bool {
        let mut others = self.bars.iter().enumerate().filter(|(place, _)| *place != self.selected);
        (bar.call + SHORTEST..=END).contains(&bar.answer.unwrap_or(END))
            && bar.client < MAX_CLIENTS
            && (bar.writes || bar.answer.is_some())
            && others.all(|(_, other)| other.client != bar.client || !other.overlaps(bar))
    }

    /// A bar with its call, its answer or all of it at another time, if it fits there.
    fn moved(&self, bar: Bar, verb: Verb, time: usize) -> Option<Bar> {
        let moved = match verb {
            Verb::Call => Bar { call: time, ..bar },
            Verb::End => Bar { answer: Some(time), ..bar },
            _ => Bar { call: time, answer: bar.answer.map(|answer| answer - bar.call + time), ..bar },
        };
        self.fits(&moved).then_some(moved)
    }

    fn nearest(&self, bar: Bar, verb: Verb, wanted: usize) -> Option<Bar> {
        let free = (0..=END).filter_map(|time| Some((time.abs_diff(wanted), self.moved(bar, verb, time)?)));
        free.min_by_key(|(distance, _)| *distance).map(|(_, bar)| bar)
    }

    /// Adds a bar and selects it.
    fn push(&mut self, bar: Bar) -> Option<Bar> {
        self.selected = self.bars.len();
        self.bars.push(bar);
        (self.bars.len() <= MAX_BARS).then_some(bar)
    }

    /// The selected bar after a move that changes or adds it.
    fn edited(&mut self, Move { verb, number }: Move) -> Option<Bar> {
        let bar = self.bar();
        match verb {
            Verb::Place | Verb::Call | Verb::End => self.nearest(bar, verb, number),
            Verb::Value if !bar.writes && is_written(&self.bars, number) => Some(Bar { value: number, ..bar }),
            Verb::Unanswered if bar.answer.is_some() => Some(Bar { answer: None, ..bar }),
            Verb::Unanswered => self.nearest(bar, Verb::End, bar.call + NEW_LENGTH),
            Verb::Client => self.nearest(Bar { client: number, ..bar }, Verb::Place, bar.call),
            Verb::Add => {
                let writes = number == 1;
                let value =
                    if writes { (1..MAX_VALUE).find(|value| !is_written(&self.bars, *value))? } else { bar.value };
                let new = self.push(Bar { writes, value, call: 0, answer: Some(NEW_LENGTH), ..bar })?;
                let wanted = bar.answer.unwrap_or(bar.call) + SHORTEST;
                let mut clients = (0..MAX_CLIENTS).map(|next| (bar.client + next) % MAX_CLIENTS);
                clients.find_map(|client| self.nearest(Bar { client, ..new }, Verb::Place, wanted))
            }
            Verb::Import => {
                if std::mem::take(&mut self.is_asking) {
                    self.bars.clear();
                }
                self.push(import::unpack(number))
            }
            _ => None,
        }
    }

    /// The editor after a move, if that is possible.
    fn after(&self, made: Move) -> Option<Editor> {
        let (mut next, number) = (self.clone(), made.number);
        match made.verb {
            Verb::Puzzle if number <= puzzles::PUZZLES => next = Editor::at(number),
            Verb::Answer if self.is_asking && number < 3 => next.guessed ^= 1 << number,
            Verb::Next if self.is_asking && self.guessed != 0 => next.is_asking = false,
            verb if self.is_asking && verb != Verb::Import => return None,
            Verb::Select => (next.selected, next.viewer) = (number, self.bars.get(number)?.client),
            Verb::Model => next.model = *Model::ALL.get(number)?,
            Verb::View => next.viewer = number,
            Verb::Remove if self.bars.len() > 1 => {
                let gone = next.bars.remove(self.selected).value;
                next.selected = self.selected.saturating_sub(1);
                if !is_written(&next.bars, gone) {
                    next.bars.iter_mut().filter(|bar| bar.value == gone).for_each(|bar| bar.value = 0);
                }
            }
            _ => {
                let bar = next.edited(made).filter(|bar| next.fits(bar))?;
                *next.bars.get_mut(next.selected)? = bar;
            }
        }
        Some(next)
    }
}

impl LabState for Editor {
    fn apply(&mut self, made: Move) -> Option<()> {
        self.after(made).map(|next| *self = next)
    }

    fn earned(&self) -> Marks {
        if puzzles::solves(self.puzzle, &self.bars) { 1 << (self.puzzle - 1) } else { 0 }
    }

    fn show(&self, words: &Words, screen: &mut Screen) {
        if self.is_asking { self.ask(words, screen) } else { self.show_result(words, screen) }
    }
}
