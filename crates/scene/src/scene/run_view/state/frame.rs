//! The axes and sizes that the pictures of one story share, so that its data grows into a still frame.
//!
//! Drawing a picture enlarges the frame to what that picture needs. A picture that stands alone gets an empty frame.

use std::rc::Rc;

use crate::model::state_picture::Part;

use crate::scene::draw::display_list::DisplayList;
use crate::scene::draw::path::{Point, Rect, pt};

#[derive(Clone, Default)]
pub(super) struct Frame {
    /// Whether it belongs to a story, whose pictures fill their pane.
    pub is_shared: bool,
    /// The values that the horizontal and the vertical axis have to cover.
    pub xs: Vec<i64>,
    pub ys: Vec<i64>,
    /// The parts of the story's fullest picture. Another picture that has only some of them leaves room for the rest.
    pub fullest: Rc<[Part]>,
    /// The height that each line of bars gets beyond what it needs.
    pub stretch: f32,
    pub needs: Needs,
    /// How many of the line lengths have turned out too long.
    skipped_lengths: usize,
}

/// The most room that each kind of thing has needed so far.
#[derive(Clone, Default)]
pub(super) struct Needs {
    /// The name of a row, the text in a box, and a heading or an edge's label.
    pub name: Point,
    pub text: Point,
    pub label: Point,
    /// The height of the marks' labels.
    pub header: f32,
    /// The area that a graph covers.
    pub bounds: Option<Rect>,
    /// The width of each column of cells, or the number of lines in each row of bars.
    lengths: Vec<(String, f32)>,
}

impl Needs {
    /// Takes note of the length of a row or a column, and returns the greatest that it has had.
    pub(super) fn length(&mut self, name: &str, length: f32) -> f32 {
        let Some((_, most)) = self.lengths.iter_mut().find(|(known, _)| known == name) else {
            self.lengths.push((name.to_owned(), length));
            return length;
        };
        *most = most.max(length);
        *most
    }

    pub(super) fn total_length(&self) -> f32 {
        self.lengths.iter().map(|(_, length)| length).sum()
    }
}

/// Enlarges a size to hold another one, and returns it.
pub(super) fn grow(most: &mut Point, size: Point) -> Point {
    *most = pt(most.x.max(size.x), most.y.max(size.y));
    *most
}

impl Frame {
    /// Draws with the longest of these lines of text at which the picture isn't too wide, or else with the shortest.
    pub(super) fn with_longest_lines(
        &mut self,
        lengths: &[f32],
        width: f32,
        draw: impl Fn(&mut Frame, f32) -> DisplayList,
    ) -> DisplayList {
        loop {
            let list = draw(self, lengths[self.skipped_lengths]);
            if list.width <= width || self.skipped_lengths + 1 == lengths.len() {
                return list;
            }
            self.skipped_lengths += 1;
            self.needs = Needs::default();
        }
    }
}

/// The names of the fullest picture if these are all among them, and otherwise these.
pub(super) fn with_room_for<'a>(fullest: Vec<&'a str>, names: Vec<&'a str>) -> Vec<&'a str> {
    if names.iter().all(|name| fullest.contains(name)) { fullest } else { names }
}
