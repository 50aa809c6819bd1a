//! A tree or a network beside the table: each process below its parent.

use super::curve::Curve;
use super::shape::{ProcessDisc, ShapeArea};
use crate::model::{Map, ProcessId, Set};
use crate::scene::draw::display_list::{Dash, DisplayList, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt, segment_distance};
use crate::scene::draw::text::fit;
use crate::scene::draw::theme::Tone;
use crate::sim::{TreeLink, TreeLinkKind, TreeShape};

/// A process in the tree, with its part of the width.
struct Node {
    process: ProcessId,
    level: usize,
    parent: Option<usize>,
    /// Number of leaves in its subtree.
    leaf_count: f32,
}

pub fn draw(list: &mut DisplayList, shape_area: &mut ShapeArea<'_>, shape: &TreeShape) {
    let (discs, caption_y) = lay_out(shape_area, shape);
    for disc in &discs {
        shape_area.block(disc);
    }
    if let Some(y) = caption_y {
        let font = shape_area.font();
        let caption = fit(shape_area.input.measure, shape.unlinked_label, font, shape_area.area.w);
        let at = pt(shape_area.area.x, y);
        shape_area.labels.block(Rect::new(at.x, at.y - font.size, shape_area.area.w, 1.2 * font.size));
        list.text(Text::new(caption, at, font, Tone::Ink1));
    }
    let newest = shape_area.input.newest_message();
    let curve = |from, to| link_curve(&discs, from, to);
    for link in &shape.links {
        let Some(curve) = curve(link.ends.0, link.ends.1) else { continue };
        let ends = newest.map(|row| (row.id.from, row.id.to));
        if ends == Some(link.ends) || ends == Some((link.ends.1, link.ends.0)) {
            shape_area.highlight(list, &curve);
        }
        draw_link(list, shape_area, link, &curve);
        curve.segments().for_each(|(from, to)| shape_area.labels.avoid(from, to));
    }
    let highlighted = newest.map(|row| row.id.to).or_else(|| shape_area.input.acting_process());
    shape_area.draw_discs(list, &discs, highlighted);
    let is_link = |a, b| shape.links.iter().any(|link| link.ends == (a, b) || link.ends == (b, a));
    shape_area.draw_in_flight(list, |from, to| curve(from, to).filter(|_| is_link(from, to)), None);
    for (process, text) in &shape.labels {
        let Some(disc) = discs.iter().find(|disc| disc.process == *process) else { continue };
        let (size, half_width) =
            (shape_area.font().size, 0.5 * shape_area.input.measure.width(text, shape_area.font()));
        let (below, aside) = (disc.radius + 0.8 * size, disc.radius + half_width + 6.0);
        let offsets =
            [pt(aside, 0.0), pt(-aside, 0.0), pt(0.0, below), pt(0.0, -below), pt(aside, below), pt(-aside, below)];
        shape_area.draw_label(list, text, false, &offsets.map(|by| disc.at + by));
    }
}

fn draw_link(list: &mut DisplayList, shape_area: &ShapeArea<'_>, link: &TreeLink, curve: &Curve) {
    let width = 2.25 * shape_area.scale.min(1.3);
    match link.kind {
        TreeLinkKind::Parent => curve.draw_arrow(list, Stroke::new(Tone::Ink0, width), 9.0 * shape_area.scale),
        TreeLinkKind::Branch => curve.draw(list, Stroke::new(Tone::Ink0, width)),
        TreeLinkKind::Lazy => curve.draw(list, Stroke::new(Tone::Ink1, 0.75 * width).dash(Dash::Of(5.0, 5.0))),
        TreeLinkKind::Unused => curve.draw(list, Stroke::new(Tone::Ink2, 1.0)),
    }
}

/// The curve between two discs. It bends downwards if other discs lie between them.
fn link_curve(discs: &[ProcessDisc], from: ProcessId, to: ProcessId) -> Option<Curve> {
    let disc = |process| discs.iter().find(|disc| disc.process == process);
    let (from, to) = (disc(from)?, disc(to)?);
    let middle = from.at.lerp(to.at, 0.5);
    let is_between = |disc: &&ProcessDisc| {
        let near = segment_distance(disc.at, from.at, to.at) < disc.radius + 4.0;
        near && disc.process != from.process && disc.process != to.process
    };
    let bend = if discs.iter().any(|disc| is_between(&disc)) { 2.0 * (from.radius + to.radius) } else { 0.0 };
    Some(Curve::quadratic(from.at, to.at, middle + pt(0.0, bend), (from.radius + 2.0, to.radius + 3.0)))
}

