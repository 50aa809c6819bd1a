//! What Spanner's commit wait promises.

use super::{Indication, Spanner};
use crate::sim::prelude::*;

/// Timestamps of transactions that have ended, in microseconds.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    /// Greatest timestamp of a write, and of a read.
    max_timestamps: (u64, u64),
    /// For each client with a transaction under way: `max_timestamps` when it began.
    max_at_begin: Map<ProcessId, (u64, u64)>,
    /// First transaction with too small a timestamp: its client, its timestamp, and that of one that had ended before.
    pub(super) inversion: Option<(ProcessId, u64, u64)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, client: ProcessId, indication: &Indication) {
        let (timestamp, is_write) = match *indication {
            Indication::Begins(_) => {
                self.max_at_begin.insert(client, self.max_timestamps);
                return;
            }
            Indication::Written { at: timestamp } => (timestamp, true),
            Indication::Read { at: timestamp, .. } => (timestamp, false),
        };
        // Two reads need not be in order: whatever the first has seen, the second sees too.
        let (max_write, max_read) = self.max_at_begin.remove(&client).unwrap_or_default();
        let max_earlier = if is_write { max_write.max(max_read) } else { max_write };
        if timestamp <= max_earlier && (is_write || timestamp < max_earlier) {
            self.inversion.get_or_insert((client, timestamp, max_earlier));
        }
        let greatest = if is_write { &mut self.max_timestamps.0 } else { &mut self.max_timestamps.1 };
        *greatest = timestamp.max(*greatest);
    }
}

pub fn all() -> &'static [Property<Spanner>] {
    const {
        &[
            Property::always(
                "external consistency",
                "A write gets a higher timestamp than every transaction that ended before the write began. A read \
                 never gets a lower timestamp than a write that ended before the read began.",
                external_consistency,
            )
            .with_label("timestamps follow real-time order")
            .under(Synchrony::Asynchronous, FailureModel::None),
            Property::always(
                "the past stays as it is",
                "Once a read has been served at a timestamp, no write commits at or before that timestamp.",
                past_is_immutable,
            )
            .with_label("a snapshot never changes")
            .under(Synchrony::Asynchronous, FailureModel::None),
            Property::eventually("every transaction ends", "Every client gets a reply.", every_transaction_ends)
                .with_label("every transaction finishes")
                .within(|view, delay| u64::from(view.count()) * (8 * delay + 4 * view.options().epsilon)),
        ]
    }
}

type Global<'a> = GlobalState<'a, Spanner>;

fn external_consistency(view: &Global<'_>) -> Option<Violation> {
    let (client, timestamp, earlier_timestamp) = view.ghost().inversion?;
    let (timestamp, earlier_timestamp) = (Time(timestamp), Time(earlier_timestamp));
    let sentence = format!(
        "{client} got timestamp {timestamp}, but an earlier transaction had finished with timestamp {earlier_timestamp}"
    );
    Some(Violation { process: Some(client), variable: "operation", sentence })
}

fn past_is_immutable(view: &Global<'_>) -> Option<Violation> {
    let (id, Spanner::Shard(shard)) = view.touched()? else { return None };
    let sentence = format!(
        "{id} committed a write at timestamp {}, changing a snapshot that had already been read",
        Time(shard.missed_write.0?)
    );
    Some(Violation { process: Some(id), variable: "versions", sentence })
}

fn every_transaction_ends(view: &Global<'_>) -> LivenessProgress {
    let is_waiting = |process: &Spanner| matches!(process, Spanner::Client(client) if client.pending_request.is_some());
    let Some((id, _)) = view.live().find(|(_, process)| is_waiting(process)) else { return LivenessProgress::Reached };
    match ProcessId::all(view.count()).find(|&process| !view.is_up(process)) {
        Some(down) => LivenessProgress::Blocked(format!("{id} is waiting for a reply, and {down} is down")),
        None => LivenessProgress::NotYet(format!("{id} is still waiting for a reply")),
    }
}
