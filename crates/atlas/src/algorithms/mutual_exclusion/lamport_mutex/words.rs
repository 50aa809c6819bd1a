//! Narrates the steps of Lamport’s mutual exclusion algorithm.

use super::*;
use crate::algorithms::mutual_exclusion::words::{RELEASING, REQUESTING, entry, exit, refusal, restart, serving, wish};
use crate::algorithms::words::names;

pub(super) const COLLECTING: &str = "Collect ACKs";

type Step<'a> = StepView<'a, LamportMutex>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    if let Some(reason) = step.ignore_reason() {
        return refusal(me, reason);
    }
    Some(match step.cause {
        StepCause::Start => Narration::new(
            "Every process starts with a Lamport clock and an empty request queue.",
            "Timestamps put all requests in one total order, so the processes can agree on whose turn it is without a server.",
        ),
        StepCause::Recovery => restart(me, "its clock value or its request queue"),
        _ if step.ran_line(label::ENTER) => entering(step),
        StepCause::Request(Request::Enter) => {
            let headline = format!(
                "{me} queues its own request and broadcasts a REQUEST with timestamp {}.",
                step.after.stamp?.to_value()
            );
            let reason = format!(
                "{me} may enter the critical section once its request is first in its queue and every other process has sent it a message with a later timestamp."
            );
            wish(me, REQUESTING, headline, reason)
        }
        StepCause::Message { from, message: Message::Request(theirs) } => request(step, from, *theirs),
        StepCause::Message { from, message: Message::Ack(_) } => ack(step, from)?,
        StepCause::Message { from, message: Message::Release(released) } => release(step, from, *released)?,
        StepCause::Request(Request::Leave) | StepCause::Timer { .. } => exit(
            me,
            RELEASING,
            format!("{me} leaves the critical section and broadcasts a RELEASE."),
            format!(
                "{me} removes its request from its own queue, and the RELEASE makes the other processes do the same."
            ),
        ),
    })
}

fn entering(step: &Step<'_>) -> Narration {
    let (me, after) = (step.me, step.after);
    let trigger = match step.cause {
        StepCause::Message { from, message: Message::Request(_) } => format!("receives {from}’s REQUEST"),
        StepCause::Message { from, message: Message::Ack(_) } => format!("receives {from}’s ACK"),
        StepCause::Message { from, message: Message::Release(_) } => format!("receives {from}’s RELEASE"),
        _ => "broadcasts a REQUEST".to_owned(),
    };
    let reason = match after.queue.first().filter(|head| head.process != me) {
        _ if !after.awaiting.is_empty() => {
            format!(
                "{me}’s request is first in its queue. In this run, {me} enters without waiting to hear from every \
                 other process."
            )
        }
        Some(head) => format!(
            "{}’s request has the same clock value, {}. Tie-breaking is disabled, so {me} treats its own request \
             as the earlier one.",
            head.process, head.clock
        ),
        None => format!(
            "{me}’s request is first in its queue, and every other process has sent {me} a message with a later timestamp. If \
             channels are FIFO, no earlier request can still arrive."
        ),
    };
    entry(me, format!("{me} {trigger} and enters the critical section."), reason)
}

fn request(step: &Step<'_>, from: ProcessId, theirs: LamportTimestamp) -> Narration {
    let (me, queue) = (step.me, &step.after.queue);
    let opening = format!("{me} queues {from}’s REQUEST, which has timestamp {},", theirs.to_value());
    let narration = if step.sent().next().is_none() {
        Narration::new(
            format!("{opening} but doesn’t send an ACK."),
            format!(
                "Acknowledgments are disabled, so {from} won’t hear from {me} unless {me} sends some other message."
            ),
        )
        .caption("no ACK")
    } else {
        let reason = match (queue.iter().rfind(|other| **other < theirs), queue.iter().find(|other| **other > theirs)) {
            (Some(earlier), _) => {
                format!(
                    "The queue is sorted by clock value and then by process ID, so this request goes behind request \
                     {}.",
                    earlier.to_value()
                )
            }
            (_, Some(later)) => {
                format!(
                    "The queue is sorted by clock value and then by process ID, so this request goes ahead of request \
                     {}.",
                    later.to_value()
                )
            }
            _ => format!(
                "The ACK has a later timestamp than the request. This tells {from} that its request is ahead of any \
                 future request from {me}."
            ),
        };
        Narration::new(format!("{opening} and replies with an ACK."), reason)
    };
    serving(from, COLLECTING, narration)
}

fn ack(step: &Step<'_>, from: ProcessId) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    if after.state != State::Wanted || !step.before?.awaiting.contains(&from) {
        return Some(Narration::routine(format!("{me} no longer needs {from}’s ACK, so it only updates its clock.")));
    }
    let narration = if after.awaiting.contains(&from) {
        Narration::new(
            format!("{me} receives an old ACK from {from} and keeps waiting."),
            format!("The ACK doesn’t count because it doesn’t have a later timestamp than {me}’s current request."),
        )
    } else if after.awaiting.is_empty() {
        let head = after.queue.first()?.to_value();
        Narration::new(
            format!("{me} receives {from}’s ACK but can’t enter because another request is first in its queue."),
            format!(
                "{me} has now heard from every other process, but it has to wait until the request with timestamp {head} has been served."
            ),
        )
        .key(format!("{me} must wait")).caption("must wait")
        .compares(me, "queue", 1)
    } else {
        Narration::new(
            format!("{me} receives {from}’s ACK but is still waiting to hear from {}.", names(&after.awaiting)),
            "The requester needs a message with a later timestamp from every other process. Until those messages \
             arrive, an earlier request could still be in flight.",
        )
    };
    Some(serving(me, COLLECTING, narration))
}

fn release(step: &Step<'_>, from: ProcessId, released: LamportTimestamp) -> Option<Narration> {
    let me = step.me;
    let Some(removed) = step.before?.queue.iter().rfind(|request| request.process == from) else {
        return Some(Narration::routine(format!(
            "{me} receives {from}’s RELEASE but finds no request from {from} in its queue."
        )));
    };
    let narration = if *removed > released {
        Narration::new(
            format!("{me} receives {from}’s late RELEASE and mistakenly removes {from}’s new request from its queue."),
            format!(
                "The RELEASE doesn’t say which request it refers to, and the new REQUEST, with timestamp {}, arrived before it. This is why the algorithm \
                 needs FIFO channels.",
                removed.to_value()
            ),
        )
        .key("New request lost").caption("loses request")
    } else {
        let reason = match step.after.queue.first() {
            Some(head) => format!("{}’s request is now first in {me}’s queue.", head.process),
            None => format!("{me}’s request queue is now empty."),
        };
        Narration::new(format!("{me} receives {from}’s RELEASE and removes {from}’s request from its queue."), reason)
    };
    Some(serving(from, RELEASING, narration))
}
