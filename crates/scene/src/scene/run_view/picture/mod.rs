//! The picture of all processes beside the table: the algorithm's ring or tree, or a grid for a large run.

mod curve;
pub mod process_grid;
mod ring;
mod shape;
mod tree;

use super::geometry::{Geometry, MAX_LANES};
use crate::scene::draw::display_list::{DisplayList, Stroke};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::Shape;

/// A ring or a tree of more processes than this is too crowded to read.
const MAX_SHAPE_PROCESSES: usize = 24;

pub enum Overview {
    Shape(Shape),
    Grid,
}

impl Overview {
    /// The picture that this run has, if any. No single process knows the whole structure, so its own view has none.
    pub fn of(input: &SceneInput<'_>) -> Option<Overview> {
        let count = input.lanes().len();
        match input.world.shape(input.acting_process()) {
            _ if input.viewpoint().is_some() => None,
            Some(shape) if count <= MAX_SHAPE_PROCESSES => Some(Overview::Shape(shape)),
            _ => (count > MAX_LANES).then_some(Overview::Grid),
        }
    }

    pub fn draw(&self, list: &mut DisplayList, input: &SceneInput<'_>, geometry: &Geometry, area: Rect) {
        if !geometry.is_vertical() {
            let x = geometry.table.right();
            list.line(pt(x, 0.0), pt(x, geometry.table.bottom()), Stroke::new(Tone::Hairline, 1.0));
        }
        match self {
            Overview::Shape(shape) => shape::draw(list, input, geometry, area, shape),
            Overview::Grid => process_grid::draw(list, input, geometry.sizes, area),
        }
    }
}
