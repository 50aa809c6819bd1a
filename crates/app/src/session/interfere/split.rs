//! Splitting the network: one side is chosen by ticking processes or drawing a line, then a button applies the split.

use crate::faults::Fault;
use crate::model::{ProcessId, Set};
use crate::scene::draw::path::Point;
use crate::scene::input::scene_input::Selection;
use crate::scene::words::sentence;
use crate::session::interfere::act::act;
use crate::session::message::SplitMessage;
use crate::session::run::stage::Stage;
use crate::session::shown::Shown;
use crate::sim::Action;

/// Most processes that have a box to tick. Further ones are chosen in the arena.
const MAX_TICK_BOXES: u16 = 12;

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

/// The split that is being chosen.
pub fn split(shown: &Shown) -> Option<SplitView> {
    let (group, process_count) = (&shown.selection.group, shown.recording().plan().processes);
    if !shown.selection.split.open {
        return None;
    }
    let ticks =
        ProcessId::all(process_count.min(MAX_TICK_BOXES)).map(|process| (process, group.contains(&process))).collect();
    let group: Vec<ProcessId> = group.iter().copied().collect();
    let has_two_sides = !group.is_empty() && group.len() < usize::from(process_count);
    let name = has_two_sides.then(|| sentence::capital(&sentence::split(&group, process_count, shown.names())));
    Some(SplitView { ticks, name })
}

pub(in crate::session) fn update_split(stage: &mut Stage<'_>, message: SplitMessage) {
    match message {
        SplitMessage::Toggle if stage.selection.split.open => end_split(stage),
        SplitMessage::Toggle => {
            stage.selection.split.open = true;
            if let (true, Selection::Process(process)) = (stage.selection.group.is_empty(), stage.selection.selection) {
                stage.selection.group.insert(process);
            }
            announce_sides(stage);
        }
        SplitMessage::Tick(process) => {
            if !stage.selection.group.remove(&process) {
                stage.selection.group.insert(process);
            }
            stage.selection.split = Split { open: true, line: None };
            announce_sides(stage);
        }
        SplitMessage::Line(line, group) => {
            stage.selection.group = group.into_iter().collect();
            stage.selection.split = Split { open: true, line: Some(line) };
            announce_sides(stage);
        }
        SplitMessage::Apply => {
            let group: Vec<ProcessId> = stage.selection.group.iter().copied().collect();
            if act(stage, &Action::Fault(Fault::Isolate { group })).is_ok() {
                end_split(stage);
            }
        }
    }
}

/// Closes the choice of sides.
pub(in crate::session) fn end_split(stage: &mut Stage<'_>) {
    (stage.selection.split, stage.selection.group) = (Split::default(), Set::new());
}

fn announce_sides(stage: &mut Stage<'_>) {
    let name = split(stage).and_then(|view| view.name);
    stage.feedback.spoken = name.unwrap_or_else(|| "Each side of a partition needs at least one process.".to_owned());
}
