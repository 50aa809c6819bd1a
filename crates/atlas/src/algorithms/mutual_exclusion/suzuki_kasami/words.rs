//! Narrates the steps of the Suzuki–Kasami algorithm.

use super::*;
use crate::algorithms::mutual_exclusion::words::{
    AWAITING_TOKEN, KEEPING_TOKEN, PASSING_TOKEN, REQUESTING, entry, exit, refusal, restart, serving, wish,
};
use crate::algorithms::words::names;

type Step<'a> = StepView<'a, SuzukiKasami>;

const KEEPS_COPY: &str = "The old holder should give up the token, but that rule is disabled, so it keeps a copy.";

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    match step.ignore_reason() {
        Some(reason::HAS_TOKEN) => {
            return Some(Narration::routine(format!("{me} discards a second TOKEN because it already has one.")));
        }
        Some(reason) => return refusal(me, reason),
        None => {}
    }
    Some(match step.cause {
        StepCause::Start => Narration::new(
            format!("{FIRST_HOLDER} starts with the TOKEN."),
            "Only the token holder may enter the critical section. The token carries a queue of waiting processes and an array, LN, that records each process’s last served request.",
        ),
        StepCause::Recovery => restart(me, "the token or its request numbers"),
        StepCause::Message { from, message: Message::Request(number) } => request(step, step.before?, from, *number),
        StepCause::Message { from, .. } => entry(
            me,
            format!("{me} receives the TOKEN from {from} and enters the critical section."),
            match step.before?.state {
                State::Wanted => format!("The token is the only permission that {me} needs."),
                _ => format!(
                    "{me} has no pending request, but the algorithm assumes that the token is sent only to a \
                     process that requested it."
                ),
            },
        ),
        _ if step.ran_line(label::RE_ENTER) => entry(
            me,
            format!("{me} already has the TOKEN, so it enters the critical section."),
            "The token holder doesn’t need to broadcast a REQUEST, so it can enter without sending any messages.",
        ),
        _ if step.ran_line(label::WANT) => {
            let number = step.after.request_numbers[me.index()];
            let headline = format!(
                "{me} needs the token, so it broadcasts a REQUEST with sequence number \
                                    {number}."
            );
            let reason = format!(
                "{me} doesn’t know where the token is. It increments its own entry in RN, its array of request numbers, and sends the new number to every other process."
            );
            wish(me, REQUESTING, headline, reason)
        }
        _ => leaving(step)?,
    })
}

fn leaving(step: &Step<'_>) -> Option<Narration> {
    let (me, index) = (step.me, step.me.index());
    let handover = step.sent().find_map(|(to, message)| match message {
        Message::Token(token) => Some((to, token)),
        Message::Request(_) => None,
    });
    let token = handover.map(|(_, token)| token).or(step.after.token.as_ref())?;
    let number = step.after.request_numbers[index];
    let recorded = if step.before?.token.as_ref().is_some_and(|old| old.last_served[index] == number) {
        String::new()
    } else if token.last_served[index] == number {
        format!("{me} marks its request as served in the token’s LN array. ")
    } else {
        format!("In this run, the token’s LN array isn’t updated, so {me}’s request still looks pending. ")
    };
    let Some((next, _)) = handover else {
        let reason = format!("{recorded}As far as {me} knows, no other process is waiting.");
        return Some(exit(me, KEEPING_TOKEN, format!("{me} leaves the critical section and keeps the TOKEN."), reason));
    };
    let reason = if step.after.token.is_some() {
        KEEPS_COPY.to_owned()
    } else {
        let rest =
            if token.queue.is_empty() { String::new() } else { format!(", followed by {}", names(&token.queue)) };
        format!(
            "{recorded}Every process with a pending request (RN = LN + 1) is added to the token’s queue. {next} is first in line{rest}."
        )
    };
    Some(exit(me, PASSING_TOKEN, format!("{me} leaves the critical section and sends the TOKEN to {next}."), reason))
}

fn request(step: &Step<'_>, before: &SuzukiKasami, from: ProcessId, number: u32) -> Narration {
    let (me, index, slot) = (step.me, from.index(), u32::from(from.0) + 1);
    let (known, recorded) = (before.request_numbers[index], step.after.request_numbers[index]);
    let served = before.token.as_ref().map(|token| token.last_served[index]);
    let numbers = |served: u32| format!("RN[{from}] is {recorded} and LN[{from}] is {served}");
    let records = format!("{me} receives {from}’s REQUEST and records its sequence number, {number}, in the RN array.");
    let narration = match served {
        Some(served) if step.ran_line(label::PASS) => Narration::new(
            format!("{me} receives {from}’s REQUEST and replies with the TOKEN."),
            if recorded != served + 1 {
                format!(
                    "{}, so this request is outdated, but the check for outdated requests is disabled.",
                    numbers(served)
                )
            } else if step.after.token.is_some() {
                KEEPS_COPY.to_owned()
            } else {
                format!("{}, so the request hasn’t been served yet. {me} isn’t using the token, so it can hand it over.", numbers(served))
            },
        )
        .key("Token sent")
        .caption(if recorded != served + 1 {
            "outdated"
        } else if step.after.token.is_some() {
            "keeps a copy"
        } else {
            ""
        }),
        _ if recorded < known => Narration::new(
            format!("{me} receives an old REQUEST and overwrites RN[{from}] with sequence number {number}."),
            format!("RN should keep the highest sequence number, but that rule is disabled, so {me} forgets {from}’s newer request, number {known}."),
        )
        .key("Request forgotten")
        .caption("forgets"),
        _ if number < known => Narration::new(
            format!("{me} ignores {from}’s REQUEST because sequence number {number} is outdated."),
            format!("RN keeps the highest sequence number from each process, so RN[{from}] stays at {known}."),
        )
        .key("Outdated request")
        .caption("outdated"),
        None => Narration::new(
            records,
            format!("{me} doesn’t have the token, but it will need this number if it gets the token later."),
        ),
        Some(served) if recorded <= served => Narration::new(
            format!("{me} keeps the TOKEN because {from}’s REQUEST is outdated."),
            format!("{}, so this request has already been served.", numbers(served)),
        )
        .key("Outdated request")
        .caption("outdated")
        .compares(me, "RN", slot)
        .compares(me, "LN", slot),
        Some(served) if recorded == served + 1 => Narration::new(
            records,
            format!(
                "{me} is in the critical section, so it keeps the token. It checks for pending requests when it leaves."
            ),
        ),
        Some(served) => {
            Narration::new(records, format!("{}. The request is pending only if its number (RN) is exactly one more \
                 than the number of the sender’s last served request (LN).", numbers(served)))
        }
    };
    serving(from, AWAITING_TOKEN, narration)
}
