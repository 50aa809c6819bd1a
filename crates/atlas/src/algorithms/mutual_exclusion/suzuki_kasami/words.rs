//! Steps of Suzuki and Kasami’s mutual exclusion in words, for somebody who watches a run.

use super::*;
use crate::algorithms::mutual_exclusion::words::tell_refusal;
use crate::algorithms::words::{names, names_or};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, SuzukiKasami>) -> Option<String> {
    let (me, before) = (step.me, step.before?);
    let from = step.sender().unwrap_or(me);
    match step.ignore_reason() {
        Some(reason::HAS_TOKEN) => return Some(format!("{me} has the token already: nothing changes.")),
        Some(reason) => return tell_refusal(me, reason),
        None => {}
    }
    let handover = step.sent().find_map(|(to, message)| match message {
        Message::Token(token) => Some((to, &token.queue)),
        Message::Request(_) => None,
    });
    Some(match &step.cause {
        StepCause::Message { message: Message::Request(number), .. } => tell_request(step, before, from, *number),
        _ if step.ran_line(label::RE_ENTER) => {
            format!("{me} wants to enter, and has the token already: {me} enters without asking.")
        }
        _ if step.ran_line(label::TOKEN) && before.state == State::Wanted => {
            format!("The token comes from {from}: {me} enters.")
        }
        _ if step.ran_line(label::TOKEN) => {
            format!("The token comes from {from}, and {me} enters, although {me} has not asked for it.")
        }
        _ if step.ran_line(label::LEAVE) => match handover {
            Some((next, rest)) if rest.is_empty() => {
                format!("{me} leaves. As far as {me} knows, {next} is waiting: {me} sends the token to {next}.")
            }
            Some((next, rest)) => {
                format!("{me} leaves, and sends the token to {next}. After {next} it is the turn of {}.", names(rest))
            }
            None => format!("{me} leaves. Nobody is waiting, as far as {me} knows: the token stays with {me}."),
        },
        _ if step.ran_line(label::WANT) => {
            let others = names_or(step.sent().map(|(to, _)| to), "all others");
            format!("{me} wants to enter, but does not have the token: {me} asks {others} for it.")
        }
        _ => return None,
    })
}

/// What a process does about a request for the token.
fn tell_request(step: &StepView<'_, SuzukiKasami>, before: &SuzukiKasami, from: ProcessId, number: u32) -> String {
    let (me, after) = (step.me, step.after);
    let (known_number, index) = (before.request_numbers[from.index()], from.index());
    // Whether the request is the next one of its process, by the numbers in the token.
    let is_new =
        before.token.as_ref().is_some_and(|token| after.request_numbers[index] == token.last_served[index] + 1);
    match (&before.token, before.state) {
        _ if step.ran_line(label::PASS) => match is_new {
            true => format!("{me} has the token, and does not need it: {me} sends it to {from}."),
            false => format!("This is an old request of {from}, and {me} sends the token anyway."),
        },
        _ if number < known_number && after.request_numbers[index] == number => {
            format!("This is an old request of {from}, but {me} believes it, because it came last.")
        }
        _ if number < known_number => format!("This is an old request of {from}: {me} knows of a newer one."),
        (None, _) => format!("{me} does not have the token, and only notes that {from} wants it."),
        (Some(_), State::Held) if is_new => {
            format!("{me} is inside: {from} must wait for the token until {me} leaves.")
        }
        (Some(_), State::Held) => {
            format!("{me} notes this request of {from}, but by its number {from} is not waiting.")
        }
        (Some(_), _) => format!("This is request {number} of {from}, which has been served: {me} keeps the token."),
    }
}
