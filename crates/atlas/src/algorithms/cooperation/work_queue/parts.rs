//! What the Network picture draws for each role.

use super::storage::Output;
use super::supervisor::{Task, TaskState};
use super::worker::WorkerState;
use super::*;
use crate::sim::{Claim, PartItem, PartStyle, PartSymbol, ProcessParts};

/// The most tasks or outputs that are drawn beside a process.
const SHOWN: usize = 3;

pub(super) fn supervisor(parts: &mut ProcessParts, supervisor: &Supervisor) {
    let cell = |id: TaskId, task: &Task| match task.state {
        TaskState::Ready => PartItem::new(format!("task {id}")).under("queued").style(PartStyle::Waiting).pending(true),
        TaskState::Leased(worker) => {
            of_token(format!("task {id}"), task.token).under(format!("at {worker}")).pending(true)
        }
        TaskState::Done(worker, token) => of_token(format!("task {id}"), token).under(format!("done by {worker}")),
    };

    // The cells start at the oldest unfinished task, unless that would leave some of them empty.
    let last_window = supervisor.tasks.len().saturating_sub(SHOWN) as TaskId + 1;
    let first = supervisor.first_unfinished_task().map_or(last_window, |oldest| oldest.min(last_window));
    let shown = (first..).take(SHOWN).filter_map(|id| Some((id, supervisor.tasks.get(&id)?)));
    parts.cells("tasks", shown.clone().map(|(id, task)| cell(id, task)));
    for (_, task) in shown {
        if let TaskState::Leased(worker) = task.state {
            parts.belief(worker, of_token("lease".to_owned(), task.token).symbol(PartSymbol::Lock), Claim::Unjudged);
        }
    }
}

pub(super) fn worker(parts: &mut ProcessParts, worker: &Worker) {
    let (text, symbol, lease) = match worker.state {
        WorkerState::Idle => return parts.keep_room(),
        WorkerState::Working(lease) => ("working", PartSymbol::Play, lease),
        WorkerState::Storing(lease) => ("storing", PartSymbol::Mail, lease),
        WorkerState::Reporting(lease) => ("reporting", PartSymbol::Check, lease),
    };
    parts.fill(of_token(text.to_owned(), lease.token).symbol(symbol));
    parts.cells("", [leased_task(lease.task, lease.token)]);
}

pub(super) fn storage(parts: &mut ProcessParts, storage: &Storage) {
    let latest: Vec<(&TaskId, &Output)> = storage.outputs.iter().rev().take(SHOWN).collect();
    parts.cells("stored and paid", latest.into_iter().rev().map(|(id, output)| leased_task(*id, output.token)));
}

fn leased_task(id: TaskId, token: u32) -> PartItem {
    of_token(format!("task {id}"), token).under(format!("token {token}"))
}

/// Each attempt at a task has the next of three colors.
fn of_token(text: String, token: u32) -> PartItem {
    PartItem::new(text).color(token.saturating_sub(1) % 3)
}
