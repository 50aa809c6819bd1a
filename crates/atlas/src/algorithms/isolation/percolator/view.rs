//! The state table, message labels, and phases of Percolator.

use super::*;
use crate::sim::NetworkLayout;

pub const READING: &str = "Read";
pub const PREWRITING: &str = "Prewrite";
pub const COMMITTING_PRIMARY: &str = "Commit primary";
pub const COMMITTING_SECONDARY: &str = "Commit secondary";
pub const RESOLVING: &str = "Resolve a lock";

pub const VIEW: ViewSpec = ViewSpec::new()
    .settings(include_str!("settings.tsv"))
    .layout(NetworkLayout::Rows, &[""])
    .tiers(&[&["oracle"], &["client"], &["row"]])
    .playground(
        PlaygroundSpec::new().requests(&["transfer", "read"]).values(RequestValues::Scattered).every(20).target(D),
    )
    .columns(&[
        StateColumn::new("data").note("balance"),
        StateColumn::new("lock").note("open transaction"),
        StateColumn::new("write").note("commit records"),
    ])
    .messages(&[
        MessageLabel::new("WHEN", "").shown_as("GET-TIMESTAMP"),
        MessageLabel::new("TIMESTAMP", "{ts}").reply(),
        MessageLabel::new("GET", "as of time {start}").phase(READING),
        MessageLabel::new("VALUE", "{value}").phase(READING).reply(),
        MessageLabel::new("LOCKED", "since time {by}").phase(READING).reply(),
        MessageLabel::new("PREWRITE", "balance {value}").phase(PREWRITING),
        MessageLabel::new("COMMIT", "at time {commit}"),
        MessageLabel::new("REPLY", "{done}").reply(),
        MessageLabel::new("RESOLVE", "lock from time {by}").phase(RESOLVING),
        MessageLabel::new("FATE", "{commit}").shown_as("STATUS").phase(RESOLVING).reply(),
        MessageLabel::new("UNDO", "lock from time {start}").shown_as("ROLLBACK"),
    ])
    .phases(&[&[READING, PREWRITING, COMMITTING_PRIMARY, COMMITTING_SECONDARY], &[RESOLVING]])
    .meanings(&[
        ("start", "the transaction’s start timestamp"),
        ("commit", "the transaction’s commit timestamp"),
        ("by", "the start timestamp of the lock’s owner"),
        ("ts", "a new timestamp"),
        ("value", "the row’s balance"),
        ("done", "whether the request succeeded"),
        ("data", "balances, by start timestamp"),
        ("lock", "the start timestamp of the lock’s owner"),
        ("write", "start timestamps, by commit timestamp"),
        ("last", "the last timestamp issued"),
        ("amount", "the amount to transfer"),
        ("read", "the balances read so far"),
    ]);

pub fn shown_fields(message: &Message) -> Vec<(&'static str, Value)> {
    match *message {
        Message::Reply { start, done } => {
            vec![("start", start.into()), ("done", if done { "ok" } else { "failed" }.into())]
        }
        Message::Fate { by, commit } => {
            let status = commit.map_or("rolled back".to_owned(), |commit| format!("committed at {commit}"));
            vec![("by", by.into()), ("commit", Value::text(status))]
        }
        _ => crate::sim::Message::fields(message),
    }
}

pub fn state_row(state: &Percolator, env: &LocalEnv) -> StateRow {
    match state {
        Percolator::Oracle(last) => StateRow::new("timestamp oracle").pair("last timestamp", StateCell::value(last)),
        Percolator::Account(account) => server_row(account, env.me == PRIMARY),
        Percolator::Client(client) => client_row(client),
    }
}

fn server_row(account: &Account, is_primary: bool) -> StateRow {
    let version = |ts: Timestamp, value: String| CellItem::new(value).note(format!("at time {ts}"));
    let data = account.data.iter().rev();
    let data = data.map(|(&start, value)| version(start, value.to_string()).pending(account.lock == Some(start)));
    let write = account
        .write
        .iter()
        .rev()
        .map(|(&commit, start)| CellItem::new(format!("time {commit}")).note(format!("→ data at {start}")));
    let lock = account.lock.map_or(StateCell::value("none"), |start| {
        StateCell::noted(
            format!("time {start}"),
            if is_primary { "primary".into() } else { format!("primary is {PRIMARY}") },
        )
    });
    StateRow::new("server")
        .note(if is_primary { "primary row" } else { "secondary row" })
        .cell("data", StateCell::versions(data))
        .cell("lock", lock)
        .cell("write", StateCell::versions(write))
}

fn client_row(client: &Client) -> StateRow {
    let row = StateRow::new("client");
    let phase = match client.phase {
        Phase::Idle => return row.pair("", StateCell::noted("", "no transaction")),
        Phase::Starting => "starting",
        Phase::Reading if client.blocked_by.is_some() => "blocked",
        Phase::Reading => "reading",
        Phase::Locking(_) => "prewriting",
        Phase::AwaitingCommitTs | Phase::Committing(_) => "committing",
    };
    let commit_ts = if let Phase::Committing(ts) = client.phase { Some(ts) } else { None };
    let first_read = client.balances.iter().next().filter(|_| phase == "reading");
    // The amount has been written by the time of the commit, so the commit timestamp can have its place.
    row.pair("start time", (client.phase != Phase::Starting).then(|| StateCell::value(client.start)))
        .pair("amount", (client.amount > 0 && commit_ts.is_none()).then(|| StateCell::value(client.amount)))
        .pair("commit", commit_ts.map(StateCell::value))
        .pair("read", first_read.map(|(account, balance)| StateCell::noted(balance, format!("from {account}"))))
        .pair("phase", first_read.is_none().then(|| StateCell::value(phase)))
}
