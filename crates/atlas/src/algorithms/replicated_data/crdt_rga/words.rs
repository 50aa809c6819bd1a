//! Steps of the replicated growable array in words, for somebody who watches a run.

use super::appearance::stamp_text;
use super::*;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, CrdtRga>) -> Option<String> {
    let (me, before) = (step.me, step.before?);
    Some(match (&step.cause, step.ignore_reason()) {
        (StepCause::Request(_), Some(_)) => format!("The text of {me} is empty: there is nothing to delete."),
        (_, Some(_)) => format!("{me} has this edit already: nothing changes."),
        (StepCause::Message { from, message }, None) => tell_remote_edit(step, before, *from, **message),
        _ => match *step.sent().next()?.1 {
            Edit::Insert { letter, id, anchor } => {
                format!(
                    "{me} types {letter} {}, and sends it with the new timestamp {}.",
                    anchor_text(before, anchor),
                    stamp_text(id)
                )
            }
            Edit::Delete { id } => format!("{me} deletes {}, and {}.", letter_name(before, id), tombstone_clause(step)),
        },
    })
}

/// What a replica does about the edit of another one.
fn tell_remote_edit(step: &StepView<'_, CrdtRga>, before: &CrdtRga, from: ProcessId, edit: Edit) -> String {
    let (me, after) = (step.me, step.after);
    let (letter, id, anchor) = match edit {
        Edit::Insert { letter, id, anchor } => (letter, id, anchor),
        Edit::Delete { id } if step.ran_line(label::WAIT) => {
            return format!(
                "{from} has deleted {}, which {me} does not have: the deletion waits.",
                letter_name(before, id)
            );
        }
        Edit::Delete { id } => {
            return format!(
                "{from} has deleted {}: {me} deletes it too, and {}.",
                letter_name(before, id),
                tombstone_clause(step)
            );
        }
    };
    let (position_text, new_stamp) = (anchor_text(before, anchor), stamp_text(id));
    if step.ran_line(label::WAIT) {
        return format!("{letter} belongs {position_text}, which {me} does not have: {letter} must wait.");
    }
    if after.waiting.len() < before.waiting.len() {
        return format!("{letter} was missing: {me} puts it {position_text}, and applies what has waited for it.");
    }
    let index = anchor.and_then(|id| before.index_of(id)).map_or(0, |index| index + 1);
    let Some(next) = before.list.get(index) else {
        return format!("{letter} from {from} belongs {position_text}, and nothing else is there: {me} adds it.");
    };
    let next_name = if next.deleted { "the tombstone".to_owned() } else { next.letter.to_string() };
    let next_stamp = stamp_text(next.id);
    match (next.id > id, step.ran_line(label::SKIP)) {
        (true, true) => format!(
            "{letter} belongs {position_text}, but {next_stamp} is greater than {new_stamp}: {next_name} stays ahead."
        ),
        (true, false) => {
            format!(
                "{me} compares no timestamps: {letter} goes before {next_name}, although {next_stamp} is greater than {new_stamp}."
            )
        }
        (false, _) => format!(
            "{letter} belongs {position_text}, and {new_stamp} is greater than {next_stamp}: it goes before {next_name}."
        ),
    }
}

/// Position that an anchor stands for: “at the start”, or after a letter.
fn anchor_text(replica: &CrdtRga, anchor: Option<LamportTimestamp>) -> String {
    anchor.map_or("at the start".to_owned(), |id| format!("after {}", letter_name(replica, id)))
}

/// Name of a letter, as far as the replica knows it.
fn letter_name(replica: &CrdtRga, id: LamportTimestamp) -> String {
    match replica.index_of(id).map(|index| replica.list[index]) {
        Some(element) if element.deleted => format!("tombstone {}", stamp_text(id)),
        Some(element) => element.letter.to_string(),
        None => format!("letter {}", stamp_text(id)),
    }
}

/// What is left of a letter that the step deletes.
fn tombstone_clause(step: &StepView<'_, CrdtRga>) -> &'static str {
    if step.ran_line(label::TOMBSTONE) { "keeps a tombstone to mark its place" } else { "forgets where it stood" }
}
