//! Narrates the steps of mutual exclusion with a central lock server.

use super::*;
use crate::algorithms::mutual_exclusion::words::{RELEASING, REQUESTING, entry, exit, refusal, restart, serving, wish};

pub(super) const WAITING: &str = "Wait for GRANT";

type Step<'a> = StepView<'a, CentralServerMutex>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    Some(match (&step.cause, step.before) {
        (StepCause::Start, _) => Narration::new(
            format!("{SERVER} is the lock server, and the other processes are its clients."),
            "Mutual exclusion allows only one client in the critical section at a time. To enter, a client needs a \
             GRANT from the server.",
        ),
        (StepCause::Recovery, _) if me == SERVER => restart(me, "any record of the lock holder or the queue"),
        (StepCause::Recovery, _) => restart(me, "any record of its request"),
        (_, Some(CentralServerMutex::Server(before))) => return server_step(step, before),
        _ => match step.ignore_reason() {
            Some(reason::NOT_ASKED) => Narration::routine(format!("{me} ignores a GRANT that it isn’t waiting for.")),
            Some(reason) => return refusal(me, reason),
            None if step.ran_line(label::WANT) => {
                let headline = format!("{me} wants the lock, so it sends a REQUEST to {SERVER}.");
                let reason = format!("{me} can’t enter the critical section until the server replies with a GRANT.");
                wish(me, REQUESTING, headline, reason)
            }
            None if step.ran_line(label::ENTER) => entry(
                me,
                format!("{me} receives a GRANT from the server and enters the critical section."),
                format!(
                    "The GRANT is the only permission that a client needs. {me} holds the lock until it sends a RELEASE."
                ),
            ),
            None => exit(
                me,
                RELEASING,
                format!("{me} leaves the critical section and sends a RELEASE to {SERVER}."),
                "Clients don’t know about each other, so only the server can pass the lock on.",
            ),
        },
    })
}

fn server_step(step: &Step<'_>, before: &Server) -> Option<Narration> {
    let me = step.me;
    let StepCause::Message { from, message } = step.cause else {
        return Some(Narration::routine(format!("{me} is the lock server, so it never enters the critical section.")));
    };
    let granted = step.sent().next().map(|(to, _)| to);
    let narration = match (message, before.holder, granted) {
        (Message::Grant, ..) => return None,
        (Message::Release, ..) => return Some(release(me, from, before, granted)),
        (Message::Request, None, _) => Narration::new(
            format!("{me} replies to {from}’s REQUEST with a GRANT."),
            format!("According to {me}’s records, the lock was free, so {from} becomes the new lock holder."),
        ),
        (Message::Request, Some(holder), Some(_)) => Narration::new(
            format!("{me} sends a GRANT to {from}, although it has already granted the lock to {holder}."),
            "The server should queue a request while the lock is taken, but that rule is disabled.",
        )
        .key("Granted twice")
        .caption("grants twice"),
        (Message::Request, Some(holder), None) if step.ignore_reason().is_some() => Narration::new(
            format!("{me} discards {from}’s REQUEST because it has already granted the lock to {holder}."),
            format!("The queue is disabled, so {me} won’t remember this request when the lock becomes free."),
        )
        .key("Request discarded")
        .caption("discards"),
        (Message::Request, Some(holder), None) => Narration::new(
            format!("{me} adds {from}’s REQUEST to its queue and doesn’t reply yet."),
            format!("{me} has granted the lock to {holder} and hasn’t received a RELEASE yet, so {from} has to wait."),
        )
        .key(format!("{from} queued"))
        .caption(format!("queues {from}")),
    };
    Some(serving(from, WAITING, narration))
}

fn release(me: ProcessId, from: ProcessId, before: &Server, granted: Option<ProcessId>) -> Narration {
    let Some(next) = granted else {
        if before.holder != Some(from) {
            return Narration::routine(format!(
                "{me} ignores {from}’s RELEASE because it has no record that {from} holds the lock."
            ));
        }
        let headline = format!("{me} receives {from}’s RELEASE and marks the lock as free.");
        let reason = "The queue is empty, so the server can grant the next REQUEST immediately.";
        return serving(from, RELEASING, Narration::new(headline, reason).caption("frees the lock"));
    };
    let skipped = before.queue.first().filter(|head| **head != next);
    let caption = skipped.map_or(String::new(), |head| format!("skips {head}"));
    let reason = if skipped.is_none() {
        format!("{next} was at the head of the queue. Handing over the lock takes two messages, a RELEASE and a GRANT.")
    } else {
        format!("FIFO order is disabled, so {me} serves the newest request in its queue. Older requests can starve.")
    };
    serving(
        next,
        WAITING,
        Narration::new(format!("{me} receives {from}’s RELEASE and sends a GRANT to {next}."), reason).caption(caption),
    )
}
