//! What the processes of a uniform broadcast say, wait for, are asked and tell.

use crate::algorithms::broadcast::reliable::{self, BroadcastId, Payload, broadcast_name};
use crate::algorithms::failure_detection::heartbeat;
use crate::sim;
use crate::sim::prelude::*;

/// Payload of the best-effort broadcast below: the ID of the original broadcast, and its content (`number`).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Original {
    pub key: BroadcastId,
    pub number: u32,
}

impl Payload for Original {
    fn value(&self) -> Value {
        Value::text(format!("{}: {}", broadcast_name(self.key), self.number))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message {
    /// A best-effort broadcast.
    Data(reliable::Message<Original>),
    Detector(heartbeat::Message),
}

/// A timer of the failure detector.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer(pub heartbeat::Timer);

/// To broadcast this number.
#[derive(Clone, Debug, Request)]
#[request("broadcast")]
pub struct Request(#[argument("m", 0..=999, default = 1)] pub u32);

#[derive(Clone, Debug, PartialEq, Eq, Hash, Indication)]
pub enum Indication {
    #[indication("broadcast", Note, "broadcasts {_0.number}", fields = (value = _0.number))]
    Broadcast(Original),
    #[indication("deliver", Deliver, "delivers {_0.number} from {_0.key.0}")]
    #[indication(fields = (value = _0.number, from = _0.key.0))]
    Deliver(Original),
}

impl sim::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        <reliable::Message<Original>>::KINDS[0],
        heartbeat::Message::KINDS[0].deeper(2),
        heartbeat::Message::KINDS[1].deeper(2),
        heartbeat::Message::KINDS[2].deeper(2),
    ];

    fn kind(&self) -> u16 {
        match self {
            Message::Data(_) => 0,
            Message::Detector(message) => 1 + message.kind(),
        }
    }

    fn fields(&self) -> Vec<(&'static str, Value)> {
        match self {
            Message::Data(message) => message.fields(),
            Message::Detector(message) => message.fields(),
        }
    }
}

impl sim::Timer for Timer {
    fn key(self) -> u32 {
        self.0.key()
    }

    fn from_key(key: u32) -> Option<Self> {
        heartbeat::Timer::from_key(key).map(Timer)
    }

    fn name(self) -> &'static str {
        self.0.name()
    }
}
