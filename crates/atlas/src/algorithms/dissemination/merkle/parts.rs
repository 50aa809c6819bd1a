//! What Network draws for a replica: its root hash, and its keys in the colors of their versions.

use super::appearance::short_hash;
use super::*;
use crate::algorithms::replication::parts::{value_color};
use crate::sim::{PartItem, PartStyle, ProcessParts};

pub(super) fn declare(replica: &Merkle, parts: &mut ProcessParts) {
    parts.fill(PartItem::new(format!("root hash {}", short_hash(replica.hashes.at(tree::ROOT)))));
    let key_item = |key: u32| match replica.store.get(&key) {
        Some((number, _)) => PartItem::new(format!("{key:02}")).color(value_color(*number)),
        None => PartItem::new(format!("{key:02}")).style(PartStyle::Faint),
    };
    parts.cells("keys, colored by version", (0..KEYS).map(key_item));
}
