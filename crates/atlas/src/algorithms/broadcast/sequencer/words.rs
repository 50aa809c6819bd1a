//! Narrates the steps of total order broadcast with a sequencer.

use super::*;
use crate::algorithms::broadcast::words::{DELIVERING, about, delivery, message_names, origination, restart};

pub(super) const SUBMITTING: &str = "Submit";
pub(super) const NUMBERING: &str = "Assign a number";

type Step<'a> = StepView<'a, TotalOrder>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            format!("{SEQUENCER} is the sequencer, which assigns sequence numbers to messages."),
            "In total order broadcast, also called atomic broadcast, every process delivers the same messages in the same order.",
        ),
        StepCause::Recovery => restart(me),
        StepCause::Request(_) if step.ran_line(label::NUMBER) => numbering(step, (me, after.sent), "SEQUENCED")?,
        StepCause::Request(_) => submission(step)?,
        StepCause::Message { message: Message::Submit(data), .. } => numbering(step, data.key, "SEQUENCED")?,
        StepCause::Message { message: Message::Data(data), .. } if step.ran_line(label::ORDER) => {
            numbering(step, data.key, "ORDER")?
        }
        StepCause::Message { message: Message::Data(data), .. } => {
            match step.before?.order.iter().find(|(_, key)| **key == data.key) {
                Some((&number, _)) => ordered(step, "DATA", data.key, number)?,
                None => about(
                    data.key,
                    SUBMITTING,
                    format!("{me} receives {} in a DATA message and holds it back.", broadcast_name(data.key)),
                    "The message can’t be delivered until the sequencer’s ORDER message gives it a sequence \
                     number.",
                )
                .caption(format!("holds {}", broadcast_name(data.key))),
            }
        }
        StepCause::Message { message: Message::Order { place, key }, .. }
            if !step.before?.received.contains_key(key) =>
        {
            about(
                *key,
                NUMBERING,
                format!(
                    "{me} receives the ORDER message for {} before the DATA message arrives.",
                    broadcast_name(*key)
                ),
                format!(
                    "{me} now knows which message has sequence number {place}, but it has to wait for the DATA \
                         message."
                ),
            )
            .key("DATA missing")
            .caption("waits for DATA")
        }
        StepCause::Message { message: Message::Order { place, key }, .. } => ordered(step, "ORDER", *key, *place)?,
        StepCause::Message { message: Message::Sequenced { place, data }, .. } => {
            ordered(step, "SEQUENCED", data.key, *place)?
        }
        StepCause::Timer { .. } => return None,
    })
}

fn submission(step: &Step<'_>) -> Option<Narration> {
    let (me, key) = (step.me, (step.me, step.after.sent));
    let m = broadcast_name(key);
    let sends = match step.sent().next()? {
        (sequencer, Message::Submit(_)) => format!("{me} sends {m} to the sequencer, {sequencer}, in a SUBMIT message"),
        _ => format!("{me} broadcasts {m} in a DATA message"),
    };
    if step.after.delivered.contains(&key) {
        let reason =
            "The sender should wait for a sequence number like every other process, but that rule is disabled.";
        return delivery(&[key], format!("{sends} and delivers it immediately."), reason);
    }
    let reason = format!(
        "{me} can’t deliver its own message yet, because only the sequencer decides the message’s position \
         in the total order."
    );
    Some(origination(key, SUBMITTING, format!("{sends}."), reason))
}

/// The sequencer assigns a number and broadcasts it in a message with this name.
fn numbering(step: &Step<'_>, key: BroadcastId, name: &str) -> Option<Narration> {
    let (me, before, m, number) = (step.me, step.before?, broadcast_name(key), step.after.last_number);
    let reason = if before.delivered.contains(&key) || before.order.values().any(|known| *known == key) {
        format!(
            "{me} has already numbered {m}, but the algorithm assumes that channels don’t duplicate messages, so {me} \
             numbers it again."
        )
    } else if me != SEQUENCER {
        format!("{me} acts as a second sequencer in this run, so it numbers messages independently of {SEQUENCER}.")
    } else if step.ran_line(label::DELIVER) {
        format!("The sequencer numbers messages in the order it receives them. It also delivers {m} locally.")
    } else {
        "The sequencer numbers messages in the order it receives them.".to_owned()
    };
    let narration = about(
        key,
        NUMBERING,
        format!("{me} assigns sequence number {number} to {m} and announces it in its {name} message."),
        reason,
    );
    Some(narration.key(format!("{m} is number {number}")).caption(format!("{m} is no. {number}")))
}

/// A message with this name has arrived, and the process now has both a payload and its number.
fn ordered(step: &Step<'_>, name: &str, key: BroadcastId, number: u32) -> Option<Narration> {
    let (me, before, m) = (step.me, step.before?, broadcast_name(key));
    let (next, receives) = (before.next, format!("{me} receives the {name} message for {m}"));
    let delivered = step.after.delivered.get(before.delivered.len()..)?;
    let reason = match delivered {
        [] if step.ran_line(label::DELIVER) => {
            return Some(Narration::routine(format!("{receives}, which it has already delivered.")));
        }
        [] => {
            let reason = if number < next {
                format!(
                    "{me} has already delivered a message with sequence number {number}, so it will never \
                     deliver this one."
                )
            } else {
                format!(
                    "{m} has sequence number {number}, but {me} must deliver the message numbered {next} first, so {m} waits in the hold-back queue."
                )
            };
            let yet = if number < next { "" } else { " yet" };
            let narration = about(key, DELIVERING, format!("{receives} but can’t deliver it{yet}."), reason);
            return Some(
                narration.key(format!("{m} held back")).caption(format!("holds {m}")).compares(me, "next", None),
            );
        }
        [_] if number != next => {
            format!(
                "{m} has sequence number {number} instead of the expected {next}, but in-order delivery is \
                 disabled, so {me} delivers it anyway."
            )
        }
        [only] if *only == key && before.delivered.contains(&key) => format!(
            "{me} has already delivered {m}, but this copy has a new sequence number, {number}, so {me} mistakes it \
             for a new message."
        ),
        [_] if number == 1 => {
            format!("{m} has sequence number 1, so {me} has no earlier message to wait for.")
        }
        [_] => format!(
            "{m} has sequence number {number}, and {me} has already delivered number {}, so it is {m}’s turn.",
            number.saturating_sub(1)
        ),
        _ => {
            format!(
                "The message with sequence number {number} fills the gap, so the messages after it can leave the \
                 hold-back queue."
            )
        }
    };
    let action = if delivered.len() == 1 { "it".to_owned() } else { message_names(delivered) };
    let narration = delivery(delivered, format!("{receives} and delivers {action}."), reason)?;
    Some(if number == next { narration } else { narration.key("Out of order") })
}
