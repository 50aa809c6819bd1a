//! Splitting the network: one side is chosen by ticking processes or drawing a line, then a button applies the split.

use crate::faults::Fault;
use crate::model::{ProcessId, Set};
use crate::scene::draw::path::Point;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::sim::Action;

/// Most processes that have a box to tick. Further ones are chosen in the arena.
const MAX_TICK_BOXES: u16 = 12;

/// Messages that choose the sides of a network split.
#[derive(Clone, Debug, PartialEq)]
pub enum SplitMessage {
    /// Shows the controls for choosing sides, with the selected process on one side, or hides them.
    Toggle,
    /// Puts a process on the chosen side, or on the other.
    Tick(ProcessId),
    /// A line drawn through the arena, and the processes on one side of it.
    Line([Point; 2], Vec<ProcessId>),
    /// Splits the network as it was chosen.
    Apply,
}

/// A split that is being chosen.
#[derive(Clone, Debug, Default)]
pub struct Split {
    /// Whether the controls for choosing the sides are shown.
    pub open: bool,
    /// Line through the arena that parts the sides, as it was drawn.
    pub line: Option<[Point; 2]>,
}

/// The chosen sides, as the page shows them.
#[derive(Clone, Debug, PartialEq)]
pub struct SplitView {
    /// Each process, and whether it is on the chosen side.
    pub ticks: Vec<(ProcessId, bool)>,
    /// Both sides, as the button names them; `None` while one of them is empty.
    pub name: Option<String>,
}

impl Shown {
    /// The split that is being chosen.
    pub fn split(&self) -> Option<SplitView> {
        let (group, process_count) = (&self.selection.group, self.recording().plan().processes);
        if !self.selection.split.open {
            return None;
        }
        let ticks = ProcessId::all(process_count.min(MAX_TICK_BOXES))
            .map(|process| (process, group.contains(&process)))
            .collect();
        let group: Vec<ProcessId> = group.iter().copied().collect();
        let has_two_sides = !group.is_empty() && group.len() < usize::from(process_count);
        let name = has_two_sides.then(|| sentence::capital(&sentence::split(&group, process_count)));
        Some(SplitView { ticks, name })
    }
}

impl Session {
    pub(in crate::session) fn update_split(&mut self, message: SplitMessage) {
        match message {
            SplitMessage::Toggle if self.selection.split.open => self.end_split(),
            SplitMessage::Toggle => {
                self.selection.split.open = true;
                if let (true, Selection::Process(process)) = (self.selection.group.is_empty(), self.selection.selection)
                {
                    self.selection.group.insert(process);
                }
                self.announce_sides();
            }
            SplitMessage::Tick(process) => {
                if !self.selection.group.remove(&process) {
                    self.selection.group.insert(process);
                }
                self.selection.split = Split { open: true, line: None };
                self.announce_sides();
            }
            SplitMessage::Line(line, group) => {
                self.selection.group = group.into_iter().collect();
                self.selection.split = Split { open: true, line: Some(line) };
                self.announce_sides();
            }
            SplitMessage::Apply => {
                let group: Vec<ProcessId> = self.selection.group.iter().copied().collect();
                if self.act(&Action::Fault(Fault::Isolate { group })).is_ok() {
                    self.end_split();
                }
            }
        }
    }

    /// Closes the choice of sides.
    pub(in crate::session) fn end_split(&mut self) {
        (self.selection.split, self.selection.group) = (Split::default(), Set::new());
    }

    fn announce_sides(&mut self) {
        let name = self.split().and_then(|view| view.name);
        self.feedback.spoken = name.unwrap_or_else(|| "Each side of a split network needs a process.".to_owned());
    }
}
