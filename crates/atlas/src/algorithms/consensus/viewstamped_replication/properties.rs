//! What Viewstamped Replication promises.

use super::*;
use crate::algorithms::replication::{client::AtomicityMonitor, words::command_text};

/// What the observer remembers of clients and of executed operations, whoever has crashed since.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    atomicity: AtomicityMonitor,
    /// The command that was first executed at each op-number, and in which view.
    pub(super) committed: Vec<(Command, u32)>,
    /// For each view in `committed`, its last op-number.
    last_ops: Unhashed<Map<u32, usize>>,
    /// First replica that executed a different command at an op-number, and that op-number.
    conflict: Option<(ProcessId, u32)>,
    /// The first command that got a second op-number, and who executed it.
    repeated: Option<(Command, ProcessId)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        match *indication {
            Indication::Begins(_) => self.atomicity.begin(process),
            Indication::Returns(answer) => self.atomicity.end(process, answer, false),
            Indication::Written(answer) => self.atomicity.end(process, answer, true),
            Indication::Executes { view, op, command } => match self.committed.get(op as usize - 1) {
                Some((first, _)) if *first == command => {}
                Some(_) => _ = self.conflict.get_or_insert((process, op)),
                None => {
                    if self.committed.iter().any(|(earlier, _)| *earlier == command) {
                        self.repeated.get_or_insert((command, process));
                    }
                    self.committed.push((command, view));
                    self.last_ops.insert(view, self.committed.len());
                }
            },
            Indication::Primary(_) | Indication::Recovered(_) => {}
        }
    }
}

pub fn all() -> &'static [Property<ViewstampedReplication>] {
    const {
        &[
            Property::always("commits survive", "The primary of a view has every operation that was committed in an earlier view, at the same op number.", commits_survive)
                .with_label("committed operations survive")
                .under(Synchrony::Asynchronous, FailureModel::CrashRecovery),
            Property::always("agreement", "No two replicas execute different operations at the same op number.", agreement)
                .with_label("replicas execute the same log")
                .under(Synchrony::Asynchronous, FailureModel::CrashRecovery),
            Property::always("executed at most once", "Each request is committed at most once, no matter how often it is sent.", at_most_once)
                .with_label("no request is executed twice")
                .under(Synchrony::Asynchronous, FailureModel::CrashRecovery),
            Property::<ViewstampedReplication>::always(
                "atomicity",
                "The operations appear to run one at a time, in an order that is consistent with real time.",
                |global| global.ghost().atomicity.violation(),
            ).with_label("operations are linearizable")
                .under(Synchrony::Asynchronous, FailureModel::CrashRecovery),
            Property::eventually("every operation ends", "Every client gets a reply, as long as a majority of the \
                replicas are up and not recovering.", every_operation_ends)
                .with_label("every client gets a reply"),
            Property::eventually("replicas catch up", "Each replica that stays up executes every committed operation, as long as a majority is up and not recovering.", replicas_catch_up)
                .with_label("every replica catches up"),
        ]
    }
}

type Global<'a> = GlobalState<'a, ViewstampedReplication>;

fn live_replicas<'a>(global: &'a Global<'_>) -> impl Iterator<Item = &'a Replica> {
    global.live().filter_map(|(_, process)| match process {
        ViewstampedReplication::Replica(replica) => Some(replica),
        ViewstampedReplication::Client { .. } => None,
    })
}

fn commits_survive(global: &Global<'_>) -> Option<Violation> {
    for Replica { me, view, log, .. } in live_replicas(global).filter(|replica| replica.is_primary()) {
        let earlier_views = global.ghost().last_ops.iter().filter(|(earlier, _)| *earlier < view);
        let last_op = earlier_views.map(|(_, op)| *op).max().unwrap_or(0);
        for (index, (command, committed_in)) in global.ghost().committed[..last_op].iter().enumerate() {
            if committed_in < view && log.0.get(index) != Some(command) {
                let sentence = format!(
                    "{me} is the primary of view {view} but doesn’t have {} as op {}",
                    command_text(command),
                    index + 1
                );
                return Some(Violation { process: Some(*me), variable: "log", sentence });
            }
        }
    }
    None
}

fn agreement(global: &Global<'_>) -> Option<Violation> {
    let (replica, op) = global.ghost().conflict?;
    let sentence = format!(
        "{replica} executed a command as op {op}, but a different command had already been executed with that op number"
    );
    Some(Violation { process: Some(replica), variable: "log", sentence })
}

fn at_most_once(global: &Global<'_>) -> Option<Violation> {
    let (command, replica) = global.ghost().repeated?;
    let sentence = format!("{replica} executed {} a second time", command_text(&command));
    Some(Violation { process: Some(replica), variable: "log", sentence })
}

fn every_operation_ends(global: &Global<'_>) -> LivenessProgress {
    let is_waiting =
        |process: &_| matches!(process, ViewstampedReplication::Client { client, .. } if client.open.is_some());
    liveness_progress(
        global,
        global.live().find(|(_, process)| is_waiting(process)).map(|(id, _)| id),
        "is waiting for a reply",
    )
}

fn replicas_catch_up(global: &Global<'_>) -> LivenessProgress {
    let committed_count = global.ghost().committed.len() as u32;
    let behind =
        live_replicas(global).find(|replica| replica.status == Status::Recovering || replica.commit < committed_count);
    liveness_progress(global, behind.map(|replica| replica.me), "hasn’t caught up with the committed log")
}

fn liveness_progress(global: &Global<'_>, waiting: Option<ProcessId>, reason: &str) -> LivenessProgress {
    let Some(id) = waiting else { return LivenessProgress::Reached };
    if live_replicas(global).filter(|replica| replica.status != Status::Recovering).count()
        < global.options().group.majority()
    {
        return LivenessProgress::Blocked(format!("{id} {reason}, and too many replicas are down or recovering"));
    }
    LivenessProgress::NotYet(format!("{id} {reason}"))
}
