//! Ring in the now panel, right of the playhead: its nodes, its keys, and the paths of messages across it or around it.

use std::f32::consts::TAU;

use super::curve::Curve;
use super::shape::{ProcessDisc, ShapeArea};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Glyph, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::sim::{RingKey, RingNode, RingShape};

/// Rounds in which places that are too close move apart.
const RELAXATION_ROUNDS: usize = 60;

/// The ring in the picture.
struct Ring<'a> {
    shape: &'a RingShape,
    centre: Point,
    radius: f32,
    /// Nodes in ring order, each with the angle at which it is drawn, in turns from the top.
    nodes: Vec<(&'a RingNode, f32)>,
    has_labels: bool,
}

pub fn draw(list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, shape: &RingShape) {
    let (ring, discs) = lay_out(shape_area, shape);
    let width = 2.0 * shape_area.scale.min(1.3);
    list.circle(ring.centre, ring.radius, None, Some(Stroke::new(Tone::Ink1, width)));
    for spot in &discs {
        shape_area.block(spot);
    }
    let owner =
        shape.keys.iter().filter(|key| key.is_sought).find_map(|key| ring.highlight_owner(list, shape_area, key));
    if shape.one_way {
        ring.draw_directions(list, shape_area, &discs);
    } else {
        ring.draw_fingers(list, shape_area, &discs);
        ring.draw_causal_chain(list, shape_area, &discs);
    }
    shape_area.draw_discs(list, &discs, owner.or_else(|| shape_area.input.acting_process()));
    ring.draw_keys(list, shape_area, &discs);
    if shape.one_way {
        shape_area.draw_in_flight(list, |from, to| ring.arc_to_successor(&discs, from, to), Some(ring.centre));
    }
    let labelled = ring.nodes.iter().zip(&discs).filter(|((node, _), _)| ring.has_labels && !node.label.is_empty());
    for ((node, turn), spot) in labelled {
        let half = 0.5 * shape_area.input.measure.width(&node.label, shape_area.font());
        let out = Point::at_turn(*turn);
        let beside =
            |gap: f32| spot.at + out * (spot.radius + gap) + pt(out.x * half, out.y * 0.4 * shape_area.font().size);
        let inside = spot.at - out * (spot.radius + 8.0) - pt(out.x * half, out.y * 0.4 * shape_area.font().size);
        shape_area.draw_label(list, &node.label, false, &[beside(7.0), beside(11.0), inside]);
    }
}

/// The largest ring that fits with its labels, and the discs on it. Where a name would be too small to read, every other disc
/// stands outside of the ring, and there are no labels.
fn lay_out<'a>(shape_area: &ShapeArea<'_>, shape: &'a RingShape) -> (Ring<'a>, Vec<ProcessDisc>) {
    let mut nodes: Vec<&RingNode> = shape.nodes.iter().collect();
    nodes.sort_by_key(|node| (node.position, node.process));
    let ring_size = shape.position_count.max(1) as f32;
    let mut turns: Vec<f32> = nodes.iter().map(|node| node.position as f32 / ring_size).collect();
    let count = nodes.len().max(1) as f32;
    let (large, small) = shape_area.radii;
    let usual = ring_radius(shape_area, shape);
    // Discs that would touch are smaller.
    let shrink = (usual * TAU / count / (2.0 * large + 3.0)).min(1.0);
    let in_two_rows = shrink * small < 0.8 * small;
    let outer_offset = if in_two_rows { 2.1 * small } else { 0.0 };
    let radius =
        if in_two_rows { 0.5 * shape_area.area.w.min(shape_area.area.h) - outer_offset - small } else { usual };
    // Two rows need an even number of places.
    let positions = 2.0 * (0.5 * count).ceil();
    let small = if in_two_rows { small.min(0.93 * radius * TAU / positions) } else { small };
    if let Some(first) = turns.first().copied().filter(|_| in_two_rows) {
        turns.iter_mut().zip(0u16..).for_each(|(turn, index)| *turn = first + f32::from(index) / positions);
    }
    push_apart(&mut turns, ((2.0 * large + 3.0) * shrink / radius / TAU).min(0.999 / positions));
    let centre = shape_area.area.centre();
    let spot = |((node, turn), index): ((&&RingNode, &f32), usize)| ProcessDisc {
        process: node.process,
        at: centre + Point::at_turn(*turn) * (radius + if index % 2 == 1 { outer_offset } else { 0.0 }),
        radius: if in_two_rows { small } else { shape_area.radius(node.process) * shrink },
    };
    let discs = nodes.iter().zip(&turns).zip(0..).map(spot).collect();
    let nodes = nodes.into_iter().zip(turns).collect();
    (Ring { shape, centre, radius, nodes, has_labels: !in_two_rows }, discs)
}

