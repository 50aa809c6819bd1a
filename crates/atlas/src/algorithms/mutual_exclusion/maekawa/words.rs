//! Narrates the steps of Maekawa’s algorithm, in which a LOCKED message is a vote.

use super::*;
use crate::algorithms::mutual_exclusion::words::{RELEASING, REQUESTING, entry, exit, refusal, restart, serving, wish};
use crate::algorithms::words::names;

pub(super) const VOTING: &str = "Collect votes";

type Step<'a> = StepView<'a, Maekawa>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    Some(match step.cause {
        StepCause::Start => Narration::new(
            "Every process has one vote and a voting set.",
            "To enter the critical section, a process needs a vote from every member of its voting set. Any two sets \
             intersect, so only one process can collect all the votes it needs.",
        ),
        StepCause::Recovery => restart(me, "any record of its vote"),
        StepCause::Message { from, message: Message::Request(theirs) } => {
            serving(from, VOTING, request(step, step.before?, *theirs))
        }
        StepCause::Message { from, message } => vote_message(step, from, message)?,
        _ if step.ran_line(label::WANT) => {
            let own_vote = match after.lock?.process {
                holder if holder == me => "It votes for itself without sending a message.".to_owned(),
                holder => format!("It has already voted for {holder}, so it queues its own request."),
            };
            let headline =
                format!("{me} sends a REQUEST with timestamp {} to {}.", after.stamp?.to_value(), other_voters(step));
            let reason = format!("{me} needs a vote from every member of its voting set, including itself. {own_vote}");
            wish(me, REQUESTING, headline, reason)
        }
        _ if step.ran_line(label::LEAVE) => exit(
            me,
            RELEASING,
            format!("{me} leaves the critical section and sends a RELEASE to {}.", other_voters(step)),
            match after.lock {
                Some(next) => format!(
                    "The RELEASE messages return the votes to the voters. {me} also gives its own vote to {} by \
                     sending a LOCKED message.",
                    next.process
                ),
                None => "The RELEASE messages return the votes to the voters, which can then vote for other \
                         requests."
                    .to_owned(),
            },
        ),
        _ => return refusal(me, step.ignore_reason()?),
    })
}

fn other_voters(step: &Step<'_>) -> String {
    names(step.after.quorum.iter().filter(|member| **member != step.me))
}

/// The votes that a requester still needs: “its own vote and a vote from E”.
fn missing_votes(step: &Step<'_>) -> String {
    let (me, after) = (step.me, step.after);
    let others: Vec<ProcessId> =
        after.quorum.iter().copied().filter(|member| *member != me && !after.locked.contains(member)).collect();
    let own = if after.locked.contains(&me) { "" } else { "its own vote and " };
    match others.len() {
        0 => "its own vote".to_owned(),
        1 => format!("{own}a vote from {}", names(others)),
        _ => format!("{own}votes from {}", names(others)),
    }
}

/// How a voter responds to a REQUEST.
fn request(step: &Step<'_>, before: &Maekawa, theirs: LamportTimestamp) -> Narration {
    let (me, from, timestamp) = (step.me, theirs.process, theirs.to_value());
    let Some(voted) = before.lock else {
        return Narration::new(
            format!("{me} votes for {from} by replying with a LOCKED message."),
            format!("{me} is in {from}’s voting set and isn’t currently voting for any other request."),
        );
    };
    let holder = voted.process;
    let priority =
        format!("Request {timestamp} has priority over request {}, which {me} has voted for", voted.to_value());
    let queues = |action: &str| format!("{me} queues {from}’s REQUEST {action}.");
    let head = before.queue.first().copied();
    if step.ran_line(label::YIELDED) {
        let reason = format!(
            "{priority}. {me} can’t yet collect all the votes that it needs, so it gives up its own vote to avoid a \
             deadlock."
        );
        Narration::new(
            format!("{me} withdraws its vote for itself and gives it to {from} in a LOCKED message."),
            reason,
        )
        .key(format!("{me} yields"))
        .caption("yields")
    } else if step.after.lock == Some(theirs) {
        let headline =
            format!("{me} votes for {from} with a LOCKED message, although it has already voted for {holder}.");
        Narration::new(headline, "Each voter should support only one request at a time, but that rule is disabled.")
            .key(format!("{me} votes twice"))
            .caption("votes twice")
    } else if step.ran_line(label::FAIL) {
        let reason = match head.filter(|_| theirs < voted) {
            Some(head) => {
                format!(
                    "{me} has voted for {holder}, and request {} is ahead of request {timestamp} in its queue.",
                    head.to_value()
                )
            }
            None => format!(
                "{me} has already given its only vote to request {}, which has priority over request {timestamp}.",
                voted.to_value()
            ),
        };
        Narration::new(queues("and replies with a FAILED message"), reason)
            .key(format!("{from} must wait"))
            .caption(format!("queues {from}"))
            .compares(me, "lock", None)
    } else if step.ran_line(label::INQUIRE) && holder != me {
        let reason = format!("{priority}. The INQUIRE message asks for that vote back to prevent a deadlock.");
        Narration::new(queues(&format!("and sends an INQUIRE message to {holder}")), reason)
            .key("INQUIRE sent")
            .caption("wants its vote back")
            .compares(me, "lock", None)
    } else if step.ran_line(label::INQUIRE) {
        let because = if before.state == State::Held {
            "is already in the critical section"
        } else {
            "hasn’t received a FAILED message, so it doesn’t give up the vote yet"
        };
        Narration::new(queues("but keeps its own vote"), format!("{priority}. However, {me} {because}."))
    } else if let Some(displaced) = head.filter(|head| *head < voted).map(|head| head.process) {
        let (action, reason) = if step.ran_line(label::DISPLACE) {
            (
                format!("and sends a FAILED message to {displaced}"),
                format!(
                    "The FAILED message tells {displaced} that it should give up a vote if it receives an INQUIRE."
                ),
            )
        } else {
            (
                format!("but doesn’t send a FAILED message to {displaced}"),
                format!("That notification is disabled, so {displaced} still expects to get {me}’s vote next."),
            )
        };
        Narration::new(
            queues(&action),
            format!("Request {timestamp} has priority, so it is queued ahead of {displaced}’s. {reason}"),
        )
        .key(format!("{displaced} displaced"))
        .caption(if step.ran_line(label::DISPLACE) { "" } else { "no FAILED" })
    } else if before.inquiring {
        Narration::new(
            queues("and waits to get its vote back"),
            format!("{priority}. {me} has already sent an INQUIRE message to ask for that vote back."),
        )
    } else {
        Narration::new(
            queues("without replying"),
            format!("{priority}. However, INQUIRE messages are disabled, so {me} can’t get that vote back."),
        )
    }
}

