//! Text of a forged message: what its sender's algorithm wrote, and what the receiver reads.

use std::rc::Rc;

use crate::model::Value;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::sim::{DynAlgorithm, DynValue, Effect, World};
use crate::trace::{MessageRow, Recording};

/// The original and the forged content of a message, reduced to what differs.
pub struct ForgedText {
    pub was: String,
    pub is: String,
}

/// Message that the sender's algorithm gave its link, with its kind. The sending is replayed.
pub fn original_message(recording: &Recording, row: &MessageRow) -> Option<(Rc<dyn DynValue>, u16)> {
    let step = recording.replayed(row.sent).step;
    // This step may have sent several messages on the same link.
    let mut same_link =
        step.sent.iter().filter(|sent| sent.id.copy == 0 && (sent.id.from, sent.id.to) == (row.id.from, row.id.to));
    let index = same_link.position(|sent| sent.id.nth == row.id.nth)?;
    let mut sends = step.effects.list.into_iter().filter_map(|entry| match entry.effect {
        Effect::Send { to, message, kind, .. } if to == row.id.to => Some((message, kind)),
        _ => None,
    });
    sends.nth(index)
}

/// Forged text of a message at this moment, or at its end, if it differs from what its sender's algorithm wrote.
pub fn lie(input: &SceneInput<'_>, serial: u32) -> Option<ForgedText> {
    // Hidden through a lens: the receiver cannot know of the forgery.
    let row = input.recording.message(serial).filter(|row| row.forged && input.viewpoint().is_none())?;
    let event = input.event.min(row.ended.saturating_sub(1)).max(row.sent);
    let world = if event == input.event { input.world.clone() } else { input.recording.world_at(event) };
    lie_in(input.recording, &world, row)
}

/// Like [`lie`], for a message that is in flight in this world.
pub(in crate::scene) fn lie_in(recording: &Recording, world: &World, row: &MessageRow) -> Option<ForgedText> {
    let message = world.message(row.id)?;
    let (original, kind) = original_message(recording, row)?;
    let algorithm = recording.algorithm();
    let (mut original, mut forged) =
        differing_texts(&**algorithm, (&*original, kind), (&*message.payload, message.kind));
    if message.claims != row.id.from {
        (original, forged) = (
            format!("{original} {}", recording.names().of(row.id.from)),
            format!("{forged} {}", recording.names().of(message.claims)),
        );
    }
    (original != forged).then(|| ForgedText { was: original.trim().to_owned(), is: forged.trim().to_owned() })
}

type PayloadAndKind<'a> = (&'a dyn DynValue, u16);

/// What differs between two messages, as texts: the names of their kinds if these differ, else the differing fields.
fn differing_texts(
    algorithm: &dyn DynAlgorithm,
    original: PayloadAndKind<'_>,
    forged: PayloadAndKind<'_>,
) -> (String, String) {
    let name = |message: PayloadAndKind<'_>| super::generic::message_name(algorithm, message.1);
    if name(original) != name(forged) {
        return (name(original).to_owned(), name(forged).to_owned());
    }
    let fields = [original, forged].map(|message| algorithm.fields(message.0));
    let only_in = |all: &[(&'static str, Value)], other: &[(&'static str, Value)]| {
        let differs = all.iter().filter(|field| !other.contains(field));
        differs.map(|field| field.1.to_text(algorithm.names())).collect::<Vec<_>>().join(" ")
    };
    (only_in(&fields[0], &fields[1]), only_in(&fields[1], &fields[0]))
}

/// Is the forgery of this message spelled out now? Doing so for all visible messages would take a replay for each.
pub fn is_shown(input: &SceneInput<'_>, serial: u32, row: &MessageRow) -> bool {
    let is_pointed_at =
        input.hover == Some(HitTarget::Message(serial)) || input.selection == Selection::Message(serial);
    row.forged && (is_pointed_at || row.sent == input.event || row.ended == input.event)
}