/// Radius of the ring with discs on it and labels round it.
fn ring_radius(shape_area: &ShapeArea<'_>, shape: &RingShape) -> f32 {
    let measure = |text: &str| shape_area.input.measure.width(text, shape_area.font());
    let labels = shape.nodes.iter().map(|node| measure(&node.label)).fold(0.0, f32::max);
    let (aside, above) = if labels > 0.0 { (labels + 10.0, shape_area.font().size + 10.0) } else { (4.0, 4.0) };
    let (disc, crown) = (shape_area.radii.0, 14.0 * shape_area.scale);
    let (across, down) = (0.5 * shape_area.area.w - disc - aside, 0.5 * shape_area.area.h - disc - above.max(crown));
    across.min(down).max(2.0 * disc)
}

/// Moves angles apart that are closer than `min_gap`; both are in turns.
fn push_apart(turns: &mut [f32], min_gap: f32) {
    let count = turns.len();
    for _ in 0..RELAXATION_ROUNDS {
        for index in 0..count {
            let next = (index + 1) % count;
            let turn = if next == 0 { 1.0 } else { 0.0 };
            let missing = min_gap - (turns[next] + turn - turns[index]);
            if missing > 0.0 && count > 1 {
                turns[index] -= 0.5 * missing;
                turns[next] += 0.5 * missing;
            }
        }
    }
}