/// Any message other than a REQUEST.
fn vote_message(step: &Step<'_>, from: ProcessId, message: &Message) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let name = match message {
        Message::Request(_) => return None,
        Message::Locked(_) => "LOCKED",
        Message::Failed(_) => "FAILED",
        Message::Inquire(_) => "INQUIRE",
        Message::Yield(_) => "YIELD",
        Message::Release(_) => "RELEASE",
    };
    let receives = format!("{me} receives {from}’s {name} message");
    let (votes, needed) = (after.locked.len(), after.quorum.len());
    if step.ran_line(label::ENTER) {
        let last_vote =
            if matches!(message, Message::Locked(_)) { "" } else { "got its vote back and voted for itself, so it " };
        let reason = format!(
            "{me} {last_vote}now has a vote from every member of its voting set, which overlaps with every other \
             voting set."
        );
        return Some(entry(me, format!("{receives} and enters the critical section."), reason));
    }
    let (headline, reason) = match message {
        _ if step.ignore_reason().is_some() => {
            return Some(Narration::routine(format!(
                "{me} ignores {from}’s {name} message because it no longer applies."
            )));
        }
        Message::Yield(_) | Message::Release(_) => return Some(returned_vote(step, from, &receives)),
        _ if step.ran_line(label::YIELD) => return Some(yielding(step, &receives)),
        Message::Locked(_) => (
            format!("{receives} and now has {votes} of the {needed} votes that it needs."),
            format!("It can’t enter the critical section until it also gets {}.", missing_votes(step)),
        ),
        Message::Failed(_) => (
            format!("{receives} and keeps waiting."),
            format!(
                "{me} now knows that another request has priority, so it will give up a vote if it receives an INQUIRE."
            ),
        ),
        _ => (
            format!("{receives} but doesn’t give the vote back yet."),
            format!(
                "None of the voters that {me} is waiting for has sent FAILED, so as far as {me} knows, it can still \
                 collect all the votes that it needs."
            ),
        ),
    };
    Some(serving(me, VOTING, Narration::new(headline, reason)))
}

fn yielding(step: &Step<'_>, receives: &str) -> Narration {
    let me = step.me;
    let voters = names(step.sent().filter(|(_, message)| matches!(message, Message::Yield(_))).map(|(to, _)| to));
    let action = match step.after.lock {
        Some(next) if voters.is_empty() => format!("gives its own vote to {} in a LOCKED message", next.process),
        _ => format!("sends a YIELD message to {voters}"),
    };
    let reason = format!(
        "{me} can’t yet collect all the votes that it needs, and a higher-priority request needs one of the votes \
         that {me} holds. Giving up that vote prevents a deadlock."
    );
    serving(me, VOTING, Narration::new(format!("{receives} and {action}."), reason))
        .key(format!("{me} yields"))
        .caption("yields")
}

/// A voter gets its vote back through YIELD or RELEASE.
fn returned_vote(step: &Step<'_>, from: ProcessId, receives: &str) -> Narration {
    let me = step.me;
    let Some(next) = step.after.lock.map(|request| request.process) else {
        let reason = format!("{me}’s queue is empty, so it will vote for the next REQUEST that arrives.");
        return serving(from, RELEASING, Narration::new(format!("{receives}, so its vote is free again."), reason));
    };
    let action =
        if next == me { "votes for itself".to_owned() } else { format!("votes for {next} with a LOCKED message") };
    let reason = "When a voter gets its vote back, it votes for the queued request with the lowest timestamp.";
    serving(next, VOTING, Narration::new(format!("{receives} and {action}."), reason))
}
