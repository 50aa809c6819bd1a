//! The state table, message labels, and phases of Spanner's commit wait.

use crate::sim::long_lists::cell_items;

use super::shard::ShardRole;
use super::*;
use crate::sim::NetworkLayout;

pub const LOCKING: &str = "Lock and prepare";
pub const WAITING: &str = "Commit wait";
pub const COMMITTING: &str = "Commit";
pub const READING: &str = "Snapshot read";

pub const VIEW: ViewSpec = ViewSpec::new()
    .picture("TrueTime")
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Columns, &["", ""])
    .tiers(&[&["client"], &["shard"]])
    // The shards' clocks differ by more than the time between two requests, so only commit wait keeps them in order.
    .playground(
        PlaygroundSpec::new()
            .parameters(&[("epsilon", 80)])
            .clocks(&[(75_000, 0), (-75_000, 0)])
            .requests(&["write both", "read both", "write x", "write y"])
            .every(12)
            .target(A),
    )
    .columns(&[
        StateColumn::new("TT.now()").shown_as("TrueTime").note("earliest to latest, in ms"),
        StateColumn::new("versions").note("value and timestamp"),
        StateColumn::new("lock").note("pending write"),
        StateColumn::new("Commit wait").shown_as("commit wait").short("wait").timer(&["end of commit wait"]),
        StateColumn::new("last").note("highest timestamp").optional(),
        StateColumn::new("reads that wait").shown_as("waiting reads").short("reads").optional(),
    ])
    .messages(&[
        MessageLabel::new("WRITE", "value {value}").phase(LOCKING),
        MessageLabel::new("PREPARE", "value {value}").phase(LOCKING),
        MessageLabel::new("PREPARED", "timestamp ≥ {timestamp}").phase(LOCKING).reply(),
        MessageLabel::new("COMMIT", "timestamp {timestamp}").phase(COMMITTING),
        MessageLabel::new("DONE", "timestamp {timestamp}").phase(COMMITTING).reply().like("WRITE"),
        MessageLabel::new("READ", "timestamp {timestamp}").phase(READING),
        MessageLabel::new("VALUE", "{value}").phase(READING).reply().like("READ"),
    ])
    .phases(&[&[LOCKING, WAITING, COMMITTING], &[READING]])
    .parameters(&[("epsilon", "ε")])
    .meanings(&[
        ("timestamp", "the transaction’s timestamp, or a lower bound for it"),
        ("number", "the client’s transaction number"),
        ("both", "whether to write both x and y"),
        ("versions", "committed values and their timestamps"),
        ("last", "the highest timestamp assigned or read"),
        ("lock", "the transaction that holds the write lock"),
        ("reads that wait", "the number of reads that can’t be answered yet"),
    ])
    .scenarios(&[ScenarioView::of(&["read-beside-a-write", "answer-at-once", "no-promise"]).columns(&[
        "versions",
        "lock",
        "last",
        "reads that wait",
    ])]);

pub fn settings_note(settings: &PlanSettings<'_>) -> String {
    format!("TrueTime assumes that every clock is within {} ms of the true time.", settings.number("epsilon"))
}

/// A timestamp in milliseconds, without rounding, because two timestamps often differ by only one microsecond.
pub fn exact_millis(micros: u64) -> String {
    match (micros / MILLISECOND, micros % MILLISECOND) {
        (whole, 0) => whole.to_string(),
        (whole, fraction) => format!("{whole}.{fraction:03}"),
    }
}

pub fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    let exact = |value| if let Value::Time(time) = value { Value::text(exact_millis(time.0)) } else { value };
    crate::sim::Message::fields(message).into_iter().map(|(name, value)| (name, exact(value))).collect()
}

pub fn state_row(state: &Spanner, env: &LocalEnv, options: &Options) -> StateRow {
    let shard = match state {
        Spanner::Shard(shard) => shard,
        Spanner::Client(client) => {
            return match client.pending_request {
                Some(request) => StateRow::new("client").pair("transaction", StateCell::value(request.description())),
                None => StateRow::new("client").pair("", StateCell::noted("", "no transaction")),
            };
        }
    };
    let role = match shard.lock.as_ref().map(|write| write.role) {
        Some(ShardRole::Coordinator) => "coordinator",
        Some(ShardRole::Participant) => "participant",
        Some(ShardRole::Alone) | None => "",
    };
    let earliest = exact_millis(env.clock.0.saturating_sub(options.epsilon));
    let latest = exact_millis(env.clock.0 + options.epsilon);
    let versions = shard.versions.0.iter().rev().chain(&[(0, 0)]);
    let versions = cell_items(versions, |&(at, value)| CellItem::new(value).note(format!("at {}", exact_millis(at))));
    let lock = shard.lock.as_ref().map_or(StateCell::value("none"), |write| {
        let timestamp = match (write.timestamp, write.role) {
            (0, _) => "preparing".to_owned(),
            (at, ShardRole::Participant) => format!("time ≥ {}", exact_millis(at)),
            (at, _) => format!("at {}", exact_millis(at)),
        };
        StateCell::noted(write.id.0, timestamp)
    });
    StateRow::new(if env.me == X { "shard for x" } else { "shard for y" })
        .note(role)
        .cell("TT.now()", StateCell::value(format!("{earliest} to {latest}")))
        .cell("versions", StateCell::versions(versions))
        .cell("lock", lock)
        .cell("last", StateCell::value(exact_millis(shard.last)))
        .cell("reads that wait", StateCell::list(shard.waiting_reads.iter().map(|(client, ..)| client)))
}
