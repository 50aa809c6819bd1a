//! The state table, message labels, and phases of RAMP-Fast.

use crate::sim::long_lists::cell_items;

use super::words::item_name;
use super::*;
use crate::sim::NetworkLayout;

pub const PREPARING: &str = "Prepare";
pub const COMMITTING: &str = "Commit";
pub const READING: &str = "Round 1: Read";
pub const REPAIRING: &str = "Round 2: Repair";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[""])
    .tiers(&[&["client"], &["partition"]])
    .playground(PlaygroundSpec::new().requests(&["write all", "read all"]).every(4))
    .columns(&[
        StateColumn::new("versions").note("newest first"),
        StateColumn::new("latestCommit").short("latest").note("timestamp"),
    ])
    .messages(&[
        MessageLabel::new("PREPARE", "{version} · timestamp {timestamp} · also wrote {metadata}").phase(PREPARING),
        MessageLabel::new("PREPARED", "").phase(PREPARING).reply(),
        MessageLabel::new("COMMIT", "timestamp {timestamp}").phase(COMMITTING),
        MessageLabel::new("COMMITTED", "").phase(COMMITTING).reply(),
        MessageLabel::new("GET", "{timestamp}"),
        MessageLabel::new("VERSION", "{version} · timestamp {timestamp} · also wrote {metadata}").reply(),
    ])
    .phases(&[&[PREPARING, COMMITTING], &[READING, REPAIRING]])
    .meanings(&[
        ("version", "an item and its value"),
        ("timestamp", "identifies a write transaction"),
        ("metadata", "the other items that the transaction wrote"),
        ("round", "matches a reply to its request"),
        ("versions", "prepared and committed versions"),
        ("latestCommit", "the highest committed timestamp"),
        ("write set", "the items of its last write"),
        ("awaited", "partitions that haven’t replied yet"),
        ("read", "the versions that it has read"),
    ]);

pub fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    let fields = |version: &Version| {
        let name = Value::text(version.to_string());
        vec![("version", name), ("timestamp", version.timestamp.into()), ("metadata", Value::text(metadata(version)))]
    };
    match message {
        Message::Prepare { version } => fields(version),
        Message::Version { version, round } => [fields(version), vec![("round", (*round).into())]].concat(),
        Message::Get { timestamp, round } => {
            let wanted = timestamp.map_or("latest".to_owned(), |timestamp| format!("timestamp {timestamp}"));
            vec![("timestamp", Value::text(wanted)), ("round", (*round).into())]
        }
        _ => crate::sim::Message::fields(message),
    }
}

/// The other items that a version's transaction wrote, as in “{y, z}”.
fn metadata(version: &Version) -> String {
    format!("{{{}}}", version.siblings.iter().map(|&item| item_name(item)).collect::<Vec<_>>().join(", "))
}

pub fn state_row(state: &RampFast, env: &LocalEnv) -> StateRow {
    let client = match state {
        RampFast::Client(client) => client,
        RampFast::Partition(Partition { versions, latest_commit }) => {
            let items = cell_items(versions.iter().rev(), |version| {
                let note = match version.siblings.is_empty() {
                    true => format!("at time {}", version.timestamp),
                    false => format!("at time {}, also wrote {}", version.timestamp, metadata(version)),
                };
                CellItem::new(version).note(note.as_str()).pending(version.timestamp > *latest_commit)
            });
            return StateRow::new(format!("partition {}", item_name(env.me)))
                .cell("versions", StateCell::versions(items));
        }
    };
    let is_writing = matches!(client.phase, Phase::Preparing | Phase::Committing);
    let task = match client.phase {
        Phase::Idle => "",
        _ if is_writing => "writer",
        _ => "reader",
    };
    StateRow::new("client")
        .note(task)
        .pair("phase", StateCell::value(client.phase.label()))
        .pair("time", is_writing.then(|| StateCell::value(client.timestamp)))
        .pair("read", (!client.read.is_empty()).then(|| StateCell::list(&client.read)))
}
