//! Steps of total-order broadcast with a sequencer in words, for somebody who watches a run.

use super::*;
use crate::algorithms::broadcast::words::message_names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, TotalOrder>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let newly_delivered = after.delivered.get(before.delivered.len()..)?;
    let number = |key: &BroadcastId| before.order.iter().find(|(_, known)| *known == key).map(|(number, _)| *number);
    Some(match &step.cause {
        StepCause::Request(_) if step.ran_line(label::NUMBER) => tell_numbering(step, before, (me, after.sent)),
        StepCause::Request(_) => {
            let m = broadcast_name((me, after.sent));
            match step.sent().next()? {
                _ if !newly_delivered.is_empty() => {
                    format!("{me} has a new message, {m}, and delivers {m} at once, before {m} has a number.")
                }
                (sequencer, Message::Submit(_)) => {
                    format!("{me} has a new message, {m}: {me} sends {m} to {sequencer} for a number.")
                }
                _ => format!("{me} sends {m} to all others. {m} has no number yet, so nobody may deliver {m}."),
            }
        }
        StepCause::Message { message: Message::Submit(data), .. } => tell_numbering(step, before, data.key),
        StepCause::Message { message: Message::Data(data), .. } => {
            let m = broadcast_name(data.key);
            match (newly_delivered, number(&data.key)) {
                _ if step.ran_line(label::ORDER) => {
                    let k = after.last_number;
                    format!(
                        "{m} is the next to reach {me}: {me} gives {m} number {k}, and sends the number to all others."
                    )
                }
                ([_], Some(k)) => {
                    format!("{me} knew already that {m} is number {k}: now {m} is here, and {me} delivers {m}.")
                }
                (_, Some(k)) => tell_ordered(step, before, data.key, k),
                (_, None) => format!("{me} has {m}, but no number for {m} yet: {me} lets {m} wait."),
            }
        }
        StepCause::Message { message: Message::Order { place: k, key }, .. } => {
            let m = broadcast_name(*key);
            match before.received.contains_key(key) {
                false => format!("{me} knows that {m} is number {k}, but {m} has not come yet: {me} waits for {m}."),
                true if newly_delivered.len() == 1 => {
                    format!("{m} has waited at {me}, and now gets number {k}: {me} delivers {m}.")
                }
                true => tell_ordered(step, before, *key, *k),
            }
        }
        StepCause::Message { message: Message::Sequenced { place: number, data }, .. } => {
            tell_ordered(step, before, data.key, *number)
        }
        _ => return None,
    })
}

/// Sentence for the sequencer giving a message its number.
fn tell_numbering(step: &StepView<'_, TotalOrder>, before: &TotalOrder, key: BroadcastId) -> String {
    let (me, m, k) = (step.me, broadcast_name(key), step.after.last_number);
    let is_known = before.delivered.contains(&key) || before.order.values().any(|known| *known == key);
    match step.ran_line(label::DELIVER) {
        _ if is_known => format!("{m} reaches {me} a second time, and {me} does not notice: {m} gets number {k} too."),
        false => format!("{me} gives {m} number {k} and sends both to all, but lacks a smaller number: {m} waits."),
        true if key.0 == me => format!("{me} gives its own {m} number {k}, and sends both to all others."),
        true => format!("{m} is the next to reach {me}: {me} gives {m} number {k}, and sends both to all others."),
    }
}

/// Sentence for a process that has both a message and its number.
fn tell_ordered(step: &StepView<'_, TotalOrder>, before: &TotalOrder, key: BroadcastId, k: u32) -> String {
    let (me, after, m) = (step.me, step.after, broadcast_name(key));
    let next = before.next;
    match after.delivered.get(before.delivered.len()..).unwrap_or_default() {
        [] if step.ran_line(label::DELIVER) => {
            format!("{m} has number {k} now, but {me} has delivered its own {m} long ago.")
        }
        [] if k < next => {
            format!("{m} has number {k}, but {me} has delivered another number {k}: {m} waits for ever.")
        }
        [] => format!("{m} has number {k}, but {me} does not have number {next} yet: {me} lets {m} wait."),
        [_] if k > next => {
            format!("{m} has number {k}, and {me} does not wait for the smaller ones: {me} delivers {m}.")
        }
        [_] if k == 1 => format!("{m} has number 1: {me} delivers {m} as the first message."),
        [_] => format!("{m} has number {k}, and {me} has delivered all before it: {me} delivers {m}."),
        all => format!("Number {k} was missing, and is here now: {me} delivers {}, in this order.", message_names(all)),
    }
}
