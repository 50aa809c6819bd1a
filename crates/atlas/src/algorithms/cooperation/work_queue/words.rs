//! Narrates the steps of a work queue with leases.

use super::*;
use crate::algorithms::words::timer_duration;

pub(super) const LEASING: &str = "Lease";
pub(super) const WORKING: &str = "Work";
pub(super) const STORING: &str = "Store output";
pub(super) const ACKNOWLEDGING: &str = "Acknowledge";

type Step<'a> = StepView<'a, WorkQueue>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let me = step.me;
    if let Some(reason) = step.ignore_reason() {
        return ignored(step, reason).map(Narration::routine);
    }
    Some(match (step.before, step.after) {
        _ if matches!(step.cause, StepCause::Start) => Narration::new(
            format!("The workers start out idle, so each one sends PULL to the supervisor, {SUPERVISOR}."),
            format!(
                "The supervisor leases tasks to workers for a limited time, and the workers store their outputs at {STORAGE}."
            ),
        ),
        (None, WorkQueue::Supervisor(_)) => Narration::new(
            format!("{me} restarts and reloads its tasks from disk."),
            format!(
                "Workers couldn’t extend their leases while {me} was down, so it restarts the timer on every lease."
            ),
        ),
        (None, WorkQueue::Storage(_)) => Narration::new(
            format!("{me} restarts with its outputs intact."),
            "The outputs and their fencing tokens are on disk, so they survive a crash.",
        ),
        (None, WorkQueue::Worker(_)) => Narration::new(
            format!("{me} restarts and sends PULL to {SUPERVISOR}."),
            "Workers lose all their state in a crash, so they are idle when they restart.",
        ),
        (Some(WorkQueue::Supervisor(before)), WorkQueue::Supervisor(after)) => supervisor(step, before, after)?,
        (Some(WorkQueue::Storage(before)), _) => storage(step, before)?,
        (Some(WorkQueue::Worker(before)), WorkQueue::Worker(after)) => worker(step, before, after)?,
        _ => return None,
    })
}

fn about(task: TaskId, headline: String, reason: impl Into<String>) -> Narration {
    Narration::new(headline, reason).scope(format!("Task {task}"))
}

fn supervisor(step: &Step<'_>, before: &Supervisor, after: &Supervisor) -> Option<Narration> {
    let me = step.me;
    let leased = step.sent().find_map(|(to, message)| match message {
        Message::Task(lease) => Some((to, *lease)),
        _ => None,
    });
    Some(match (&step.cause, leased) {
        (StepCause::Timer { timer: Timer::LeaseDue(task), .. }, _) => expiry(step, before, *task, leased)?,
        (StepCause::Message { from, message: Message::Done(lease) }, _) => report(step, before, *from, *lease)?,
        (StepCause::Message { from, message: Message::Extend(Lease { task, .. }) }, _) => about(
            *task,
            format!("{me} receives {from}’s EXTEND for task {task}."),
            format!("{from} is clearly still running, so {me} lets it keep the task."),
        ),
        (_, Some((to, Lease { task, token }))) if step.ran_line(label::AGAIN) => about(
            task,
            format!("{me} receives another PULL from {to} and resends task {task}."),
            format!("{to} already holds this lease, so it must have restarted or missed the TASK message. The token is still {token}."),
        )
        .key("TASK resent").caption("resends"),
        (cause, Some((to, Lease { task, token }))) => about(
            task,
            match cause {
                StepCause::Request(_) => format!("{me} receives a new task, task {task}, and assigns it to {to}, which \
                                                  is idle."),
                _ => format!("{me} replies to {to}’s PULL with a TASK message for task {task}."),
            },
            format!("{me} leases the task with fencing token {token} and keeps it in the queue until a worker reports that it is done."),
        )
        .key(format!("Task {task} to {to}")),
        (StepCause::Request(_), None) => {
            let task = after.tasks.len() as TaskId;
            let reason = format!("{me} doesn’t know of any idle worker yet, so the task stays in the queue until a \
                worker sends PULL.");
            about(task, format!("{me} adds task {task} to its queue."), reason).phase(LEASING)
        }
        _ => Narration::routine(format!("{me} receives {}’s PULL but has no task to assign, so it marks that worker \
            as idle.", step.sender()?)),
    })
}

