//! Steps of chain replication in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{names, timer_duration};

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, Chain>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match (step.after, step.before) {
        _ if step.ignore_reason().is_some() => tell_ignored(step),
        (Chain::Server(state_after), Some(Chain::Server(state_before))) => {
            tell_server(step, from, state_before, state_after)
        }
        (Chain::Master(state_after), Some(Chain::Master(state_before))) => {
            tell_master(step, from, state_before, state_after)
        }
        (Chain::Client { tail, .. }, Some(Chain::Client { client: state_before, .. })) => {
            tell_client(step, from, state_before, *tail)
        }
        _ => None,
    }
}

fn tell_server(
    step: &StepView<'_, Chain>,
    from: ProcessId,
    state_before: &Server,
    state_after: &Server,
) -> Option<String> {
    let me = step.me;
    let clients: Set<ProcessId> =
        step.sent().filter(|(_, message)| matches!(message, Message::Reply(_))).map(|(to, _)| to).collect();
    let has_replied = step.ran_line(label::ANSWER);
    Some(match step.cause {
        _ if step.ran_line(label::HEAD) && has_replied => {
            format!("{me} is the only server left: {me} stores {from}’s write and answers.")
        }
        _ if step.ran_line(label::HEAD) => {
            format!("{from}’s write enters at the head: {me} stores it and passes it on to {}.", state_after.successor?)
        }
        _ if step.ran_line(label::UPDATE) && has_replied => {
            format!("{me} is the tail, so now all servers have this write: {me} answers {}.", names(&clients))
        }
        _ if step.ran_line(label::UPDATE) => {
            format!("{from} passes on a write: {me} stores it and passes it on to {}.", state_after.successor?)
        }
        _ if step.ran_line(label::NEW_TAIL) => match state_before.successor {
            Some(gone) if has_replied => {
                format!("{from} makes {me} the tail: {me} answers what {gone} may not have answered.")
            }
            _ => format!("{from} makes {me} the tail: {me} tells the clients to read here."),
        },
        _ if step.ran_line(label::ACK) => match state_after.predecessor {
            Some(predecessor) => {
                format!("{from} says that the write has reached the tail: {me} tells {predecessor} so.")
            }
            None => format!("{from} says that the write has reached the tail: {me} need not send it again."),
        },
        _ if step.ran_line(label::QUERY) && state_after.successor.is_none() => {
            format!("{me} is the tail, as far as {me} knows: {me} answers {from} from its own log.")
        }
        _ if step.ran_line(label::QUERY) => format!("{me} asks nobody and answers {from} from its own log."),
        _ if step.ran_line(label::PING) => format!("{me} is up and tells {} so.", step.sent().next()?.0),
        _ if step.ran_line(label::NEW_HEAD) => {
            format!("{from} makes {me} the head: {me} tells the clients to send their writes here.")
        }
        _ if step.ran_line(label::NEW_PREDECESSOR) => {
            format!("{} now comes before {me}: {me} tells {from} how many writes {me} has.", state_after.predecessor?)
        }
        StepCause::Message { message: Message::Successor { server: Some(successor), seq, .. }, .. } => {
            match step.sent().next() {
                Some(_) => format!(
                    "{successor} now comes after {me}: {me} sends {successor} the writes that are missing there."
                ),
                None if *seq < state_after.history.len() => {
                    format!("{successor} now comes after {me}, but {me} does not send what {successor} lacks.")
                }
                None => format!("{successor} now comes after {me} and has all writes already."),
            }
        }
        _ => return None,
    })
}

fn tell_master(
    step: &StepView<'_, Chain>,
    from: ProcessId,
    state_before: &Master,
    state_after: &Master,
) -> Option<String> {
    let me = step.me;
    Some(match step.cause {
        StepCause::Timer { timer: Timer::Silent(gone), .. } => {
            let index = state_before.chain.iter().position(|server| *server == gone)?;
            let before = index.checked_sub(1).and_then(|before| state_after.chain.get(before));
            let silence = format!("No sign of {gone} for {}", timer_duration(step));
            match (before, state_after.chain.get(index)) {
                (None, Some(after)) => format!("{silence}: {me} makes {after} the head."),
                (Some(before), None) => format!("{silence}: {me} makes {before} the tail."),
                (Some(before), Some(after)) => {
                    format!("{silence}: {me} makes {after} the next one after {before}.")
                }
                (None, None) => return None,
            }
        }
        _ if step.ran_line(label::HEARD) => format!("{from} is up: {me} starts to wait for its next sign."),
        _ if step.ran_line(label::MEND) => {
            let before = step.sent().next()?.0;
            format!("{from} has said which writes it has: {me} asks {before} to send the rest.")
        }
        _ => return None,
    })
}

fn tell_client(step: &StepView<'_, Chain>, from: ProcessId, state_before: &Client, tail: End) -> Option<String> {
    let me = step.me;
    let to = step.sent().next().map(|(to, _)| to);
    Some(match step.cause {
        StepCause::Request(Request::Write(value)) => {
            format!("{me} wants to write {value}: {me} asks {}, the head of the chain.", to?)
        }
        StepCause::Request(Request::Read) if to == Some(tail.server) => {
            format!("{me} wants to read: {me} asks {}, the tail of the chain.", to?)
        }
        StepCause::Request(Request::Read) => format!("{me} wants to read: {me} asks {}.", to?),
        _ if step.ran_line(label::ASK_AGAIN) => match to {
            Some(_) => format!("{from} has a new place in the chain: {me} asks {from} again."),
            None => format!("{from} has a new place in the chain: {me} will ask {from} from now on."),
        },
        StepCause::Message { message: Message::Reply(answer), .. } => match state_before.open? {
            Request::Write(value) => format!("{from} has answered: {me} knows that {value} is written."),
            Request::Read => format!("{from} has answered: {me} reads {}.", answer.value),
        },
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, Chain>) -> Option<String> {
    let (me, reason) = (step.me, step.ignore_reason()?);
    if let StepCause::Timer { timer: Timer::Silent(gone), .. } = step.cause
        && reason == reason::NO_SERVER_LEFT
    {
        return Some(format!("No sign of {gone} for {}, and no server is left.", timer_duration(step)));
    }
    let from = step.sender()?;
    Some(match reason {
        reason::DUPLICATE_UPDATE => format!("{me} has this write already: it does not count twice."),
        reason::NOT_HEAD | reason::NOT_TAIL => {
            format!("{me} has another place in the chain: {me} does not answer {from}.")
        }
        reason::ALREADY_KNOWN => {
            format!("{from} repeats that the write has reached the tail: {me} knows it.")
        }
        reason::NOT_IN_CHAIN => {
            format!("{from} is up, but {me} has taken {from} out of the chain.")
        }
        reason::DUPLICATE_ANSWER => {
            format!("{from}’s answer comes a second time: {me} has its answer already.")
        }
        reason::KNOWS_LATER => {
            format!("{from} names its place in the chain, but {me} knows a newer chain.")
        }
        reason::NO_PREDECESSOR => {
            format!("{from} is the head by now: nobody need send the rest.")
        }
        _ => return None,
    })
}
