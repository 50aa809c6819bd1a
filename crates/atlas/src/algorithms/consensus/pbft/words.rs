//! Steps of PBFT in words, for somebody who watches a run. Who lies cannot be told from a single step, so the words are
//! true of liars too.

use super::*;
use crate::algorithms::words::timer_duration;

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Pbft>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before?) {
        (Pbft::Client(after), Pbft::Client(_)) => tell_client(step, from, after),
        (Pbft::Replica(after), Pbft::Replica(before)) => tell_replica(step, from, before, after),
        _ => None,
    }
}

fn tell_client(step: &StepView<'_, Pbft>, from: ProcessId, after: &RequestingClient) -> Option<String> {
    let me = step.me;
    Some(match &step.cause {
        _ if step.ignore_reason().is_some() => match step.sender() {
            Some(_) => format!("{from}’s answer comes late: {me} has its answer already."),
            None => return None,
        },
        StepCause::Request(request) => {
            format!("{me} wants to {}: {me} asks {}, the primary.", request.text(), step.sent().next()?.0)
        }
        StepCause::Timer { .. } => {
            format!("Not enough answers after {}: {me} asks all replicas.", timer_duration(step))
        }
        StepCause::Message { message: Message::Reply { answer, .. }, .. } => {
            let value = answer.value;
            let matching_count = after.replies.values().filter(|other| *other == answer).count();
            match step.ran_line(label::BELIEVE) {
                true if matching_count == 1 => {
                    format!("{me} believes the first answer and compares it with no other: {value}.")
                }
                true => {
                    format!(
                        "{me} has {matching_count} equal answers and expects fewer liars than that: {me} believes {value}."
                    )
                }
                false => format!("{from} answers {value}: {me} waits until more replicas say the same."),
            }
        }
        _ => return None,
    })
}

fn tell_replica(step: &StepView<'_, Pbft>, from: ProcessId, before: &Replica, after: &Replica) -> Option<String> {
    let me = step.me;
    let request = |request: &SlotRequest| match request {
        Some(command) => format!("{}’s request", command.client),
        None => "nothing".to_owned(),
    };
    let last_request = after.executed.last().map(request);
    let last_executed = after.executed.len() as u32;
    Some(match &step.cause {
        StepCause::Timer { .. } => {
            format!("{me} could carry out nothing for {}: {me} wants another primary.", timer_duration(step))
        }
        _ if step.ran_line(label::CATCH_UP) && step.ran_line(label::EXECUTE) => {
            format!("Enough replicas say the same of number {last_executed}: {me} carries out {} too.", last_request?)
        }
        _ if step.ran_line(label::NEW_VIEW) => {
            format!("Enough replicas want {me} as primary: {me} begins with the requests that enough had heard.")
        }
        _ if step.ran_line(label::JOIN_CHANGE) => {
            format!("More want a new primary than can be liars: {me} wants a new one too.")
        }
        _ if step.ran_line(label::REJECT) => {
            format!("{from} does not begin with what the others have told: {me} wants another primary.")
        }
        _ if step.ran_line(label::COUNT_CHANGES) => {
            let StepCause::Message { message: Message::ViewChange(change), .. } = &step.cause else { return None };
            let sender_count = after.view_changes.get(&change.view).map_or(1, Map::len);
            format!("{from} wants a new primary: {me} knows this of {}.", replicas_text(sender_count))
        }
        _ if step.ran_line(label::ENTER) => {
            format!("{from} shows that enough replicas want {from} as primary: {me} follows {from}.")
        }
        StepCause::Message { message: Message::Request(command), .. } if step.ran_line(label::PRE_PREPARE) => {
            let (client, number) = (command.client, after.last_number);
            format!("{me} is the primary: {me} gives {client}’s request number {number} and tells the others.")
        }
        _ if step.ran_line(label::EXECUTE) => {
            format!("Enough say the same of number {last_executed}: {me} carries out {} and answers.", last_request?)
        }
        _ if step.ran_line(label::FORWARD) => {
            format!("{me} is not the primary: {me} sends {from}’s request on and watches the time.")
        }
        _ if step.ran_line(label::REPLY_AGAIN) => {
            format!("{me} has carried out this request already: {me} answers {from} once more.")
        }
        _ if step.ran_line(label::STABLE) => {
            format!(
                "Enough replicas have the same state after number {}: {me} forgets the old messages.",
                after.stable_checkpoint
            )
        }
        StepCause::Message { message, .. } => tell_message(step, from, before, after, message)?,
        _ => return None,
    })
}

