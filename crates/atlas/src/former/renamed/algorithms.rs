//! Deprecated names of methods of the algorithms.

use orrery_core::renamed;

use crate::algorithms::consensus::raft::{Command, Members};
use crate::algorithms::failure_detection::heartbeat::Options;
use crate::algorithms::mutual_exclusion::mutex_client::{Request, State};
use crate::algorithms::partitioning::chord::Ring;
use crate::algorithms::time::history::{ClockHistory, StampedEvent};
use crate::model::LogEntry;
use crate::model::ProcessId;

impl Command {
    renamed!(of => decode(entry: LogEntry) -> Command);
    renamed!(number => encode(self: Self) -> u32);
    renamed!(words => text(self: Self) -> String);
    renamed!(short => short_text(self: Self) -> String);
}

impl Members {
    renamed!(held => majority_index(self: &Self, match_index: impl Fn(ProcessId) -> u32) -> u32);
}

impl Options {
    renamed!(detection => detection_bound(self: &Self, delay: u64) -> u64);
}

impl Request {
    renamed!(refused => refusal_in(self: Self, state: State) -> Option<&'static str>);
}

impl Ring {
    renamed!(places => size(self: Self) -> u32);
    renamed!(starts => finger_starts(self: Self, node: ProcessId) -> impl Iterator<Item = u32>);
    renamed!(after => clockwise_from(
        self: Self, node: ProcessId, nodes: impl Iterator<Item = ProcessId>
    ) -> Vec<ProcessId>);
}

impl crate::algorithms::replication::client::Request {
    renamed!(words => text(self: &Self) -> String);
}

impl<S: Clone> ClockHistory<S> {
    renamed!(before => causal_predecessors(self: &Self) -> impl Iterator<Item = StampedEvent<'_, S>>);
    renamed!(first_beside => first_concurrent(self: &Self) -> impl Iterator<Item = StampedEvent<'_, S>>);
    renamed!(earlier => earlier_own_events(self: &Self) -> impl DoubleEndedIterator<Item = StampedEvent<'_, S>>);
}
