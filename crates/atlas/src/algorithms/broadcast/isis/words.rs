//! Narrates the steps of ISIS total order broadcast.

use super::*;
use crate::algorithms::broadcast::words::{about, delivery, message_names, origination, restart};

pub(super) const MULTICASTING: &str = "Multicast";
pub(super) const PROPOSING: &str = "Propose";
pub(super) const AGREEING: &str = "Agree";

type Step<'a> = StepView<'a, Isis>;

/// A sequence number with the process that proposed it, as in “(2, C)”.
pub(super) fn number_text((number, proposer): Stamp) -> String {
    format!("({number}, {proposer})")
}

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, clock) = (step.me, step.after.clock);
    Some(match &step.cause {
        StepCause::Start => Narration::new(
            "Every process starts with an empty hold-back queue.",
            "There is no sequencer. To get a total order, every process proposes a sequence number for each message, and \
             the highest proposal wins.",
        ),
        StepCause::Recovery => restart(me),
        StepCause::Request(_) => {
            let key = (me, step.after.sent);
            let reason = format!(
                "{me} proposes sequence number {clock} for the message, puts it in the hold-back queue, and waits for a proposal from every other process."
            );
            origination(
                key,
                MULTICASTING,
                format!("{me} multicasts {} in a DATA message.", broadcast_name(key)),
                reason,
            )
        }
        StepCause::Message { from, message: Message::Data(Data { key, .. }) } => about(
            *key,
            PROPOSING,
            format!(
                "{me} queues {} and sends {from} a PROPOSE message with sequence number {clock}.",
                broadcast_name(*key)
            ),
            format!(
                "{me} increments its clock to get that number and pairs it with its own ID. The message keeps the \
                 provisional number ({clock}, {me}) until {from}’s FINAL message arrives."
            ),
        ),
        StepCause::Message { from, message: Message::Propose { key, .. } } if step.ignore_reason().is_some() => {
            Narration::routine(format!(
                "{me} ignores {from}’s PROPOSE message because it isn’t collecting proposals for {}.",
                broadcast_name(*key)
            ))
        }
        StepCause::Message { from, message: Message::Propose { key, number } } => proposal(step, *from, *key, *number)?,
        StepCause::Message { from, message: Message::Final { key, .. } } if step.ignore_reason().is_some() => {
            Narration::routine(format!(
                "{me} ignores {from}’s FINAL message because {} isn’t in its queue.",
                broadcast_name(*key)
            ))
        }
        StepCause::Message { message: Message::Final { key, stamp }, .. } => agreed(step, *key, *stamp)?,
        StepCause::Timer { .. } => return None,
    })
}

fn proposal(step: &Step<'_>, from: ProcessId, key: BroadcastId, number: u32) -> Option<Narration> {
    let (me, before, m) = (step.me, step.before?, broadcast_name(key));
    if let Some(proposals) = step.after.proposals.get(&key) {
        let reason = format!(
            "{me} now has {} of the {} proposals that it needs, including its own.",
            proposals.len(),
            step.process_count
        );
        return Some(about(
            key,
            PROPOSING,
            format!("{me} receives {from}’s PROPOSE message, which suggests sequence number {number} for {m}."),
            reason,
        ));
    }
    let earlier = before.proposals.get(&key)?.iter().map(|(&process, &number)| (number, process));
    let highest = number_text(earlier.chain([(number, from)]).max()?);
    let outcome = match step.after.delivered.get(before.delivered.len()..)? {
        [] => format!(
            "{me} can’t deliver {m} yet because {} may end up with a lower number.",
            broadcast_name(first_other(step.after, key)?.0)
        ),
        delivered => format!("{me} can now deliver {}.", message_names(delivered)),
    };
    let reason =
        format!("Every process has replied, and the highest proposal becomes the agreed sequence number. {outcome}");
    let headline = format!("{me} receives the last proposal and multicasts the FINAL number {highest} for {m}.");
    Some(about(key, AGREEING, headline, reason).key(format!("{m} agreed")).caption(format!("{m} agreed")))
}

/// The first message in the queue other than this one.
fn first_other(state: &Isis, key: BroadcastId) -> Option<(BroadcastId, Stamp)> {
    state.sorted_queue().into_iter().find(|(other, _)| *other != key).map(|(other, queued)| (other, queued.stamp))
}

/// A process learns the agreed number of a message.
fn agreed(step: &Step<'_>, key: BroadcastId, stamp: Stamp) -> Option<Narration> {
    let (me, before, m) = (step.me, step.before?, broadcast_name(key));
    let receives = format!("{me} receives the FINAL number {} for {m}", number_text(stamp));
    let head = first_other(step.after, key).map(|(other, stamp)| (broadcast_name(other), stamp));
    let delivered = step.after.delivered.get(before.delivered.len()..)?;
    let stamp_of = |other: &BroadcastId| {
        if *other == key { Some(stamp) } else { before.queue.get(other).map(|queued| queued.stamp) }
    };
    let reason = match (delivered, head) {
        ([], head) => {
            let (first, proposed) = head?;
            let reason = format!(
                "{first} is at the head of the hold-back queue with the proposed number {}, so {m} has to wait until \
                                  that number is final.",
                number_text(proposed)
            );
            let narration = about(key, AGREEING, format!("{receives} but can’t deliver the message yet."), reason);
            return Some(
                narration.key(format!("{m} held back")).caption(format!("holds {m}")).compares(me, "queue", 1),
            );
        }
        (_, Some((first, proposed))) if proposed < stamp && delivered.contains(&key) => {
            format!(
                "{first} is ahead in the queue with the number {}, so {me} should wait for it, but that rule is disabled.",
                number_text(proposed)
            )
        }
        ([first, second, ..], _) if stamp_of(first)?.0 == stamp_of(second)?.0 => {
            let (one, other) = (stamp_of(first)?, stamp_of(second)?);
            let rule = if one < other {
                "The proposer’s ID breaks the tie"
            } else {
                "Tie-breaking by ID is \
                disabled"
            };
            format!(
                "{} has the number {}, and {} has the number {}. {rule}, so {me} delivers {} first.",
                broadcast_name(*first),
                number_text(one),
                broadcast_name(*second),
                number_text(other),
                broadcast_name(*first)
            )
        }
        ([only], Some((next, proposed))) => format!(
            "{}’s number is final. {next} is behind it in {me}’s queue with the number {}. That number can’t go down, \
             so {me} doesn’t wait for {next}.",
            broadcast_name(*only),
            number_text(proposed)
        ),
        ([_], None) => {
            format!("{m}’s number is now final, and {me} has no other message in its queue that could come first.")
        }
        _ => "The message at the head of the hold-back queue now has a final sequence number, so it can be \
             delivered. The messages right behind it are delivered too, because their numbers are also final."
            .to_owned(),
    };
    delivery(delivered, format!("{receives} and delivers {}.", message_names(delivered)), reason)
}