impl Ring<'_> {
    /// Angle of a position on the ring, in turns from the top, interpolated between the nodes before and after it.
    fn angle_of(&self, place: u32) -> f32 {
        let ring_size = self.shape.position_count.max(1) as f32;
        let own = place as f32 / ring_size;
        let (Some(first), Some(last)) = (self.nodes.first(), self.nodes.last()) else { return own };
        let after = self.nodes.partition_point(|(node, _)| node.position < place);
        let begin = match after.checked_sub(1).and_then(|place| self.nodes.get(place)) {
            Some((node, turn)) => (node.position as f32 / ring_size, *turn),
            None => (last.0.position as f32 / ring_size - 1.0, last.1 - 1.0),
        };
        let end = match self.nodes.get(after) {
            Some((node, turn)) => (node.position as f32 / ring_size, *turn),
            None => (first.0.position as f32 / ring_size + 1.0, first.1 + 1.0),
        };
        let fraction = (own - begin.0) / (end.0 - begin.0).max(1e-6);
        begin.1 + (end.1 - begin.1) * fraction
    }

    /// Highlights the arc of a key's owner, from its predecessor to itself, and returns the owner.
    fn highlight_owner(&self, list: &mut DisplayList, shape_area: &ShapeArea<'_>, key: &RingKey) -> Option<ProcessId> {
        let owner = key.owner?;
        let index = self.nodes.iter().position(|(node, _)| node.process == owner)?;
        let before = self.nodes.get(index.checked_sub(1).unwrap_or(self.nodes.len() - 1))?;
        let stretch = Curve::arc(self.centre, self.radius, before.1, self.nodes[index].1, (0.0, 0.0));
        shape_area.highlight(list, &stretch);
        stretch.draw(list, Stroke::new(Tone::Ink0, 2.5 * shape_area.scale.min(1.3)));
        Some(owner)
    }

    /// Draws each key as a diamond on the ring. One that the run is about has its name outside, another one says whose it is.
    fn draw_keys(&self, list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, discs: &[ProcessDisc]) {
        let mut keys: Vec<&RingKey> = self.shape.keys.iter().collect();
        keys.sort_by_key(|key| (!key.is_sought, key.position, key.owner));
        // Between discs that stand close, a key is inside of the ring.
        let point = |key: &RingKey| {
            let out = Point::at_turn(self.angle_of(key.position));
            let on_it = self.centre + out * self.radius;
            let covered = discs.iter().find(|spot| spot.at.distance(on_it) < spot.radius + 5.0 * shape_area.scale);
            on_it - out * covered.map_or(0.0, |spot| spot.radius + 8.0 * shape_area.scale)
        };
        let points: Vec<Point> = keys.iter().map(|key| point(key)).collect();
        for at in &points {
            let size = 14.0 * shape_area.scale;
            list.glyph(Glyph::new(GlyphKind::Change, *at, Tone::Hue(Hue::Green)).size(1.6 * size));
            shape_area.labels.block(Rect::centred(*at, 0.8 * size, 0.8 * size));
        }
        for (number, key) in keys.iter().enumerate() {
            if number > 0 && keys[number - 1].position == key.position {
                continue;
            }
            let owners =
                keys[number..].iter().take_while(|other| other.position == key.position).filter_map(|key| key.owner);
            let owners: Vec<String> = owners.map(|owner| owner.to_string()).collect();
            let text = match key.is_sought {
                true => format!("key {}", key.position),
                false => format!("{}: {}", key.position, owners.join(", ")),
            };
            let font = shape_area.font().scaled(1.1);
            let half = 0.5 * shape_area.input.measure.width(&text, font) + 2.0;
            let out = Point::at_turn(self.angle_of(key.position));
            let beside = |gap: f32| points[number] + out * gap + pt(out.x * half, out.y * 0.5 * font.size);
            let gaps = [14.0, 20.0, 28.0, 36.0].map(|gap| gap * shape_area.scale);
            let outside = gaps.map(beside);
            let inside = gaps.map(|gap| points[number] - out * gap - pt(out.x * half, out.y * 0.5 * font.size));
            let candidates = if key.is_sought { [outside, inside] } else { [inside, outside] };
            shape_area.draw_label(list, &text, key.is_sought, candidates.as_flattened());
        }
    }

    /// Links of the process that acted last across the ring.
    fn draw_fingers(&self, list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, discs: &[ProcessDisc]) {
        let Some(from) = shape_area.input.acting_process().and_then(|process| only_disc_of(discs, process)) else {
            return;
        };
        let far = |to: &ProcessDisc| to.at.distance(from.at) > 5.0 * from.radius;
        for to in self.shape.fingers.iter().filter_map(|finger| only_disc_of(discs, *finger)).filter(far) {
            let finger = self.chord(&from, &to);
            finger.draw(list, Stroke::new(Tone::Ink2, 1.25).dash(Dash::Of(2.0, 4.0)));
        }
    }

    /// Draws the messages that led to the newest event. The last one is highlighted.
    fn draw_causal_chain(&self, list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, discs: &[ProcessDisc]) {
        let chain = shape_area.causal_chain();
        let curve =
            |from: ProcessId, to: ProcessId| Some(self.chord(&only_disc_of(discs, from)?, &only_disc_of(discs, to)?));
        let curves = chain.iter().map(|(_, row)| (curve(row.id.from, row.id.to), shape_area.stroke(row)));
        let curves: Vec<(Option<Curve>, Stroke)> = curves.collect();
        if let Some((Some(last), _)) = curves.last() {
            shape_area.highlight(list, last);
        }
        for ((serial, _), (curve, stroke)) in chain.iter().zip(&curves) {
            let Some(curve) = curve else { continue };
            curve.draw_arrow(list, *stroke, 11.0 * shape_area.scale);
            curve.segments().for_each(|(from, to)| shape_area.labels.avoid(from, to));
            let description = crate::scene::words::sentence::hit(shape_area.input, HitTarget::Message(*serial));
            let (from, to) = (curve.at(0.0), curve.at(1.0));
            list.hit(HitShape::Segment(from, to), HitTarget::Message(*serial), description);
        }
    }

    /// From one disc to another, bent towards the middle of the ring, so that no disc between them is crossed.
    fn chord(&self, from: &ProcessDisc, to: &ProcessDisc) -> Curve {
        let middle = from.at.lerp(to.at, 0.5);
        let bend = 0.30 * (1.0 - (middle.distance(self.centre) / self.radius).min(1.0)).max(0.0) + 0.12;
        let towards = middle.lerp(self.centre, bend.max(0.6 * (middle.distance(self.centre) / self.radius - 0.5)));
        Curve::bent(from.at, to.at, towards, (from.radius + 2.0, to.radius + 3.0))
    }

    /// Draws an arrow from each node to the next, and highlights the message of the newest event.
    fn draw_directions(&self, list: &mut DisplayList, shape_area: &ShapeArea<'_>, discs: &[ProcessDisc]) {
        let newest = shape_area.input.newest_message();
        for (index, from) in discs.iter().enumerate() {
            let to = &discs[(index + 1) % discs.len()];
            let Some(curve) = self.arc_to_successor(discs, from.process, to.process) else { continue };
            let stroke = Stroke::new(Tone::Ink1, 2.0);
            if let Some(message) = newest.filter(|row| (row.id.from, row.id.to) == (from.process, to.process)) {
                shape_area.highlight(list, &curve);
                curve.draw_arrow(list, shape_area.stroke(message), 11.0 * shape_area.scale);
            } else {
                curve.draw_arrowhead(list, 1.0, stroke, 8.0 * shape_area.scale);
            }
        }
    }

    /// The arc from one process to another, if that is its successor.
    fn arc_to_successor(&self, discs: &[ProcessDisc], from: ProcessId, to: ProcessId) -> Option<Curve> {
        let index = discs.iter().position(|spot| spot.process == from)?;
        let next = (index + 1) % discs.len();
        let clear = (discs[index].radius + 2.0, discs[next].radius + 3.0);
        let (begin, end) = (self.nodes[index].1, self.nodes[next].1);
        (discs[next].process == to).then(|| Curve::arc(self.centre, self.radius, begin, end, clear))
    }
}

/// Disc of a process, if it has exactly one.
fn only_disc_of(discs: &[ProcessDisc], process: ProcessId) -> Option<ProcessDisc> {
    let mut own = discs.iter().filter(|spot| spot.process == process);
    own.next().copied().filter(|_| own.next().is_none())
}
