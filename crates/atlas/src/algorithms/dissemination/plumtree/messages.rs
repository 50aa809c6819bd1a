//! What the processes of Plumtree say to one another, and for what they wait.

use crate::algorithms::broadcast::reliable::{BroadcastId, Data, broadcast_name};
use crate::algorithms::broadcast::values::{data_fields, id_value};
use crate::sim;
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    #[message("GOSSIP", "GOS", Payload)]
    Gossip {
        #[field(each = data_fields)]
        data: Data<u32>,
        /// Over how many links the message has come.
        round: u32,
    },
    /// Announces a message without its payload.
    #[message("IHAVE", "HAVE", Control)]
    IHave {
        #[field(name = "message", with = id_value)]
        key: BroadcastId,
        round: u32,
    },
    /// Answer to a duplicate: makes the link lazy, so that later messages are only announced.
    #[message("PRUNE", "PRUN", Special)]
    Prune,
    /// Makes the link eager, and asks for the message `key`, if there is one.
    #[message("GRAFT", "GRFT", Ask)]
    Graft {
        #[field(name = "message", with = optional_id_value)]
        key: Option<BroadcastId>,
    },
}

/// Timeout for a message that was announced and has not arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer(pub BroadcastId);

/// Upper bound on the number of processes, for packing a message's identifier into a timer key.
const MAX_PROCESSES: u32 = 64;

impl sim::Timer for Timer {
    fn key(self) -> u32 {
        let (process, number) = self.0;
        number * MAX_PROCESSES + u32::from(process.0)
    }

    fn from_key(key: u32) -> Option<Self> {
        Some(Timer((ProcessId((key % MAX_PROCESSES) as u16), key / MAX_PROCESSES)))
    }

    fn name(self) -> &'static str {
        "missing message"
    }
}

fn optional_id_value(key: &Option<BroadcastId>) -> Value {
    key.map_or(Value::Nothing, |key| Value::text(broadcast_name(key)))
}
