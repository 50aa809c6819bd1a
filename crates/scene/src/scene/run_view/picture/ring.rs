//! A ring beside the table: its nodes, its keys, and the paths of messages across it or around it.

use std::f32::consts::TAU;

use super::curve::Curve;
use super::shape::{ProcessDisc, ShapeArea};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Glyph, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::sim::{RingKey, RingNode, RingShape};

/// Number of iterations in which nodes that are too close are pushed apart.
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
    for disc in &discs {
        shape_area.block(disc);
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
    for ((node, turn), disc) in labelled {
        let half_width = 0.5 * shape_area.input.measure.width(&node.label, shape_area.font());
        let outward = Point::at_turn(*turn);
        let beside = |gap: f32| {
            disc.at
                + outward * (disc.radius + gap)
                + pt(outward.x * half_width, outward.y * 0.4 * shape_area.font().size)
        };
        let inside = disc.at
            - outward * (disc.radius + 8.0)
            - pt(outward.x * half_width, outward.y * 0.4 * shape_area.font().size);
        shape_area.draw_label(list, &node.label, false, &[beside(7.0), beside(11.0), inside]);
    }
}

/// The largest ring that fits with its labels, and the discs on it. Where a name would be too small to read, every
/// other disc stands outside of the ring, and there are no labels.
fn lay_out<'a>(shape_area: &ShapeArea<'_>, shape: &'a RingShape) -> (Ring<'a>, Vec<ProcessDisc>) {
    let mut nodes: Vec<&RingNode> = shape.nodes.iter().collect();
    nodes.sort_by_key(|node| (node.position, node.process));
    let ring_size = shape.position_count.max(1) as f32;
    let mut turns: Vec<f32> = nodes.iter().map(|node| node.position as f32 / ring_size).collect();
    let count = nodes.len().max(1) as f32;
    let (large_radius, small_radius) = shape_area.radii;
    let usual_radius = ring_radius(shape_area, shape);
    // Discs that would touch are smaller.
    let shrink = (usual_radius * TAU / count / (2.0 * large_radius + 3.0)).min(1.0);
    let in_two_rows = shrink * small_radius < 0.8 * small_radius;
    let outer_offset = if in_two_rows { 2.1 * small_radius } else { 0.0 };
    let radius = if in_two_rows {
        0.5 * shape_area.area.w.min(shape_area.area.h) - outer_offset - small_radius
    } else {
        usual_radius
    };
    // Two rows need an even number of slots.
    let slot_count = 2.0 * (0.5 * count).ceil();
    let small_radius = if in_two_rows { small_radius.min(0.93 * radius * TAU / slot_count) } else { small_radius };
    if let Some(first) = turns.first().copied().filter(|_| in_two_rows) {
        turns.iter_mut().zip(0u16..).for_each(|(turn, index)| *turn = first + f32::from(index) / slot_count);
    }
    push_apart(&mut turns, ((2.0 * large_radius + 3.0) * shrink / radius / TAU).min(0.999 / slot_count));
    let centre = shape_area.area.centre();
    let disc = |((node, turn), index): ((&&RingNode, &f32), usize)| ProcessDisc {
        process: node.process,
        at: centre + Point::at_turn(*turn) * (radius + if index % 2 == 1 { outer_offset } else { 0.0 }),
        radius: if in_two_rows { small_radius } else { shape_area.disc_radius(node.process) * shrink },
    };
    let discs = nodes.iter().zip(&turns).zip(0..).map(disc).collect();
    let nodes = nodes.into_iter().zip(turns).collect();
    (Ring { shape, centre, radius, nodes, has_labels: !in_two_rows }, discs)
}

