//! What the processes of a causal broadcast say, are asked and tell.

use crate::algorithms::broadcast::reliable::{self, BroadcastId, Payload, broadcast_name};
use crate::sim;
use crate::sim::prelude::*;

/// A message with what its sender had delivered, itself included: DATA(V, m).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stamped {
    pub stamp: PerProcess,
    /// Content of the message.
    pub number: u32,
}

impl Stamped {
    /// Display name of the message, such as "A2", given its sender `j`.
    pub fn name(&self, j: ProcessId) -> String {
        broadcast_name((j, self.stamp[j.index()]))
    }
}

impl Payload for Stamped {
    fn value(&self) -> Value {
        Value::text(format!("{} {}", self.stamp.to_value(), self.number))
    }
}

/// Message of the reliable broadcast below; this layer has none of its own.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message(pub reliable::Message<Stamped>);

/// To broadcast this number.
#[derive(Clone, Debug, Request)]
#[request("broadcast")]
pub struct Request(#[argument("m", 0..=999, default = 1)] pub u32);

/// Delivers this message.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
#[indication("deliver", Deliver, "delivers {number} ({broadcast_name(*key)})")]
#[indication(fields = (from = key.0, nth = key.1))]
pub struct Indication {
    pub key: BroadcastId,
    /// Content of the message.
    pub number: u32,
}

const RELIABLE_KINDS: &[MessageKind] = <reliable::Message<Stamped> as sim::Message>::KINDS;

impl sim::Message for Message {
    // DATA is shown as this algorithm's message; relays and heartbeats belong to the layers below.
    const KINDS: &'static [MessageKind] = &[
        RELIABLE_KINDS[0],
        RELIABLE_KINDS[1].deeper(1),
        RELIABLE_KINDS[2].deeper(1),
        RELIABLE_KINDS[3].deeper(1),
        RELIABLE_KINDS[4].deeper(1),
    ];

    fn kind(&self) -> u16 {
        self.0.kind()
    }

    fn fields(&self) -> Vec<(&'static str, Value)> {
        self.0.fields()
    }
}
