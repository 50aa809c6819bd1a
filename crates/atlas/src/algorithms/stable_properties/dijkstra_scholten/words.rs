//! Narration of the steps of Dijkstra–Scholten termination detection.

use super::*;
use crate::algorithms::words::names;

pub const COMPUTE: &str = "Compute";
pub const SIGNAL: &str = "Signal back";
pub const TERMINATED: &str = "Terminated";

type Step<'a> = StepView<'a, DijkstraScholten>;

pub fn narrate(step: &Step<'_>) -> Option<Narration> {
    let (me, after) = (step.me, step.after);
    let deficit = after.deficit;
    let event = step.sender().map_or("finishes its last task".to_owned(), |from| format!("receives {from}’s SIGNAL"));
    Some(match (&step.cause, step.ignore_reason()) {
        (StepCause::Start, _) => Narration::new(
            format!("Every process is passive, and {ROOT} is the root of the computation."),
            "In a diffusing computation, a passive process only becomes active when it receives a task. The root has \
             to detect when all the work is done.",
        ),
        (StepCause::Recovery, _) => Narration::new(
            format!("{me} recovers as a passive process outside the tree."),
            "It has lost its tasks, its parent, and its deficit. The algorithm assumes that no process crashes.",
        ),
        (_, Some(reason)) => Narration::routine(format!("{me} does nothing because {reason}.")),
        (StepCause::Request(Request::Begin(size)), _) => Narration::new(
            format!("The root, {me}, becomes active and starts a task of size {size}."),
            "An active process works for a while and then sends any remaining work to other processes in TASK \
             messages.",
        )
        .phase(COMPUTE),
        _ if step.ran_line(label::ANNOUNCE) => {
            let narration = match deficit {
                0 => Narration::new(
                    format!("{me} {event} and announces termination."),
                    "The root is passive and has no unacknowledged tasks (its deficit is 0), so it concludes that no process is active and no task \
                     is in flight.",
                ),
                _ => Narration::new(
                    format!("{me} becomes passive and announces termination, although its deficit is still {deficit}."),
                    "The root doesn’t wait for its tasks to be acknowledged, so it can’t know whether they are \
                     finished.",
                ),
            };
            narration.phase(TERMINATED).key("Termination").caption("announces")
        }
        _ if step.ran_line(label::LEAVE) => Narration::new(
            format!("{me} {event} and sends a SIGNAL to its parent, {}.", step.before?.parent?),
            format!(
                "{me} is passive, and every task that it sent has been acknowledged. It now acknowledges its parent’s \
                 task and leaves the tree."
            ),
        )
        .phase(SIGNAL)
        .key(format!("{me} leaves the tree"))
        .caption("leaves"),
        (StepCause::Timer { .. }, _) => work(step).phase(COMPUTE),
        (StepCause::Message { from, message: Message::Task(_) }, _) => task(step, *from)?.phase(COMPUTE),
        (StepCause::Message { .. }, _) => {
            let reason = match (after.engaged, after.tasks.is_empty()) {
                (false, _) => format!("{me} is no longer in the tree, so it has nothing more to do."),
                (true, false) => format!(
                    "One of the tasks that {me} sent has now been acknowledged, but {me} \
                                          itself is still active."
                ),
                (true, true) => {
                    format!(
                        "{me} is passive, but it keeps waiting until every task that it sent has been acknowledged."
                    )
                }
            };
            Narration::new(format!("{me} {event} and lowers its deficit to {deficit}."), reason)
        }
    })
}

/// The process finishes a task but can't leave the tree yet.
fn work(step: &Step<'_>) -> Narration {
    let (me, after, receivers) = (step.me, step.after, names(step.sent().map(|(to, _)| to)));
    let deficit = after.deficit;
    if !receivers.is_empty() {
        return Narration::new(
            format!("{me} finishes a task and sends a new TASK with the remaining work to {receivers}."),
            format!(
                "Each TASK adds 1 to {me}’s deficit, which is now {deficit}. The deficit counts the tasks that \
                 haven’t been acknowledged with a SIGNAL."
            ),
        );
    }
    if !after.tasks.is_empty() {
        return Narration::new(
            format!("{me} finishes a task and starts the next one in its queue."),
            format!("{me} is still active, so it can’t leave the tree yet."),
        );
    }
    let reason = if deficit > 0 {
        format!("Its deficit (the number of unacknowledged tasks) is still {deficit}, so {me} has to keep waiting.")
    } else {
        format!("{me} acknowledged its tasks when they arrived, so it has no SIGNAL left to send.")
    };
    Narration::new(format!("{me} finishes its last task and becomes passive."), reason)
}

fn task(step: &Step<'_>, from: ProcessId) -> Option<Narration> {
    let me = step.me;
    if step.ran_line(label::ENGAGE) {
        return Some(
            Narration::new(
                format!("{me} receives a TASK and joins the tree with {from} as its parent."),
                format!(
                    "{me} becomes active. It can’t safely acknowledge this task with a SIGNAL until it is passive \
                     again and all the tasks that it sends have been acknowledged."
                ),
            )
            .key("Tree grows")
            .caption("joins"),
        );
    }
    let reason = if step.before?.engaged {
        format!(
            "{me} is already in the tree, so it doesn’t need {from} as a parent. It acknowledges \
             the task and adds it to its queue."
        )
    } else {
        format!("{me} acknowledges the task before doing it, so no process’s deficit will account for this work.")
    };
    Some(
        Narration::new(format!("{me} receives {from}’s TASK and immediately replies with a SIGNAL."), reason)
            .key("Immediate signal")
            .caption("signals at once"),
    )
}
