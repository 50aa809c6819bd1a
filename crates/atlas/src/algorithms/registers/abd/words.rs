//! The narration of the ABD register’s steps.

use super::*;
use crate::algorithms::words::names;

pub const QUERYING: &str = "Phase 1: Query";
pub const WRITING: &str = "Phase 2: Write or write-back";

type Step<'a> = StepView<'a, Abd>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, own) = (step.me, step.after.stable.pair);
    let (value, ts) = (own.value, own.tag.to_value());
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("{me} starts with the value 0."),
            "ABD implements an atomic register. Every process is a replica, and any of them can read or write by contacting a quorum, normally a majority.",
        ),
        StepCause::Recovery => Narration::new(
            format!("{me} recovers with the value {value} and the timestamp {ts}."),
            match own.tag.number {
                0 => format!("No write was saved on {me}’s disk, so it starts again from the initial value."),
                _ => "The value survived the crash because replicas save to disk before sending ACK.".to_owned(),
            },
        ),
        StepCause::Request(_) if step.ignore_reason().is_some() => return None,
        StepCause::Request(request) => in_operation(step, request, begin(step, request)?),
        StepCause::Timer { .. } => {
            let Operation { request, phase, .. } = step.after.operation.as_ref()?;
            let name = if matches!(phase, Phase::Ask { .. }) { "READ" } else { "WRITE" };
            let narration = Narration::new(
                format!("{me} times out and resends {name} to {}.", names(step.sent().map(|(to, _)| to))),
                format!(
                    "{me} can’t finish this phase without a quorum, so it keeps retrying. Duplicates are harmless because each replica is counted only once."
                ),
            );
            in_operation(step, *request, narration)
        }
        StepCause::Message { from, message: Message::Read { .. } } => Narration::new(
            format!("{me} answers {from}’s READ with its current value, {value}, and the timestamp {ts}."),
            format!(
                "{from} sent READ to learn the highest timestamp in a quorum. Readers need it to find the newest \
                 value, and writers can use it to pick a higher timestamp."
            ),
        ),
        StepCause::Message { from, message: Message::Write { pair, .. } } => {
            let (new, old) = (pair.tag.to_value(), step.before?.stable.pair.tag.to_value());
            let narration = match step.ran_line(label::ADOPT) {
                true => Narration::new(
                    format!("{me} receives {from}’s WRITE, stores the value {value}, and replies with ACK."),
                    format!(
                        "The timestamp {new} is higher than {me}’s previous one, {old}. Timestamps are compared \
                         first by sequence number and then by writer."
                    ),
                ),
                false => Narration::new(
                    format!("{me} keeps its value but still replies to {from}’s WRITE with ACK."),
                    format!(
                        "The timestamp {new} isn’t higher than {me}’s own, {old}. An ACK only means that the replica has this write or a newer one."
                    ),
                ),
            };
            narration.compares(me, "ts", None)
        }
        StepCause::Message { from, message } => {
            let name = if matches!(message, Message::Value { .. }) { "VALUE" } else { "ACK" };
            match step.ignore_reason() {
                Some(reason::OLD_QUESTION) => Narration::routine(format!(
                    "{me} ignores {from}’s {name} reply because that phase is already over."
                )),
                Some(_) => Narration::routine(format!(
                    "{me} ignores {from}’s {name} reply because the operation is already over."
                )),
                None => {
                    let operation = step.before?.operation.as_ref()?;
                    in_operation(step, operation.request, count_reply(step, from, name, operation)?)
                }
            }
        }
    })
}

/// What the operation returned or wrote, if it ends in this step.
fn outcome(step: &Step<'_>) -> Option<TaggedValue> {
    step.indications().find_map(|indication| match indication {
        Indication::Returns(pair) | Indication::Written(pair) => Some(*pair),
        Indication::Begins(_) => None,
    })
}

/// Gives a step of the reader or writer its scope and phase, and marks the end of the operation.
fn in_operation(step: &Step<'_>, request: Request, narration: Narration) -> Narration {
    let me = step.me;
    let narration = narration.scope(format!("{me}’s {}", if request == Request::Read { "read" } else { "write" }));
    match (outcome(step), request) {
        (Some(TaggedValue { value, .. }), Request::Read) => {
            narration.key(format!("{me} reads {value}")).caption(format!("reads {value}"))
        }
        (Some(TaggedValue { value, .. }), _) => {
            narration.key(format!("{value} written")).caption(format!("wrote {value}"))
        }
        (None, _) if step.ran_line(label::SPREAD) => match spread_pair(step) {
            Some(pair) if request == Request::Read && narration.caption.is_empty() => {
                narration.phase(WRITING).caption(format!("writes back {}", pair.value))
            }
            Some(pair) if step.after.stable.pair == pair && narration.caption.is_empty() => {
                narration.phase(WRITING).caption(format!("stores {}", pair.value))
            }
            _ => narration.phase(WRITING),
        },
        (None, _) => narration,
    }
}

