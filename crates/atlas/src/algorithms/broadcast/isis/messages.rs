//! What the processes say to agree on the number of a message.

use super::Stamp;
use crate::algorithms::broadcast::reliable::{BroadcastId, Data};
use crate::algorithms::broadcast::values::{data_fields, id_value};
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// The message itself, to everybody: which number do you propose for it?
    #[message("DATA", "DATA", Payload)]
    Data(#[field(each = data_fields)] Data<u32>),
    #[message("PROPOSE", "PROP", Answer)]
    Propose {
        #[field(name = "message", with = id_value)]
        key: BroadcastId,
        number: u32,
    },
    /// The greatest number that was proposed, and who proposed it.
    #[message("FINAL", "FIN", Control)]
    Final {
        #[field(name = "message", with = id_value)]
        key: BroadcastId,
        #[field(name = "number", with = stamp_value)]
        stamp: Stamp,
    },
}

fn stamp_value((number, process): &Stamp) -> Value {
    Value::text(format!("{number}, by {process}"))
}
