//! How the pictures and the inspector show a node.

use super::versions::{clock_value, display_value};
use super::*;

impl Appearance for Dynamo {
    const TAKEAWAY: &'static str = "A read surely meets the last write only if the copies that they use must overlap.";
    const NEXT: &'static str = "merkle-anti-entropy";
    const CHARTED: &'static [&'static str] = &["siblings"];
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Deliver, IndicationKind::Abort];

    fn role(&self) -> Role {
        let (name, style) = if !self.operations.is_empty() {
            ("coordinator", RoleStyle::Coordinator)
        } else if self.pending_request.is_some() {
            ("client waits", RoleStyle::Candidate)
        } else if !self.stable.hints.is_empty() {
            ("stand-in", RoleStyle::Informed)
        } else if self.is_replica {
            ("replica", RoleStyle::Plain)
        } else {
            ("other node", RoleStyle::Plain)
        };
        Role { name, style }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn holdings(&self, env: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(Holdings::from_summary(&self.summary(env.process_count)))
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let mut summary = ProcessSummary::default();
        let tint = |version: &Version| u32::from(version.dot.replica.0) + 1;
        let stored_cell = |version: &Version| LogCell { text: cell_text(version), tint: tint(version), settled: true };
        summary.cells = self.stable.store.iter().map(stored_cell).collect();
        for (replica, hint) in &self.stable.hints {
            let hinted_cell = |version: &Version| LogCell {
                text: format!("{}→{replica}", cell_text(version)),
                tint: tint(version),
                settled: false,
            };
            summary.cells.extend(hint.versions.iter().map(hinted_cell));
        }
        if let Some((_, operation)) = self.operations.iter().next_back() {
            let label = if operation.task == Task::Get { "read from" } else { "written to" };
            let (have, of, enough) = (operation.answers.len() as u16, operation.replica_count, operation.quorum_size);
            summary.pips.push(QuorumProgress { label: label.to_owned(), have, of, enough });
            summary.quorum = operation.answers.keys().copied().collect();
        }
        let clocks: Vec<String> =
            self.stable.store.iter().map(|version| clock_value(&version.clock()).to_string()).collect();
        if !clocks.is_empty() {
            summary.notes.push(("", Value::text(clocks.join(" "))));
        }
        summary
    }

    fn counts_for(&self, from: ProcessId, message: &Message) -> Option<u8> {
        let (Message::Versions { operation, .. } | Message::Ack { operation }) = message else { return None };
        let (latest_number, latest_operation) = self.operations.iter().next_back()?;
        (latest_number == operation && !latest_operation.answers.contains_key(&from)).then_some(0)
    }

    fn chart_values(&self) -> Vec<u32> {
        vec![self.stable.store.iter().len() as u32]
    }
}

/// Text of a version's cell: its value, or a cross for a tombstone.
fn cell_text(version: &Version) -> String {
    if version.is_tombstone() { "×".to_owned() } else { version.value.to_string() }
}

pub(super) fn pending_request_value(pending_request: &Option<PendingRequest>) -> Value {
    match pending_request {
        None => Value::Nothing,
        Some(PendingRequest { request: Request::Delete, coordinator, .. }) => {
            Value::text(format!("deletes through {coordinator}"))
        }
        Some(PendingRequest { request: Request::Read, coordinator, .. }) => {
            Value::text(format!("reads through {coordinator}"))
        }
        Some(PendingRequest { request: Request::Write(value), coordinator, .. }) => {
            Value::text(format!("writes {value} through {coordinator}"))
        }
    }
}

/// The latest operation, as the inspector shows it.
pub(super) fn operation_variables(operations: &Map<u32, Operation>) -> [(&'static str, Value); 2] {
    let latest = operations.values().next_back();
    let task = |operation: &Operation| match &operation.task {
        Task::Get => Value::text(format!("read for {}", operation.client)),
        Task::Put(version) => Value::text(format!("write {} for {}", display_value(&version.value), operation.client)),
    };
    let answers = latest.map_or(Value::Nothing, |operation| Value::processes(operation.answers.keys()));
    [("coordinates", latest.map_or(Value::Nothing, task)), ("answered", answers)]
}

pub(super) fn hints_value(hints: &Map<ProcessId, Hint>) -> Value {
    let hint =
        |(replica, hint): (&ProcessId, &Hint)| Value::text(format!("for {replica}: {}", hint.versions.to_value()));
    Value::List(hints.iter().map(hint).collect())
}
