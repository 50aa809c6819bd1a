//! What Network draws for a node: one color for its disc, its ranges, and its keys.

use super::*;
use crate::sim::{PartItem, ProcessParts};

pub(super) fn declare(node: &ConsistentHashing, parts: &mut ProcessParts, options: &Options) {
    // Red is the sixth color, and it would look like a fault.
    let color = u32::from(node.me.0) % 5;
    let position = node.ring.tokens().filter(|token| token.node == node.me).map(|token| token.place).collect::<Vec<u32>>();
    parts.fill(match (node.ring.nodes().iter().position(|other| *other == node.me), &position[..]) {
        (None, _) => PartItem::new("not a member"),
        (Some(index), _) if options.modulo => PartItem::new(format!("remainder {index}")).color(color),
        (_, [position]) => PartItem::new(format!("at {position}")).color(color),
        (_, positions) => PartItem::new(format!("{} positions", positions.len())).color(color),
    });
    parts.cells("keys", node.keys.iter().map(|key| PartItem::new(key).color(color)));
}
