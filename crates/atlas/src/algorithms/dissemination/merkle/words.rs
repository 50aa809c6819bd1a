//! Steps of anti-entropy with Merkle trees in words, for somebody who watches a run.

use super::*;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Merkle>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    // Only the variant `no-versions` replaces an entry by an older one.
    let took_older =
        after.store.iter().any(|(key, version)| before.store.get(key).is_some_and(|known| known > version));
    Some(match &step.cause {
        StepCause::Request(Request::Write(key)) => match after.hashes == before.hashes {
            true => format!("{me} writes key {key}, but leaves all hashes as they were."),
            false => format!("{me} writes key {key}: the hash of every range with this key changes."),
        },
        StepCause::Request(Request::Compare) | StepCause::Timer { .. } => {
            let to = step.sent().next()?.0;
            format!("{me} asks {to} whether both have the same: {me} sends one hash of all its entries.")
        }
        StepCause::Message { from, message: Message::Nodes(nodes) } => tell_comparison(step, *from, nodes),
        StepCause::Message { from, message: Message::Leaf { range, .. } } => {
            let keys = keys_text(first_leaf(&after.hashes) + range);
            let sends_newer =
                step.sent().any(|(_, message)| matches!(message, Message::Newer(newer) if !newer.is_empty()));
            match (step.ran_line(label::MERGE), sends_newer) {
                (true, _) if took_older => {
                    format!("{me} takes over what {from} has for {keys}, and does not ask which is newer.")
                }
                (true, true) => {
                    format!("Both have something newer for {keys}: {me} takes over {from}’s, and sends its own.")
                }
                (true, false) => format!("{from} has something newer for {keys}: {me} takes that over."),
                (false, true) => format!("{me} has something newer than {from} for {keys}: {me} sends that back."),
                (false, false) => format!("{me} and {from} have the same for {keys} by now: nothing changes."),
            }
        }
        StepCause::Message { from, message: Message::Newer(_) } => {
            let changed_count =
                after.store.iter().filter(|(key, version)| before.store.get(*key) != Some(*version)).count();
            let entries = if changed_count == 1 { "1 entry".to_owned() } else { format!("{changed_count} entries") };
            match changed_count {
                0 => format!("{from} has nothing newer for {me}: {me} keeps its entries."),
                _ if took_older => format!("{me} takes over {entries} from {from}, and does not ask which is newer."),
                _ => format!("{from} sends back what is newer there: {me} takes over {entries}."),
            }
        }
        StepCause::Message { from, message: Message::Same } => {
            format!("{from} has found no difference: {me} has nothing more to do.")
        }
        _ => return None,
    })
}

/// Sentence for a process that compares the hashes of another one with its own.
fn tell_comparison(step: &StepView<'_, Merkle>, from: ProcessId, nodes: &[(u32, u64)]) -> String {
    let (me, hashes) = (step.me, &step.after.hashes);
    let differing_nodes = nodes.iter().filter(|(node, hash)| hashes.at(*node) != *hash).map(|(node, _)| *node);
    match (&differing_nodes.collect::<Vec<u32>>()[..], step.ran_line(label::DIFFER)) {
        ([], _) if nodes.iter().any(|(node, _)| *node == tree::ROOT) => {
            format!("{me} has the same hash as {from}: {me} believes that all entries are the same.")
        }
        ([], _) => format!("{me} finds no difference in what {from} has sent: there is nothing more to compare."),
        ([node], true) => {
            format!("Only {} are left, and their hash differs: {me} sends its entries for them.", keys_text(*node))
        }
        (all, true) => {
            format!("Only {} small ranges are left that differ: {me} sends its entries for each.", all.len())
        }
        ([node], false) => {
            format!("The hash of {} differs from {from}’s: {me} sends the hashes of the two halves.", keys_text(*node))
        }
        (all, false) => {
            format!("{from}’s hashes differ in {} places: {me} sends the hashes of both halves of each.", all.len())
        }
    }
}

/// Node of the tree that has the first range of keys.
fn first_leaf(hashes: &Hashes) -> u32 {
    (0..u32::BITS).map(|level| 1 << level).find(|node| hashes.is_leaf(*node)).unwrap_or(tree::ROOT)
}

/// The keys under a node of the tree: “keys 8 to 15”.
fn keys_text(node: u32) -> String {
    let key_count = KEYS >> node.ilog2();
    let first_key = (node - (1 << node.ilog2())) * key_count;
    match key_count {
        0 | 1 => format!("key {first_key}"),
        _ => format!("keys {first_key} to {}", first_key + key_count - 1),
    }
}
