//! Finds free space for a note beside a process's card.

use super::layout::{ArenaGeometry, MIN_RADIUS_FOR_NAME};
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::arrangement::ArenaLayout;

/// Distance between the text and its card, px.
const GAP: f32 = 3.0;

/// Space reserved around a process, px: from the centre of its card to the sides and bottom, and to the top, where the
/// role sign is; around a disc without a card; around a disc whose name is written outside it.
const CARD_EXTENT: (f32, f32) = (42.0, 50.0);
const DISC_MARGIN: f32 = 4.0;
const NAME_MARGIN: f32 = 24.0;

/// The area of a process that nothing else may cover: its disc and, for a card, its timer and role sign.
pub fn area(geometry: &ArenaGeometry, process: ProcessId) -> Rect {
    let (at, s) = (geometry.centres[process.index()], geometry.scale);
    if geometry.detailed {
        return Rect::new(
            at.x - CARD_EXTENT.0 * s,
            at.y - CARD_EXTENT.1 * s,
            2.0 * CARD_EXTENT.0 * s,
            (CARD_EXTENT.0 + CARD_EXTENT.1) * s,
        );
    }
    let radius = geometry.disc
        + if geometry.disc < MIN_RADIUS_FOR_NAME * s && geometry.layout == ArenaLayout::Ring {
            NAME_MARGIN
        } else {
            DISC_MARGIN
        } * s;
    Rect::centred(at, 2.0 * radius, 2.0 * radius)
}

/// A free area of this `size` next to the process's `card` or `details`; the one that covers the fewest `trails`.
/// `None` if every candidate overlaps a `taken` area or one of the `links`, is far from `card`, or is nearer to another
/// of the `cards`.
pub fn place(
    size: Point,
    (card, details): (Rect, Option<Rect>),
    cards: &[Rect],
    (taken, links): (&[Rect], &[(Point, Point)]),
    trails: &[(Point, Point)],
    picture_size: Point,
) -> Option<Rect> {
    let (right, left) = (card.right() + GAP, card.x - GAP - size.x);
    let edge_ys = [2.0, picture_size.y - size.y - 2.0];
    let side_ys = [card.centre().y - size.y / 2.0, card.y, card.bottom() - size.y, edge_ys[0], edge_ys[1]];
    let sides = [right, left].into_iter().flat_map(|x| side_ys.map(|y| pt(x, y)));
    // In the middle of that side, or flush with either end of it.
    let below_and_above = |own: Rect| {
        let xs = [own.centre().x - size.x / 2.0, own.x, own.right() - size.x];
        [own.bottom() + GAP, own.y - GAP - size.y].into_iter().flat_map(move |y| xs.map(|x| pt(x, y)))
    };
    let candidates = below_and_above(card).chain(sides).chain(details.into_iter().flat_map(below_and_above));
    let is_inside =
        |area: &Rect| area.x >= 1.0 && area.y >= 1.0 && area.right() < picture_size.x && area.bottom() < picture_size.y;
    let is_free = |area: &Rect| {
        is_inside(area)
            && !taken.iter().any(|other| area.intersects(other))
            && !links.iter().any(|(from, to)| area.is_crossed(*from, *to))
    };
    // Text nearer to another card would be read as a change of that process.
    let is_beside = |area: &Rect| {
        let own = details.map_or(f32::INFINITY, |details| distance(area, &details)).min(distance(area, &card));
        own < card.h / 2.0 && cards.iter().all(|other| distance(area, other) >= own)
    };
    let free = candidates.map(|at| Rect::new(at.x, at.y, size.x, size.y)).filter(is_free).filter(is_beside);
    free.min_by_key(|area| trails.iter().filter(|(from, to)| area.is_crossed(*from, *to)).count())
}

/// Distance between two areas: 0 where they touch.
fn distance(one: &Rect, other: &Rect) -> f32 {
    let gap_x = (one.x - other.right()).max(other.x - one.right()).max(0.0);
    let gap_y = (one.y - other.bottom()).max(other.y - one.bottom()).max(0.0);
    pt(gap_x, gap_y).length()
}
