//! What Network draws for a replica: its text in the colors of the authors, and the edits that it holds back.

use super::appearance::stamp_text;
use super::*;
use crate::sim::{PartItem, ProcessParts};

pub(super) fn declare(replica: &CrdtRga, parts: &mut ProcessParts, env: &LocalEnv) {
    parts.fill(PartItem::new(format!("{}’s text", env.me)).color_of(env.me));

    // The edits that are held back follow the text.
    let length = replica.list.len();
    parts.log("", length + replica.waiting.len(), |index| match replica.list.get(index) {
        Some(element) => letter_item(element.letter, element.id).lost(element.deleted),
        None => held_item(replica.waiting[index - length]).under("held back").pending(true),
    });
}

fn held_item(edit: Edit) -> PartItem {
    match edit {
        Edit::Insert { letter, id, .. } => letter_item(letter, id),
        Edit::Delete { id } => PartItem::new(format!("delete {}", stamp_text(id))),
    }
}

fn letter_item(letter: Letter, id: LamportTimestamp) -> PartItem {
    PartItem::new(char::from(letter.0)).under(stamp_text(id)).color_of(id.process)
}