/// Sentence for a message of the agreement on a sequence number, of a checkpoint, or of catching up.
fn tell_message(
    step: &StepView<'_, Pbft>,
    from: ProcessId,
    before: &Replica,
    after: &Replica,
    message: &Message,
) -> Option<String> {
    let me = step.me;
    let count_matching =
        |votes: &Map<(u32, u32), Map<ProcessId, SlotRequest>>, key: (u32, u32), request: &SlotRequest| {
            votes.get(&key).map_or(0, |votes| votes.values().filter(|other| *other == request).count())
        };
    Some(match message {
        _ if step.ignore_reason().is_some() => return tell_ignored(me, from, step.ignore_reason()?),
        Message::PrePrepare { number, .. } | Message::Prepare { number, .. } | Message::Commit { number, .. }
            if step.ran_line(label::COMMITTED) =>
        {
            match after.executed.len() < *number as usize {
                true => {
                    format!("Enough say the same of number {number}, but an earlier request is missing: {me} waits.")
                }
                false => format!("Enough say the same of number {number}: {me} has carried out this request already."),
            }
        }
        Message::PrePrepare { number, .. } | Message::Prepare { number, .. } | Message::Commit { number, .. }
            if step.ran_line(label::PREPARED) =>
        {
            format!("Enough have heard the same request for number {number}: {me} says so to all.")
        }
        Message::PrePrepare { number, .. } if !step.ran_line(label::PREPARE) => {
            format!("{me} does not follow {from} as the new primary yet: {me} keeps number {number} for later.")
        }
        Message::PrePrepare { number, request: Some(command), .. } => {
            format!("{from} gives {}’s request number {number}: {me} tells the others so.", command.client)
        }
        Message::PrePrepare { number, .. } => format!("{from} leaves number {number} empty: {me} tells the others so."),
        Message::Prepare { view, number, request } => match before.slots.get(number) {
            None => format!("{from} has heard of number {number}, but {me} has heard nothing from the primary yet."),
            Some(slot) if slot.request != *request => {
                format!("{from} has heard another request for number {number}: that does not count for {me}.")
            }
            Some(slot) if slot.is_prepared => {
                format!("{from} has heard the same too: {me} knows already that enough have.")
            }
            Some(_) => {
                // The primary sends no PREPARE: its PRE-PREPARE counts as one.
                let sender_count = count_matching(&after.prepares, (*view, *number), request) + 1;
                format!(
                    "{from} has heard the same for number {number}: {me} knows this of {}.",
                    replicas_text(sender_count)
                )
            }
        },
        Message::Commit { view, number, request } => match before.slots.get(number) {
            Some(slot) if slot.request != *request => {
                format!("{from} says this of another request for this number: that does not count for {me}.")
            }
            _ if after.executed.len() >= *number as usize => {
                format!("{from} knows too that enough have heard it: {me} has carried out the request already.")
            }
            _ => {
                let sender_count = count_matching(&after.commits, (*view, *number), request);
                format!(
                    "{from} knows that enough have heard number {number}: {me} has this from {}.",
                    replicas_text(sender_count)
                )
            }
        },
        Message::Request(command) => {
            format!("{from} tells of {}’s request: {me} watches the time until it is carried out.", command.client)
        }
        Message::Checkpoint { number, .. } => {
            format!("{from} tells its state after number {number}: {me} compares the two states.")
        }
        Message::Missing { .. } => match step.sent().next() {
            Some(_) => format!("{from} has missed something and asks: {me} tells {from}."),
            None => format!("{from} asks what is missing: {me} knows nothing more."),
        },
        Message::Executed { number, .. } => {
            format!("{from} says what number {number} was: {me} waits until more replicas say the same.")
        }
        _ => return None,
    })
}

fn replicas_text(count: usize) -> String {
    if count == 1 { "one replica".to_owned() } else { format!("{count} replicas") }
}

fn tell_ignored(me: ProcessId, from: ProcessId, reason: &str) -> Option<String> {
    Some(match reason {
        reason::NO_NUMBER_TO_ASSIGN => {
            format!("This request has a number already, or must wait: {me} gives none.")
        }
        reason::ALREADY_EXECUTED => format!("{from} tells what {me} has carried out already."),
        reason::VIEW_ALREADY_REACHED => format!("{from} speaks of a change that {me} has made already."),
        reason::OLD_CHECKPOINT => format!("{from} tells a state that enough replicas have confirmed already."),
        reason::NUMBER_TAKEN => {
            format!("{me} has another request with this number: {me} refuses that of {from}.")
        }
        reason::WRONG_PRIMARY_OR_OUT_OF_RANGE | reason::OLD_VIEW_OR_OUT_OF_RANGE => {
            format!("{from}’s message does not fit the present primary: {me} ignores it.")
        }
        _ => return None,
    })
}
