//! What the processes of a sequencer's group say, are asked and tell.

use crate::algorithms::broadcast::reliable::{BroadcastId, Data, broadcast_name};
use crate::algorithms::broadcast::values::{data_fields, id_value};
use crate::sim::prelude::*;

#[derive(Clone, Debug, PartialEq, Eq, Hash, Message)]
pub enum Message {
    /// To the sequencer: give it a number, and broadcast it.
    #[message("SUBMIT", "SUB", Ask)]
    Submit(#[field(each = data_fields)] Data<u32>),
    /// The message with its sequence number, `place`.
    #[message("SEQUENCED", "SEQ", Payload)]
    Sequenced {
        #[field(name = "number")]
        place: u32,
        #[field(each = data_fields)]
        data: Data<u32>,
    },
    /// The message without a number, from its sender to everybody.
    #[message("DATA", "DATA", Payload)]
    Data(#[field(each = data_fields)] Data<u32>),
    /// The sequence number, `place`, of a message that its sender has broadcast.
    #[message("ORDER", "ORD", Control)]
    Order {
        #[field(name = "number")]
        place: u32,
        #[field(name = "message", with = id_value)]
        key: BroadcastId,
    },
}

/// To broadcast this number.
#[derive(Clone, Debug, Request)]
#[request("broadcast")]
pub struct Request(#[argument("m", 0..=999, default = 1)] pub u32);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("broadcast", Note, "broadcasts {_0.payload} ({broadcast_name(_0.key)})")]
    #[indication(fields = (value = _0.payload, from = _0.key.0, nth = _0.key.1))]
    Broadcast(Data<u32>),
    #[indication("deliver", Deliver, "delivers {_0.payload} ({broadcast_name(_0.key)})")]
    #[indication(fields = (value = _0.payload, from = _0.key.0, nth = _0.key.1))]
    Deliver(Data<u32>),
}
