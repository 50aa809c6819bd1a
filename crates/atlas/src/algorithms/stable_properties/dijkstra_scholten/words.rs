//! Steps of Dijkstra and Scholten’s detection of termination in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::names;

/// Sentence that describes a step; `None` where the generic description is enough.
pub fn tell(step: &StepView<'_, DijkstraScholten>) -> Option<String> {
    let (me, after, before) = (step.me, step.after, step.before?);
    let from = step.sender().unwrap_or(me);
    let to: Vec<ProcessId> =
        step.sent().filter(|(_, message)| matches!(message, Message::Task(_))).map(|(to, _)| to).collect();
    let has_tasks = !after.tasks.is_empty();
    Some(match step.cause {
        StepCause::Request(_) if step.ignore_reason().is_some() => {
            format!("{me} cannot begin now: only the first process begins, and only when nothing is under way.")
        }
        StepCause::Request(Request::Begin(1)) => format!("{me} has one task, and begins with it."),
        StepCause::Request(Request::Begin(tasks)) => format!("{me} has {tasks} tasks, and begins with the first."),
        _ if step.ran_line(label::ANNOUNCE) && after.deficit > 0 => {
            let missing = after.deficit;
            format!("{me} has no task left: {me} says that all is done, although {missing} answers are missing.")
        }
        _ if step.ran_line(label::ANNOUNCE) => {
            format!("{me} has no task left, and all answers are here: {me} says that all is done.")
        }
        _ if step.ran_line(label::LEAVE) && step.ran_line(label::WORK) => {
            format!("{me} has done its last task and waits for no answer: {me} answers {}.", before.parent?)
        }
        _ if step.ran_line(label::LEAVE) => {
            format!("{from} has answered, and {me} has nothing left to wait for: {me} answers {}.", before.parent?)
        }
        _ if step.ran_line(label::WORK) => match &to[..] {
            [to] => format!("{me} has done one task: {me} gives the rest to {to}, and waits for an answer."),
            [_, ..] => {
                format!("{me} has done one task: {me} gives the rest to {}, and waits for their answers.", names(to))
            }
            [] if has_tasks => format!("{me} has done this task, and goes on with the next one."),
            [] if after.deficit > 0 => format!("{me} has done all its tasks, and still waits for answers."),
            [] => format!("{me} has done its last task, and has answered for it before."),
        },
        _ if step.ran_line(label::ENGAGE) => {
            format!("{me} had no work, and gets some from {from}: {me} answers only when all of it is done.")
        }
        _ if step.ran_line(label::SIGNAL) && !before.engaged => {
            format!("{me} gets work from {from}, and answers before the work is done.")
        }
        _ if step.ran_line(label::SIGNAL) => {
            format!("{me} takes part already: {me} answers {from} at once, and does this work as well.")
        }
        _ if step.ran_line(label::COUNT) => match (after.deficit, has_tasks) {
            (1.., _) => format!("{from} has answered {me}: {me} still waits for other answers."),
            (0, true) => format!("{from} has answered {me}: {me} waits for no answer now, but still has work."),
            (0, false) => format!("{from} has answered {me}, which has nothing left to do: nothing changes."),
        },
        _ => return None,
    })
}
