//! What the register promises, judged from when operations began and ended.

use super::{Abd, Indication, Request, Tag, TaggedValue};
use crate::sim::prelude::*;

/// What the observer remembers. Its time is the number of indications so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ghost {
    now: u32,
    /// Start time of each process's pending operation, and the greatest tag of the operations that had ended by then.
    pending_operations: Map<ProcessId, (u32, Tag)>,
    /// Start and end time of each write that has ended.
    writes: Map<Tag, (u32, u32)>,
    /// The greatest tag of an operation that has ended.
    greatest_tag: Tag,
    /// The first read of an overwritten value, and the tag of a write that came after it and before the read.
    pub(super) stale_read: Option<(ProcessId, TaggedValue, Tag)>,
    /// The first operation whose tag contradicts one that had ended before it began.
    pub(super) inversion: Option<(ProcessId, Tag, Tag)>,
}

impl Ghost {
    pub(super) fn observe(&mut self, process: ProcessId, indication: &Indication) {
        self.now += 1;
        match *indication {
            Indication::Begins(Request::Read | Request::Write(_)) => {
                self.pending_operations.insert(process, (self.now, self.greatest_tag));
            }
            Indication::Returns(pair) => {
                let (start_time, prior_tag) = self.end_operation(process, pair.tag);
                if pair.tag < prior_tag {
                    self.inversion.get_or_insert((process, pair.tag, prior_tag));
                }
                if let Some(later) = self.overwriting_tag(pair.tag, start_time) {
                    self.stale_read.get_or_insert((process, pair, later));
                }
            }
            Indication::Written(TaggedValue { tag, .. }) => {
                let (start_time, prior_tag) = self.end_operation(process, tag);
                if tag <= prior_tag {
                    self.inversion.get_or_insert((process, tag, prior_tag));
                }
                self.writes.insert(tag, (start_time, self.now));
            }
        }
    }

    fn end_operation(&mut self, process: ProcessId, tag: Tag) -> (u32, Tag) {
        self.greatest_tag = self.greatest_tag.max(tag);
        self.pending_operations.remove(&process).unwrap_or_default()
    }

    /// Tag of a write that began after the write of `tag` had ended, and ended before `read_start`.
    fn overwriting_tag(&self, tag: Tag, read_start: u32) -> Option<Tag> {
        let ended = match self.writes.get(&tag) {
            Some(&(_, ended)) => ended,
            None if tag == Tag::default() => 0, // The value at the start.
            None => return None,                // Its write has not ended.
        };
        let overwrites =
            |(_, (start_time, end_time)): &(&Tag, &(u32, u32))| *start_time > ended && *end_time < read_start;
        self.writes.iter().find(overwrites).map(|(tag, _)| *tag)
    }
}

pub fn all() -> &'static [Property<Abd>] {
    const {
        &[
            Property::always(
                "regularity",
                "A read never returns a value that was overwritten before the read began.",
                regularity,
            )
            .with_label("no read returns a stale value"),
            Property::always(
                "atomicity",
                "If an operation begins after another has completed, the later operation’s timestamp is at least as \
                 high, and strictly higher for a write. The timestamps therefore give a linearization order.",
                atomicity,
            )
            .with_label("timestamps never go backward"),
            Property::eventually(
                "every operation ends",
                "Every read and write finishes, as long as enough processes are up to form a quorum.",
                every_operation_ends,
            )
            .with_label("every operation finishes")
            .within(|view, delay| 2 * (view.options().resend + 2 * delay)),
        ]
    }
}

type Global<'a> = GlobalState<'a, Abd>;

fn regularity(view: &Global<'_>) -> Option<Violation> {
    let (process, TaggedValue { tag, value }, later) = view.ghost().stale_read?;
    let [tag, later] = [tag, later].map(|tag| tag.to_value());
    let sentence = format!(
        "{process} read {value} with timestamp {tag}, but a write with timestamp {later} had already \
            overwritten it"
    );
    Some(Violation { process: Some(process), variable: "val", sentence })
}

fn atomicity(view: &Global<'_>) -> Option<Violation> {
    let (process, tag, prior_tag) = view.ghost().inversion?;
    let [tag, prior_tag] = [tag, prior_tag].map(|tag| tag.to_value());
    let sentence = format!(
        "{process}’s operation got timestamp {tag}, but an earlier operation already had timestamp {prior_tag}"
    );
    Some(Violation { process: Some(process), variable: "ts", sentence })
}

fn every_operation_ends(view: &Global<'_>) -> LivenessProgress {
    let Some((id, _)) = view.live().find(|(_, process)| process.operation.is_some()) else {
        return LivenessProgress::Reached;
    };
    let (up, needed) = (view.live().count(), view.options().read_quorum.max(view.options().write_quorum));
    if up < usize::from(needed) {
        let up = if up == 1 { "1 process is".to_owned() } else { format!("{up} processes are") };
        return LivenessProgress::Blocked(format!("{up} up, but a quorum needs {needed}"));
    }
    LivenessProgress::NotYet(format!("{id}’s operation is still in progress"))
}
