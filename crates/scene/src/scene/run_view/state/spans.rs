//! Brings back the bars that a recording no longer reports for a span, so that nothing scrolls away during a story.

use crate::model::state_picture::{Part, PictureData, Place};
use crate::trace::picture::state_picture;

use crate::model::ProcessId;
use crate::trace::{Decision, Recording};

/// A recording reports the spans of at least this many events, as long as each picture takes at most this much work.
const STRIDE: u32 = 40;
const MAX_WORK: u32 = 2_500;

/// The bars of all spans up to some events, each of which is a multiple of the stride.
#[derive(Default)]
pub(super) struct EarlierSpans {
    decisions: Vec<Decision>,
    known: Vec<(Moment, Vec<Part>)>,
}

impl EarlierSpans {
    /// Extends the spans in the picture of this event back to the start of the run.
    pub(super) fn restore(&mut self, data: &mut PictureData, recording: &Recording, (event, actor): Moment) {
        if event <= STRIDE || data.work > MAX_WORK || !has_spans(data) {
            return;
        }
        if self.decisions != recording.decisions() {
            *self = EarlierSpans { decisions: recording.decisions().to_vec(), known: Vec::new() };
        }

        // The bars of spans come after everything that the algorithm has drawn itself.
        let first = first_span_bar(data);
        let mut forgotten = Vec::new();
        for earlier in self.until(recording, ((event - 1) / STRIDE * STRIDE, actor)) {
            if !data.parts[first..].iter_mut().any(|later| join(earlier, later)) {
                forgotten.push(earlier.clone());
            }
        }
        data.parts.splice(first..first, forgotten);
    }

    fn until(&mut self, recording: &Recording, moment: Moment) -> &[Part] {
        let index = self.known.iter().position(|(known, _)| *known == moment).unwrap_or_else(|| {
            let (event, actor) = moment;
            let data = recording.row(event).and_then(|row| state_picture(recording, event, actor, row.at));
            let bars = data.map(|mut data| {
                self.restore(&mut data, recording, moment);
                data.parts.split_off(first_span_bar(&data))
            });
            self.known.push((moment, bars.unwrap_or_default()));
            self.known.len() - 1
        });
        &self.known[index].1
    }
}

/// An event, and the process that counts as having acted last.
type Moment = (u32, Option<ProcessId>);

pub(super) fn has_spans(data: &PictureData) -> bool {
    data.parts.iter().any(|part| matches!(part.place, Place::Span(_)))
}

fn first_span_bar(data: &PictureData) -> usize {
    let is_of_span = |part: &Part| {
        let Place::Bar { row, .. } = &part.place else { return false };
        data.parts.iter().any(|other| matches!(&other.place, Place::Span(own) if own == row))
    };
    data.parts.iter().rposition(|part| !is_of_span(part)).map_or(0, |index| index + 1)
}

/// Lets the later bar start where the earlier one does, if they are two views of one bar. Returns whether they are.
fn join(earlier: &Part, later: &mut Part) -> bool {
    let Place::Bar { row, from, to } = &earlier.place else { return false };
    let Place::Bar { row: later_row, from: later_from, to: later_to } = &mut later.place else { return false };
    let overlaps = (*from..=*to).contains(later_from) && to <= later_to;
    let is_same = overlaps && row == later_row && earlier.text == later.text && earlier.style == later.style;
    if is_same {
        *later_from = *from;
    }
    is_same
}