/// Radius of the ring with discs on it and labels round it.
fn ring_radius(shape_area: &ShapeArea<'_>, shape: &RingShape) -> f32 {
    let measure = |text: &str| shape_area.input.measure.width(text, shape_area.font());
    let label_width = shape.nodes.iter().map(|node| measure(&node.label)).fold(0.0, f32::max);
    let (margin_x, margin_y) =
        if label_width > 0.0 { (label_width + 10.0, shape_area.font().size + 10.0) } else { (4.0, 4.0) };
    let (disc, crown) = (shape_area.radii.0, 14.0 * shape_area.scale);
    let (max_rx, max_ry) =
        (0.5 * shape_area.area.w - disc - margin_x, 0.5 * shape_area.area.h - disc - margin_y.max(crown));
    max_rx.min(max_ry).max(2.0 * disc)
}

/// Moves angles apart that are closer than `min_gap`; both are in turns.
fn push_apart(turns: &mut [f32], min_gap: f32) {
    let count = turns.len();
    for _ in 0..RELAXATION_ROUNDS {
        for index in 0..count {
            let next = (index + 1) % count;
            let wrap = if next == 0 { 1.0 } else { 0.0 };
            let missing_gap = min_gap - (turns[next] + wrap - turns[index]);
            if missing_gap > 0.0 && count > 1 {
                turns[index] -= 0.5 * missing_gap;
                turns[next] += 0.5 * missing_gap;
            }
        }
    }
}

