//! Checks the stages of programming assignments, one in each worker.

use yew::Callback;

use super::check_runner::{CheckRunner, Report};
use super::task::Task;
use crate::session::route::Page;
use crate::session::{AssignmentMessage, Input, Session, StageNews, StageTask};
use crate::ui::browser::browser;

/// Each worker can need a few hundred megabytes.
const MAX_WORKERS: u32 = 4;

/// The workers, each with its task. An idle one is kept, because it is faster than a new one.
#[derive(Default)]
pub struct StageRunners(Vec<(Option<StageTask>, CheckRunner)>);

impl StageRunners {
    /// Starts the stages that the session waits for, and stops all others.
    pub fn sync(&mut self, session: &Session, dispatch: &Callback<Input>) {
        let mut tasks = session.workspace.assignments.tasks().peekable();
        if tasks.peek().is_none() && session.current_route().page != Page::Assignment {
            return self.0.clear();
        }
        let wanted: Vec<StageTask> = tasks.take(browser::worker_count().min(MAX_WORKERS) as usize).collect();
        self.0.retain_mut(|(task, runner)| {
            task.take_if(|task| !wanted.contains(task));
            task.is_some() || runner.is_finished()
        });
        for task in wanted {
            if self.0.iter().any(|(running, _)| running.as_ref() == Some(&task)) {
                continue;
            }
            let (stage, report) = (Task::Stage(task.clone()), report(task.clone(), dispatch.clone()));
            match self.0.iter_mut().find(|(running, _)| running.is_none()) {
                Some((running, runner)) => {
                    *running = Some(task);
                    runner.restart(&stage, report);
                }
                None => self.0.push((Some(task), CheckRunner::start(&stage, report))),
            }
        }
    }
}

fn report(task: StageTask, dispatch: Callback<Input>) -> Report {
    Callback::from(move |answer: String| {
        let news = serde_json::from_str(&answer).unwrap_or(StageNews::Interrupted);
        let is_over = !matches!(news, StageNews::Searching(_));
        dispatch.emit(AssignmentMessage::News(Box::new((task.clone(), news))).into());
        is_over
    })
}
