//! How the pictures and the inspector show a process.

use crate::sim::long_lists::cell_items;

use super::*;
use crate::sim::{NetworkLayout, ProcessParts};
use words::{ACKNOWLEDGING, LEASING, STORING, WORKING};

impl Appearance for WorkQueue {
    const TAKEAWAY: &'static str = "Leases give at-least-once execution, so a task’s side effects must be idempotent.";
    const NEXT: &'static str = "mapreduce";
    const CHARTED: &'static [&'static str] = &["open tasks"];
    const VIEW: ViewSpec = ViewSpec::new()
        .settings(include_str!("settings.tsv"))
        .layout(NetworkLayout::Rows, &[""])
        .tiers(&[&["supervisor"], &["idle"], &["storage"]])
        .playground(PlaygroundSpec::new().every(3).target(C))
        .columns(&[
            StateColumn::new("tasks").note("the queue").queue(),
            StateColumn::new("task").note("worker’s view"),
            StateColumn::new("outputs").queue(),
            StateColumn::new("Lease").shown_as("lease").note("time left").timer(&["lease"]),
            StateColumn::new("on its disk").shown_as("local outputs").optional(),
        ])
        .messages(&[
            MessageLabel::new("PULL", "").phase(LEASING),
            MessageLabel::new("TASK", "{task} · token {token}").phase(LEASING).reply(),
            MessageLabel::new("EXTEND", "task {task} · token {token}").phase(WORKING),
            MessageLabel::new("PUT", "task {task} · token {token}").phase(STORING),
            MessageLabel::new("REPLY", "{stored}").phase(STORING).reply(),
            MessageLabel::new("DONE", "task {task} · token {token}").phase(ACKNOWLEDGING),
            MessageLabel::new("ACK", "task {task}").phase(ACKNOWLEDGING).reply(),
        ])
        .phases(&[&[LEASING, WORKING, STORING, ACKNOWLEDGING]])
        .parameters(&[("lease", "lease"), ("work", "task")])
        .meanings(&[
            ("task", "the task’s number"),
            ("token", "the fencing token, which increases with each lease of a task"),
            ("stored", "whether the storage service accepted the output"),
            ("tasks", "every task, with its lease or its result"),
            ("idle", "the workers that are waiting for a task"),
            ("outputs", "the stored output of each task"),
            ("on its disk", "tasks whose output only this worker has"),
        ])
        .scenarios(&[ScenarioView::of(&["output-on-disk"]).columns(&["tasks", "task", "on its disk", "Lease"])]);

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.place(0);
        match self {
            Self::Supervisor(supervisor) => super::parts::supervisor(parts, supervisor),
            Self::Storage(storage) => super::parts::storage(parts, storage),
            Self::Worker(worker) => super::parts::worker(parts, worker),
        }
    }

    fn observed_parts(all: &GlobalState<'_, Self>, process: ProcessId, parts: &mut ProcessParts) {
        super::parts::observed(all, process, parts);
    }

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Supervisor(_) => ("supervisor", RoleStyle::Coordinator),
            Self::Storage(_) => ("storage", RoleStyle::Plain),
            Self::Worker(worker) => match worker.state {
                WorkerState::Idle => ("idle", RoleStyle::Plain),
                WorkerState::Working(_) => ("working", RoleStyle::Holder),
                WorkerState::Storing(_) => ("storing", RoleStyle::Informed),
                WorkerState::Reporting(_) => ("reporting", RoleStyle::Informed),
            },
        };
        Role { name, style }
    }

    fn state_row(&self, _: &LocalEnv, options: &Options) -> StateRow {
        let task_item = |id: &TaskId| CellItem::new(format!("task {id}"));
        match self {
            Self::Supervisor(supervisor) => {
                let tasks = cell_items(supervisor.tasks.iter(), |(id, task)| match task.state {
                    TaskState::Ready => task_item(id).note("ready").pending(true),
                    TaskState::Leased(worker) => task_item(id).note(format!("at {worker}")).pending(true),
                    TaskState::Done(worker, _) => task_item(id).note(format!("done: {worker}")),
                });
                StateRow::new("supervisor").cell("tasks", StateCell::queue(tasks))
            }
            Self::Storage(storage) => {
                let outputs = cell_items(storage.outputs.iter(), |(id, output)| {
                    task_item(id).note(format!("token {}", output.token))
                });
                StateRow::new("storage").cell("outputs", StateCell::queue(outputs))
            }
            Self::Worker(worker) => {
                let lease = worker
                    .lease()
                    .map(|lease| StateCell::noted(format!("task {}", lease.task), format!("token {}", lease.token)));
                // The output exists as soon as the work is done, although the worker only records it at the ACK.
                let mut local_tasks = worker.local_tasks();
                if options.local_output
                    && let WorkerState::Reporting(finished) = worker.state
                {
                    local_tasks.insert(finished.task);
                }
                StateRow::new("worker")
                    .note(self.role().name)
                    .cell("task", lease.unwrap_or_else(|| StateCell::value("none")))
                    .cell("on its disk", StateCell::list(local_tasks.iter().map(|id| format!("task {id}"))))
            }
        }
    }

    fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
        let Message::Reply { lease, stored } = message else { return sim::Message::fields(message) };
        let verdict = Value::text(if *stored { "stored" } else { "rejected" });
        lease.fields().into_iter().chain([("stored", verdict)]).collect()
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    /// The fencing token.
    fn badge(&self) -> Option<Badge> {
        match self {
            Self::Worker(worker) => worker.lease().map(|lease| Badge { letter: 'T', number: lease.token }),
            Self::Supervisor(_) | Self::Storage(_) => None,
        }
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        match self {
            Self::Supervisor(supervisor) => {
                summary.cells = supervisor.tasks.iter().map(|(&id, task)| task.cell(id)).collect();
                if !supervisor.idle.is_empty() {
                    summary.notes.push(("idle", Value::processes(&supervisor.idle)));
                }
            }
            Self::Storage(storage) => {
                let cell = |(id, output): (&TaskId, &Output)| LogCell {
                    text: format!("{id} {}", output.by),
                    tint: output.token,
                    settled: true,
                };
                summary.cells = storage.outputs.iter().map(cell).collect();
                if !storage.outputs.is_empty() {
                    let tokens: Vec<u32> = storage.outputs.values().map(|output| output.token).collect();
                    summary.notes.push(("tokens", tokens.to_value()));
                }
            }
            Self::Worker(worker) => {
                summary.notes.extend(worker.lease().map(|lease| ("task", lease.task.to_value())));
                if !worker.local_outputs.is_empty() {
                    summary.notes.push(("on its disk", worker.local_tasks().to_value()));
                }
            }
        }
        summary
    }

    fn chart_values(&self) -> Vec<u32> {
        let unfinished_count = match self {
            Self::Supervisor(supervisor) => {
                supervisor.tasks.values().filter(|task| !matches!(task.state, TaskState::Done(..))).count()
            }
            Self::Storage(_) | Self::Worker(_) => 0,
        };
        vec![unfinished_count as u32]
    }
}