impl Ring<'_> {
    /// Angle of a position on the ring, in turns from the top, interpolated between the nodes before and after it.
    fn angle_of(&self, position: u32) -> f32 {
        let ring_size = self.shape.position_count.max(1) as f32;
        let true_angle = position as f32 / ring_size;
        let (Some(first), Some(last)) = (self.nodes.first(), self.nodes.last()) else { return true_angle };
        let after = self.nodes.partition_point(|(node, _)| node.position < position);
        let begin = match after.checked_sub(1).and_then(|position| self.nodes.get(position)) {
            Some((node, turn)) => (node.position as f32 / ring_size, *turn),
            None => (last.0.position as f32 / ring_size - 1.0, last.1 - 1.0),
        };
        let end = match self.nodes.get(after) {
            Some((node, turn)) => (node.position as f32 / ring_size, *turn),
            None => (first.0.position as f32 / ring_size + 1.0, first.1 + 1.0),
        };
        let fraction = (true_angle - begin.0) / (end.0 - begin.0).max(1e-6);
        begin.1 + (end.1 - begin.1) * fraction
    }

    /// Highlights the arc of a key's owner, from its predecessor to itself, and returns the owner.
    fn highlight_owner(&self, list: &mut DisplayList, shape_area: &ShapeArea<'_>, key: &RingKey) -> Option<ProcessId> {
        let owner = key.owner?;
        let index = self.nodes.iter().position(|(node, _)| node.process == owner)?;
        let predecessor = self.nodes.get(index.checked_sub(1).unwrap_or(self.nodes.len() - 1))?;
        let owned_arc = Curve::arc(self.centre, self.radius, predecessor.1, self.nodes[index].1, (0.0, 0.0));
        shape_area.highlight(list, &owned_arc);
        owned_arc.draw(list, Stroke::new(Tone::Ink0, 2.5 * shape_area.scale.min(1.3)));
        Some(owner)
    }

    /// Draws each key as a diamond on the ring. A sought key is labelled with its position, any other also with its
    /// owners.
    fn draw_keys(&self, list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, discs: &[ProcessDisc]) {
        let mut keys: Vec<&RingKey> = self.shape.keys.iter().collect();
        keys.sort_by_key(|key| (!key.is_sought, key.position, key.owner));
        // Between discs that stand close, a key is inside of the ring.
        let point = |key: &RingKey| {
            let outward = Point::at_turn(self.angle_of(key.position));
            let on_ring = self.centre + outward * self.radius;
            let covering_disc =
                discs.iter().find(|disc| disc.at.distance(on_ring) < disc.radius + 5.0 * shape_area.scale);
            on_ring - outward * covering_disc.map_or(0.0, |disc| disc.radius + 8.0 * shape_area.scale)
        };
        let points: Vec<Point> = keys.iter().map(|key| point(key)).collect();
        for at in &points {
            let size = 14.0 * shape_area.scale;
            list.glyph(Glyph::new(GlyphKind::Change, *at, Tone::Hue(Hue::Green)).size(1.6 * size));
            shape_area.labels.block(Rect::centred(*at, 0.8 * size, 0.8 * size));
        }
        for (index, key) in keys.iter().enumerate() {
            if index > 0 && keys[index - 1].position == key.position {
                continue;
            }
            let owners =
                keys[index..].iter().take_while(|other| other.position == key.position).filter_map(|key| key.owner);
            let owners: Vec<String> = owners.map(|owner| owner.to_string()).collect();
            let text = match key.is_sought {
                true => format!("key {}", key.position),
                false => format!("{}: {}", key.position, owners.join(", ")),
            };
            let font = shape_area.font().scaled(1.1);
            let half_width = 0.5 * shape_area.input.measure.width(&text, font) + 2.0;
            let outward = Point::at_turn(self.angle_of(key.position));
            let beside =
                |gap: f32| points[index] + outward * gap + pt(outward.x * half_width, outward.y * 0.5 * font.size);
            let gaps = [14.0, 20.0, 28.0, 36.0].map(|gap| gap * shape_area.scale);
            let outside = gaps.map(beside);
            let inside =
                gaps.map(|gap| points[index] - outward * gap - pt(outward.x * half_width, outward.y * 0.5 * font.size));
            let candidates = if key.is_sought { [outside, inside] } else { [inside, outside] };
            shape_area.draw_label(list, &text, key.is_sought, candidates.as_flattened());
        }
    }

    /// Draws the fingers of the process that acted last, as chords of the ring.
    fn draw_fingers(&self, list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, discs: &[ProcessDisc]) {
        let Some(from) = shape_area.input.acting_process().and_then(|process| only_disc_of(discs, process)) else {
            return;
        };
        let is_far = |to: &ProcessDisc| to.at.distance(from.at) > 5.0 * from.radius;
        for to in self.shape.fingers.iter().filter_map(|finger| only_disc_of(discs, *finger)).filter(is_far) {
            let finger = self.chord(&from, &to);
            finger.draw(list, Stroke::new(Tone::Ink2, 1.25).dash(Dash::Of(2.0, 4.0)));
        }
    }

    /// Draws the messages that led to the newest event. The last one is highlighted.
    fn draw_causal_chain(&self, list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, discs: &[ProcessDisc]) {
        let chain = shape_area.causal_chain();
        let curve =
            |from: ProcessId, to: ProcessId| Some(self.chord(&only_disc_of(discs, from)?, &only_disc_of(discs, to)?));
        let curves = chain.iter().map(|(_, row)| (curve(row.id.from, row.id.to), shape_area.message_stroke(row)));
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
        let control = middle.lerp(self.centre, bend.max(0.6 * (middle.distance(self.centre) / self.radius - 0.5)));
        Curve::quadratic(from.at, to.at, control, (from.radius + 2.0, to.radius + 3.0))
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
                curve.draw_arrow(list, shape_area.message_stroke(message), 11.0 * shape_area.scale);
            } else {
                curve.draw_arrowhead(list, 1.0, stroke, 8.0 * shape_area.scale);
            }
        }
    }

    /// The arc from one process to another, if that is its successor.
    fn arc_to_successor(&self, discs: &[ProcessDisc], from: ProcessId, to: ProcessId) -> Option<Curve> {
        let index = discs.iter().position(|disc| disc.process == from)?;
        let next = (index + 1) % discs.len();
        let clearance = (discs[index].radius + 2.0, discs[next].radius + 3.0);
        let (begin, end) = (self.nodes[index].1, self.nodes[next].1);
        (discs[next].process == to).then(|| Curve::arc(self.centre, self.radius, begin, end, clearance))
    }
}

/// Disc of a process, if it has exactly one.
fn only_disc_of(discs: &[ProcessDisc], process: ProcessId) -> Option<ProcessDisc> {
    let mut own = discs.iter().filter(|disc| disc.process == process);
    own.next().copied().filter(|_| own.next().is_none())
}
