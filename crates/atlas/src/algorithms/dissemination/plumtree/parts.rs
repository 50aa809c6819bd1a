//! What Network draws for a node: the newest message that it has, or one that it knows to be missing.

use super::*;
use crate::algorithms::replication::parts::{value_color};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(node: &Plumtree, parts: &mut ProcessParts, env: &LocalEnv) {
    let latest_of = |source: ProcessId| node.received.range((source, 0)..=(source, u32::MAX)).next_back();
    let latest = ProcessId::all(env.process_count).filter_map(latest_of).map(|(id, _)| *id).max_by_key(|id| id.1);
    parts.fill(match (node.missing.keys().next_back(), latest) {
        (Some(id), _) => {
            PartItem::new(format!("misses {}", broadcast_name(*id))).style(PartStyle::Waiting).symbol(PartSymbol::Question)
        }
        (None, Some(id)) if id.0 == env.me => {
            PartItem::new(format!("sent {}", broadcast_name(id))).color(value_color(id.1)).symbol(PartSymbol::Waves)
        }
        (None, Some(id)) => PartItem::new(format!("has {}", broadcast_name(id))).color(value_color(id.1)),
        (None, None) => PartItem::new("has nothing"),
    });
}
