//! Steps of Plumtree in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{neighbour_names, timer_duration};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, Plumtree>) -> Option<String> {
    let (me, after) = (step.me, step.after);
    let receivers = |eager: bool| -> Vec<ProcessId> {
        let sent = step.sent().filter(|(_, message)| match message {
            Message::Gossip { .. } => eager,
            Message::IHave { .. } => !eager,
            _ => false,
        });
        sent.map(|(to, _)| to).collect()
    };
    let (sent, ihave_receivers) = (receivers(true), receivers(false));
    let (eager, lazy) = (neighbour_names(&sent), neighbour_names(&ihave_receivers));
    let graft_receiver = step.sent().find(|(_, message)| matches!(message, Message::Graft { .. })).map(|(to, _)| to);
    Some(match &step.cause {
        StepCause::Start => "At first everybody sends whole messages to all its neighbours.".to_owned(),
        StepCause::Request(_) => {
            let m = broadcast_name((me, after.sent));
            match ihave_receivers.is_empty() {
                true => format!("{me} has a new message, {m}: {me} sends {m} to its neighbours {eager}."),
                false => format!("{me} sends its new {m} to {eager}, and tells {lazy} only that there is {m}."),
            }
        }
        StepCause::Message { from, message: Message::Gossip { data, .. } } => {
            let m = broadcast_name(data.key);
            match (graft_receiver, sent.is_empty(), ihave_receivers.is_empty()) {
                _ if step.ran_line(label::PRUNE) => {
                    format!("{me} has {m} already: {me} asks {from} to send no whole messages from now on.")
                }
                (Some(q), ..) => {
                    format!(
                        "{m} came by a long way, and {q} is nearer: {me} wants the next ones from {q}, not from {from}."
                    )
                }
                (_, true, true) => {
                    format!("{m} is new to {me}: {me} delivers {m}, and nobody else gets {m} from {me}.")
                }
                (_, false, true) => format!("{m} is new to {me}: {me} delivers {m} and sends it on to {eager}."),
                (_, true, false) => {
                    format!("{m} is new to {me}: {me} delivers {m}, and tells {lazy} only that there is {m}.")
                }
                (_, false, false) => {
                    format!("{me} delivers {m}, sends it on to {eager}, and tells {lazy} only that there is {m}.")
                }
            }
        }
        StepCause::Message { from, message: Message::Prune } => {
            format!("{from} wants no whole messages from {me}: {me} will only tell {from} when there is one.")
        }
        StepCause::Message { from, message: Message::IHave { key, .. } } => {
            let m = broadcast_name(*key);
            match step.before?.missing.contains_key(key) {
                _ if step.ignore_reason().is_some() => {
                    format!("{from} tells {me} that there is {m}, but {me} has {m} already: nothing to do.")
                }
                true => format!("{from} tells {me} too that there is {m}: {me} could ask {from} as well."),
                false => format!("{from} tells {me} that there is {m}: {me} waits a while for {m} to come."),
            }
        }
        StepCause::Message { from, message: Message::Graft { key } } => match key {
            Some(key) if !sent.is_empty() => {
                let m = broadcast_name(*key);
                format!("{from} has missed {m}: {me} sends {m}, and from now on all messages whole.")
            }
            _ => format!("{from} wants whole messages from {me} again: {me} will send the next ones whole."),
        },
        StepCause::Timer { timer: Timer(key), .. } => {
            let (m, timeout) = (broadcast_name(*key), timer_duration(step));
            match graft_receiver {
                Some(q) => {
                    format!("{m} has not come within {timeout}: {me} asks {q} for {m}, and for all next messages too.")
                }
                None => format!("{m} has not come to {me}, and {me} knows nobody else to ask."),
            }
        }
        StepCause::Recovery => return None,
    })
}
