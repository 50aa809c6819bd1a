//! The sections that a reader has ticked on the route through the book.
//!
//! The guides save each tick under a key of its own (`static/guides/route.js`). The app only moves them to and from
//! backups, where they form one object.

use serde_json::{Map, Value};

use super::section::{Section, Shape};
use super::store::{Backend, StorageError};

const KEY_PREFIX: &str = "orrery.route.";
/// The longest id of a section that is imported.
const MAX_ID_BYTES: usize = 100;

/// The ticks in a backup: “1” for a section that is done, and “0” for one whose tick the reader has removed.
pub const ROUTE: Section = Section { key: "orrery.route", shape: Shape::Table { read: readable_ticks } };

fn readable_ticks(ticks: &Value) -> Value {
    let is_tick = |(id, tick): &(&String, &Value)| id.len() <= MAX_ID_BYTES && matches!(tick.as_str(), Some("0" | "1"));
    let ticks = ticks.as_object().into_iter().flatten().filter(is_tick);
    Value::Object(ticks.map(|(id, tick)| (id.clone(), tick.clone())).collect())
}

/// The stored ticks, unless there are none.
pub(super) fn stored_ticks(backend: &dyn Backend) -> Option<Value> {
    let tick = |key: String| Some((key.strip_prefix(KEY_PREFIX)?.to_owned(), backend.read(&key).ok()??.into()));
    let ticks: Map<String, Value> = backend.keys().into_iter().filter_map(tick).collect();
    (!ticks.is_empty()).then(|| ticks.into())
}

/// Stores the ticks of the sections on which the reader hasn't decided here, and returns whether there were any.
pub(super) fn add_ticks(backend: &dyn Backend, ticks: &Value) -> Result<bool, StorageError> {
    let mut has_added = false;
    for (id, tick) in readable_ticks(ticks).as_object().into_iter().flatten() {
        let key = format!("{KEY_PREFIX}{id}");
        if backend.read(&key)?.is_none() {
            backend.write(&key, tick.as_str().unwrap_or_default())?;
            has_added = true;
        }
    }
    Ok(has_added)
}
