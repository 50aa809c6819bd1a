//! Quorum of the process that is selected or pointed at, as an area around its members.

use super::layout::ArenaGeometry;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Hatch, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection};

/// Number of points that approximate the circle around a member.
const CIRCLE_POINTS: u16 = 24;

/// Draws the quorums of the process that is selected and of the one under the pointer: with two of them one sees where
/// they meet.
pub(super) fn draw(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &ArenaGeometry) -> Vec<QuorumLabel> {
    let mut labels = Vec::new();
    if !geometry.detailed {
        return labels;
    }
    let selected = match input.selection {
        Selection::Process(process) => Some(process),
        _ => None,
    };
    let hovered = match input.hover {
        Some(HitTarget::Process(process)) => Some(ProcessId(process)).filter(|process| Some(*process) != selected),
        _ => None,
    };
    let shown = [(selected, Hatch::Diagonal, Hue::Green), (hovered, Hatch::Dots, Hue::Magenta)];
    for (process, hatch, hue) in shown {
        let state = process.and_then(|process| input.world.host(process)).and_then(|host| host.state.as_ref());
        let Some(state) = state else { continue };
        let is_unknown =
            |viewpoint: &crate::trace::Viewpoint| process.is_none_or(|process| viewpoint.never_heard_of(process));
        if input.viewpoint().is_some_and(is_unknown) {
            continue;
        }
        let summary = input.world.algorithm().summary(&**state, input.process_count());
        let Some(progress) = summary.pips.last().filter(|_| !summary.quorum.is_empty()) else { continue };
        let label = format!("{}: {} of {}", progress.label, progress.have, progress.of);
        let edge = Stroke::new(Tone::Hue(hue), 2.0);
        // The outline is dashed like a slow process, and solid once the quorum is reached.
        let edge = if progress.have >= progress.enough { edge } else { edge.dash(Dash::Slow) };
        let hull = draw_area(list, input, geometry, &summary.quorum, (hatch, hue, edge));
        labels.push(QuorumLabel { text: label, hue, hull });
    }
    labels
}

fn draw_area(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    members: &[ProcessId],
    (hatch, hue, edge): (Hatch, Hue, Stroke),
) -> Vec<Point> {
    let radius = geometry.disc + 16.0 * geometry.scale;
    let centres: Vec<Point> =
        members.iter().filter_map(|member| geometry.centres.get(member.index()).copied()).collect();
    let circle = |at: &Point| {
        let at = *at;
        (0..CIRCLE_POINTS).map(move |index| at + Point::at_turn(f32::from(index) / f32::from(CIRCLE_POINTS)) * radius)
    };
    let hull = convex_hull(centres.iter().flat_map(circle).collect());
    let mut others = ProcessId::all(input.process_count()).filter(|process| !members.contains(process));
    let covers_non_member = others.any(|process| is_inside(&hull, geometry.centres[process.index()]));
    let draw_region = |list: &mut DisplayList, path: Path| {
        list.faded(0.12, |list| list.fill_path(path.clone(), Fill::Solid(Tone::Hue(hue))));
        list.faded(0.35, |list| list.fill_path(path.clone(), Fill::Hatch(hatch, Tone::Hue(hue))));
        list.stroke_path(path, edge);
    };
    if covers_non_member {
        // The hull would enclose a non-member, so each member gets its own circle.
        for at in &centres {
            draw_region(list, Path::circle(*at, radius));
        }
    } else {
        draw_region(list, Path::polygon(&hull));
    }
    hull
}

/// Label of a quorum's area: what is counted, and the count, such as “3 of 5”.
pub(super) struct QuorumLabel {
    text: String,
    hue: Hue,
    hull: Vec<Point>,
}

impl QuorumLabel {
    /// Draws the label in free space outside the hull or, if there is none, over other marks.
    pub fn draw(
        &self,
        list: &mut DisplayList,
        input: &SceneInput<'_>,
        geometry: &ArenaGeometry,
        taken: &mut Vec<Rect>,
    ) {
        let font = Font::MARK.weight(FontWeight::Strong).scaled(geometry.scale);
        let (w, h) = (input.measure.width(&self.text, font) + 8.0, font.size * 1.3);
        let count = self.hull.len().max(1) as f32;
        let sum = self.hull.iter().fold(pt(0.0, 0.0), |sum, at| sum + *at);
        let middle = sum * (1.0 / count);
        let candidates = self.hull.iter().map(|at| {
            let outward = (*at - middle).unit();
            Rect::centred(*at + pt(outward.x * (w / 2.0 + 4.0), outward.y * (h / 2.0 + 4.0)), w, h)
        });
        let is_in_picture =
            |area: &Rect| area.x >= 0.0 && area.y >= 0.0 && area.right() <= list.width && area.bottom() <= list.height;
        let radius = (super::layouts::TIMER_RADIUS + 2.0) * geometry.scale;
        let is_free = |area: &Rect| {
            geometry.centres.iter().all(|at| area.distance(*at) > radius)
                && !taken.iter().any(|other| other.intersects(area))
        };
        let candidates: Vec<Rect> = candidates.filter(is_in_picture).collect();
        let Some(area) = candidates.iter().find(|area| is_free(area)).or(candidates.first()).copied() else { return };
        let at = pt(area.centre().x, area.centre().y + font.baseline_offset());
        list.text(Text::new(self.text.as_str(), at, font, Tone::TextHue(self.hue)).middle().halo(Tone::Canvas));
        taken.push(area);
    }
}

/// Positive if `c` is to the right of the line from `a` to `b`.
fn cross_product(a: Point, b: Point, c: Point) -> f32 {
    (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
}

/// The points of the smallest convex area around all, clockwise on the screen.
fn convex_hull(points: Vec<Point>) -> Vec<Point> {
    let leftmost = |a: Point, b: Point| if (b.x, b.y) < (a.x, a.y) { b } else { a };
    let Some(first) = points.iter().copied().reduce(leftmost) else { return points };
    let mut hull = vec![first];
    // Gift wrapping: there are few corners, so it is fast enough.
    while hull.len() <= points.len() {
        let last = hull[hull.len() - 1];
        let mut next = points[0];
        for &at in &points {
            let side = cross_product(last, next, at);
            if next == last || side < 0.0 || side == 0.0 && last.distance(at) > last.distance(next) {
                next = at;
            }
        }
        if next == first {
            break;
        }
        hull.push(next);
    }
    hull
}

fn is_inside(hull: &[Point], at: Point) -> bool {
    let ends = hull.iter().cycle().skip(1);
    hull.iter().zip(ends).all(|(a, b)| cross_product(*a, *b, at) >= 0.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hull_has_the_corners_and_nothing_else() {
        let corners = [pt(0.0, 0.0), pt(10.0, 0.0), pt(10.0, 10.0), pt(0.0, 10.0)];
        let mut points = vec![pt(5.0, 5.0), pt(5.0, 0.0), pt(2.0, 7.0)];
        points.extend(corners);
        let hull = convex_hull(points);
        assert_eq!(hull.len(), 4);
        assert!(corners.iter().all(|corner| hull.contains(corner)));
        assert!(is_inside(&hull, pt(5.0, 5.0)) && !is_inside(&hull, pt(11.0, 5.0)));
    }
}
