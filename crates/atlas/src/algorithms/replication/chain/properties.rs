//! What chain replication promises.

use super::{Chain, Indication, Server};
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
            Indication::Removed(_) => {}
        }
    }
}

pub fn all() -> &'static [Property<Chain>] {
    const {
        &[
            Property::<Chain>::always(
                "atomicity",
                "The replicas behave like a single copy. The operations appear to run one at a time, in an order \
                 that is consistent with real time.",
                |view| view.ghost().0.violation(),
            )
            .with_label("operations are linearizable"),
            Property::always(
                "update propagation",
                "Each server's history is a prefix of its predecessor's history.",
                update_propagation,
            )
            .with_label("a server’s history extends its successor’s"),
            Property::eventually(
                "every operation ends",
                "Each client gets a reply, as long as at least one server is up.",
                every_operation_ends,
            )
            .with_label("every operation finishes")
            .within(operation_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, Chain>;

/// Time for the master to notice a crash and repair the chain, and for a command to pass through all of it.
fn operation_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    options.timeout + options.period + (8 + 2 * u64::from(view.count())) * delay
}

/// Servers of the master's chain that are up, from the head to the tail.
fn live_chain<'a>(view: &'a Global<'_>) -> Vec<(ProcessId, &'a Server)> {
    let Some(Chain::Master(master)) = view.process(view.options().parts.watcher()) else { return Vec::new() };
    let server = |id: &ProcessId| match view.process(*id) {
        Some(Chain::Server(server)) => Some((*id, server)),
        _ => None,
    };
    master.chain.iter().filter_map(server).collect()
}

fn update_propagation(view: &Global<'_>) -> Option<Violation> {
    let (_, Chain::Server(_)) = view.touched()? else { return None };
    let chain = live_chain(view);
    let pairs = chain.iter().zip(chain.iter().skip(1));
    let mut diverged =
        pairs.filter(|((_, predecessor), (_, successor))| !successor.history.is_prefix_of(&predecessor.history));
    let ((predecessor, _), (successor, _)) = diverged.next()?;
    let sentence = format!(
        "{successor} follows {predecessor} in the chain, but its history isn’t a prefix of \
        {predecessor}’s"
    );
    Some(Violation { process: Some(*successor), variable: "Hist", sentence })
}

fn every_operation_ends(view: &Global<'_>) -> LivenessProgress {
    let is_waiting = |process: &Chain| matches!(process, Chain::Client { client, .. } if client.open.is_some());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    let watcher = view.options().parts.watcher();
    if !matches!(view.process(watcher), Some(Chain::Master(_))) {
        return LivenessProgress::Blocked(format!("{watcher}, the master, has crashed"));
    }
    if live_chain(view).is_empty() {
        return LivenessProgress::Blocked(format!("{id} is waiting for a reply, but no server is left"));
    }
    LivenessProgress::NotYet(format!("{id} is still waiting for a reply"))
}
