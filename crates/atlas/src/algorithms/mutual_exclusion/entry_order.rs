//! The order in which requests with Lamport timestamps enter, as an omniscient observer remembers it.

use crate::sim::prelude::*;

/// What the observer remembers: the stamp of the latest entry, and the first entry that came out of order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct EntryOrder {
    latest_stamp: Option<LamportTimestamp>,
    /// The entry before, and the one with a smaller stamp that came after it.
    first_inversion: Option<(LamportTimestamp, LamportTimestamp)>,
}

impl EntryOrder {
    pub(super) fn record_entry(&mut self, stamp: LamportTimestamp) {
        if let Some(before) = self.latest_stamp.filter(|before| *before > stamp) {
            self.first_inversion = self.first_inversion.or(Some((before, stamp)));
        }
        self.latest_stamp = Some(stamp);
    }

    /// Violation if any two entries were out of stamp order, even if their requests never waited at the same time:
    /// whoever asks after an entry has answered that request before, and so carries a greater stamp.
    pub(super) fn violation(&self) -> Option<Violation> {
        let (before, after) = self.first_inversion?;
        let [before, after] = [before, after].map(|stamp| stamp.to_value());
        let sentence = format!("request {after} was granted after request {before}, out of timestamp order");
        Some(Violation { process: None, variable: "stamp", sentence })
    }
}
