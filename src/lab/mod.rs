//! Laboratories: a page for each of three questions that no single algorithm answers.
//!
//! A [`Lab`] is a list of moves; its address holds them, and to undo one is to replay the others. It shows itself as a [`Screen`],
//! which is plain data. Words and styles are in `shipped/` and are fetched on demand.

pub mod certain;
mod figure;
mod moves;
pub mod partition;
pub mod read;
mod screen;

pub use figure::{Figure, Handle, Shape};
pub use moves::{Move, Verb};
pub use screen::{Button, Group, Press, Screen, Slider, Words};

/// Beginning of the address of a laboratory: `#lab=partition/a0w1`.
pub const LINK: &str = "#lab=";
/// Address of “When was it too late?”. It stands under a run, so it is the session's and no [`Lab`].
pub const LATE_LINK: &str = "#lab=late";
/// Limit on the moves in an address.
const MAX_MOVES: usize = 2_000;

/// One of the laboratories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabKind {
    Read,
    Partition,
    Certain,
}

/// What a learner has achieved: a bit for each of the eight puzzles, then one for each other laboratory.
pub type Marks = u16;

const FIRST_FIVE_PUZZLES: Marks = 0b1_1111;
const PARTITION_MARK: Marks = 1 << 8;
const CERTAIN_MARK: Marks = 1 << 9;
/// Mark for a change that has made the curve of “When was it too late?” flat.
pub const LATE_MARK: Marks = 1 << 10;

impl LabKind {
    /// All, in the order of their list.
    pub const ALL: [LabKind; 3] = [LabKind::Read, LabKind::Partition, LabKind::Certain];

    /// Name in addresses, and key of the title in [`Words`].
    pub fn id(self) -> &'static str {
        match self {
            LabKind::Read => "read",
            LabKind::Partition => "partition",
            LabKind::Certain => "certain",
        }
    }

    /// Title, where it is named before its words have been fetched.
    pub fn title(self) -> &'static str {
        match self {
            LabKind::Read => "What may a read return?",
            LabKind::Partition => "What a partition costs",
            LabKind::Certain => "Impossible to be certain",
        }
    }

    /// The laboratory that asks the question behind the chapter of this algorithm.
    pub fn behind(algorithm: &str) -> Option<LabKind> {
        match crate::catalog::CHAPTERS.iter().find(|(_, ids)| ids.contains(&algorithm))?.0 {
            "Consensus" => Some(LabKind::Certain),
            "Replication and consistency" => Some(LabKind::Partition),
            _ => None,
        }
    }

    fn required_marks(self) -> Marks {
        match self {
            LabKind::Read => FIRST_FIVE_PUZZLES,
            LabKind::Partition => PARTITION_MARK,
            LabKind::Certain => CERTAIN_MARK,
        }
    }

    /// Whether somebody with these marks has understood it.
    pub fn is_understood(self, marks: Marks) -> bool {
        marks & self.required_marks() == self.required_marks()
    }
}

/// State of a laboratory.
trait LabState {
    /// Makes a move. `None`: it is not possible now, and nothing has changed.
    fn apply(&mut self, made: Move) -> Option<()>;
    /// Marks that the present state deserves.
    fn earned(&self) -> Marks;
    fn show(&self, words: &Words, screen: &mut Screen);
}

/// A laboratory, with what was done in it.
pub struct Lab {
    pub kind: LabKind,
    moves: Vec<Move>,
    state: Box<dyn LabState>,
}

impl Lab {
    /// A laboratory at its first question.
    pub fn new(kind: LabKind) -> Lab {
        let state: Box<dyn LabState> = match kind {
            LabKind::Read => Box::new(read::Editor::new()),
            LabKind::Partition => Box::new(partition::PartitionLab::new()),
            LabKind::Certain => Box::new(certain::Game::new(None)),
        };
        Lab { kind, moves: Vec::new(), state }
    }

    /// A laboratory after these moves, if all are possible.
    pub fn after(kind: LabKind, moves: Vec<Move>) -> Option<Lab> {
        let mut lab = Lab::new(kind);
        moves.iter().try_for_each(|made| lab.state.apply(*made))?;
        Some(Lab { moves, ..lab })
    }

    /// The laboratory that an address names.
    pub fn from_link(link: &str) -> Option<Lab> {
        let named = link.strip_prefix(LINK)?;
        let (id, moves) = named.split_once('/').unwrap_or((named, ""));
        let kind = LabKind::ALL.into_iter().find(|kind| kind.id() == id)?;
        Lab::after(kind, Move::read_all(moves).filter(|moves| moves.len() <= MAX_MOVES)?)
    }

    /// Fragment of its address.
    pub fn link(&self) -> String {
        let moves: String = self.moves.iter().take(MAX_MOVES).map(Move::to_string).collect();
        format!("{LINK}{}{}{moves}", self.kind.id(), if moves.is_empty() { "" } else { "/" })
    }

    /// Makes a move if it is possible, and returns the marks that it earns. A solution that came with a link earns none.
    pub fn play(&mut self, made: Move) -> Marks {
        let before = self.state.earned();
        if self.state.apply(made).is_some() {
            if made.verb == Verb::Puzzle {
                self.moves.clear();
            }
            self.moves.pop_if(|last| last.verb == made.verb && made.verb.replaces_itself());
            self.moves.push(made);
        }
        self.state.earned() & !before
    }

    /// Takes back the last move that did more than select.
    pub fn undo(&mut self) {
        let mut moves = self.moves.clone();
        while moves.pop().is_some_and(|made| made.verb == Verb::Select) {}
        if let Some(before) = Lab::after(self.kind, moves) {
            *self = before;
        }
    }

    /// What is shown to a learner with these marks. `is_narrow`: on a phone.
    pub fn screen(&self, words: &Words, marks: Marks, is_narrow: bool) -> Screen {
        let mut screen = Screen { marks, figure: Figure::new(is_narrow), ..Screen::default() };
        if !self.moves.is_empty() {
            screen.foot.push(words.button("undo", Press::Undo).key("Control+z"));
            let restart = match self.moves[..] {
                [first, _, ..] if first.verb == Verb::Puzzle => Press::Move(first),
                _ => Press::Link(Lab::new(self.kind).link()),
            };
            screen.foot.push(words.button("restart", restart));
        }
        self.state.show(words, &mut screen);
        screen
    }
}
