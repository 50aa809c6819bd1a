//! Broadcast messages as values, for the fields and variables that are shown.

use super::reliable::{BroadcastId, Data, broadcast_name};
use crate::sim::prelude::*;

/// Fields of a message: its name and its content.
pub fn data_fields(data: &Data<u32>) -> [(&'static str, Value); 2] {
    [("message", Value::text(broadcast_name(data.key))), ("m", data.payload.into())]
}

/// Name of a message, such as “A2”.
pub fn id_value(key: &BroadcastId) -> Value {
    Value::text(broadcast_name(*key))
}

/// Names of messages, in their order.
pub fn id_list(keys: &[BroadcastId]) -> Value {
    keys.iter().map(|&key| broadcast_name(key)).collect::<Vec<String>>().to_value()
}
