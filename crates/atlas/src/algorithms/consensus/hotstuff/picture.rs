//! The latest blocks of the replica that acted last, and how far each has come.

use super::HotStuff;
use super::view::short_name;
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

/// A commit involves four blocks.
const MAX_CHAIN_LENGTH: usize = 4;

pub fn draw(view: &GlobalState<'_, HotStuff>) -> StatePicture {
    let Some((id, replica)) = view.touched().or_else(|| view.live().next()) else {
        return StatePicture::new(PictureKind::Flow, "Every replica is down.");
    };
    let caption = format!("{id}'s latest blocks. Each one carries the quorum certificate (QC) for its parent.");
    let mut picture = StatePicture::new(PictureKind::Flow, &caption);
    let tips = [&replica.committed, &replica.locked, &replica.highest, &replica.voted];
    let height = tips.iter().map(|tip| tip.chain.len()).max().unwrap_or(0);
    let lowest = (height + 1).saturating_sub(MAX_CHAIN_LENGTH);

    // Empty blocks push a write out of view by the time that it's committed, so the latest one stays.
    let empty_count = replica.committed.chain.iter().rev().take_while(|entry| entry.command.is_none()).count();
    let write = replica.committed.ancestor(replica.committed.chain.len() - empty_count);
    let older_write = write.command().filter(|_| write.chain.len() < lowest);
    if let Some(value) = older_write {
        picture.node(&short_name(&write), &format!("x={value}")).style(PartStyle::Good, "committed");
    }

    for tip in tips {
        for length in lowest..=tip.chain.len() {
            let mut block = tip.clone();
            block.chain.truncate(length);
            let command = block.command().map_or("empty".to_owned(), |value| format!("x={value}"));
            let node = picture.node(&short_name(&block), &command);
            if replica.committed.extends(&block) {
                node.style(PartStyle::Good, "committed");
            } else if replica.locked.extends(&block) {
                node.style(PartStyle::Active, "locked");
            } else if replica.highest.extends(&block) || length < tip.chain.len() {
                node.style(PartStyle::Plain, "has a QC");
            } else {
                node.style(PartStyle::Waiting, "no QC yet");
            }
            if length > lowest {
                picture.pointer(&short_name(&block), &short_name(&block.parent()), "");
            } else if older_write.is_some() && block.extends(&write) {
                let label = if length == write.chain.len() + 1 { "" } else { "…" };
                picture.pointer(&short_name(&block), &short_name(&write), label);
            }
        }
    }
    picture
}