/// The value that the process is writing or writing back.
fn spread_pair(step: &Step<'_>) -> Option<TaggedValue> {
    match step.after.operation.as_ref()?.phase {
        Phase::Spread { pair, .. } => Some(pair),
        Phase::Ask { .. } => None,
    }
}

fn begin(step: &Step<'_>, request: Request) -> Option<Narration> {
    let me = step.me;
    if let Some(TaggedValue { value, .. }) = outcome(step) {
        let verb = if request == Request::Read { "reads" } else { "writes" };
        let reason = "The local replica is a quorum by itself, so there is no need to wait for any replies.";
        return Some(Narration::new(format!("{me} {verb} {value} immediately."), reason));
    }
    Some(match (request, spread_pair(step)) {
        (Request::Read, None) => Narration::new(
            format!("{me} starts a read and sends READ to the other replicas."),
            "The reader first asks a quorum for their values and timestamps. Its own replica counts as one reply.",
        ),
        (Request::Write(value), None) => Narration::new(
            format!("{me} wants to write {value}, so it first sends READ to the other replicas."),
            "The writer needs to learn the highest timestamp in a quorum so that it can give its own write a higher \
             timestamp.",
        )
        .key(format!("Write {value}"))
        .caption(format!("queries before writing {value}")),
        (Request::Read, Some(pair)) => Narration::new(
            format!("{me} finds the value {} in its own replica and writes it back in a WRITE message.", pair.value),
            "With R = 1, the reader doesn’t wait for replies to its READ. The write-back still has to reach a write quorum before the read returns.",
        ),
        (Request::Write(value), Some(pair)) => Narration::new(
            format!("{me} sends a WRITE message with the value {value} and the timestamp {}.", pair.tag.to_value()),
            match step.ran_line(label::WRITE_ALONE) {
                true => format!(
                    "{me} skips the query and increments its own timestamp. That is safe only if there is a single writer."
                ),
                false => "With R = 1, the writer checks only its own replica for the highest timestamp.".to_owned(),
            },
        ),
    })
}

fn count_reply(step: &Step<'_>, from: ProcessId, name: &str, operation: &Operation) -> Option<Narration> {
    let (me, needed) = (step.me, operation.quorum_size);
    let StepCause::Message { message: Message::Value { rid, .. } | Message::Ack { rid }, .. } = step.cause else {
        return None;
    };
    let quorum = format!("{from}’s {name} reply completes the quorum");
    let (headline, reason) = match (&operation.phase, spread_pair(step), outcome(step)) {
        (Phase::Ask { .. }, Some(pair), _) if operation.request == Request::Read => (
            format!("{quorum}, so {me} writes back the value {} in a WRITE message.", pair.value),
            format!(
                "The highest timestamp in the replies is {}. The write-back stores the corresponding value on a \
                 write quorum before {me} returns it.",
                pair.tag.to_value()
            ),
        ),
        (Phase::Ask { .. }, Some(pair), _) => (
            format!("{quorum}, so {me} sends a WRITE message with the value {}.", pair.value),
            format!(
                "{me} adds 1 to the highest sequence number in the replies and attaches its own name, which gives the timestamp {}.",
                pair.tag.to_value()
            ),
        ),
        (Phase::Ask { .. }, _, Some(pair)) if !step.ran_line(label::SPREAD) => (
            format!("{quorum}, so {me}’s read returns the value {}.", pair.value),
            format!(
                "{me} returns the value with the highest timestamp. The write-back is disabled, so the read doesn’t store that value anywhere."
            ),
        ),
        (_, _, Some(pair)) => (
            match operation.request {
                Request::Read => format!("{quorum}, so {me}’s read returns the value {}.", pair.value),
                Request::Write(value) => format!("{quorum}, so {me}’s write of {value} is complete."),
            },
            match operation.request {
                Request::Read => format!(
                    "The highest timestamp that {me} found was {}. Before returning, {me} wrote the corresponding \
                     value back to a quorum so that later reads can find it.",
                    pair.tag.to_value()
                ),
                Request::Write(_) => format!(
                    "The write quorum has acknowledged the timestamp {}. Unless those replicas lose their data, they \
                     will answer every later READ with this write or a newer one.",
                    pair.tag.to_value()
                ),
            },
        ),
        (phase, ..) => {
            let count = match phase {
                Phase::Ask { replies } => replies.len() + usize::from(!replies.contains_key(&from)),
                Phase::Spread { acks, .. } => acks.len() + usize::from(!acks.contains(&from)),
            };
            (
                format!("{me} receives {from}’s {name} and now has {count} of the {needed} replies it needs."),
                match needed == step.process_count {
                    true => format!("This quorum includes every replica, so {me} has to wait for all of them."),
                    false => {
                        format!("Any {needed} replicas form a quorum, so {me} never depends on one particular replica.")
                    }
                },
            )
        }
    };
    Some(match *rid == step.before?.stable.rid {
        true => Narration::new(headline, reason),
        false => Narration::new(
            headline,
            format!(
                "This {name} answers an earlier request, so it may be out of date. In this run, {me} doesn’t check the request ID and counts it anyway."
            ),
        )
        .caption("counts old reply"),
    })
}
