//! What Multi-Paxos promises.

use super::{Command, Indication, MultiPaxos};
use crate::algorithms::consensus::properties::blocked_without_majority;
use crate::algorithms::replication::client::AtomicityMonitor;
use crate::algorithms::replication::words::command_text;
use crate::sim::prelude::*;

/// What the observer remembers of clients, and of what processes consider chosen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    clients: AtomicityMonitor,
    /// The command that was first considered chosen, by place (log index).
    chosen: Map<u32, Option<Command>>,
    /// First process that considered another command chosen, with the place.
    conflict: Option<(ProcessId, u32)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Begins(_) => self.clients.begin(process),
            Indication::Returns(answer) => self.clients.end(process, answer, false),
            Indication::Written(answer) => self.clients.end(process, answer, true),
            Indication::Chosen { place, command, .. } => {
                if *self.chosen.get_or_insert_with(place, || command) != command {
                    self.conflict.get_or_insert((process, place));
                }
            }
            Indication::Leads(_) => {}
        }
    }
}

const fn safety_property(
    name: &'static str,
    promise: &'static str,
    check: fn(&Global<'_>) -> Option<Violation>,
) -> Property<MultiPaxos> {
    Property::always(name, promise, check).under(Synchrony::Asynchronous, FailureModel::CrashRecovery)
}

pub fn all() -> &'static [Property<MultiPaxos>] {
    const {
        &[
            safety_property("agreement", "No two processes learn different commands for the same slot.", agreement)
                .with_label("one command per slot"),
            safety_property("executed once", "No process executes a command twice.", executed_once)
                .with_label("no command is executed twice"),
            safety_property(
                "atomicity",
                "The operations appear to run one at a time, in an order that is consistent with real time.",
                |view| view.ghost().clients.violation(),
            )
            .with_label("operations are linearizable"),
            Property::eventually(
                "every command is executed",
                "Every client gets a reply, as long as a majority is up and the leader is stable.",
                every_command_executed,
            )
            .with_label("every client gets a reply")
            .within(|view, delay| MAX_ATTEMPTS * (view.options().timeout + view.options().spread + 6 * delay)),
        ]
    }
}

/// Number of failed attempts to lead after which liveness counts as violated.
const MAX_ATTEMPTS: u64 = 12;

type Global<'a> = GlobalState<'a, MultiPaxos>;

fn agreement(view: &Global<'_>) -> Option<Violation> {
    let (id, place) = view.ghost().conflict?;
    let sentence = format!("{id} learned a command for slot {place}, but a different one had already been chosen");
    Some(Violation { process: Some(id), variable: "log", sentence })
}

fn executed_once(view: &Global<'_>) -> Option<Violation> {
    let (id, process) = view.touched()?;
    let repeated = process.executed.first_repeated()?;
    let sentence = format!("{id} has executed {} twice", command_text(repeated));
    Some(Violation { process: Some(id), variable: "executed", sentence })
}

fn every_command_executed(view: &Global<'_>) -> LivenessProgress {
    let Some((id, _)) = view.live().find(|(_, process)| process.client.open.is_some()) else {
        return LivenessProgress::Reached;
    };
    blocked_without_majority(view)
        .unwrap_or_else(|| LivenessProgress::NotYet(format!("{id}’s client is waiting for a reply")))
}
