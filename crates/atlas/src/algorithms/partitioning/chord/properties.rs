//! What Chord promises.

use super::{Chord, Indication};
use crate::sim::prelude::*;

/// What the observer remembers of lookups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Number of each node's last lookup during which the ring was not in order.
    disturbed_lookups: Map<ProcessId, u32>,
    /// The answer that has just come: to whom, for which key, and who has it.
    answer: Option<(ProcessId, u32, ProcessId)>,
    /// The first wrong answer, with the true owner.
    wrong_answer: Option<(ProcessId, u32, ProcessId, ProcessId)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        if let Indication::Found { key, owner } = *indication {
            self.answer = Some((process, key, owner));
        }
    }
}

/// Checks a new answer against the true owner, and records the lookups that run while a successor pointer is wrong.
pub(super) fn watch(view: &Global<'_>) -> Option<Ghost> {
    let disturbed = &view.ghost().disturbed_lookups;
    if let Some((id, key, owner)) = view.ghost().answer {
        let mut ghost = Ghost { answer: None, ..view.ghost().clone() };
        let was_disturbed = view.process(id).is_none_or(|node| disturbed.get(&id) == Some(&node.lookup_count));
        let true_owner = view.options().ring.owner(key, members(view).map(|(other, _)| other));
        if !was_disturbed && wrong_successor(view).is_none() {
            let wrong =
                true_owner.filter(|true_owner| *true_owner != owner).map(|true_owner| (id, key, owner, true_owner));
            ghost.wrong_answer = ghost.wrong_answer.or(wrong);
        }
        return Some(ghost);
    }
    let has_unnoted_lookup =
        |(id, node): &(ProcessId, &Chord)| node.lookup_key.is_some() && disturbed.get(id) != Some(&node.lookup_count);
    if !view.live().any(|node| has_unnoted_lookup(&node)) || wrong_successor(view).is_none() {
        return None;
    }
    let mut ghost = view.ghost().clone();
    view.live()
        .filter(has_unnoted_lookup)
        .for_each(|(id, node)| _ = ghost.disturbed_lookups.insert(id, node.lookup_count));
    Some(ghost)
}

pub fn all() -> &'static [Property<Chord>] {
    const {
        &[
            Property::always(
                "one ring",
                "Following successor pointers from any node leads to the same cycle, which goes around the ring \
                 exactly once.",
                one_ring,
            )
            .with_label("the nodes form a single ring"),
            Property::always(
                "the owner is found",
                "As long as all successor pointers are correct, a lookup returns the first node at or after the key.",
                owner_found,
            )
            .with_label("lookups find the right owner")
            .with_evidence(|view| {
                Evidence::between(view.ghost().wrong_answer.map(|(_, _, owner, true_owner)| (owner, true_owner)))
            }),
            Property::eventually("every lookup ends", "Every lookup eventually gets a reply.", lookup_ends)
                .with_label("every lookup finishes")
                .within(stabilisation_bound),
            Property::eventually(
                "the ring is in order",
                "Once nodes stop joining and crashing, every node eventually has the correct successor.",
                ring_in_order,
            )
            .with_label("every successor is correct")
            .within(stabilisation_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, Chord>;

/// Time for the ring to stabilise and for each node to refresh all its fingers, in microseconds.
fn stabilisation_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    let rounds = 2 * u64::from(view.count()) + 2 * u64::from(options.ring.bits());
    rounds * (options.period + 4 * options.timeout + 4 * delay)
}

fn members<'a>(view: &'a Global<'_>) -> impl Iterator<Item = (ProcessId, &'a Chord)> + 'a {
    view.live().filter(|(_, node)| node.is_member)
}

fn is_member(view: &Global<'_>, id: ProcessId) -> bool {
    view.process(id).is_some_and(|node| node.is_member)
}

/// First successor that is up; the node itself if none is.
fn live_successor(view: &Global<'_>, id: ProcessId) -> ProcessId {
    let successors = view.process(id).map_or(&[][..], |node| &node.successors);
    successors.iter().copied().find(|other| is_member(view, *other)).unwrap_or(id)
}

/// A node whose first successor is wrong, and its true successor.
fn wrong_successor(view: &Global<'_>) -> Option<(ProcessId, ProcessId)> {
    let ring = view.options().ring;
    members(view).find_map(|(id, node)| {
        let true_next = ring.clockwise_from(id, members(view).map(|(other, _)| other)).first().copied()?;
        (node.successors.first() != Some(&true_next)).then_some((id, true_next))
    })
}

fn one_ring(view: &Global<'_>) -> Option<Violation> {
    // A walk of as many steps as there are nodes ends on a cycle.
    let walk_to_cycle = |from: ProcessId| (0..view.count()).fold(from, |at, _| live_successor(view, at));
    let (first, _) = members(view).next()?;
    let start = walk_to_cycle(first);
    let mut cycle = vec![start];
    while let Some(&last) = cycle.last()
        && live_successor(view, last) != start
    {
        cycle.push(live_successor(view, last));
    }
    let violation = |id: ProcessId, sentence: String| Violation { process: Some(id), variable: "successors", sentence };
    if let Some((id, _)) = members(view).find(|(id, _)| !cycle.contains(&walk_to_cycle(*id))) {
        let sentence = format!("{id} and {first} can’t reach each other through their successors");
        return Some(violation(id, sentence));
    }
    let id_ring = view.options().ring;
    let length: u32 = cycle.iter().map(|node| id_ring.distance(*node, live_successor(view, *node))).sum();
    (length != id_ring.size())
        .then(|| violation(start, format!("the successor pointers from {start} go around the ring more than once")))
}

fn owner_found(view: &Global<'_>) -> Option<Violation> {
    let (id, key, owner, true_owner) = view.ghost().wrong_answer?;
    let sentence = format!("{id}’s lookup of key {key} returned {owner}, but it should have returned {true_owner}");
    Some(Violation { process: Some(id), variable: "found", sentence })
}

fn lookup_ends(view: &Global<'_>) -> LivenessProgress {
    match view.live().find(|(_, node)| node.lookup_key.is_some()) {
        None => LivenessProgress::Reached,
        Some((id, _)) => LivenessProgress::NotYet(format!("{id} is still waiting for the result of its lookup")),
    }
}

fn ring_in_order(view: &Global<'_>) -> LivenessProgress {
    match wrong_successor(view) {
        None => LivenessProgress::Reached,
        Some((id, next)) => LivenessProgress::NotYet(format!("{id} doesn't yet know that {next} is its successor")),
    }
}
