//! Lanes and event columns of the calm view, which scroll away from the playhead like the paper of a chart recorder.
//!
//! An event appears close to the disc of its process, then scrolls away to make space for the next messages. Positions
//! depend only on the past, so that nothing moves when the future is hidden.

use super::columns::{Column, ColumnScale, PREFERRED_STEPS, event_columns, position_columns};
use super::fit::fit_columns;
use super::layout::Sizes;
use super::options::{Options, Screen};
use crate::model::{ProcessId, Set};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::SceneInput;

/// Distance from the playhead at which a new event appears, px.
const ENTRY_GAP: f32 = 34.0;
/// Distance from the playhead at which the newest event rests, px: farther if its messages must be seen leaving.
const RESTING_GAP: f32 = 84.0;
const SENDER_RESTING_GAP: f32 = 150.0;
/// The same distances while named events must stay in view, px.
const TIGHT_GAP: f32 = 52.0;
const SENDER_TIGHT_GAP: f32 = 90.0;
/// Position of the playhead for which the step widths are designed, px.
const REFERENCE_PLAYHEAD: f32 = 760.0;
/// Greatest age of an event that is kept in view, in events.
const MAX_KEPT_AGE: u32 = 2_000;
/// Layout starts at least this many events back, at a multiple of `BLOCK_EVENTS`.
const LOOKBACK_EVENTS: u32 = 96;
const BLOCK_EVENTS: u32 = 128;
/// Greatest number of processes that all have lanes. More are shown as a grid in the now panel.
pub const MAX_LANES: usize = 12;
/// Number of lanes if the now panel shows all processes: those of the processes that acted last.
const ACTIVE_LANES: usize = 5;
/// Least number of lanes, so that a run does not begin with a single one.
const MIN_LANES: usize = 3;

/// The processes that have a lane, in order: all, or those that acted last. `has_overview`: the now panel shows all of
/// them. `length`: length of the lanes, px on a laptop.
pub fn lanes(input: &SceneInput<'_>, has_overview: bool, length: f32) -> Vec<ProcessId> {
    let mut shown = input.lanes();
    if shown.len() <= if has_overview { ACTIVE_LANES } else { MAX_LANES } {
        return shown;
    }
    let mut active: Vec<ProcessId> = Vec::new();
    let mut add = |process: ProcessId, max_lanes: usize| {
        if active.len() < max_lanes && !active.contains(&process) && !input.is_hidden(process) {
            active.push(process);
        }
    };
    let earliest = input.event.saturating_sub(LOOKBACK_EVENTS);
    // Only events that are still in view count.
    let mut events_left = ((length - RESTING_GAP) / PREFERRED_STEPS[0]).ceil().max(1.0) as usize;
    for event in (earliest..=input.event).rev() {
        let Some(row) = input.recording.row(event).filter(|_| events_left > 0) else { continue };
        let Some(process) = row.at_process() else { continue };
        let peer = input.recording.message(row.message).map(|message| message.id.from);
        [process].into_iter().chain(peer).for_each(|process| add(process, ACTIVE_LANES));
        events_left -= 1;
    }
    shown.iter().for_each(|process| add(*process, MIN_LANES));
    shown.retain(|process| active.contains(process));
    shown
}

/// The events up to the playhead, with their positions along time.
pub fn columns(
    input: &SceneInput<'_>,
    options: &Options,
    lanes: &[(ProcessId, f32)],
    playhead: f32,
    sizes: &Sizes,
) -> Vec<Column> {
    let mark_scale = sizes.max_mark_scale / 1.6;
    // A projector shows as many events as a laptop, although its marks are larger.
    let step_scale =
        if options.screen == Screen::Room { (playhead / REFERENCE_PLAYHEAD).min(mark_scale) } else { mark_scale };
    let named = events_to_keep(input, options);
    let block_start = input.event.saturating_sub(LOOKBACK_EVENTS) / BLOCK_EVENTS * BLOCK_EVENTS;
    let events = event_columns(input, lanes, named.iter().flatten().copied().fold(block_start, u32::min));
    let columns_at_rest = |events: &[Column]| {
        let sends = events.last().and_then(|newest| input.recording.row(newest.last)).is_some_and(|row| row.sent > 0);
        let (mut columns, gap) = match &named {
            Some(named) => {
                let gap = mark_scale * if sends { SENDER_TIGHT_GAP } else { TIGHT_GAP };
                (fit_columns(input, events, named, playhead - gap - sizes.lane_start - sizes.lead_in, mark_scale), gap)
            }
            None => {
                let mut columns = events.to_vec();
                position_columns(&mut columns, ColumnScale { steps: step_scale, marks: mark_scale });
                (columns, step_scale.max(1.0) * if sends { SENDER_RESTING_GAP } else { RESTING_GAP })
            }
        };
        #[expect(deprecated, reason = "other programs may set it")]
        let shift = options.shift;
        let newest = columns.last().map_or(0.0, |newest| newest.position);
        columns.iter_mut().for_each(|column| column.position = playhead - (gap + newest - column.position) + shift);
        columns
    };
    let mut columns = columns_at_rest(&events);
    if let [earlier @ .., newest] = events.as_slice()
        && newest.first == input.event
        && options.scroll_lag > 0.0
    {
        let before = columns_at_rest(earlier);
        for column in &mut columns {
            let previous = before.get(before.partition_point(|other| other.last < column.first));
            let previous = previous.map_or(playhead - ENTRY_GAP * mark_scale, |previous| previous.position);
            column.position += (previous - column.position) * options.scroll_lag.min(1.0);
        }
    }
    columns
}

/// Events that must stay in view. `None` if the picture simply scrolls on, as it does while a run is watched.
fn events_to_keep(input: &SceneInput<'_>, options: &Options) -> Option<Set<u32>> {
    let mut named = options.kept_in_view.clone();
    if options.now_panel.is_none() {
        named.extend(options.notes.iter().filter(|(_, note)| !note.is_empty()).map(|(event, _)| *event));
        named.extend(options.lit.iter().copied().chain(options.question));
        named.extend(options.choices.iter().filter_map(|(choice, _)| match choice {
            HitTarget::Event(event) => Some(*event),
            HitTarget::Message(serial) => input.recording.message(*serial).map(|row| row.sent),
            _ => None,
        }));
        if options.whole || !options.cuts.is_empty() {
            // A cut may be moved to any event.
            named.extend(input.event.saturating_sub(LOOKBACK_EVENTS)..input.event);
        }
    } else if named.is_empty() {
        return None;
    }
    let recent = input.event.saturating_sub(MAX_KEPT_AGE).max(1)..=input.event;
    Some(named.iter().copied().filter(|event| recent.contains(event)).collect())
}
