//! The narration of Spanner's commit wait.

use super::view::{COMMITTING, WAITING, exact_millis};
use super::*;
use crate::algorithms::words::{names, receiver_names};

type Step<'a> = StepView<'a, Spanner>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    let (narration, owner) = match step.after {
        _ if step.ignore_reason().is_some() => {
            return Some(Narration::routine(format!("{me} ignores a late message from {}.", step.sender()?)));
        }
        _ if matches!(step.cause, StepCause::Start) => {
            return Some(Narration::new(
                format!("Shard {X} stores x, shard {Y} stores y, and the other processes are clients."),
                "TrueTime doesn’t return an exact time. It returns an uncertainty interval, from earliest to latest, \
                 that should contain the true time.",
            ));
        }
        Spanner::Client(_) => (client(step)?, me),
        Spanner::Shard(after) => {
            let owner = match step.cause {
                StepCause::Message {
                    message:
                        Message::Prepare { transaction, .. }
                        | Message::Prepared { transaction, .. }
                        | Message::Commit { transaction, .. },
                    ..
                } => transaction.0,
                _ => step.sender().or_else(|| Some(committed(step)?.0))?,
            };
            (shard(step, after)?, owner)
        }
    };
    Some(narration.scope(format!("{owner}’s transaction")))
}

fn client(step: &Step<'_>) -> Option<Narration> {
    let (me, to) = (step.me, receiver_names(step));
    Some(match (&step.cause, step.indications().next()) {
        (StepCause::Request(Request::ReadBoth), _) => {
            let (_, Message::Read { at, .. }) = step.sent().next()? else { return None };
            Narration::new(
                format!("{me} picks timestamp {} and sends READ to {to}.", exact_millis(*at)),
                "This is a read-only transaction. It takes no locks and reads a snapshot of both shards. Its \
                 timestamp is the upper bound of the client’s TrueTime interval.",
            )
            .caption(format!("read at {}", exact_millis(*at)))
        }
        (StepCause::Request(request), _) => Narration::new(
            format!("{me} wants to {}, so it sends WRITE to {to}.", request.description()),
            "External consistency requires this write to get a higher timestamp than every transaction that has \
             already finished.",
        )
        .caption(request.description()),
        (StepCause::Message { from, .. }, Some(Indication::Written { at })) => Narration::new(
            format!("{me} receives a DONE message from {from} with commit timestamp {}.", exact_millis(*at)),
            "The transaction has now finished. For external consistency, every write that starts later must get a \
             higher timestamp.",
        )
        .caption(format!("timestamp {}", exact_millis(*at)))
        .counts("", StateCell::value(format!("committed at {}", exact_millis(*at)))),
        (StepCause::Message { from, .. }, Some(Indication::Read { x, y, at })) => Narration::new(
            format!("{me} receives a VALUE message from {from} and finishes its read with x = {x} and y = {y}."),
            format!("The snapshot read should show exactly the writes with timestamps up to {}.", exact_millis(*at)),
        )
        .key("Snapshot read")
        .caption(format!("reads {x}, {y}"))
        .counts("", StateCell::value(format!("has read x = {x}, y = {y}"))),
        (StepCause::Message { from, message: Message::Value { value, .. } }, _) => Narration::new(
            format!("{me} receives the value {value} in a VALUE message from {from} and waits for the other shard."),
            "",
        ),
        _ => return None,
    })
}

/// The client and the timestamp of the write that the step commits.
fn committed(step: &Step<'_>) -> Option<(ProcessId, String)> {
    step.sent().find_map(|(to, message)| match message {
        Message::Done { at, .. } => Some((to, exact_millis(*at))),
        _ => None,
    })
}

