//! What the Network picture draws for each role.

use super::storage::Output;
use super::supervisor::TaskState;
use super::worker::WorkerState;
use super::*;
use crate::algorithms::parts::of_token;
use crate::model::process_parts::MAX_CELLS;
use crate::sim::{PartItem, PartStyle, PartSymbol, ProcessParts};

pub(super) fn supervisor(parts: &mut ProcessParts, supervisor: &Supervisor) {
    parts.log("", supervisor.tasks.len(), |index| {
        let id = index as TaskId + 1;
        let name = format!("task {id}");
        match supervisor.tasks.get(&id).map(|task| (task.state, task.token)) {
            Some((TaskState::Leased(worker), token)) => {
                of_token(name, token).under(format!("leased to {worker}")).pending(true)
            }
            Some((TaskState::Done(worker, token), _)) => of_token(name, token).under(format!("done by {worker}")),
            _ => PartItem::new(name).under("queued").style(PartStyle::Waiting).pending(true),
        }
    });
}

/// The cell stays after a crash, so only the fill says what the worker is doing.
pub(super) fn worker(parts: &mut ProcessParts, worker: &Worker) {
    let (progress, symbol, lease) = match worker.state {
        WorkerState::Idle => return parts.keep_room(),
        WorkerState::Working(lease) => ("running", PartSymbol::Play, lease),
        WorkerState::Storing(lease) => ("storing", PartSymbol::Mail, lease),
        WorkerState::Reporting(lease) => ("reporting", PartSymbol::Check, lease),
    };
    parts.fill(of_token(format!("worker, {progress}"), lease.token).symbol(symbol));
    parts.cells("", [of_token(format!("task {}", lease.task), lease.token).under(format!("token {}", lease.token))]);
}

pub(super) fn storage(parts: &mut ProcessParts, storage: &Storage) {
    let count = storage.outputs.len();
    let newest: Vec<(&TaskId, &Output)> = storage.outputs.iter().rev().take(MAX_CELLS).collect();
    parts.log("", count, |index| match newest.get(count - 1 - index) {
        Some((id, output)) => of_token(format!("task {id}"), output.token).under(format!("output of {}", output.by)),
        None => PartItem::new(""),
    });
}

/// Marks a stale lease, a stale output, and a double payment.
pub(super) fn observed(all: &GlobalState<'_, WorkQueue>, process: ProcessId, parts: &mut ProcessParts) {
    let ghost = all.ghost();
    let fault = match (all.process(process), all.process(SUPERVISOR)) {
        (Some(WorkQueue::Storage(_)), _) => {
            ghost.paid_twice.map(|_| "paid twice").or(ghost.stale_output.map(|_| "took stale output"))
        }
        (Some(WorkQueue::Worker(worker)), Some(WorkQueue::Supervisor(supervisor))) => match worker.state {
            WorkerState::Idle => None,
            WorkerState::Working(lease) | WorkerState::Storing(lease) | WorkerState::Reporting(lease) => {
                supervisor.tasks.get(&lease.task).filter(|task| task.token > lease.token).map(|_| "stale lease")
            }
        },
        _ => None,
    };
    if let Some(fault) = fault {
        parts.fill(PartItem::new(fault).style(PartStyle::Bad));
    }
}
