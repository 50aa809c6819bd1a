//! What the replicated growable array promises.

use super::*;

type Global<'a> = GlobalState<'a, CrdtRga>;

/// What the observer remembers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Replica, letter and position of an insertion that appeared somewhere else.
    misplaced: Option<(ProcessId, Letter, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, replica: &CrdtRga, indication: &Indication) {
        let Indication::Insert { letter, position } = *indication else { return };
        let newest = LamportTimestamp { clock: replica.clock, process };
        if replica.visible_at(position).is_none_or(|element| element.id != newest) {
            self.misplaced = Some((process, letter, position));
        }
    }
}

pub fn all() -> &'static [Property<CrdtRga>] {
    const {
        &[
            Property::always(
                "same edits, same text",
                "Replicas that have applied the same edits have the same characters and tombstones in the same order.",
                strong_convergence,
            )
            .with_label("the same edits give the same text")
            .with_evidence(divergence_evidence),
            Property::always(
                "inserted where typed",
                "A character appears at the position where it is typed.",
                inserted_where_typed,
            )
            .with_label("text appears where it is typed"),
            Property::eventually(
                "replicas agree",
                "Once the edits stop, all replicas converge to the same text, provided that none crashes.",
                agreement,
            )
            .with_label("the replicas converge")
            .within(|_, delay| 2 * delay),
        ]
    }
}

fn divergence_evidence(view: &Global<'_>) -> Evidence {
    Evidence::find_conflict(view, |a, b| a.list.digest() != b.list.digest() && a.applied == b.applied)
}

fn strong_convergence(view: &Global<'_>) -> Option<Violation> {
    let (id, other) = divergence_evidence(view).conflict?;
    let sentence = format!("{id} and {other} have the same characters in different orders");
    Some(Violation { process: Some(id), variable: "list", sentence })
}

fn inserted_where_typed(view: &Global<'_>) -> Option<Violation> {
    let (id, letter, position) = view.ghost().misplaced?;
    let sentence = format!("{id} typed {letter} at position {position}, but it appeared farther to the right");
    Some(Violation { process: Some(id), variable: "text", sentence })
}

/// One sentence has room for two texts with this many characters in all.
const MAX_COMPARED_CHARS: usize = 32;

fn agreement(view: &Global<'_>) -> LivenessProgress {
    let Some((first, ours)) = view.live().next() else {
        return LivenessProgress::Blocked("every replica has crashed".to_owned());
    };
    let Some((other, theirs)) = view.live().find(|(_, theirs)| !theirs.visible_elements().eq(ours.visible_elements()))
    else {
        return LivenessProgress::Reached;
    };
    let (ours, theirs) = (ours.quoted_text(), theirs.quoted_text());
    let difference = match ours.chars().chain(theirs.chars()).count() {
        ..=MAX_COMPARED_CHARS => format!("the replicas differ, with {ours} at {first} and {theirs} at {other}"),
        _ => format!("{first} and {other} have different text"),
    };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{difference}, and {down} is down")),
        None => LivenessProgress::NotYet(difference),
    }
}
