//! What the work queue promises.

use super::{Indication, Lease, STORAGE, SUPERVISOR, TaskId, WorkQueue};
use crate::sim::prelude::*;

/// What the observer remembers of every task.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Worker and token of the result that the supervisor has noted for each task.
    results: Map<TaskId, (ProcessId, u32)>,
    /// First task whose result was replaced, with the old worker and the new one.
    replaced_result: Option<(TaskId, ProcessId, ProcessId)>,
    /// The greatest token with which an output was stored.
    max_tokens: Map<TaskId, u32>,
    /// First output that replaced a newer one, with the token of the newer one.
    pub(super) stale_output: Option<(Lease, u32)>,
    pub(super) paid: Set<TaskId>,
    /// The first task that was paid for twice.
    pub(super) paid_twice: Option<TaskId>,
}

impl Ghost {
    pub(super) fn observe(&mut self, indication: &Indication) {
        match *indication {
            Indication::Submitted(_) => {}
            // The output of an expired task is lost, or was never made.
            Indication::Expired(task) => _ = self.results.remove(&task),
            Indication::Done { lease: Lease { task, token }, by } => {
                let before = self.results.insert(task, (by, token));
                if let Some((other, _)) = before.filter(|before| *before != (by, token)) {
                    self.replaced_result.get_or_insert((task, other, by));
                }
            }
            Indication::Stored(lease) => {
                let max_token = self.max_tokens.get_or_insert_with(lease.task, || lease.token);
                if lease.token < *max_token {
                    self.stale_output.get_or_insert((lease, *max_token));
                }
                *max_token = lease.token.max(*max_token);
            }
            Indication::Paid(task) => {
                if !self.paid.insert(task) {
                    self.paid_twice.get_or_insert(task);
                }
            }
        }
    }
}

pub fn all() -> &'static [Property<WorkQueue>] {
    const {
        &[
            Property::always(
                "one result",
                "The supervisor records one result per task and replaces it only after the worker’s lease has \
                 expired.",
                one_result,
            )
            .with_label("one result per task"),
            Property::always(
                "no stale output",
                "An output from an earlier lease never replaces one from a later lease.",
                no_stale_output,
            )
            .with_label("stale outputs are rejected"),
            Property::always(
                "one payment",
                "The irreversible side effect of a task happens at most once.",
                one_payment,
            )
            .with_label("no payment is made twice"),
            Property::eventually(
                "every task is done",
                "Every task is eventually done, as long as the supervisor, the storage service, and at least one \
                 worker are up.",
                every_task_is_done,
            )
            .with_label("every task is done")
            .within(completion_bound),
        ]
    }
}

type Global<'a> = GlobalState<'a, WorkQueue>;

/// At worst every other worker is down and is lent the task first, and then one worker does all tasks.
fn completion_bound(view: &Global<'_>, delay: u64) -> u64 {
    let options = view.options();
    let task_count = match view.process(SUPERVISOR) {
        Some(WorkQueue::Supervisor(supervisor)) => supervisor.tasks.len() as u64,
        _ => 0,
    };
    let expiry_time = u64::from(view.count()) * (options.lease + 2 * delay);
    expiry_time + (task_count + 1) * (options.work + 6 * delay) + 2 * options.resend
}

fn one_result(view: &Global<'_>) -> Option<Violation> {
    let (task, old_worker, new_worker) = view.ghost().replaced_result?;
    let sentence = format!("{SUPERVISOR} replaced {old_worker}’s result for task {task} with {new_worker}’s");
    Some(Violation { process: Some(SUPERVISOR), variable: "tasks", sentence })
}

fn no_stale_output(view: &Global<'_>) -> Option<Violation> {
    let (Lease { task, token }, max_token) = view.ghost().stale_output?;
    let sentence =
        format!("task {task}’s output (token {max_token}) was overwritten by a stale output (token {token})");
    Some(Violation { process: Some(STORAGE), variable: "outputs", sentence })
}

fn one_payment(view: &Global<'_>) -> Option<Violation> {
    let task = view.ghost().paid_twice?;
    let sentence = format!("the payment for task {task} was made twice");
    Some(Violation { process: Some(STORAGE), variable: "outputs", sentence })
}

fn every_task_is_done(view: &Global<'_>) -> LivenessProgress {
    let Some(WorkQueue::Supervisor(supervisor)) = view.process(SUPERVISOR) else {
        return LivenessProgress::Blocked(format!("the supervisor {SUPERVISOR} has crashed"));
    };
    let Some(task) = supervisor.first_unfinished_task() else { return LivenessProgress::Reached };
    if !view.live().any(|(_, process)| matches!(process, WorkQueue::Worker(_))) {
        return LivenessProgress::Blocked(format!("task {task} is waiting, but no worker is up"));
    }
    if !view.is_up(STORAGE) && !view.options().local_output {
        return LivenessProgress::Blocked(format!("the storage service {STORAGE} has crashed"));
    }
    LivenessProgress::NotYet(format!("task {task} is not done"))
}