impl Task {
    /// Cell of a task: its number, and the worker that has it.
    fn cell(&self, id: TaskId) -> LogCell {
        let (text, settled) = match self.state {
            TaskState::Ready => (id.to_string(), false),
            TaskState::Leased(worker) => (format!("{id} {worker}"), false),
            TaskState::Done(worker, _) => (format!("{id} {worker}"), true),
        };
        LogCell { text, tint: self.token, settled }
    }

    fn display_value(&self, id: TaskId) -> Value {
        let token = self.token;
        Value::text(match self.state {
            TaskState::Ready => format!("{id}: ready"),
            TaskState::Leased(worker) => format!("{id}: leased to {worker} with token {token}"),
            TaskState::Done(worker, token) => format!("{id}: done by {worker} with token {token}"),
        })
    }
}

impl Worker {
    /// Tasks whose output is on its disk.
    fn local_tasks(&self) -> Set<TaskId> {
        self.local_outputs.iter().map(|lease| lease.task).collect()
    }
}

fn tasks_variable(tasks: &SharedMap<TaskId, Task>) -> Variable {
    Variable::durable("tasks", Value::List(tasks.iter().map(|(&id, task)| task.display_value(id)).collect()))
}

fn outputs_variable(outputs: &SharedMap<TaskId, Output>) -> Variable {
    let describe =
        |(id, output): (&TaskId, &Output)| Value::text(format!("{id}: from {} with token {}", output.by, output.token));
    Variable::durable("outputs", Value::List(outputs.iter().map(describe).collect()))
}

impl Variables for Stable {
    /// The supervisor has tasks, the storage has outputs.
    fn variables(&self) -> Vec<Variable> {
        let mut variables = Vec::new();
        if !self.tasks.is_empty() {
            variables.push(tasks_variable(&self.tasks));
        }
        if !self.outputs.is_empty() {
            variables.push(outputs_variable(&self.outputs));
        }
        variables
    }
}

impl Variables for WorkQueue {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Supervisor(supervisor) => {
                vec![tasks_variable(&supervisor.tasks), Variable::volatile("idle", supervisor.idle.to_value())]
            }
            Self::Storage(storage) => vec![outputs_variable(&storage.outputs)],
            Self::Worker(worker) => {
                let lease = worker.lease();
                vec![
                    Variable::volatile("state", self.role().name),
                    Variable::volatile("task", lease.map(|lease| lease.task).to_value()),
                    Variable::volatile("token", lease.map(|lease| lease.token).to_value()),
                    Variable::volatile("on its disk", worker.local_tasks().to_value()),
                ]
            }
        }
    }
}