fn expiry(step: &Step<'_>, before: &Supervisor, task: TaskId, leased: Option<(ProcessId, Lease)>) -> Option<Narration> {
    let (me, silence) = (step.me, timer_duration(step));
    let (worker, consequence) = match before.tasks.get(&task)?.state {
        TaskState::Ready => return None,
        TaskState::Leased(worker) => {
            (worker, "The supervisor can’t tell a crashed worker from a straggler, so the task may run twice.")
        }
        TaskState::Done(worker, _) => (
            worker,
            "The task finished, but the only copy of its output is on that worker’s disk, so the task must run \
             again.",
        ),
    };
    let action = match leased {
        Some((to, lease)) if lease.task == task => {
            format!("reassigns task {task} to {to} with fencing token {}", lease.token)
        }
        _ => format!("puts task {task} back in the queue"),
    };
    let reason = format!("{me} hasn’t received a renewal from {worker} for {silence}. {consequence}");
    let narration = about(task, format!("{worker}’s lease expires, so {me} {action}."), reason);
    Some(narration.phase(LEASING).key("Lease expires").caption("lease expires"))
}

fn report(step: &Step<'_>, before: &Supervisor, from: ProcessId, Lease { task, token }: Lease) -> Option<Narration> {
    let me = step.me;
    Some(match before.tasks.get(&task)?.state {
        TaskState::Done(by, known) if (by, known) == (from, token) => {
            Narration::routine(format!("{me} receives {from}’s DONE message again and sends another ACK."))
        }
        TaskState::Done(by, _) if step.ran_line(label::DONE) => about(
            task,
            format!("{me} receives {from}’s late DONE message and replaces {by}’s result."),
            "The supervisor should keep the first result that it receives, but that rule is disabled.",
        )
        .key("Result replaced")
        .caption("replaces result"),
        TaskState::Done(by, _) => about(
            task,
            format!("{me} acknowledges {from}’s late DONE message but keeps {by}’s result."),
            "Only the first DONE message for a task takes effect. The ACK just tells the worker to stop resending.",
        )
        .key("Late DONE")
        .caption("late DONE"),
        TaskState::Ready | TaskState::Leased(_) => about(
            task,
            format!("{me} receives {from}’s DONE message, marks task {task} as done, and replies with an ACK."),
            "Each task stays in the queue until a worker reports that it is done. This guarantees at-least-once \
             execution.",
        )
        .key(format!("Task {task} done"))
        .caption(format!("task {task} done")),
    })
}

fn storage(step: &Step<'_>, before: &Storage) -> Option<Narration> {
    let me = step.me;
    let StepCause::Message { from, message: &Message::Put(Lease { task, token }) } = step.cause else { return None };
    let Some(known) = before.outputs.get(&task).map(|output| output.token) else {
        let headline = format!("{me} accepts {from}’s PUT and makes the payment for task {task}.");
        let reason = "Storing a task’s output for the first time triggers a payment. The payment can’t be undone, so \
                      it must happen only once.";
        return Some(about(task, headline, reason).key(format!("Task {task} stored")).caption("stores output"));
    };
    Some(if step.ran_line(label::REFUSE) {
        let reason = format!("{me} already has an output with token {known}, so {from}’s lease must have expired.");
        about(task, format!("{me} rejects {from}’s PUT because fencing token {token} is stale."), reason)
            .key(format!("{from} fenced off"))
            .caption("rejects")
            .compares(me, "outputs", None)
            .compares(from, "task", None)
    } else if step.ran_line(label::PAY) {
        let reason = format!(
            "The idempotency check is disabled, so {me} doesn’t notice that it has already paid for this task."
        );
        about(task, format!("{me} accepts {from}’s PUT and pays for task {task} a second time."), reason)
            .key("Paid twice")
            .caption("pays again")
    } else if known > token {
        let reason = format!("Token {token} is lower than {known}, so this output is stale, but fencing is disabled.");
        about(task, format!("{me} overwrites the output of task {task} with the stale output in {from}’s PUT."), reason)
            .key("Stale output")
            .caption("overwrites")
    } else if known == token {
        Narration::routine(format!("{me} receives {from}’s PUT again and resends its REPLY."))
    } else {
        let reason = format!(
            "Token {token} is higher than {known}, so the output is replaced. The payment is idempotent because \
             {me} pays only once for each task ID."
        );
        about(task, format!("{me} accepts {from}’s PUT but doesn’t pay for task {task} again."), reason)
            .key("Paid only once")
            .caption("already paid")
    })
}

