//! The narration of the steps of anti-entropy with Merkle trees.

use super::appearance::{LEVELS, entry_count_text};
use super::*;

pub const COMPARING: &str = "Compare roots";
pub const DESCENDING: &str = "Descend";
pub const EXCHANGING: &str = "Exchange keys";

type Step<'a> = StepView<'a, Merkle>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let Some(before) = step.before else {
        let verb = if matches!(step.cause, StepCause::Recovery) { "recovers and builds" } else { "builds" };
        return Some(Narration::new(
            format!("{me} {verb} a Merkle tree from the keys on its disk."),
            "Each leaf is the hash of one key range, and each inner node is the hash of its two children. If two \
             replicas have the same root hash, they hold the same data.",
        ));
    };
    Some(match step.cause {
        StepCause::Request(Request::Write(key)) => Narration::new(
            format!("{me} writes version {} of key {key}.", after.store.get(&key)?.0),
            match after.hashes == before.hashes {
                true => {
                    format!("In this run, {me} doesn’t update its Merkle tree, so its hashes no longer match its data.")
                }
                false => format!(
                    "The write changes every hash from key {key}’s leaf up to {me}’s root, so the next comparison \
                     can follow the differing hashes down to that key."
                ),
            },
        ),
        StepCause::Message { from, message: Message::Nodes(nodes) } => compare(step, from, nodes),
        StepCause::Message { from, message: Message::Same } => Narration::new(
            format!("{me} receives a SAME message from {from}, which ends the comparison."),
            "The hashes match, so no keys are transferred.",
        ),
        StepCause::Message { from, message } => {
            let narration = exchange(step, before, from, message).phase(EXCHANGING);
            match message {
                Message::Leaf { .. } => narration.compares(me, "store", None).compares(from, "store", None),
                _ => narration,
            }
        }
        _ => Narration::new(
            format!(
                "{me} starts anti-entropy by sending {} a NODES message with its \
                     root hash.",
                step.sent().next()?.0
            ),
            "The root hash summarizes the whole replica, so a single comparison shows whether anything differs.",
        )
        .phase(COMPARING),
    })
}

fn compare(step: &Step<'_>, from: ProcessId, nodes: &[(u32, u64)]) -> Narration {
    let (me, hashes) = (step.me, &step.after.hashes);
    let differing: Vec<u32> =
        nodes.iter().filter(|(node, hash)| hashes.at(*node) != *hash).map(|(node, _)| *node).collect();
    let is_root = matches!(nodes, [(tree::ROOT, _)]);
    let finding = match differing[..] {
        [tree::ROOT] => format!("{me}’s root hash differs from {from}’s"),
        [node] => format!("{me}’s hash for keys {} differs", range_text(node)),
        _ => format!("{me}’s hashes differ in {} places", differing.len()),
    };
    let mut narration = if differing.is_empty() {
        let subject = if is_root { "root hash matches" } else { "hashes match" };
        let reason = format!(
            "When two hashes match, {me} can conclude that the entries under them are identical without comparing \
             them one by one."
        );
        Narration::new(format!("{me}’s {subject} {from}’s, so {me} replies with SAME."), reason)
            .key("Hashes match")
            .caption("hashes match")
    } else if step.ran_line(label::DIFFER) {
        let sent = if differing.len() == 1 { "its entries in a LEAF message" } else { "a LEAF message for each one" };
        Narration::new(
            format!("{finding}, so {me} sends {sent}."),
            "The comparison has reached the leaves. Only the key ranges whose hashes differ need to be transferred.",
        )
    } else {
        Narration::new(
            format!("{finding}, so {me} sends a NODES message with the child hashes."),
            "Each message takes the comparison one level down the tree. The replicas skip any subtree whose hashes \
             match, because its \
             contents must be identical.",
        )
    };
    for (node, _) in nodes.iter().filter(|(node, _)| differing.is_empty() || differing.contains(node)) {
        let level = node.ilog2();
        if let Some(column) = LEVELS.get(level as usize) {
            let index = (level > 0).then(|| node - (1 << level) + 1);
            narration = narration.compares(me, column, index).compares(from, column, index);
        }
    }
    let narration = narration.phase(if is_root { COMPARING } else { DESCENDING });
    match differing.first() {
        Some(node) if !is_root => narration.key(format!("Level {} differs", node.ilog2())).caption("hashes differ"),
        _ => narration,
    }
}

/// A LEAF or a NEWER at its receiver.
fn exchange(step: &Step<'_>, before: &Merkle, from: ProcessId, message: &Message) -> Narration {
    let (me, store) = (step.me, &step.after.store);
    let changed: Vec<_> = store.iter().filter(|(key, version)| before.store.get(*key) != Some(*version)).collect();
    let copied = match changed[..] {
        [(key, _)] => format!("key {key}"),
        _ => entry_count_text(changed.len() as u32),
    };
    let (name, reply) = match step.sent().next() {
        Some((_, Message::Newer(newer))) if !newer.is_empty() => {
            ("LEAF", format!(" and returns {} in a NEWER message", entry_count_text(newer.len() as u32)))
        }
        _ if matches!(message, Message::Leaf { .. }) => ("LEAF", " and replies with an empty NEWER message".to_owned()),
        _ => ("NEWER", String::new()),
    };
    let has_reverted = store.iter().any(|(key, version)| before.store.get(key).is_some_and(|known| known > version));
    let reason = match changed[..] {
        _ if has_reverted => format!(
            "In this run, versions aren’t compared when merging, so {me} overwrites a newer version with an older one."
        ),
        [(key, _)] => {
            let problem = if before.store.contains_key(key) { "had an older version of" } else { "was missing" };
            format!(
                "{me} {problem} key {key}, so its hash for that key range differed from {from}’s. It now stores \
                 {from}’s version."
            )
        }
        _ => "Hashes don’t show which data is newer, so one replica sends the whole key range in a LEAF \
             message. The other replica replies with any newer versions that it has."
            .to_owned(),
    };
    match changed.len() {
        0 if reply.is_empty() => Narration::routine(format!("{from}’s NEWER message contains nothing new for {me}.")),
        0 => Narration::new(format!("{me} finds nothing new in {from}’s {name} message{reply}."), reason),
        _ => Narration::new(format!("{me} copies {copied} from {from}’s {name} message{reply}."), reason)
            .key(format!("{me} updated"))
            .caption(if has_reverted { "reverts".to_owned() } else { format!("gets {copied}") }),
    }
}

/// The keys under a node of the tree, as in “8–15.”
pub(super) fn range_text(node: u32) -> String {
    let key_count = KEYS >> node.ilog2();
    let first_key = (node - (1 << node.ilog2())) * key_count;
    match key_count {
        0 | 1 => first_key.to_string(),
        _ => format!("{first_key}–{}", first_key + key_count - 1),
    }
}
