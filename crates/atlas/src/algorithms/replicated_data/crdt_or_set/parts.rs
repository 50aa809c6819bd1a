//! What Network draws for a replica: its elements in the colors of their tags, and its tombstones.

use super::*;
use crate::algorithms::replication::parts::{newest};
use crate::sim::{PartItem, ProcessParts};

pub(super) fn declare(replica: &CrdtOrSet, parts: &mut ProcessParts, env: &LocalEnv) {
    let OrSet { present, removed, naming } = &replica.state.crdt;
    parts.fill(PartItem::new(if present.is_empty() { "empty set" } else { "replica" }).color_of(env.me));

    let item = |pair: &Tagged| PartItem::new(naming.name(pair.element)).under(words::tag_name(pair.tag)).color_of(pair.tag.0);
    parts.cells("in the set", present.iter().map(item));
    if removed.pairs.is_empty() {
        parts.cells("tombstones", removed.range_names().into_iter().map(|tags| PartItem::new(tags).lost(true)));
    } else {
        let tombstones = newest(removed.pairs.len(), |index| {
            removed.pairs.iter().nth_back(removed.pairs.len() - 1 - index).map(|pair| item(pair).lost(true))
        });
        parts.cells("tombstones", tombstones);
    }
}
