//! What consistent hashing promises.

use super::ring::Ring;
use super::{ConsistentHashing, Indication};
use crate::sim::prelude::*;

/// What the observer remembers: every key that was put, and the first handover at a join that did not go to the
/// newcomer, as (from, to).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    pub(super) keys: Set<u32>,
    needless_move: Option<(ProcessId, ProcessId)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match indication {
            Indication::Put { key } => _ = self.keys.insert(*key),
            Indication::HandOver { to, newcomer: Some(newcomer), .. } if to != newcomer => {
                self.needless_move = self.needless_move.or(Some((process, *to)));
            }
            _ => {}
        }
    }
}

pub fn all() -> &'static [Property<ConsistentHashing>] {
    const {
        &[
            Property::always(
                "only to the newcomer",
                "When a node joins, keys move only to that node.",
                only_to_the_newcomer,
            )
            .with_label("keys move only to the new node"),
            Property::eventually(
                "each key at its owner",
                "Every key eventually reaches its owner and is stored nowhere else.",
                each_key_at_its_owner,
            )
            .with_label("each key reaches its owner")
            .within(|_, delay| 4 * delay),
            Property::eventually("one ring", "All nodes eventually agree on the members of the ring.", one_ring)
                .with_label("all nodes agree on the ring")
                .within(|_, delay| 2 * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, ConsistentHashing>;

/// The initial keys, and those that were put since.
pub(super) fn all_keys(view: &Global<'_>) -> Set<u32> {
    let mut keys = view.ghost().keys.clone();
    keys.extend(view.options().initial_keys());
    keys
}

fn only_to_the_newcomer(view: &Global<'_>) -> Option<Violation> {
    let (from, to) = view.ghost().needless_move?;
    let sentence = format!("{from} had to transfer keys to {to}, which isn’t the new node");
    Some(Violation { process: Some(from), variable: "keys", sentence })
}

/// The actual ring: all live nodes that count themselves as members.
fn true_ring(view: &Global<'_>) -> Ring {
    let mut ring = Ring::default();
    for (node, _) in view.live().filter(|(node, process)| process.ring.nodes().contains(node)) {
        ring.join(node, view.options().token_positions(node));
    }
    ring
}

/// Blocked progress, if a node has crashed.
fn blocked_by_crash(view: &Global<'_>) -> Option<LivenessProgress> {
    let down = ProcessId::all(view.count()).find(|&node| !view.is_up(node))?;
    Some(LivenessProgress::Blocked(format!("{down} is down, so it can’t receive any keys")))
}

fn each_key_at_its_owner(view: &Global<'_>) -> LivenessProgress {
    if let Some(blocked) = blocked_by_crash(view) {
        return blocked;
    }
    let ring = true_ring(view);
    for key in &all_keys(view) {
        let Some(owner) = view.options().owner(&ring, *key) else {
            return LivenessProgress::Blocked("every node has left the ring".to_owned());
        };
        let has_key = |node: ProcessId| view.process(node).is_some_and(|process| process.keys.contains(key));
        if let Some(other) = ProcessId::all(view.count()).find(|&node| node != owner && has_key(node)) {
            return LivenessProgress::NotYet(format!("{other} has key {key}, which belongs to {owner}"));
        }
        if !has_key(owner) {
            return LivenessProgress::NotYet(format!("key {key} hasn’t reached {owner} yet"));
        }
    }
    LivenessProgress::Reached
}

fn one_ring(view: &Global<'_>) -> LivenessProgress {
    if let Some(blocked) = blocked_by_crash(view) {
        return blocked;
    }
    let ring = true_ring(view);
    match view.live().find(|(_, process)| process.ring != ring) {
        None => LivenessProgress::Reached,
        Some((node, _)) => LivenessProgress::NotYet(format!("{node} has an outdated view of the ring")),
    }
}
