//! Steps of the observed-remove set in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{join_with_and, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, CrdtOrSet>) -> Option<String> {
    let me = step.me;
    let before = &step.before.unwrap_or(step.after).state.crdt;
    Some(match &step.cause {
        StepCause::Recovery if step.ran_line(label::RECOVER) => format!("{me} is back and finds its set on its disk."),
        StepCause::Request(Request::Remove(element)) if step.ignore_reason().is_some() => {
            format!("{element} is not in the set of {me}: there is nothing to remove.")
        }
        StepCause::Request(Request::Add(element)) => {
            let tag = (me, step.after.n);
            let is_reused_tag = before.present.iter().chain(before.removed.iter()).any(|pair| pair.tag == tag);
            let tag = tag_name(tag);
            match is_reused_tag {
                true => format!("{me} has forgotten its tags: {me} adds {element} with the old tag {tag} once more."),
                false => format!("Every add gets a tag of its own: {me} adds {element} with the tag {tag}."),
            }
        }
        StepCause::Request(Request::Remove(element)) => {
            let tags = before.present.iter().filter(|pair| pair.element == *element).map(|pair| tag_name(pair.tag));
            match &tags.collect::<Vec<_>>()[..] {
                [tag] => {
                    format!("{me} sees {element} with the tag {tag}: {me} removes {element} by crossing out this tag.")
                }
                tags => {
                    let tags = join_with_and(tags);
                    format!("{me} sees {element} with the tags {tags}: {me} removes {element} by crossing them out.")
                }
            }
        }
        StepCause::Timer { is_early: early, .. } => {
            let to = step.sent().next()?.0;
            match early {
                true => format!("{me} sends its set to one other replica, now to {to}."),
                false => {
                    format!("Every {} {me} sends its set to one other replica, now to {to}.", timer_duration(step))
                }
            }
        }
        StepCause::Message { from, message } => tell_merge(step, *from, before, &message.state.crdt),
        _ => return None,
    })
}

/// Short text of a tag: “A2” is the second tag of A.
fn tag_name((replica, number): (ProcessId, u32)) -> String {
    format!("{replica}{number}")
}

/// Sentence for what a merge has changed.
fn tell_merge(step: &StepView<'_, CrdtOrSet>, from: ProcessId, before: &OrSet, theirs: &OrSet) -> String {
    let (me, after) = (step.me, &step.after.state.crdt);
    let difference = |one: &OrSet, other: &OrSet| -> Vec<Tagged> {
        one.present.iter().filter(|pair| !other.lookup(pair.element)).copied().collect()
    };
    let elements = |pairs: &[Tagged]| {
        let elements: Set<u32> = pairs.iter().map(|pair| pair.element).collect();
        join_with_and(&elements.iter().map(u32::to_string).collect::<Vec<_>>())
    };
    let (lost, gained) = (difference(before, after), difference(after, before));
    let (lost_text, gained_text) = (elements(&lost), elements(&gained));
    let stale_add = theirs.present.iter().find(|pair| before.removed.contains(*pair) && !after.present.contains(*pair));
    let newly_removed = before.present.iter().find(|pair| !after.present.contains(*pair));
    match (&lost[..], &gained[..]) {
        ([pair, ..], _) if !after.removed.contains(pair) => {
            format!("{lost_text} was removed once, and here that counts for ever: {me} loses {lost_text}.")
        }
        ([_, ..], [_, ..]) => {
            format!("{me} takes over what {from} has added and removed: {me} has {} now.", step.after.reads())
        }
        ([pair], []) => {
            let tag = tag_name(pair.tag);
            format!("{from} has crossed out {tag}, the tag of {lost_text}: {me} removes {lost_text} too.")
        }
        ([_, ..], []) => format!("{from} has crossed out all tags of {lost_text}: {me} removes that too."),
        ([], [pair, ..]) if after.removed.contains(pair) => {
            format!(
                "{from} still has {gained_text}, and nobody looks at removed tags here: {gained_text} is back at {me}."
            )
        }
        ([], [pair]) => {
            let tag = tag_name(pair.tag);
            format!("{from} has {gained_text} with the tag {tag}, which is new to {me}: {me} takes over {gained_text}.")
        }
        ([], [_, ..]) => format!("{from} has {gained_text}, with tags that are new to {me}: {me} takes them over."),
        ([], []) => match (stale_add, newly_removed) {
            (Some(Tagged { element, tag }), _) => {
                let tag = tag_name(*tag);
                format!("{from} still has {element} as {tag}. {me} knows that {tag} is crossed out, and leaves it out.")
            }
            (None, Some(Tagged { element, tag })) => {
                let other = after.present.iter().find(|pair| pair.element == *element);
                let (tag, other) = (tag_name(*tag), other.map_or(String::new(), |pair| tag_name(pair.tag)));
                format!("{tag} is crossed out, but {element} also has the tag {other}: {element} stays at {me}.")
            }
            (None, None) if before == after => {
                format!("{from} knows nothing that {me} does not know: nothing changes.")
            }
            (None, None) => format!("{me} learns new tags from {from}, but the elements stay the same."),
        },
    }
}