/// The discs, and the y of the caption above those that no link reaches.
fn lay_out(shape_area: &ShapeArea<'_>, shape: &TreeShape) -> (Vec<ProcessDisc>, Option<f32>) {
    let nodes = breadth_first(shape);
    let reached: Set<ProcessId> = nodes.iter().map(|node| node.process).collect();
    let unlinked: Vec<ProcessId> =
        shape_area.input.lanes().into_iter().filter(|process| !reached.contains(process)).collect();
    let depth = nodes.iter().map(|node| node.level + 1).max().unwrap_or(0);
    let (area, disc_radius) = (shape_area.area, shape_area.radii.0);
    let caption_height =
        if unlinked.is_empty() || shape.unlinked_label.is_empty() { 0.0 } else { 1.7 * shape_area.font().size };
    let row_count = depth + usize::from(!unlinked.is_empty());
    let crown_height = 12.0 * shape_area.scale;
    let space = area.h - 2.0 * disc_radius - crown_height - caption_height;
    let pitch = (space / row_count.saturating_sub(1).max(1) as f32).min(6.4 * disc_radius);
    let top = area.y + crown_height + disc_radius + 0.5 * (space - pitch * row_count.saturating_sub(1) as f32).max(0.0);
    let mut first_leaf_of: Vec<f32> = Vec::new();
    let mut leaves_used: Vec<f32> = vec![0.0; nodes.len()];
    let mut root_leaves_used = 0.0;
    let leaf_count: f32 = nodes.iter().filter(|node| node.parent.is_none()).map(|node| node.leaf_count).sum();
    let mut discs = Vec::new();
    let leaf_width = area.w / leaf_count.max(1.0);
    let radius = |process| shape_area.disc_radius(process).min(0.46 * leaf_width).min(0.46 * pitch);
    for node in &nodes {
        let taken = match node.parent {
            Some(parent) => &mut leaves_used[parent],
            None => &mut root_leaves_used,
        };
        let start = node.parent.map_or(0.0, |parent| first_leaf_of[parent]) + *taken;
        *taken += node.leaf_count;
        first_leaf_of.push(start);
        let at = pt(area.x + (start + 0.5 * node.leaf_count) * leaf_width, top + node.level as f32 * pitch);
        discs.push(ProcessDisc { process: node.process, at, radius: radius(node.process) });
    }
    let unlinked_y = top + depth as f32 * pitch + caption_height;
    let spacing = (area.w / unlinked.len().max(1) as f32).min(5.0 * disc_radius);
    let first_x = area.x + 0.5 * (area.w - spacing * unlinked.len() as f32) + 0.5 * spacing;
    for (index, process) in unlinked.iter().enumerate() {
        let at: Point = pt(first_x + index as f32 * spacing, unlinked_y);
        discs.push(ProcessDisc {
            process: *process,
            at,
            radius: shape_area.disc_radius(*process).min(0.46 * spacing).min(0.46 * pitch),
        });
    }
    (discs, (caption_height > 0.0).then_some(unlinked_y - disc_radius - 0.7 * shape_area.font().size))
}

/// The processes that links reach from the roots, level by level, each after its parent.
fn breadth_first(shape: &TreeShape) -> Vec<Node> {
    let mut neighbours: Map<ProcessId, Set<ProcessId>> = Map::new();
    for link in &shape.links {
        neighbours.get_or_insert_with(link.ends.0, Set::new).insert(link.ends.1);
        neighbours.get_or_insert_with(link.ends.1, Set::new).insert(link.ends.0);
    }
    let root = |process: &ProcessId| Node { process: *process, level: 0, parent: None, leaf_count: 0.0 };
    let mut nodes: Vec<Node> = shape.roots.iter().map(root).collect();
    let mut index = 0;
    while let Some(node) = nodes.get(index) {
        let (level, process) = (node.level + 1, node.process);
        for next in neighbours.get(&process).into_iter().flat_map(Set::iter) {
            if nodes.iter().all(|node| node.process != *next) {
                nodes.push(Node { process: *next, level, parent: Some(index), leaf_count: 0.0 });
            }
        }
        index += 1;
    }
    for index in (0..nodes.len()).rev() {
        let leaves = nodes[index].leaf_count.max(1.0);
        nodes[index].leaf_count = leaves;
        if let Some(parent) = nodes[index].parent {
            nodes[parent].leaf_count += leaves;
        }
    }
    nodes
}
