//! Content of the now panel, right of the playhead: a row for each lane, a ring or tree, or a grid of all processes.

use std::rc::Rc;

use super::options::Screen;
use super::paper::MAX_LANES;
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::Shape;

/// Least number of processes at which discs have no names and stand closer.
const MIN_COUNT_UNNAMED: usize = 65;

/// Kind of picture right of the playhead.
#[derive(Clone, Debug, PartialEq)]
pub enum NowPanel {
    /// What each process holds or waits for, beside its lane.
    Rows,
    Shape(Rc<Shape>),
    Grid(ProcessGrid),
}

/// Discs of all processes, line after line in the order of their names.
#[derive(Clone, Debug, PartialEq)]
pub struct ProcessGrid {
    pub processes: Vec<ProcessId>,
    /// Middle of the first disc.
    first_centre: Point,
    column_count: usize,
    /// From one disc to the next, px.
    pitch: Point,
    /// Radius of a disc, px.
    pub radius: f32,
    pub has_names: bool,
}

impl NowPanel {
    /// Kind of picture for this run, which is the same at all of its moments.
    pub fn for_run(input: &SceneInput<'_>) -> NowPanel {
        if input.viewpoint().is_some() {
            // No single process knows the global structure.
            return NowPanel::Rows;
        }
        let acting = input.acting_process();
        let shown = input.lanes();
        match input.world.shape(acting) {
            Some(shape) if shown.len() <= 2 * MAX_LANES => NowPanel::Shape(Rc::new(shape)),
            _ if shown.len() > MAX_LANES => NowPanel::Grid(ProcessGrid::new(shown)),
            _ => NowPanel::Rows,
        }
    }

    /// Whether the panel is one picture of all processes. Then only recently active processes have lanes.
    pub fn is_overview(&self) -> bool {
        *self != NowPanel::Rows
    }

    /// Lays the grid out in this area, if there is one.
    pub fn fit(&mut self, area: &Rect, screen: Screen) {
        if let NowPanel::Grid(grid) = self {
            grid.fit(area, screen);
        }
    }
}

impl ProcessGrid {
    fn new(processes: Vec<ProcessId>) -> ProcessGrid {
        let (first_centre, pitch) = (Point::default(), Point::default());
        ProcessGrid { processes, first_centre, column_count: 1, pitch, radius: 0.0, has_names: true }
    }

    /// Uses the largest distance between discs at which all of them fit, up to the usual one.
    fn fit(&mut self, area: &Rect, screen: Screen) {
        let count = self.processes.len();
        // A disc with a name must hold three letters of 11 px, or of 22 px when presenting.
        let (max_pitch, min_pitch, min_named_radius) = match screen {
            Screen::Room => (if count < MIN_COUNT_UNNAMED { 62.0 } else { 44.0 }, 12.0, 25.0),
            _ => (if count < MIN_COUNT_UNNAMED { 44.0 } else { 26.0 }, 10.0, 14.0),
        };
        let columns = |pitch: f32| ((area.w / pitch) as usize).max(1);
        let fits = |pitch: f32| count.div_ceil(columns(pitch)) as f32 * pitch <= area.h;
        let mut pitch: f32 = max_pitch;
        while pitch > min_pitch && !fits(pitch) {
            pitch -= 1.0;
        }
        self.radius = match screen {
            _ if count >= MIN_COUNT_UNNAMED => 0.36 * pitch,
            Screen::Room => 0.45 * pitch,
            _ => 0.41 * pitch,
        };
        self.has_names = count < MIN_COUNT_UNNAMED && self.radius >= min_named_radius;
        self.column_count = columns(pitch).min(count);
        if count > self.column_count && count < MIN_COUNT_UNNAMED && fits(pitch) {
            // A few discs in the last line would look like a group of their own.
            let row_count = count.div_ceil(self.column_count);
            self.column_count = count.div_ceil(row_count);
        }
        self.pitch = pt(pitch, pitch);
        self.first_centre = pt(area.x, area.y) + self.pitch * 0.5;
    }

    /// Middle of a process's disc.
    pub fn centre_of(&self, process: ProcessId) -> Option<Point> {
        let index = self.processes.iter().position(|other| *other == process)?;
        let (row, column) = (index / self.column_count, index % self.column_count);
        Some(self.first_centre + pt(column as f32 * self.pitch.x, row as f32 * self.pitch.y))
    }
}
