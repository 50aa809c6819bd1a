//! What the trial of a live run finds out about the parts, so that their place and size are settled before it plays.

use crate::model::process_parts::{PartForm, ProcessPart};

use super::card::Pen;
use super::cast::{MAX_CARDS, parts_in_world};
use super::cells::width_of;
use crate::model::ProcessId;
use crate::scene::draw::text::FontTable;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::network::layout::are_lined_up;
use crate::scene::run_view::options::Screen;
use crate::scene::run_view::sizes::Sizes;
use crate::sim::World;
use crate::trace::Recording;

/// More rows than this wouldn't be larger than the cells beside the discs.
const MAX_ROWS: usize = 9;

#[derive(Clone, Debug, Default)]
pub(crate) struct PartSamples {
    /// Whether colors stand for values, terms, or authors. Messages then do without them.
    pub has_colors: bool,
    /// Whether some process counts messages.
    pub has_tally: bool,
    /// The cells that several processes have, if they are better drawn as rows.
    pub shared: Option<SharedCells>,
    cells: Vec<SharedCells>,
}

/// The cells with one label.
#[derive(Clone, Debug)]
pub(crate) struct SharedCells {
    pub label: &'static str,
    pub owners: Vec<ProcessId>,
    /// The most that one process has had.
    pub count: usize,
    /// The width of the widest, at its usual size on a laptop.
    pub width: f32,
    pub has_second_line: bool,
}

impl SharedCells {
    pub(crate) fn matches(&self, part: &ProcessPart) -> bool {
        part.label == self.label && part.form == PartForm::Cells
    }

    /// Makes room for these cells too.
    pub(crate) fn include(&mut self, part: &ProcessPart) {
        let pen = Pen { sizes: Sizes::of(Screen::Laptop), unit: 1.0, before: None, progress: 1.0, glow: 0.0 };
        self.count = self.count.max(part.left_out + part.items.len());
        self.width = part.items.iter().map(|item| width_of(item, pen)).fold(self.width, f32::max);
        self.has_second_line |= part.items.iter().any(|item| !item.under.is_empty());
    }
}

impl PartSamples {
    /// Takes note of a process's parts. Those of a run that only might happen don't decide any size.
    pub(crate) fn add(&mut self, world: &World, process: ProcessId, decides_size: bool) {
        if usize::from(world.plan().processes) > MAX_CARDS {
            return;
        }
        let Some(data) = parts_in_world(world, process) else { return };
        let mut items = data.fill.iter().chain(data.parts.iter().flat_map(|part| &part.items));
        self.has_colors |= items.any(|item| item.color.is_some());
        self.has_tally |= data.parts.iter().any(|part| matches!(part.form, PartForm::Tally { .. }));

        for part in data.parts.iter().filter(|part| decides_size && part.form == PartForm::Cells) {
            let index = self.cells.iter().position(|known| known.matches(part)).unwrap_or(self.cells.len());
            if index == self.cells.len() {
                let label = part.label;
                self.cells.push(SharedCells {
                    label,
                    owners: Vec::new(),
                    count: 0,
                    width: 0.0,
                    has_second_line: false,
                });
            }
            let cells = &mut self.cells[index];
            cells.include(part);
            if let Err(position) = cells.owners.binary_search(&process) {
                cells.owners.insert(position, process);
            }
        }
    }

    /// Chooses the cells for the rows: the first list that several processes have, unless Network already lines it up.
    pub(crate) fn fix(&mut self, trial: &Recording) {
        let start = SceneInput::at(trial, 0, &FontTable);
        let place = |process: ProcessId| parts_in_world(&start.world, process)?.place;
        self.shared = std::mem::take(&mut self.cells).into_iter().find(|cells| {
            let is_list = cells.count > 1 && !cells.label.is_empty();
            is_list && (2..=MAX_ROWS).contains(&cells.owners.len()) && !are_lined_up(&start, &cells.owners, &place)
        });
    }
}
