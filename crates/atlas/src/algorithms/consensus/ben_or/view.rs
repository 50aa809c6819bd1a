//! The state table, message labels, and phases of Ben-Or's consensus.

use super::*;
use crate::sim::NetworkLayout;

pub const REPORTING: &str = "Report";
pub const PROPOSING: &str = "Propose";
pub const ENDING: &str = "Decide, adopt, or flip";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[""])
    .columns(&[
        StateColumn::new("x").shown_as("estimate"),
        StateColumn::new("decided"),
        StateColumn::new("reports").note("in this round"),
        StateColumn::new("proposals").note("? means no value"),
        StateColumn::new("k").shown_as("round"),
    ])
    .messages(&[
        MessageLabel::new("REPORT", "value {x} · round {k}").capsule("x").phase(REPORTING),
        MessageLabel::new("PROPOSAL", "{v} · round {k}").capsule("v").phase(PROPOSING),
    ])
    .phases(&[&[REPORTING, PROPOSING, ENDING]])
    .meanings(&[
        ("k", "the round"),
        ("x", "the current estimate, 0 or 1"),
        ("v", "the majority’s value, if it saw one"),
        ("proposed", "whether it has proposed in this round"),
        ("reports", "reports received, by round and sender"),
        ("proposals", "proposals received, by round and sender"),
    ]);

pub fn settings_note(settings: &PlanSettings<'_>) -> String {
    format!("Up to f = {} of the n = {} processes may crash.", max_failures(settings), settings.processes())
}

pub fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    match *message {
        Message::Proposal { round, value } => vec![("k", round.into()), ("v", Value::text(proposal_phrase(value)))],
        Message::Report { .. } => crate::sim::Message::fields(message),
    }
}

/// A proposed value, or the paper's “?” for a proposal without one.
fn proposal_text(value: Option<u32>) -> String {
    value.map_or("?".to_owned(), |value| value.to_string())
}

/// A proposed value for labels and sentences, where a bare “?” would be unclear.
fn proposal_phrase(value: Option<u32>) -> String {
    value.map_or("with no value".to_owned(), |value| format!("value {value}"))
}

/// One slot for each sender.
fn slots(process_count: u16, text: impl Fn(ProcessId) -> Option<String>) -> StateCell {
    StateCell::slots(ProcessId::all(process_count).map(|sender| text(sender).unwrap_or_else(|| "–".to_owned())))
}

pub fn reports_cell(process_count: u16, reports: Option<&Map<ProcessId, u32>>) -> StateCell {
    slots(process_count, |sender| Some(reports?.get(&sender)?.to_string()))
}

pub fn proposals_cell(process_count: u16, proposals: Option<&Map<ProcessId, Option<u32>>>) -> StateCell {
    slots(process_count, |sender| Some(proposal_text(*proposals?.get(&sender)?)))
}

pub fn state_row(process: &BenOr, env: &LocalEnv) -> StateRow {
    let (reports, proposals) = (process.reports.get(&process.round), process.proposals.get(&process.round));
    StateRow::new("process")
        .note(if process.halted { "halted" } else { "" })
        .cell("reports", reports_cell(env.process_count, reports))
        .cell("proposals", proposals_cell(env.process_count, proposals))
}
