//! The application above a logical clock: a process sends a message or has a local event when the user or a script
//! requests it.

use std::fmt::Display;
use std::hash::Hash;

use super::reason;
use crate::model::{IndicationKind, ProcessId, Set, Value};
use crate::sim::{self, RequestKind};

/// What the user asks of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    Send(ProcessId),
    Local,
}

const fn request_kind(name: &'static str) -> RequestKind {
    RequestKind { name, argument: None }
}

/// One kind of request for each receiver, so that each has its own button; at most six processes take part.
impl sim::Request for Request {
    const OFFERS: &'static [RequestKind] = &[
        request_kind("send to A"),
        request_kind("send to B"),
        request_kind("send to C"),
        request_kind("send to D"),
        request_kind("send to E"),
        request_kind("send to F"),
        request_kind("local event"),
    ];

    fn from_offer(offer: u8, _: u32) -> Option<Self> {
        match offer {
            0..6 => Some(Request::Send(ProcessId(u16::from(offer)))),
            LOCAL_INDEX => Some(Request::Local),
            _ => None,
        }
    }

    fn receiver(offer: u8) -> Option<ProcessId> {
        (offer < LOCAL_INDEX).then_some(ProcessId(u16::from(offer)))
    }
}

/// Index of the local event among the kinds of request. The index of “send to” is the number of the receiver.
pub const LOCAL_INDEX: u8 = 6;

impl Request {
    /// Why a process with links to `others` refuses this request; `None` if it accepts.
    pub fn refused_by(self, others: &Set<ProcessId>) -> Option<&'static str> {
        match self {
            Request::Send(to) if !others.contains(&to) => Some(reason::NO_LINK),
            Request::Send(_) | Request::Local => None,
        }
    }
}

/// Kind of an event of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClockEvent {
    Local,
    /// It sent its message with this number, from 1.
    Sent(u32),
    /// It received the message that had this number at its sender.
    Received(ProcessId, u32),
}

/// An event with its timestamp.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Stamped<S> {
    pub happening: ClockEvent,
    pub stamp: S,
}

impl<S: Clone + Eq + Hash + Display + 'static> sim::Indication for Stamped<S> {
    const SIGNATURES: &'static [&'static str] = &["local", "send", "receive(from)"];

    fn name(&self) -> &'static str {
        match self.happening {
            ClockEvent::Local => "local",
            ClockEvent::Sent(_) => "send",
            ClockEvent::Received(..) => "receive",
        }
    }

    fn mark(&self) -> IndicationKind {
        IndicationKind::Note
    }

    fn named_values(&self) -> Vec<(&'static str, Value)> {
        if let ClockEvent::Received(from, _) = self.happening { vec![("from", Value::Process(from))] } else { vec![] }
    }

    fn sentence(&self) -> String {
        let stamp = &self.stamp;
        match self.happening {
            ClockEvent::Local => format!("has a local event, with timestamp {stamp}"),
            ClockEvent::Sent(number) => format!("sends its message {number}, with timestamp {stamp}"),
            ClockEvent::Received(from, number) => {
                format!("receives message {number} of {from}, with timestamp {stamp}")
            }
        }
    }
}
