//! Steps of the work queue in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{join_with_and, timer_duration};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, WorkQueue>) -> Option<String> {
    let from = step.sender().unwrap_or(step.me);
    match step.after {
        _ if step.ignore_reason().is_some() => tell_ignored(step),
        WorkQueue::Supervisor(_) => tell_supervisor(step, from),
        WorkQueue::Storage(_) => tell_storage(step, from),
        WorkQueue::Worker(after) => tell_worker(step, after),
    }
}

fn tell_supervisor(step: &StepView<'_, WorkQueue>, from: ProcessId) -> Option<String> {
    let me = step.me;
    // Task that is leased in this step, and to whom.
    let leased = step.sent().find_map(|(to, message)| match message {
        Message::Task(lease) => Some((lease.task, to)),
        _ => None,
    });
    let state_before = |task: &TaskId| match step.before {
        Some(WorkQueue::Supervisor(before)) => before.tasks.get(task).map(|task| task.state),
        _ => None,
    };
    Some(match (&step.cause, leased) {
        (StepCause::Recovery, _) => format!("{me} is back with its list of tasks, which was on its disk."),
        (StepCause::Request(_), Some((task, to))) => {
            format!("Task {task} is new, and {to} is free: {me} lends task {task} to {to}.")
        }
        (StepCause::Request(_), None) => match step.after {
            WorkQueue::Supervisor(after) => format!("Task {} is new: {me} puts it into the queue.", after.tasks.len()),
            _ => return None,
        },
        (StepCause::Timer { timer: Timer::LeaseDue(task), .. }, leased) => {
            let (TaskState::Leased(worker) | TaskState::Done(worker, _)) = state_before(task)? else { return None };
            let silence = format!("No word from {worker} for {}", timer_duration(step));
            match leased {
                Some((leased, to)) if leased == *task => format!("{silence}: {me} lends task {task} to {to} instead."),
                _ => format!("{silence}: {me} puts task {task} back into the queue."),
            }
        }
        (_, Some((task, _))) if step.ran_line(label::AGAIN) => {
            format!("{from} asks again and seems not to have task {task}: {me} sends it once more.")
        }
        (_, Some((task, to))) => format!("{from} is free: {me} lends task {task} to {to}."),
        _ if step.ran_line(label::PULL) => format!("{from} is free, but the queue is empty: {from} must wait."),
        (StepCause::Message { message: Message::Extend(Lease { task, .. }), .. }, _) => {
            format!("{from} still has task {task}: {me} gives {from} more time.")
        }
        (StepCause::Message { message: Message::Done(Lease { task, token }), .. }, _) => match state_before(task) {
            Some(TaskState::Done(by, known_token)) if (by, known_token) == (from, *token) => {
                format!("{from} says once more that task {task} is done: {me} answers again.")
            }
            Some(TaskState::Done(..)) if step.ran_line(label::DONE) => {
                format!("Task {task} was done already, but {me} now notes {from}’s result in its place.")
            }
            Some(TaskState::Done(..)) => {
                format!("{from} has done task {task} too: the first result counts, and {me} only answers.")
            }
            _ => format!("{from} has done task {task}: {me} notes it and lends this task to nobody else."),
        },
        _ => return None,
    })
}

fn tell_storage(step: &StepView<'_, WorkQueue>, from: ProcessId) -> Option<String> {
    let me = step.me;
    let Some(WorkQueue::Storage(before)) = step.before else {
        return matches!(step.cause, StepCause::Recovery)
            .then(|| format!("{me} is back with all results, which were on its disk."));
    };
    let StepCause::Message { message: Message::Put(Lease { task, token }), .. } = &step.cause else { return None };
    Some(match before.outputs.get(task).map(|output| output.token) {
        _ if step.ran_line(label::REFUSE) => {
            format!("Task {task} has a newer result already: {me} refuses the old one of {from}.")
        }
        None => format!("The first result of task {task} has come: {me} pays for it and stores it."),
        Some(_) if step.ran_line(label::PAY) => {
            format!("{me} does not look whether task {task} is paid: {me} pays a second time.")
        }
        Some(known_token) if known_token > *token => {
            format!("{from}’s result is the older one, but {me} stores it in place of the newer one.")
        }
        Some(known_token) if known_token == *token => {
            format!("{from} sends its result once more: {me} has stored it already.")
        }
        Some(_) => format!("Task {task} is paid already: {me} only stores {from}’s newer result."),
    })
}

fn tell_worker(step: &StepView<'_, WorkQueue>, after: &Worker) -> Option<String> {
    let me = step.me;
    let task = after.lease().map(|lease| lease.task);
    Some(match &step.cause {
        StepCause::Start => format!("The workers are free: each asks {SUPERVISOR} for a task."),
        StepCause::Recovery => format!("{me} is back and free: {me} asks {SUPERVISOR} for a task."),
        _ if step.ran_line(label::WORK) => format!("{me} has got task {} and begins to work.", task?),
        _ if step.ran_line(label::EXTEND) => {
            let tasks = step.sent().filter_map(|(_, message)| match message {
                Message::Extend(lease) => Some(lease.task.to_string()),
                _ => None,
            });
            match &tasks.collect::<Vec<_>>()[..] {
                [task] => format!("The time for task {task} is short: {me} asks {SUPERVISOR} for more."),
                tasks => {
                    format!("The time for tasks {} is short: {me} asks {SUPERVISOR} for more.", join_with_and(tasks))
                }
            }
        }
        _ if step.ran_line(label::PUT) => {
            format!("{me} has finished task {}: {me} sends the result to {STORAGE}.", task?)
        }
        StepCause::Message { .. } if step.ran_line(label::REPORT) => {
            format!("The result is stored: {me} tells {SUPERVISOR} that task {} is done.", task?)
        }
        _ if step.ran_line(label::REPORT) => {
            format!("{me} has finished task {}, keeps the result and tells {SUPERVISOR}.", task?)
        }
        StepCause::Message { message: Message::Reply { lease, .. }, .. } if step.ran_line(label::GIVE_UP) => {
            format!("{STORAGE} refuses the old result: {me} drops task {} and asks for another one.", lease.task)
        }
        _ if step.ran_line(label::IDLE) => format!("{me} is free again: {me} asks {SUPERVISOR} for the next task."),
        _ if step.ran_line(label::RESEND) && after.state == WorkerState::Idle => {
            format!("No task yet: {me} asks {SUPERVISOR} again.")
        }
        _ if step.ran_line(label::RESEND) => format!("No answer yet: {me} sends its message again."),
        _ => return None,
    })
}

fn tell_ignored(step: &StepView<'_, WorkQueue>) -> Option<String> {
    let (me, from) = (step.me, step.sender()?);
    Some(match step.ignore_reason()? {
        reason::AWAITING_TASK => format!("{from} asks again: {me} knows already that {from} is free."),
        reason::LEASE_EXPIRED => {
            format!("{from} asks for more time too late: the task is no longer lent to {from}.")
        }
        reason::HAS_TASK => format!("{me} has a task already: the second message changes nothing."),
        reason::DUPLICATE_ANSWER => {
            format!("{from}’s answer comes a second time: {me} has gone on already.")
        }
        _ => return None,
    })
}
