//! The narration of the replicated growable array’s steps.

use super::appearance::stamp_text;
use super::*;

pub const EDITING: &str = "Edit locally and broadcast";
pub const INTEGRATING: &str = "Integrate";

/// A headline quotes a text of at most this many characters.
const MAX_QUOTED: usize = 24;
/// The longest text that a caption quotes, in characters.
const MAX_CAPTIONED: usize = 8;

type Step<'a> = StepView<'a, CrdtRga>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let Some(before) = step.before else {
        return matches!(step.cause, StepCause::Start).then(|| Narration::new(
            format!("{me} starts with an empty document."),
            "In RGA, every character has a unique ID. Edits refer to IDs instead of positions because positions shift while other users type.",
        ));
    };
    Some(match step.cause {
        StepCause::Message { from, .. } if step.ignore_reason().is_some() => Narration::routine(format!("{me} ignores a duplicate edit from {from}.")),
        StepCause::Message { from, message } => integrate(step, before, from, *message).phase(INTEGRATING),
        _ => match *step.sent().next()?.1 {
            Edit::Insert { letter, id, anchor } => Narration::new(
                format!("{me} types {letter} {} and broadcasts an INSERT message.", anchor_text(before, anchor)),
                match step.ran_line(label::SKIP) {
                    true => format!("In this run, {me}’s clock ignores remote edits. The new ID, {}, is lower than the next character’s, so {letter} lands too far to the right.", stamp_text(id)),
                    false => format!(
                        "The {letter} gets the ID {}, which combines {me}’s clock and name. The INSERT tells the other \
                         replicas to put it {}.",
                        stamp_text(id),
                        match anchor {
                            Some(anchor) => format!("after character {}, its anchor", stamp_text(anchor)),
                            None => "at the start of the text".to_owned(),
                        }
                    ),
                },
            )
            .caption(format!("types {letter}")),
            Edit::Delete { id } => Narration::new(format!("{me} deletes {} and broadcasts a DELETE message.", character_name(before, id)), deletion_rule(step))
                .caption(format!("deletes {}", character_name(before, id))),
        }
        .phase(EDITING),
    })
}

fn integrate(step: &Step<'_>, before: &CrdtRga, from: ProcessId, edit: Edit) -> Narration {
    let me = step.me;
    if step.ran_line(label::WAIT) {
        let (name, missing) = match edit {
            Edit::Insert { id, anchor, .. } => ("INSERT", anchor.unwrap_or(id)),
            Edit::Delete { id } => ("DELETE", id),
        };
        let reason = match before.applied.get(&Edit::Delete { id: missing }).is_some() {
            true => format!("{me} deleted that character without leaving a tombstone, so the edit will wait forever."),
            false => "An edit can only be applied after the character that it refers to has been inserted. Holding \
                 the edit back preserves causal order."
                .to_owned(),
        };
        let headline =
            format!("{me} holds back {from}’s {name} because it doesn’t have character {}.", stamp_text(missing));
        return Narration::new(headline, reason).key("Edit held back").caption("held back");
    }
    let narration = match edit {
        Edit::Delete { id } => Narration::new(
            format!("{me} receives {from}’s DELETE message for {}.", character_name(before, id)),
            deletion_rule(step),
        ),
        Edit::Insert { letter, .. } if step.after.waiting.len() < before.waiting.len() => Narration::new(
            format!("{me} applies {from}’s INSERT of {letter} and the edits that were waiting for it."),
            "The missing character has arrived, so the edits that refer to it can now be applied in causal order.",
        ),
        Edit::Insert { letter, id, anchor } => Narration::new(
            if anchor.is_none() && step.after.visible_elements().count() <= MAX_QUOTED {
                format!("{me} applies {from}’s INSERT of {letter}, so its text is now {}.", step.after.quoted_text())
            } else {
                format!("{me} applies {from}’s INSERT of {letter}, which was typed {}.", anchor_text(before, anchor))
            },
            placement_rule(step, before, (letter, id), anchor),
        ),
    };
    let is_short = step.after.visible_elements().count() <= MAX_CAPTIONED;
    let caption = if is_short { format!("has {}", step.after.quoted_text()) } else { "applies edit".to_owned() };
    narration.key(format!("{me} applies edit")).caption(caption)
}

fn placement_rule(
    step: &Step<'_>,
    before: &CrdtRga,
    (letter, id): (Letter, LamportTimestamp),
    anchor: Option<LamportTimestamp>,
) -> String {
    let index = anchor.and_then(|id| before.index_of(id)).map_or(0, |index| index + 1);
    let Some(next) = before.list.get(index) else {
        let me = step.me;
        return match anchor {
            Some(anchor) => format!(
                "The INSERT says “after {}.” That was the last character in {me}’s list, so {letter} goes at the end.",
                stamp_text(anchor)
            ),
            None => format!("{me}’s list was empty, so {letter} becomes its first character."),
        };
    };
    let name = if next.deleted { "the tombstone".to_owned() } else { next.letter.to_string() };
    let (new_id, next_id) = (stamp_text(id), stamp_text(next.id));
    match (next.id > id, step.ran_line(label::SKIP)) {
        (true, true) => format!(
            "An insert skips over characters with higher IDs, so all replicas order concurrent inserts the same way. {next_id} is higher than {new_id}, so {name} stays ahead of {letter}."
        ),
        (true, false) => format!(
            "In this run, IDs aren’t compared, so {letter} goes before {name} even though {next_id} is higher than {new_id}."
        ),
        (false, _) => format!(
            "The new {letter} goes in front of {name} because its ID, {new_id}, is higher than {next_id}. An insert \
             only skips over characters with higher IDs."
        ),
    }
}

/// The place that an anchor identifies: “at the start,” or after a character.
fn anchor_text(replica: &CrdtRga, anchor: Option<LamportTimestamp>) -> String {
    anchor.map_or("at the start".to_owned(), |id| format!("after {}", character_name(replica, id)))
}

fn character_name(replica: &CrdtRga, id: LamportTimestamp) -> String {
    match replica.index_of(id).map(|index| replica.list[index]) {
        Some(element) if element.deleted => format!("the deleted {}", element.letter),
        Some(element) => element.letter.to_string(),
        None => format!("character {}", stamp_text(id)),
    }
}

fn deletion_rule(step: &Step<'_>) -> &'static str {
    match step.ran_line(label::TOMBSTONE) {
        true => {
            "The character stays in the list as a tombstone because a concurrent insert may still use it as its anchor."
        }
        false => {
            "In this run, the character is removed from the list without a tombstone, so its ID can no longer \
             serve as an anchor."
        }
    }
}
