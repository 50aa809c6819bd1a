//! The places of the processes in an algorithm's tree or graph, each below its parent.

use super::layout::MAX_DISCS;
use crate::model::ProcessId;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{Shape, TreeShape};

struct Node {
    process: ProcessId,
    level: u16,
    parent: Option<usize>,
    /// The number of leaves in its subtree, and the number to the left of those.
    leaves: f32,
    leaves_before: f32,
}

/// The places in the frame, or `None` if there is no tree to go by.
///
/// A graph that is there from the start keeps its places. A tree that grows is laid out again at each step, with the
/// other processes in a row under it, unless the run is live.
pub fn places(input: &SceneInput<'_>, shape: &Shape, is_live: bool, frame: Rect) -> Option<Vec<Point>> {
    let count = input.process_count();
    let (Shape::Tree(now), ..=MAX_DISCS) = (shape, count) else { return None };
    let Shape::Tree(at_start) = input.recording.world_at(0).shape(None)? else { return None };
    let mut nodes = breadth_first(&at_start);
    let is_growing = nodes.len() < usize::from(count);
    if is_growing {
        if is_live || now.unlinked_label.is_empty() {
            return None;
        }
        nodes = breadth_first(now);
    }
    let (depth, unlinked) =
        (nodes.last().map_or(0, |node| node.level + 1), usize::from(count).saturating_sub(nodes.len()));
    let rows = f32::from(depth) + if unlinked > 0 { 1.0 } else { 0.0 };
    let spread = |index: f32, count: f32| if count > 1.0 { index / (count - 1.0) } else { 0.5 };
    let leaves: f32 = nodes.iter().filter(|node| node.parent.is_none()).map(|node| node.leaves).sum();
    // A wide frame has more room for many levels if the root is on the left.
    let is_sideways = !is_growing && depth > 3 && frame.w > 1.3 * frame.h;
    let at = |across: f32, row: u16| {
        let down = spread(f32::from(row), rows);
        let (x, y) = if is_sideways { (down, across) } else { (across, down) };
        pt(frame.x + frame.w * x, frame.y + frame.h * y)
    };
    let mut placed = -1.0;
    let place = |process| match nodes.iter().find(|node| node.process == process) {
        Some(node) => {
            let x = spread(node.leaves_before + 0.5 * (node.leaves - 1.0), leaves);
            at(0.5 + (x - 0.5) * (0.34 * leaves).min(1.0), node.level)
        }
        None => {
            placed += 1.0;
            at(spread(placed, unlinked as f32), depth)
        }
    };
    Some(ProcessId::all(count).map(place).collect())
}

/// The processes that links reach from the roots, level by level.
fn breadth_first(shape: &TreeShape) -> Vec<Node> {
    let node = |process, level, parent| Node { process, level, parent, leaves: 0.0, leaves_before: 0.0 };
    let mut nodes: Vec<Node> = shape.roots.iter().map(|root| node(*root, 0, None)).collect();
    let mut index = 0;
    while let Some(&Node { process, level, .. }) = nodes.get(index) {
        for (one, other) in shape.links.iter().map(|link| link.ends) {
            let next = if one == process { other } else { one };
            if (one == process || other == process) && nodes.iter().all(|known| known.process != next) {
                nodes.push(node(next, level + 1, Some(index)));
            }
        }
        index += 1;
    }
    for index in (0..nodes.len()).rev() {
        nodes[index].leaves = nodes[index].leaves.max(1.0);
        if let Some(parent) = nodes[index].parent {
            nodes[parent].leaves += nodes[index].leaves;
        }
    }
    for index in 0..nodes.len() {
        let parent = nodes[index].parent;
        let of_siblings: f32 = nodes[..index].iter().filter(|other| other.parent == parent).map(|it| it.leaves).sum();
        nodes[index].leaves_before = parent.map_or(0.0, |parent| nodes[parent].leaves_before) + of_siblings;
    }
    nodes
}