fn shard(step: &Step<'_>, after: &Shard) -> Option<Narration> {
    let (me, variable) = (step.me, if step.me == X { "x" } else { "y" });
    let StepCause::Message { from, message } = step.cause else {
        let (client, at) = committed(step)?;
        let narration = Narration::new(
            format!("{me} finishes its commit wait, so it commits and sends a DONE message to {client}."),
            format!(
                "The wait lasts until the lower bound of {me}’s TrueTime interval is later than {at}. If the interval is \
                 accurate, that timestamp is now in the past."
            ),
        );
        return Some(narration.key(format!("Commit at {at}")).caption("commits"));
    };
    Some(match (message, committed(step)) {
        (&Message::Read { at, .. }, _) => read(step, after, from, at),
        (&Message::Commit { at, .. }, _) => {
            let answers = step.sent().filter(|(_, message)| matches!(message, Message::Value { .. }));
            let readers: Vec<ProcessId> = answers.map(|(to, _)| to).collect();
            let mut reason =
                "Both shards use the same commit timestamp, so the two writes appear at the same instant.".to_owned();
            if !readers.is_empty() {
                reason += &format!(" Now that {me} knows the outcome, it can answer the READ from {}.", names(readers));
            }
            Narration::new(
                format!("{me} receives COMMIT and writes {variable} at timestamp {}.", exact_millis(at)),
                reason,
            )
            .phase(COMMITTING)
            .caption("commits")
        }
        (_, Some((client, at))) => Narration::new(
            format!("{me} commits at timestamp {at} and immediately sends DONE to {client}."),
            if matches!(message, Message::Prepared { .. }) {
                format!(
                    "{from}’s PREPARED message completes the first phase of two-phase commit. That round trip counts toward \
                     the commit wait, and {me} doesn’t wait any longer."
                )
            } else {
                format!(
                    "{me} skips the commit wait. That’s only safe if its whole TrueTime interval is already past the \
                     timestamp."
                )
            },
        )
        .phase(COMMITTING)
        .key(format!("Commit at {at}"))
        .caption("commits"),
        _ if step.ran_line(label::CHOOSE) => Narration::new(
            format!(
                "{me} picks commit timestamp {} and starts its commit wait.",
                exact_millis(after.lock.as_ref()?.timestamp)
            ),
            format!(
                "The timestamp comes from {me}’s TrueTime interval. {me} holds the lock and hides the write until it \
                 is sure that this time has passed."
            ),
        )
        .phase(WAITING)
        .caption("commit wait"),
        _ if step.ran_line(label::PREPARE) => Narration::new(
            format!("{me} receives PREPARE, locks {variable}, and replies with PREPARED."),
            format!(
                "The reply says that the commit timestamp must be at least {}, which is just above the highest \
                 timestamp that {me} had used.",
                exact_millis(after.last)
            ),
        )
        .caption(format!("locks {variable}")),
        _ if step.ran_line(label::LOCK) => Narration::new(
            format!("{me} receives a WRITE request from {from}, locks {variable}, and sends PREPARE to {Y}."),
            format!("The transaction writes to both shards, so {me} acts as the coordinator for two-phase commit."),
        )
        .caption(format!("locks {variable}")),
        _ => Narration::new(
            format!("{me} queues the write from {from} because {variable} is locked."),
            "Only one transaction at a time can hold the write lock.",
        ),
    })
}

fn read(step: &Step<'_>, after: &Shard, from: ProcessId, at: u64) -> Narration {
    let (me, time) = (step.me, exact_millis(at));
    let may_precede = after.lock.as_ref().is_some_and(|write| (1..=at).contains(&write.timestamp));
    let is_answered = step.sent().any(|(to, _)| to == from);
    let reason = match (is_answered, may_precede) {
        (true, true) => format!(
            "The pending write could still commit at or before {time}. {me} should wait for it, but that rule is \
             disabled."
        ),
        (true, false) => {
            format!("{me} will give every future write a timestamp above {time}, so this snapshot can never change.")
        }
        (false, true) => {
            format!("The pending write could commit at or before {time}, so {me} has to wait for its outcome.")
        }
        (false, false) => format!(
            "{me} could still give a future write a timestamp at or before {time}, which would change this snapshot."
        ),
    };
    if is_answered {
        Narration::new(
            format!("{me} answers {from}’s READ with a VALUE message that contains {}.", after.versions.at(at)),
            reason,
        )
        .caption(format!("returns {}", after.versions.at(at)))
    } else {
        Narration::new(format!("{me} receives {from}’s READ request but can’t answer it yet."), reason)
            .key("Read waits")
            .caption("read waits")
    }
}
