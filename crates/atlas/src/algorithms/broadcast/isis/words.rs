//! Steps of total-order broadcast by agreed numbers in words, for somebody who watches a run.

use super::*;
use crate::algorithms::broadcast::words::message_names;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Isis>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let (old_clock, proposal) = (before.clock, after.clock);
    Some(match &step.cause {
        StepCause::Request(_) => {
            let m = broadcast_name((me, after.sent));
            format!("{me} sends {m} to all others and asks for a number. {me} itself proposes {proposal}.")
        }
        StepCause::Message { message: Message::Data(Data { key, .. }), .. } => {
            let m = broadcast_name(*key);
            match old_clock {
                0 => format!("{me} has seen no number yet: {me} proposes {proposal} for {m}."),
                _ => format!("The highest number that {me} has seen is {old_clock}: {me} proposes {proposal} for {m}."),
            }
        }
        StepCause::Message { from, message: Message::Propose { key, number } } => {
            if step.ignore_reason().is_some() {
                return Some(format!("{from} proposes a number for a message that has one already: nothing changes."));
            }
            let m = broadcast_name(*key);
            let proposals = before.proposals.get(key)?;
            let highest = proposals.values().copied().chain([*number]).max()?;
            let agreed_text = format!("All have proposed for {m}, and {highest} is the highest");
            match after.delivered.get(before.delivered.len()..)? {
                _ if !step.ran_line(label::AGREE) => {
                    let proposal_count = proposals.len() + usize::from(!proposals.contains_key(from));
                    format!(
                        "{from} proposes {number} for {m}: {me} has {proposal_count} of {} numbers, and needs all.",
                        step.process_count
                    )
                }
                [] => format!("{agreed_text}. But {} may still come before {m}.", queue_head_name(after)?),
                [_] => format!("{agreed_text}: {me} tells all, and delivers {m}."),
                all => format!("{agreed_text}: {me} delivers {}.", message_names(all)),
            }
        }
        StepCause::Message { from, message: Message::Final { key, stamp } } => {
            if step.ignore_reason().is_some() {
                return Some(format!(
                    "{from} tells {me} a number for a message that {me} does not have: nothing changes."
                ));
            }
            tell_final(step, before, *key, *stamp)?
        }
        _ => return None,
    })
}

/// Name of the first message in the queue.
fn queue_head_name(state: &Isis) -> Option<String> {
    let (key, _) = state.queue.iter().min_by_key(|(key, queued)| (queued.stamp, **key))?;
    Some(broadcast_name(*key))
}

/// Sentence for a process that learns the final number of a message.
fn tell_final(step: &StepView<'_, Isis>, before: &Isis, key: BroadcastId, stamp: Stamp) -> Option<String> {
    let (me, after, m, final_number) = (step.me, step.after, broadcast_name(key), stamp.0);
    let min_queued_stamp = after.queue.values().map(|queued| queued.stamp).min();
    let number = |key: &BroadcastId| before.queue.get(key).map(|queued| queued.stamp);
    Some(match after.delivered.get(before.delivered.len()..)? {
        [] => format!(
            "{final_number} is final for {m}, but {} may still come before {m}: {me} lets {m} wait.",
            queue_head_name(after)?
        ),
        [_] if min_queued_stamp.is_some_and(|(number, _)| number < final_number) => {
            format!("{final_number} is final for {m}: {me} delivers {m}, whatever else waits.")
        }
        [_] if min_queued_stamp.is_some_and(|min_queued_stamp| min_queued_stamp < stamp) => {
            format!(
                "{final_number} is final for {m}, and {me} puts {m} before all that still waits: {me} delivers {m}."
            )
        }
        [_] => format!("{final_number} is final for {m}, and nothing can come before {m} any more: {me} delivers {m}."),
        [one, other]
            if *one == key
                && number(other).is_some_and(|(number, proposer)| number == final_number && proposer > stamp.1) =>
        {
            let (other, proposer) = (broadcast_name(*other), number(other)?.1);
            format!(
                "{m} and {other} both have {final_number}. {} proposed it for {m}, {proposer} for {other}: {me} delivers {m} first.",
                stamp.1
            )
        }
        all => format!(
            "{final_number} is final for {m}, and now the order is clear: {me} delivers {}.",
            message_names(all)
        ),
    })
}
