//! What the settings of a run keep a search from trying. A search chooses its own faults and delays, but it can't undo
//! those that the network brings along.

use crate::check::SchedulingMode;
use crate::faults::Fault;
use crate::links::Network;
use crate::sim::{Action, Plan};

/// Whether some link keeps its messages in order.
pub(super) fn has_fifo_link(plan: &Plan) -> bool {
    plan.networks().any(|(_, network)| network.fifo)
}

/// The same plan, except that every link can reorder its messages.
pub(super) fn with_reordering(mut plan: Plan) -> Plan {
    plan.network.fifo = false;
    for network in plan.links.iter_mut().filter_map(|link| link.network.as_mut()) {
        network.fifo = false;
    }
    plan
}

/// The runs that no search with this plan gets to. If there are any, no search counts as fully explored.
pub(super) fn hidden_by_settings(plan: &Plan, pace: SchedulingMode) -> Vec<&'static str> {
    let mut phrases = Vec::new();
    if plan.networks().any(|(_, network)| has_own_faults(network)) {
        phrases.push("runs without the faults that this network adds at random (use the textbook network to try them)");
    }
    if !plan.stack.is_none() {
        phrases.push("some runs of the link layer, such as those with a retransmission");
    }
    if plan.sync_every > 0 {
        phrases.push("most moments at which a disk could be synced");
    }

    // A search's script only has the entries that set up the system.
    if plan.script.iter().any(|entry| !matches!(entry.act, Action::Fault(Fault::Byzantine { .. }))) {
        phrases.push("other effects of the faults that the script sets up at the start");
    }

    // By the clock, a message can arrive before it is due, but never later.
    let has_varying_delays = !plan.timing.is_asynchronous() || plan.networks().any(|(_, it)| has_varying_delay(it));
    if pace == SchedulingMode::Clock && has_varying_delays {
        phrases.push("messages that take longer than they do with this seed (use a constant delay to try the longest)");
    }
    phrases
}

fn has_own_faults(network: &Network) -> bool {
    network.loss > 0 || network.duplicate > 0 || network.corrupt > 0 || network.flap.is_some()
}

fn has_varying_delay(network: &Network) -> bool {
    let (shortest, longest) = network.delay.bounds();
    longest != Some(shortest) || network.bandwidth > 0
}