fn worker(step: &Step<'_>, before: &Worker, after: &Worker) -> Option<Narration> {
    let me = step.me;
    if step.ran_line(label::RESEND) {
        let name = match after.state {
            WorkerState::Storing(_) => "PUT",
            WorkerState::Reporting(_) => "DONE",
            WorkerState::Idle | WorkerState::Working(_) => "PULL",
        };
        return Some(Narration::routine(format!("{me} times out and resends its {name} message.")));
    }
    let Lease { task, token } = after.lease().or(before.lease()).or(after.local_outputs.first().copied())?;
    let (headline, reason) = match after.state {
        _ if step.ran_line(label::EXTEND) => (
            format!("{me} sends EXTEND to renew its lease on task {task}."),
            "Workers send EXTEND three times per lease period, so the lease survives even if one of these messages \
             is lost.".to_owned(),
        ),
        WorkerState::Working(_) => {
            let reason = format!(
                "Unless {me} finishes the task or extends its lease in time, the supervisor may reassign the task \
                 to another worker."
            );
            return Some(
                about(task, format!("{me} receives task {task} in a TASK message and starts working on it."), reason).phase(WORKING),
            );
        }
        WorkerState::Storing(_) => (
            format!("{me} finishes task {task} and sends its output to {STORAGE} in a PUT message."),
            format!("The PUT carries fencing token {token}, because {me} can’t be sure that its lease is still valid."),
        ),
        WorkerState::Reporting(_) if step.sender().is_some() => (
            format!("{me} receives {STORAGE}’s REPLY and sends DONE to {SUPERVISOR}."),
            "The worker reports a task as done only after its output is safely stored.".to_owned(),
        ),
        WorkerState::Reporting(_) => (
            format!("{me} finishes task {task} and sends DONE to {SUPERVISOR}."),
            format!("Like a map worker in MapReduce, {me} keeps the output on its own disk."),
        ),
        WorkerState::Idle if step.ran_line(label::GIVE_UP) => (
            format!("{me} learns that its PUT was rejected, drops task {task}, and sends PULL."),
            "The storage service already has output that was written under a newer lease, so this work is no longer needed.".to_owned(),
        ),
        WorkerState::Idle => {
            return Some(Narration::routine(format!("{me} receives the ACK and sends PULL to request its next task.")));
        }
    };
    Some(about(task, headline, reason))
}

fn ignored(step: &Step<'_>, reason: &str) -> Option<String> {
    let (me, from) = (step.me, step.sender()?);
    Some(match reason {
        reason::AWAITING_TASK => {
            format!("{me} ignores {from}’s repeated PULL because it already lists {from} as idle.")
        }
        reason::LEASE_EXPIRED => format!("{me} ignores {from}’s EXTEND because that lease has ended."),
        reason::HAS_TASK => format!("{me} ignores a TASK message because it already has a task."),
        reason::DUPLICATE_ANSWER => format!("{me} ignores a late or duplicate reply from {from}."),
        _ => return None,
    })
}
