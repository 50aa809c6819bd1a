//! The state table, message labels, and phases of the write skew example.

use super::*;
use crate::sim::NetworkLayout;

pub const READING: &str = "Read snapshot";
pub const DECIDING: &str = "Decide";
pub const VALIDATING: &str = "Validate and commit";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &["Doctors", ""])
    .tiers(&[&["database"], &["on call"]])
    .playground(PlaygroundSpec::new().requests(&["sign off", "sign off", "sign on"]))
    .columns(&[
        StateColumn::new("state").note("as the doctor knows it"),
        StateColumn::new("transaction").short("txn"),
        StateColumn::new("read after commit").shown_as("snapshot").note("version that it read"),
    ])
    .messages(&[
        MessageLabel::new("READ", "").phase(READING),
        MessageLabel::new("ROWS", "on call {on call} · version {snapshot}").phase(READING).reply(),
        MessageLabel::new("COMMIT", "{on call} · snapshot {snapshot}").phase(VALIDATING),
        MessageLabel::new("REPLY", "{committed}").phase(VALIDATING).reply(),
    ])
    .phases(&[&[READING, DECIDING, VALIDATING]])
    .parameters(&[("think", "thinking")])
    .meanings(&[
        ("snapshot", "the database version that was read"),
        ("on call", "the on-call status that is read or written"),
        ("committed", "the outcome of the transaction"),
        ("commits", "the database version, which counts commits"),
        ("read after commit", "the database version that was read"),
    ]);

pub fn settings_note(settings: &PlanSettings<'_>) -> String {
    let level = if settings.variant("snapshot-isolation") { "snapshot isolation" } else { "serializable" };
    format!("The isolation level is {level}.")
}

pub fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    match *message {
        Message::Commit { snapshot, on_call } => {
            vec![("snapshot", snapshot.into()), ("on call", if on_call { "on call" } else { "off call" }.into())]
        }
        Message::Reply { committed } => vec![("committed", if committed { "committed" } else { "aborted" }.into())],
        _ => crate::sim::Message::fields(message),
    }
}

pub fn state_row(state: &WriteSkew) -> StateRow {
    match state {
        WriteSkew::Database(database) => StateRow::new("database")
            .pair("on call", StateCell::list(database.doctors_on_call()))
            .pair("version", StateCell::value(database.commits)),
        WriteSkew::Doctor(doctor) => {
            let goal = if doctor.on_call { "sign off" } else { "sign on" };
            let is_open = doctor.transaction != Transaction::None;
            // Once it has sent COMMIT, the doctor doesn't know what the database says.
            let status = match doctor.transaction {
                Transaction::Committing { on_call: true, .. } => "signing on",
                Transaction::Committing { on_call: false, .. } => "signing off",
                _ => Appearance::role(state).name,
            };
            StateRow::new("doctor")
                .cell("state", StateCell::value(status))
                .cell("transaction", is_open.then(|| StateCell::noted(goal, doctor.transaction.label())))
                .cell("read after commit", doctor.snapshot().map(StateCell::value))
        }
    }
}
