//! What Network draws for a node: its successor, and during a lookup its fingers.

use super::*;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn declare(node: &Chord, parts: &mut ProcessParts, env: &LocalEnv, options: &Options) {
    let id = options.ring.place(env.me);
    if !node.is_member {
        return parts.fill(PartItem::new(if node.join_attempts > 0 { "joining" } else { "not joined" }));
    }
    parts.fill(match (node.lookup_key, node.last_result) {
        (Some(key), _) => PartItem::new(format!("{id}: where is {key}?")).style(PartStyle::Waiting).symbol(PartSymbol::Question),
        (None, Some((key, owner))) => PartItem::new(format!("{id}: found {key} at {owner}")).style(PartStyle::Good),
        (None, None) => PartItem::new(id),
    });

    let fingers = node.fingers.iter().flatten().filter(|_| node.lookup_key.is_some());
    let known: Set<ProcessId> = node.successors.first().into_iter().chain(fingers).copied().collect();
    for other in known.iter().filter(|other| **other != env.me) {
        parts.belief(*other, PartItem::new("").style(PartStyle::Faint), Claim::Unjudged);
    }
}
