//! Steps of consistent hashing in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::join_with_and;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, ConsistentHashing>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let transfers: Vec<(ProcessId, &Set<u32>)> = step
        .sent()
        .filter_map(|(to, message)| match message {
            Message::Transfer(keys) => Some((to, keys)),
            _ => None,
        })
        .collect();
    let sent_key_count: usize = transfers.iter().map(|(_, keys)| keys.len()).sum();
    let nodes = after.ring.nodes();
    // Whether keys are assigned modulo the number of nodes instead of by the ring.
    let uses_modulo = transfers.iter().any(|(to, keys)| keys.iter().any(|key| after.ring.owner(*key) != Some(*to)));
    Some(match &step.cause {
        _ if step.ignore_reason().is_some() => return None,
        StepCause::Request(Request::Put(key)) => tell_put(step, *key),
        StepCause::Request(Request::Join) => {
            let positions: Vec<u32> =
                after.ring.tokens().filter(|token| token.node == me).map(|token| token.place).collect();
            let told: Vec<ProcessId> = step.sent().map(|(to, _)| to).collect();
            match (&told[..], &positions[..]) {
                ([told], _) if step.process_count > 2 => format!("{me} joins the ring and tells only {told}."),
                (_, [position]) => format!("{me} joins the ring at place {position} and tells all others."),
                (_, positions) => format!("{me} joins the ring at {} places and tells all others.", positions.len()),
            }
        }
        StepCause::Request(Request::Leave) => match &transfers[..] {
            [] => format!("{me} leaves the ring, and has no keys to give away."),
            _ if uses_modulo => format!("{me} leaves, so the remainders change: {me} gives away all its keys."),
            [(to, keys)] if keys.len() <= 4 => {
                format!("{me} leaves, and {to} comes next: {me} gives {to} its {}.", keys_text(keys))
            }
            _ => format!("{me} leaves: {me} gives each of its keys to the node that comes next after the key."),
        },
        StepCause::Message { from, message: Message::Join } => match &transfers[..] {
            [] => format!("{from} has joined, but none of {me}’s keys belongs to {from}: {me} keeps what it has."),
            _ if uses_modulo => {
                let nodes = nodes.len();
                format!(
                    "There are {nodes} nodes now, so the remainders change: {me} gives away {sent_key_count} of its keys."
                )
            }
            [(_, keys)] if sent_key_count <= 4 => {
                let (keys, them) = (keys_text(keys), if sent_key_count == 1 { "the key" } else { "them" });
                format!("{from} now comes next after {keys}, and no longer {me}: {me} sends {them} to {from}.")
            }
            _ => format!(
                "{from} now comes next after {sent_key_count} of {me}’s keys, no longer {me}: {me} sends them to {from}."
            ),
        },
        StepCause::Message { from, message: Message::Leave } => {
            format!("{from} has left: {me} no longer counts {from} as a node of the ring.")
        }
        StepCause::Message { from, message: Message::Put(key) } => {
            let owner = after.ring.owner(*key)?;
            let modulo_owner = nodes.iter().nth(*key as usize % nodes.len().max(1)).copied();
            match step.ran_line(label::STORE) {
                true if owner != me && modulo_owner != Some(me) => {
                    format!("Key {key} belongs to {owner} by now, but {me} stores whatever comes.")
                }
                true => format!("{from} sends {me} key {key}, which belongs to {me}: {me} stores the key."),
                false => format!(
                    "Key {key} reaches {me}, but belongs to {} by now: {me} sends the key on.",
                    transfers.first()?.0
                ),
            }
        }
        StepCause::Message { from, message: Message::Transfer(keys) } => {
            match (step.ran_line(label::STORE), keys.len()) {
                (true, 1..=4) if sent_key_count == 0 => {
                    format!("{from} hands over what now belongs to {me}: {me} stores {}.", keys_text(keys))
                }
                (true, _) => {
                    format!(
                        "{from} hands over what now belongs to {me}: {me} stores {} keys.",
                        keys.len() - sent_key_count
                    )
                }
                (false, 1) => {
                    let (key, owner) = (keys_text(keys), transfers.first()?.0);
                    format!("{from} sends {key}, which belongs to {owner} by now: {me} sends the key on.")
                }
                (false, key_count) => {
                    format!("{key_count} keys reach {me}, but belong to other nodes by now: {me} sends them on.")
                }
            }
        }
        _ => return None,
    })
}

/// The keys as a phrase: “key 60”, “keys 60 and 75”.
fn keys_text(keys: &Set<u32>) -> String {
    let numbers = join_with_and(&keys.iter().map(u32::to_string).collect::<Vec<_>>());
    format!("{} {numbers}", if keys.len() == 1 { "key" } else { "keys" })
}

/// Sentence for a client's request to put a key.
fn tell_put(step: &StepView<'_, ConsistentHashing>, key: u32) -> String {
    let (me, ring) = (step.me, &step.after.ring);
    let owner = step.sent().next().map_or(me, |(to, _)| to);
    let node_count = ring.nodes().len().max(1);
    let remainder = key as usize % node_count;
    match (ring.owner(key) == Some(owner), owner == me) {
        (true, true) => format!("{me} comes next on the ring after {key}: {me} stores key {key} itself."),
        (true, false) => format!("{owner} comes next on the ring after {key}: {me} sends key {key} to {owner}."),
        (false, true) => {
            format!(
                "{key} divided by {node_count} leaves {remainder}, and that is {me}’s own number: {me} stores key {key}."
            )
        }
        (false, false) => {
            format!(
                "{key} divided by {node_count} leaves {remainder}: that is {owner}’s number, and {owner} gets the key."
            )
        }
    }
}
