//! What the processes of a broadcast say, wait for, are asked and tell.

use std::fmt::Debug;
use std::hash::Hash;

use crate::algorithms::failure_detection::heartbeat;
use crate::sim;
use crate::sim::prelude::*;

/// Content of a broadcast: a number when the broadcast runs alone, another type when an algorithm is built on it.
pub trait Payload: Clone + Debug + Eq + Hash + 'static {
    fn value(&self) -> Value;

    /// Payload for a user's request with this argument; `None` if users cannot request this type.
    fn from_number(number: u32) -> Option<Self> {
        let _ = number;
        None
    }
}

impl Payload for u32 {
    fn value(&self) -> Value {
        (*self).into()
    }

    fn from_number(number: u32) -> Option<u32> {
        Some(number)
    }
}

/// Origin of a broadcast, and its sequence number there.
pub type BroadcastId = (ProcessId, u32);

/// A broadcast message with its identifier.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Data<P> {
    pub key: BroadcastId,
    pub payload: P,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Message<P> {
    Data(Data<P>),
    Relay(Data<P>),
    Detector(heartbeat::Message),
}

/// A timer of the failure detector; the broadcast itself waits for nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer(pub heartbeat::Timer);

#[derive(Clone, Debug)]
pub struct Broadcast<P>(pub P);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Deliver<P>(pub Data<P>);

/// Argument of a broadcast request: the number to broadcast.
pub const NUMBER: RequestArgument = RequestArgument { name: "m", min: 0, max: 999, default: 1 };

/// The name of a message in words: "A2" is the second broadcast of A.
pub fn broadcast_name((origin, number): BroadcastId) -> String {
    format!("{origin}{number}")
}

impl<P: Payload> sim::Message for Message<P> {
    const KINDS: &'static [MessageKind] = &[
        MessageKind::new("DATA", "DATA", MessageFamily::Payload),
        MessageKind::new("RELAY", "RLY", MessageFamily::Payload),
        heartbeat::Message::KINDS[0].deeper(1),
        heartbeat::Message::KINDS[1].deeper(1),
        heartbeat::Message::KINDS[2].deeper(1),
    ];

    fn kind(&self) -> u16 {
        match self {
            Message::Data(_) => 0,
            Message::Relay(_) => 1,
            Message::Detector(message) => 2 + message.kind(),
        }
    }

    fn fields(&self) -> Vec<(&'static str, Value)> {
        match self {
            Message::Data(data) | Message::Relay(data) => {
                vec![("origin", Value::Process(data.key.0)), ("n", data.key.1.into()), ("m", data.payload.value())]
            }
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

impl<P: Payload> sim::Request for Broadcast<P> {
    const OFFERS: &'static [RequestKind] = &[RequestKind { name: "broadcast", argument: Some(NUMBER) }];

    fn from_offer(offer: u8, argument: u32) -> Option<Self> {
        P::from_number(argument).filter(|_| offer == 0).map(Broadcast)
    }
}

impl<P: Payload> sim::Indication for Deliver<P> {
    const SIGNATURES: &'static [&'static str] = &["deliver(value, from)"];

    fn name(&self) -> &'static str {
        "deliver"
    }

    fn mark(&self) -> IndicationKind {
        IndicationKind::Deliver
    }

    fn named_values(&self) -> Vec<(&'static str, Value)> {
        vec![("value", self.0.payload.value()), ("from", Value::Process(self.0.key.0))]
    }

    fn sentence(&self) -> String {
        format!("delivers {} from {}", self.0.payload.value(), self.0.key.0)
    }
}
