//! The roles, columns, message labels, and phases of Viewstamped Replication in the run view.

use crate::sim::long_lists::cell_items;

use super::*;
use crate::algorithms::consensus::narration::{entries_value, fields_with};
use crate::sim::NetworkLayout;

pub(super) const REQUESTING: &str = "Request";
pub(super) const PREPARING: &str = "Prepare";
pub(super) const COMMITTING: &str = "Commit";
pub(super) const VIEW_CHANGE: &str = "View change";
pub(super) const RECOVERY: &str = "Recovery";
pub(super) const STATE_TRANSFER: &str = "State transfer";

pub(super) const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[])
    .tiers(&[&["client"]])
    .playground(PlaygroundSpec::new().requests(&["write", "read"]).every(15))
    .columns(&[
        StateColumn::new("view").shown_as("view-number").short("view"),
        StateColumn::new("log").log(),
        StateColumn::new("commit").shown_as("commit-number").short("commit"),
        StateColumn::new("last normal").note("view").optional(),
        StateColumn::new("Quorum").shown_as("quorum").counts(&["PREPAREOK", "DOVIEWCHANGE", "RECOVERYRESPONSE"]),
        StateColumn::new("status"),
    ])
    .messages(&[
        MessageLabel::new("REQUEST", "{command}").phase(REQUESTING),
        MessageLabel::new("PREPARE", "op {op} · {command} · view {view}").phase(PREPARING),
        MessageLabel::new("PREPAREOK", "op {op} · view {view}").phase(PREPARING).reply().like("PREPARE"),
        MessageLabel::new("REPLY", "value {value}").phase(COMMITTING).reply().like("REQUEST"),
        MessageLabel::new("COMMIT", "up to op {commit} · view {view}").heartbeat(),
        MessageLabel::new("STARTVIEWCHANGE", "view {view}").phase(VIEW_CHANGE),
        MessageLabel::new("DOVIEWCHANGE", "view {view} · log {log}").capsule("log").phase(VIEW_CHANGE),
        MessageLabel::new("STARTVIEW", "view {normal in} · log {log}").phase(VIEW_CHANGE),
        MessageLabel::new("GETSTATE", "after op {after}").phase(STATE_TRANSFER),
        MessageLabel::new("NEWSTATE", "log {log}").phase(STATE_TRANSFER).reply(),
        MessageLabel::new("RECOVERY", "").phase(RECOVERY),
        MessageLabel::new("RECOVERYRESPONSE", "view {normal in} · log {log}").capsule("log").phase(RECOVERY).reply(),
    ])
    .phases(&[&[REQUESTING, PREPARING, COMMITTING], &[VIEW_CHANGE], &[RECOVERY], &[STATE_TRANSFER]])
    .meanings(&[
        ("view", "determines who the primary is"),
        ("status", "normal, view change, or recovering"),
        ("log", "operations in op number order"),
        ("commit", "op number of the latest commit"),
        ("op", "position in the log"),
        ("last normal", "its last view with normal status"),
        ("normal in", "sender’s last view with normal status"),
        ("client table", "each client’s latest operation"),
        ("acknowledged", "highest PREPAREOK from each backup"),
        ("heard", "replicas counted toward a quorum"),
        ("states", "logs collected so far"),
        ("crashes", "crashes it knows about"),
        ("nonce", "identifies one recovery attempt"),
        ("after", "its latest op number"),
        ("operation", "the client’s pending request"),
        ("command", "the client’s command"),
        ("number", "the client’s request number"),
        ("value", "the result"),
    ])
    .scenarios(&[ScenarioView::of(&["pick-longest-log", "truncate-first"]).columns(&[
        "view",
        "log",
        "last normal",
        "commit",
        "Quorum",
    ])]);

pub(super) fn state_row(process: &ViewstampedReplication, _: &LocalEnv, _: &Options) -> StateRow {
    let replica = match process {
        ViewstampedReplication::Replica(replica) => replica,
        ViewstampedReplication::Client { client, .. } => {
            return StateRow::new("client").pair("request", StateCell::or_none(client.open.map(|open| open.text())));
        }
    };
    let (majority, op) = ((replica.group.majority() as u16, replica.group.0), replica.log.len());
    let (role, quorum) = match replica.status {
        Status::Normal if replica.is_primary() => (
            "primary",
            (replica.commit < op).then(|| StateCell::quorum(replica.holders(op), majority, format!("op {op}"))),
        ),
        Status::Normal => ("backup", None),
        Status::ViewChange if replica.primary() == replica.me => {
            ("next primary", Some(StateCell::quorum(replica.states.keys(), majority, "logs")))
        }
        Status::ViewChange => ("backup", None),
        Status::Recovering => ("recovering", Some(StateCell::quorum(replica.heard.iter(), majority, "recovery"))),
    };
    let entry = |command: &Command| CellItem::new(command.what.text()).note(format!("from {}", command.client));
    let goal = match replica.status {
        Status::Normal => Some(format!("commit operation {op}")),
        Status::ViewChange => Some("start the new view".to_owned()),
        Status::Recovering => Some("recover".to_owned()),
    };
    StateRow::new(role)
        .waits_to(goal, "Quorum", ("replicas", ProcessId::all(majority.1)))
        .cell("log", StateCell::log(cell_items(replica.log.0.iter(), entry), replica.commit))
        .cell("Quorum", quorum)
}

pub(super) fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    match message {
        Message::DoViewChange { state, .. }
        | Message::StartView(state)
        | Message::NewState { state, .. }
        | Message::RecoveryResponse { state, .. } => {
            fields_with(message, "log", entries_value(state.log.0.iter().copied().map(Some)))
        }
        _ => crate::sim::Message::fields(message),
    }
}
