//! Keeps the events that a question or a sentence names in view, by narrowing the steps and then by folding other
//! events.

use super::columns::{Column, ColumnScale, MIN_STEP_PX, position_columns};
use crate::model::{IndicationKind, Set};
use crate::scene::input::folded_stretches::is_quiet;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{EventKind, EventRow, flags};

/// Factors on the steps that are tried, the widest first. They are few, so that most events move no other one.
const STEP_FACTORS: [f32; 10] = [1.5, 1.2, 1.0, 0.8, 0.64, 0.5, 0.4, 0.3, 0.22, 0.14];
/// Below this factor the picture is crowded, so events are folded before steps get narrower.
const CROWDED_FACTOR: f32 = 0.3;
/// A run of at most this many events is shown whole.
const MAX_SHORT_RUN: usize = 25;
/// Number of the newest events that stay in view, named or not.
const RECENT_EVENTS: usize = 8;
/// Least number of events in a folded stretch.
const MIN_FOLDED_EVENTS: usize = 3;

/// What is folded.
#[derive(Clone, Copy, PartialEq)]
enum FoldLevel {
    Nothing,
    /// Heartbeats and the like.
    Quiet,
    /// All but requests, faults, decisions and the newest events.
    Minor,
    /// All that is not named.
    Unnamed,
}

/// Positions these events so that the `named` ones lie within `space` px before the last. `mark_scale`: factor on a
/// laptop's marks.
pub fn fit_columns(
    input: &SceneInput<'_>,
    events: &[Column],
    named: &Set<u32>,
    space: f32,
    mark_scale: f32,
) -> Vec<Column> {
    let first_recent = events.get(events.len().saturating_sub(RECENT_EVENTS)).map_or(0, |column| column.first);
    let first_named = named.iter().next().copied().unwrap_or(u32::MAX);
    let first = first_named.min(first_recent);
    let attempts = [
        (0, FoldLevel::Nothing, if events.len() <= MAX_SHORT_RUN { 0.0 } else { CROWDED_FACTOR }),
        (first, FoldLevel::Nothing, 0.5),
        (first, FoldLevel::Quiet, CROWDED_FACTOR),
        (first, FoldLevel::Minor, 0.2),
        (first_named, FoldLevel::Unnamed, 0.0),
    ];
    let mut columns = Vec::new();
    for (first, level, min_factor) in attempts {
        columns = fold(input, events, named, level, first_recent);
        // A few columns before the first needed one are kept, to fill any space that is left.
        let first_needed = columns.partition_point(|column| column.last < first);
        columns.drain(..first_needed.saturating_sub(RECENT_EVENTS));
        let first_needed = first_needed.min(RECENT_EVENTS);
        let step_count = columns.len().saturating_sub(first_needed + 1) as f32;
        for factor in STEP_FACTORS.into_iter().filter(|factor| *factor >= min_factor) {
            if step_count * MIN_STEP_PX * factor * mark_scale > space || (first_needed > 0 && factor > 0.64) {
                continue;
            }
            position_columns(&mut columns, ColumnScale { steps: factor * mark_scale, marks: mark_scale });
            if columns
                .get(first_needed)
                .zip(columns.last())
                .is_none_or(|(first, last)| last.position - first.position <= space)
            {
                return columns;
            }
        }
    }
    position_columns(&mut columns, ColumnScale { steps: CROWDED_FACTOR * mark_scale, marks: mark_scale });
    columns
}

/// The columns with consecutive events folded according to `level`. Events from `first_recent` on count as recent.
fn fold(
    input: &SceneInput<'_>,
    events: &[Column],
    named: &Set<u32>,
    level: FoldLevel,
    first_recent: u32,
) -> Vec<Column> {
    let newest = events.last().map_or(0, |column| column.first);
    let is_folded = |column: &Column| {
        let event = column.first;
        let row = input.recording.row(event).filter(|_| event != newest && !named.contains(&event));
        row.is_some_and(|row| match level {
            FoldLevel::Nothing => false,
            FoldLevel::Quiet => event < first_recent && is_quiet(input.recording, row),
            FoldLevel::Minor => event < first_recent && !is_major(row),
            FoldLevel::Unnamed => true,
        })
    };
    let mut columns = Vec::new();
    for stretch in events.chunk_by(|one, next| is_folded(one) && is_folded(next)) {
        match stretch {
            [first, .., last] if stretch.len() >= MIN_FOLDED_EVENTS => {
                columns.push(Column::folded(first.first, last.last))
            }
            single => columns.extend_from_slice(single),
        }
    }
    columns
}

/// Is it a request, a fault, a decision or a violation?
fn is_major(row: &EventRow) -> bool {
    let decides = row.mark.is_some_and(|mark| mark > IndicationKind::Deliver) || row.has(flags::VIOLATION);
    decides || row.kind == EventKind::Request || row.kind.is_injected_fault() || row.has(flags::CRASHED)
}
