//! Helpers that build the fault scripts of scenarios.

use crate::sim::prelude::*;

/// The `nth` message from one process to another, counted from 0.
pub fn nth_message(from: ProcessId, to: ProcessId, nth: u32) -> MessageId {
    MessageId { from, to, nth, copy: 0 }
}

/// The moment `millis` milliseconds after the start.
pub fn at(millis: u64) -> When {
    When::At(Time(ms(millis)))
}

/// Adds a fault, `millis` milliseconds after the start.
pub fn with_fault(plan: Plan, millis: u64, fault: Fault) -> Plan {
    plan.at(ms(millis)).fault(fault)
}

/// Adds requests, each with its time in ms and its process.
pub fn with_requests<R: Copy + Into<(u8, u32)>>(plan: Plan, requests: &[(u64, ProcessId, R)]) -> Plan {
    requests.iter().fold(plan, |plan, &(time, process, request)| plan.at(ms(time)).request(process, request))
}
