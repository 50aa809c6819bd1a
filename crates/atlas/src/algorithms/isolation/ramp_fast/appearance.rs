//! How the pictures and the inspector show a process.

use super::*;
use crate::sim::ProcessParts;

impl Appearance for RampFast {
    const TAKEAWAY: &'static str =
        "Each version lists its transaction’s other writes, so readers can fetch any they missed.";
    const NEXT: &'static str = "invariant-confluence";
    const VIEW: ViewSpec = view::VIEW;
    const ENDS_REQUEST: &'static [IndicationKind] = &[IndicationKind::Decide, IndicationKind::Deliver];

    fn parts(&self, parts: &mut ProcessParts, _: &LocalEnv, _: &Options) {
        parts.place(0);
        match self {
            Self::Partition(partition) => super::parts::partition(parts, partition),
            Self::Client(client) => super::parts::client(parts, client),
        }
    }

    fn role(&self) -> Role {
        let (name, style) = match self {
            Self::Partition(_) => ("partition", RoleStyle::Coordinator),
            Self::Client(_) => ("client", RoleStyle::Plain),
        };
        Role { name, style }
    }

    fn narrate(step: &StepView<'_, Self>) -> Option<Narration> {
        words::narrate(step)
    }

    fn state_row(&self, env: &LocalEnv, _: &Self::Options) -> StateRow {
        view::state_row(self, env)
    }

    fn shown_fields(message: &Self::Message) -> Vec<(&'static str, Value)> {
        view::shown_fields(message)
    }

    /// A partition's versions from the visible one on, or what a client has read. Dashed cells are only prepared, or
    /// not returned yet.
    fn summary(&self, _: u16) -> ProcessSummary {
        let cell = |version: &Version, settled| LogCell { text: version.to_string(), tint: version.timestamp, settled };
        let cells = match self {
            Self::Partition(Partition { versions, latest_commit }) => {
                let current = versions.iter().filter(|version| version.timestamp >= *latest_commit);
                current.map(|version| cell(version, version.timestamp == *latest_commit)).collect()
            }
            Self::Client(client) => client.read.iter().map(|version| cell(version, !client.is_reading())).collect(),
        };
        ProcessSummary { cells, ..ProcessSummary::default() }
    }
}

impl Variables for RampFast {
    fn variables(&self) -> Vec<Variable> {
        match self {
            Self::Partition(partition) => partition.variables(),
            Self::Client(client) => client.variables(),
        }
    }
}

impl std::fmt::Display for Version {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{}={}", words::item_name(self.item), self.value)
    }
}

impl ToValue for Version {
    fn to_value(&self) -> Value {
        let siblings_prefix = if self.siblings.is_empty() { "" } else { ", with " };
        Value::text(format!(
            "{self} (timestamp {}{siblings_prefix}{})",
            self.timestamp,
            words::item_names(&self.siblings)
        ))
    }
}
