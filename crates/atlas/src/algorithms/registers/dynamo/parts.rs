//! What Network draws for a node: its place on the ring, its versions or hints, and its quorum.

use super::*;
use crate::algorithms::replication::parts::{SLATE, value_color, write_item};
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) const RING_SIZE: u32 = 3600;

pub(super) fn declare(node: &Dynamo, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    // The key is just before the first node, so the replicas are the nodes that follow it. The ring is turned so that
    // the parts of its nodes have room at the sides.
    let spacing = RING_SIZE / u32::from(env.process_count.max(1));
    let first = if env.process_count % 2 == 1 { RING_SIZE / 4 * 3 } else { spacing / 2 };
    parts.place((first + u32::from(env.me.0) * spacing) % RING_SIZE);
    parts.key(PartItem::new("key x").color(SLATE), first - spacing / 2);

    let Stable { store, hints, .. } = &node.stable;
    let absent = StateCell::list(hints.keys());
    parts.fill(match store.iter().as_slice() {
        _ if !hints.is_empty() => {
            PartItem::new(format!("stands in for {absent}")).style(PartStyle::Waiting).symbol(PartSymbol::Mail)
        }
        _ if !node.is_replica => PartItem::new(if options.sloppy { "fallback" } else { "client" }),
        [] => PartItem::new("empty replica"),
        [version] if version.is_tombstone() => PartItem::new("replica").color(SLATE).symbol(PartSymbol::Cross),
        [version] => PartItem::new("replica of x").color(value_color(version.value)),
        _ => PartItem::new("keeps siblings").style(PartStyle::Waiting).symbol(PartSymbol::Question),
    });

    if node.is_replica {
        parts.cells("versions", store.iter().map(|version| version_item(version).under(version.dot)));
        parts.column("", "answered");
    } else if hints.is_empty() {
        parts.cells("last read", node.last_read.iter().flat_map(Siblings::iter).map(version_item));
    } else {
        let held = hints.iter().flat_map(|(replica, hint)| {
            hint.versions.iter().map(move |version| version_item(version).under(format!("for {replica}")))
        });
        parts.cells("hint", held);
    }
}

fn version_item(version: &Version) -> PartItem {
    if version.is_tombstone() { PartItem::new("deleted").lost(true) } else { write_item(version.value) }
}
