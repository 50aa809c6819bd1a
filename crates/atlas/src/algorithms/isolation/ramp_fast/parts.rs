//! What the Network picture draws for each role.

use super::words::{item_name, item_names};
use super::*;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

/// The newest versions that are drawn at a partition.
const SHOWN_VERSIONS: usize = 3;

pub(super) fn partition(parts: &mut ProcessParts, partition: &Partition) {
    if let Some(latest) = partition.version(partition.latest_commit) {
        parts.fill(PartItem::new(format!("serves {}", assignment(latest))).color(color_of(latest.timestamp)));
    }
    let newest = partition.versions.iter().rev().take(SHOWN_VERSIONS).rev();
    parts.cells("versions", newest.map(|version| cell(version).pending(version.timestamp > partition.latest_commit)));
}

pub(super) fn client(parts: &mut ProcessParts, client: &Client) {
    let is_stale =
        |read: &Version| client.newest_with_sibling(read.item).is_some_and(|newer| newer.timestamp > read.timestamp);
    parts.cells("read", client.read.iter().map(|read| cell(read).lost(is_stale(read))));

    let writing = |text: &str| PartItem::new(text).color(color_of(client.timestamp));
    match client.phase {
        Phase::Idle => {}
        Phase::Preparing => parts.fill(writing("preparing").symbol(PartSymbol::Mail)),
        Phase::Committing => parts.fill(writing("committing").symbol(PartSymbol::Check)),
        Phase::Reading => parts.fill(PartItem::new("reading").style(PartStyle::Waiting).symbol(PartSymbol::Question)),
        Phase::Repairing => {
            parts.fill(PartItem::new("second round").style(PartStyle::Waiting).symbol(PartSymbol::Alert));
            for &item in &client.awaited {
                let tag = PartItem::new(format!("needs newer {}", item_name(item))).style(PartStyle::Waiting);
                parts.belief(item, tag, Claim::Unjudged);
            }
        }
    }
}

/// A version, with the other items of its transaction under it.
fn cell(version: &Version) -> PartItem {
    let siblings =
        if version.siblings.is_empty() { String::new() } else { format!("with {}", item_names(&version.siblings)) };
    PartItem::new(assignment(version)).under(siblings).color(color_of(version.timestamp))
}

fn assignment(version: &Version) -> String {
    format!("{}={}", item_name(version.item), version.value)
}

/// The initial versions are slate, and the transactions take turns with the first three colors.
fn color_of(timestamp: Timestamp) -> u32 {
    timestamp.checked_sub(1).map_or(4, |earlier| earlier % 3)
}
