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
                "The replicas behave like a single copy. The operations appear to run one at a time, in an order \
                 that is consistent with real time.",
                |view| view.ghost().0.violation(),
            )
            .with_label("operations are linearizable"),
            Property::always(
                "nothing is clean before the tail has it",
                "A server marks a version clean only if the tail has it.",
                clean_at_the_tail,
            )
            .with_label("the tail has every clean version"),
            Property::eventually("every operation ends", "Each client gets a reply.", every_operation_ends)
                .with_label("every operation finishes")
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
    let sentence = format!("{id} marked version {} clean, but the tail has only version {}", server.clean, tail.clean);
    (server.clean > tail.clean).then_some(Violation { process: Some(id), variable: "clean", sentence })
}

fn every_operation_ends(view: &Global<'_>) -> LivenessProgress {
    let is_waiting = |process: &Craq| matches!(process, Craq::Client(client) if client.open.is_some());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    match ProcessId::all(view.options().servers).find(|server| !view.is_up(*server)) {
        Some(server) => LivenessProgress::Blocked(format!("{id} is waiting for a reply, but {server} is down")),
        None => LivenessProgress::NotYet(format!("{id} is still waiting for a reply")),
    }
}
