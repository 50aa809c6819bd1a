//! The tree of insertions at the replica that acted last.

use super::appearance::stamp_text;
use super::{CrdtRga, Edit, Element};
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

const ROOT: &str = "start";

pub fn draw(view: &GlobalState<'_, CrdtRga>) -> StatePicture {
    let Some((id, replica)) = view.touched().or_else(|| view.live().next()) else {
        return StatePicture::new(PictureKind::Flow, "Every replica is down.");
    };
    let caption =
        format!("At {id}, each character points to the one that it was typed after. Read one branch at a time.");
    let mut picture = StatePicture::new(PictureKind::Flow, &caption);
    picture.node(ROOT, "");
    let name = |element: &Element| format!("{} {}", element.letter, stamp_text(element.id));
    for element in replica.list.iter() {
        let node = picture.node(&name(element), "");
        if element.deleted {
            node.style(PartStyle::Faint, "tombstone");
        }
    }
    let name_of = |id| replica.index_of(id).map(|index| name(&replica.list[index]));
    for edit in replica.applied.keys() {
        if let Edit::Insert { id, anchor, .. } = *edit
            && let Some(child) = name_of(id)
            && let Some(parent) = anchor.map_or(Some(ROOT.to_owned()), name_of)
        {
            picture.pointer(&child, &parent, "");
        }
    }
    picture
}
