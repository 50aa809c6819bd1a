//! Words for the messages that are broadcast.

use super::reliable::{BroadcastId, broadcast_name};
use crate::algorithms::words::join_with_and;

/// Names as a list, “A1, B1 and A2”; for more than three, their number: “5 messages”.
pub fn message_names(keys: &[BroadcastId]) -> String {
    match keys.len() {
        0..=3 => join_with_and(&keys.iter().copied().map(broadcast_name).collect::<Vec<_>>()),
        many => format!("{many} messages"),
    }
}
