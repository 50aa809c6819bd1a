//! What CRAQ promises: the same as chain replication, wherever a client reads.

use super::{Craq, Indication};
use crate::algorithms::replication::client::AtomicityMonitor;
use crate::sim::prelude::*;

/// What the observer remembers of the clients.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost(AtomicityMonitor);

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Begins(_) => self.0.begin(process),
            Indication::Returns(answer) => self.0.end(process, answer, false),
            Indication::Written(answer) => self.0.end(process, answer, true),
        }
    }
}

pub fn all() -> &'static [Property<Craq>] {
    const {
        &[
            Property::<Craq>::always(
                "atomicity",
                "Clients see one variable: each operation has a place in one order, after all that ended before it began.",
                |view| view.ghost().0.violation(),
            )
            .with_label("as if there were only one copy"),
            Property::always(
                "nothing is clean before the tail has it",
                "What a server takes for clean the tail has.",
                clean_at_the_tail,
            )
            .with_label("clean is what the tail has"),
            Property::eventually("every operation ends", "Each client gets an answer.", every_operation_ends)
                .with_label("everybody gets an answer")
                .within(operation_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, Craq>;

/// Longest time an operation takes, in microseconds: an update passes through the chain, and a read takes four
/// messages.
fn operation_bound(view: &Global<'_>, delay: u64) -> u64 {
    (u64::from(view.options().servers) + 4) * delay
}

fn clean_at_the_tail(view: &Global<'_>) -> Option<Violation> {
    let (id, Craq::Server(server)) = view.touched()? else { return None };
    let Some(Craq::Server(tail)) = view.process(view.options().tail()) else { return None };
    let sentence = format!("{id} takes version {} for clean, and the tail has only {}", server.clean, tail.clean);
    (server.clean > tail.clean).then_some(Violation { process: Some(id), variable: "clean", sentence })
}

fn every_operation_ends(view: &Global<'_>) -> LivenessProgress {
    let is_waiting = |process: &Craq| matches!(process, Craq::Client(client) if client.open.is_some());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    match ProcessId::all(view.options().servers).find(|server| !view.is_up(*server)) {
        Some(server) => LivenessProgress::Blocked(format!("{id} waits for an answer, and {server} is crashed")),
        None => LivenessProgress::NotYet(format!("{id} still waits for an answer")),
    }
}
