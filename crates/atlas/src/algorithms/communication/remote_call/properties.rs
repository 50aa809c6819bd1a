//! What a remote procedure call promises.

use super::{Indication, RemoteCall, SERVER};
use crate::sim::prelude::*;

/// What the observer remembers of the calls.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// How often each call was executed since the client made it.
    pub(super) execution_counts: Map<(ProcessId, u32), u32>,
    /// The first call that was executed again.
    pub(super) executed_twice: Option<(ProcessId, u32)>,
    /// The first call that had an answer without being executed.
    false_answer: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Calls { number } => _ = self.execution_counts.insert((process, number), 0),
            Indication::Executes { client, number, .. } => {
                let times = self.execution_counts.get(&(client, number)).copied().unwrap_or(0) + 1;
                self.execution_counts.insert((client, number), times);
                if times > 1 {
                    self.executed_twice.get_or_insert((client, number));
                }
            }
            Indication::Answers { number, .. } => {
                if self.execution_counts.get(&(process, number)).is_none_or(|times| *times == 0) {
                    self.false_answer.get_or_insert((process, number));
                }
            }
        }
    }
}

pub fn all() -> &'static [Property<RemoteCall>] {
    const {
        &[
            Property::always("executed at most once", "The server never executes a call twice.", executed_at_most_once)
                .with_label("no call is executed twice"),
            Property::always(
                "the answer is to this call",
                "A client only gets a result for a call that the server has executed.",
                the_answer_is_to_this_call,
            )
            .with_label("each result matches its call"),
            Property::eventually(
                "every call is answered",
                "Every client that stays up eventually gets a result, as long as the server recovers.",
                every_call_is_answered,
            )
            .with_label("every call gets a result")
            .within(|view, delay| 2 * view.options().patience + 2 * delay),
        ]
    }
}

type Global<'a> = GlobalState<'a, RemoteCall>;

fn executed_at_most_once(view: &Global<'_>) -> Option<Violation> {
    let (client, number) = view.ghost().executed_twice?;
    let sentence = format!("the server executed {client}’s call {number} twice");
    Some(Violation { process: Some(SERVER), variable: "total", sentence })
}

fn the_answer_is_to_this_call(view: &Global<'_>) -> Option<Violation> {
    let (client, number) = view.ghost().false_answer?;
    let sentence = format!(
        "{client} received the result of an earlier call that was also numbered {number}, so its new call was never \
         executed"
    );
    Some(Violation { process: Some(client), variable: "waiting", sentence })
}

fn every_call_is_answered(view: &Global<'_>) -> LivenessProgress {
    let Some((client, _)) = view.live().find(|(_, process)| !process.waiting.is_empty()) else {
        return LivenessProgress::Reached;
    };
    if !view.is_up(SERVER) {
        return LivenessProgress::Blocked(format!("{SERVER}, the server, is down"));
    }
    LivenessProgress::NotYet(format!("{client} is waiting for a result"))
}
