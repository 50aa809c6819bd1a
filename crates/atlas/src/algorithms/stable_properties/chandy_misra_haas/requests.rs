//! What a person asks of a process: to need something that another one has.

use crate::sim;
use crate::sim::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Request {
    /// To wait for this process.
    Need(ProcessId),
    Probe,
}

const fn request_kind(name: &'static str) -> RequestKind {
    RequestKind { name, argument: None }
}

/// One kind of request for each process, so that each has its own button; at most ten take part. Stored scripts name a
/// request by its index, so the order must not change.
impl sim::Request for Request {
    const OFFERS: &'static [RequestKind] = &[
        request_kind("wait for A"),
        request_kind("wait for B"),
        request_kind("wait for C"),
        request_kind("wait for D"),
        request_kind("wait for E"),
        request_kind("wait for F"),
        request_kind("send a probe"),
        request_kind("wait for G"),
        request_kind("wait for H"),
        request_kind("wait for I"),
        request_kind("wait for J"),
    ];

    fn from_offer(offer: u8, _: u32) -> Option<Self> {
        match Self::receiver(offer) {
            None => (offer == PROBE_INDEX).then_some(Request::Probe),
            holder => holder.map(Request::Need),
        }
    }

    fn receiver(offer: u8) -> Option<ProcessId> {
        let holder = if offer < PROBE_INDEX { offer } else { offer - 1 };
        (offer != PROBE_INDEX && usize::from(offer) < Self::OFFERS.len()).then_some(ProcessId(u16::from(holder)))
    }
}

/// Index of the probe among the kinds of request. The index of a wait is the number of its process, plus 1 if it comes
/// after the probe.
const PROBE_INDEX: u8 = 6;

/// Encodes a request for fault scripts: the index of its kind, and its argument.
impl From<Request> for (u8, u32) {
    fn from(request: Request) -> (u8, u32) {
        match request {
            Request::Need(holder) => (holder.0 as u8 + u8::from(holder.0 as u8 >= PROBE_INDEX), 0),
            Request::Probe => (PROBE_INDEX, 0),
        }
    }
}
