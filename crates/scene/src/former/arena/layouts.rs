//! The arena's own layout, and the side of each process that has space for details.

use crate::scene::draw::path::{Point, pt};

pub use crate::scene::run_view::network::arranged::LayoutInput;

#[doc(hidden)]
pub use crate::former::items::arena_layouts::*;

/// The radius of the timer around a disc of a card.
pub const TIMER_RADIUS: f32 = 36.0;
/// Details narrower than this stand under their process rather than beside it.
const MIN_DETAILS_WIDTH: f32 = 84.0;
/// Space that a card needs above its centre, px: the role sign is drawn above the timer.
pub(super) const CARD_HEADROOM: f32 = 52.0;
/// Greatest width of the details, px.
const MAX_DETAILS_WIDTH: f32 = 190.0;

/// The side of a process on which its details are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DetailSide {
    Left,
    Right,
    Under,
}

/// Where the details of a process go: they extend away from `edge`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct DetailAnchor {
    pub edge: Point,
    /// Greatest width of the details.
    pub room: f32,
    /// Greatest height of the details.
    pub depth: f32,
    pub side: DetailSide,
    /// Fraction of the details' height that lies above `edge`. It differs from a half to avoid links on that side.
    pub above: f32,
}

impl DetailAnchor {
    /// Left end of details that are this wide.
    pub fn start(&self, width: f32) -> f32 {
        match self.side {
            DetailSide::Left => self.edge.x - width,
            DetailSide::Right => self.edge.x,
            DetailSide::Under => self.edge.x - width / 2.0,
        }
    }
}

/// A ring pressed flat, for a wide picture: half of the processes above from left to right, the others below from
/// right to left, each row a little arched so that no link runs through a process. Details stand outside where they
/// can, so that the middle is free for messages.
pub(super) fn two_rows(count: u16, width: f32, height: f32, scale: f32) -> (Vec<Point>, Vec<DetailAnchor>) {
    let card_radius = 42.0 * scale;
    let above = if count < 3 { count } else { count.div_ceil(2) };
    let lower_count = count - above;
    let side = (width * 0.19).min(215.0 * scale);
    let (left, right) = (side, width - side);
    // The lower row is indented, so that links between the rows are long enough for a token.
    let indent = match lower_count {
        0 | 1 => 0.0,
        2 | 3 => width * 0.13,
        _ => width * 0.07,
    };
    let pitch = |row_size: u16, indent: f32| (right - left - 2.0 * indent) / f32::from(row_size.max(2) - 1);
    let mut centres = Vec::new();
    let mut anchors = Vec::new();
    for index in 0..count {
        let is_lower = index >= above;
        let (row_size, indent) = if is_lower { (lower_count, indent) } else { (above, 0.0) };
        let column = if is_lower { lower_count - 1 - (index - above) } else { index };
        let (x, row_fraction) = if row_size == 1 {
            (width / 2.0, 0.5)
        } else {
            (left + indent + pitch(row_size, indent) * f32::from(column), f32::from(column) / f32::from(row_size - 1))
        };
        let arch = if row_size > 2 { height * 0.55 * row_fraction * (1.0 - row_fraction) } else { 0.0 };
        let y = match (lower_count, is_lower) {
            (0, _) => height / 2.0,
            (_, false) => (height * 0.34 - arch).max(CARD_HEADROOM * scale),
            (_, true) => (height * 0.74 + arch).min(height - 42.0 * scale),
        };
        centres.push(pt(x, y));
        let is_leftmost = column == 0 && row_size > 1;
        let is_row_end = is_leftmost || column + 1 == row_size;
        let edge = pt(if is_leftmost { x - card_radius - 4.0 * scale } else { x + card_radius + 4.0 * scale }, y);
        let available_width = if is_row_end && row_size > 1 {
            side - card_radius - 8.0 * scale
        } else {
            pitch(row_size, indent) - 2.0 * card_radius - 8.0 * scale
        };
        let above = match (is_row_end, is_lower) {
            _ if lower_count == 0 => 0.5,
            (true, false) => 0.6,
            (true, true) => 0.25,
            (false, false) => 0.85,
            (false, true) => 0.15,
        };
        let side = if is_leftmost { DetailSide::Left } else { DetailSide::Right };
        anchors.push(DetailAnchor {
            edge,
            room: available_width.min(MAX_DETAILS_WIDTH * scale),
            depth: height,
            side,
            above,
        });
    }
    (centres, anchors)
}

/// Anchors of the details of all processes: on the outer side if they fit, else on the side with more space, else under
/// the process.
pub(super) fn detail_anchors(centres: &[Point], input: &LayoutInput<'_>) -> Vec<DetailAnchor> {
    let s = input.scale;
    let card_radius = (TIMER_RADIUS + 6.0) * s;
    let all = centres.iter().enumerate();
    let anchor_of = |(index, at): (usize, &Point)| {
        let others = || centres.iter().enumerate().filter(move |(other, _)| *other != index).map(|(_, other)| *other);
        // A neighbour in the same row takes half of the gap for its own details.
        let side_space = |right: bool| {
            let edge = if right { input.width - at.x - card_radius - 6.0 * s } else { at.x - card_radius - 6.0 * s };
            let same_row =
                others().filter(|other| (other.y - at.y).abs() < 1.8 * card_radius && (other.x > at.x) == right);
            same_row.fold(edge, |space, other| space.min((other.x - at.x).abs() / 2.0 - card_radius - 4.0 * s))
        };
        let (left, right) = (side_space(false), side_space(true));
        let is_in_left_half = at.x < input.width / 2.0 - 1.0;
        let (outer_space, inner_space) = if is_in_left_half { (left, right) } else { (right, left) };
        let space_below = || {
            let column = others().filter(|other| (other.x - at.x).abs() < 1.5 * card_radius && other.y > at.y);
            column.fold(input.height - at.y - card_radius, |space, other| space.min(other.y - at.y - 2.2 * card_radius))
        };
        let beside = if outer_space >= MIN_DETAILS_WIDTH * s || outer_space >= inner_space {
            (is_in_left_half, outer_space)
        } else {
            (!is_in_left_half, inner_space)
        };
        let depth = space_below();
        let row = others().filter(|other| (other.y - at.y).abs() < 2.0 * card_radius);
        let width_below = row.fold(2.0 * (at.x).min(input.width - at.x) - 8.0, |space, other| {
            space.min((other.x - at.x).abs() - 10.0 * s)
        });
        if beside.1 < MIN_DETAILS_WIDTH * s && depth >= 24.0 * s && width_below > beside.1 {
            let edge = pt(at.x, at.y + card_radius + 8.0 * s);
            return DetailAnchor {
                edge,
                room: width_below.min(MAX_DETAILS_WIDTH * s),
                depth,
                side: DetailSide::Under,
                above: 0.0,
            };
        }
        let (left, space) = beside;
        let edge = pt(if left { at.x - card_radius - 4.0 * s } else { at.x + card_radius + 4.0 * s }, at.y);
        let side = if left { DetailSide::Left } else { DetailSide::Right };
        DetailAnchor { edge, room: space.min(MAX_DETAILS_WIDTH * s), depth: input.height, side, above: 0.5 }
    };
    all.map(anchor_of).collect()
}
