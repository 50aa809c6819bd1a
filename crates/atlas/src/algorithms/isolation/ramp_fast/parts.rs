//! What the Network picture draws for each role.

use super::words::{item_name, item_names};
use super::*;
use crate::algorithms::replication::parts::value_color;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn partition(parts: &mut ProcessParts, partition: &Partition) {
    if let Some(latest) = partition.version(partition.latest_commit) {
        parts.fill(PartItem::new(format!("committed {}", assignment(latest))).color(value_color(latest.timestamp)));
    }
    parts.log("versions", partition.versions.len(), |index| match partition.versions.get(index) {
        Some(version) => cell(version).pending(version.timestamp > partition.latest_commit),
        None => PartItem::new(""),
    });
}

pub(super) fn client(parts: &mut ProcessParts, client: &Client) {
    let is_stale =
        |read: &Version| client.newest_with_sibling(read.item).is_some_and(|newer| newer.timestamp > read.timestamp);
    parts.cells("read", client.read.iter().map(|read| cell(read).lost(is_stale(read))));

    let writing = |text: &str| PartItem::new(text).color(value_color(client.timestamp));
    match client.phase {
        Phase::Idle => {}
        Phase::Preparing => parts.fill(writing("preparing").symbol(PartSymbol::Mail)),
        Phase::Committing => parts.fill(writing("committing").symbol(PartSymbol::Check)),
        Phase::Reading => parts.fill(PartItem::new("reading").style(PartStyle::Waiting).symbol(PartSymbol::Question)),
        Phase::Repairing => {
            parts.fill(PartItem::new("second round").style(PartStyle::Waiting).symbol(PartSymbol::Alert))
        }
    }
}

/// A version, with the other items of its transaction under it.
fn cell(version: &Version) -> PartItem {
    let siblings =
        if version.siblings.is_empty() { String::new() } else { format!("with {}", item_names(&version.siblings)) };
    PartItem::new(assignment(version)).under(siblings).color(value_color(version.timestamp))
}

fn assignment(version: &Version) -> String {
    format!("{}={}", item_name(version.item), version.value)
}
