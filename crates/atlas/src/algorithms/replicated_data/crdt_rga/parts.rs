//! What Network draws for a replica: its text in the colors of the authors, and the edits that it holds back.

use super::appearance::stamp_text;
use super::*;
use crate::sim::{PartItem, ProcessParts};

const MAX_LETTERS: usize = 20;

pub(super) fn declare(replica: &CrdtRga, parts: &mut ProcessParts, env: &LocalEnv) {
    parts.place(u32::from(env.me.0 % 2));
    parts.fill(PartItem::new(format!("{}’s text", env.me)).color_of(env.me));

    // In a long list, the tombstones would leave no room for the text.
    let has_room = replica.list.len() <= MAX_LETTERS;
    let shown = replica.list.iter().filter(|element| has_room || !element.deleted).take(MAX_LETTERS);
    let letters = shown.map(|element| letter_item(element.letter, element.id).lost(element.deleted));
    let more = (replica.list.text().len() > MAX_LETTERS).then(|| PartItem::new("…"));

    let held = replica.waiting.iter().take(MAX_LETTERS).map(|edit| match *edit {
        Edit::Insert { letter, id, .. } => letter_item(letter, id).under("held back").pending(true),
        Edit::Delete { id } => PartItem::new(format!("delete {}", stamp_text(id))).under("held back").pending(true),
    });
    parts.cells("", letters.chain(more).chain(held));
}

fn letter_item(letter: Letter, id: LamportTimestamp) -> PartItem {
    PartItem::new(char::from(letter.0)).under(stamp_text(id)).color_of(id.process)
}
