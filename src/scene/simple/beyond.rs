//! What stands beyond the line of now: a row for each lane, a ring or tree, or a field of all processes.

use std::rc::Rc;

use super::options::Screen;
use super::paper::MOST_LANES;
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::Shape;

/// Least number of processes at which discs have no names and stand closer.
const NAMELESS: usize = 65;

/// Kind of picture beyond the line of now.
#[derive(Clone, Debug, PartialEq)]
pub enum Beyond {
    /// What each process holds or waits for, beside its lane.
    Rows,
    Shape(Rc<Shape>),
    Field(Field),
}

/// Discs of all processes, line after line in the order of their names.
#[derive(Clone, Debug, PartialEq)]
pub struct Field {
    pub processes: Vec<ProcessId>,
    /// Middle of the first disc.
    first: Point,
    columns: usize,
    /// From one disc to the next, px.
    pitch: Point,
    /// Radius of a disc, px.
    pub radius: f32,
    pub has_names: bool,
}

impl Beyond {
    /// Kind of picture for this run, which is the same at all of its moments.
    pub fn of(input: &SceneInput<'_>) -> Beyond {
        if input.viewpoint().is_some() {
            // What all have together is known to nobody.
            return Beyond::Rows;
        }
        let acted = input.acting_process();
        let shown = input.lanes();
        match input.world.shape(acted) {
            Some(shape) if shown.len() <= 2 * MOST_LANES => Beyond::Shape(Rc::new(shape)),
            _ if shown.len() > MOST_LANES => Beyond::Field(Field::of(shown)),
            _ => Beyond::Rows,
        }
    }

    /// Whether there is one picture of all processes, and lanes only for those who take part.
    pub fn shows_all(&self) -> bool {
        *self != Beyond::Rows
    }

    /// Lays the field out in this area.
    pub fn fit(&mut self, area: &Rect, screen: Screen) {
        if let Beyond::Field(field) = self {
            field.fit(area, screen);
        }
    }
}

impl Field {
    fn of(processes: Vec<ProcessId>) -> Field {
        let (first, pitch) = (Point::default(), Point::default());
        Field { processes, first, columns: 1, pitch, radius: 0.0, has_names: true }
    }

    /// Uses the largest distance between discs at which all of them have room, up to the usual one.
    fn fit(&mut self, area: &Rect, screen: Screen) {
        let count = self.processes.len();
        // A name needs a disc of this radius: three letters of 11 px, in a room of 22 px.
        let (usual, least, named) = match screen {
            Screen::Room => (if count < NAMELESS { 62.0 } else { 44.0 }, 12.0, 25.0),
            _ => (if count < NAMELESS { 44.0 } else { 26.0 }, 10.0, 14.0),
        };
        let columns = |pitch: f32| ((area.w / pitch) as usize).max(1);
        let fits = |pitch: f32| count.div_ceil(columns(pitch)) as f32 * pitch <= area.h;
        let mut pitch: f32 = usual;
        while pitch > least && !fits(pitch) {
            pitch -= 1.0;
        }
        self.radius = match screen {
            _ if count >= NAMELESS => 0.36 * pitch,
            Screen::Room => 0.45 * pitch,
            _ => 0.41 * pitch,
        };
        self.has_names = count < NAMELESS && self.radius >= named;
        self.columns = columns(pitch).min(count);
        if count > self.columns && count < NAMELESS && fits(pitch) {
            // A few discs in the last line would look like a group of their own.
            let lines = count.div_ceil(self.columns);
            self.columns = count.div_ceil(lines);
        }
        self.pitch = pt(pitch, pitch);
        self.first = pt(area.x, area.y) + self.pitch * 0.5;
    }

    /// Middle of a process's disc.
    pub fn place(&self, process: ProcessId) -> Option<Point> {
        let place = self.processes.iter().position(|other| *other == process)?;
        let (line, column) = (place / self.columns, place % self.columns);
        Some(self.first + pt(column as f32 * self.pitch.x, line as f32 * self.pitch.y))
    }
}
