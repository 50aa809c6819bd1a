//! The state table of a picture. With a live clock, its timers keep draining, and a change stays marked for a second.

use super::cells::is_placeholder;
use super::model::{StateTable, TableCell, table_of, without_tag};
use super::plan::TablePlan;
use crate::model::{ProcessId, Time};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::{LiveClock, RunOptions};
use crate::scene::run_view::outline::Outline;
use crate::scene::run_view::rows::{Reading, timer_cell};
use crate::sim::{ColumnStyle, StateCell, StateColumn, ViewSpec};

/// A change stays marked for at most this many steps of its process, because each of them costs a replay in every frame.
const MAX_MARKED_STEPS: usize = 3;

/// The planned columns for the processes that have a lane.
pub(crate) fn live_table(
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    geometry: &Geometry,
    plan: &TablePlan,
) -> StateTable {
    let processes: Vec<ProcessId> = geometry.lanes.iter().map(|(process, _)| *process).collect();
    let columns: Vec<StateColumn> = plan.columns.iter().map(|planned| planned.column).collect();
    let mut table = table_of(input, outline, &processes, &columns);
    if let Some(clock) = options.clock {
        follow_clock(&mut table, (input, outline), options, clock);
    }
    table
}

fn follow_clock(
    table: &mut StateTable,
    (input, outline): (&SceneInput<'_>, &Outline),
    options: &RunOptions,
    clock: LiveClock,
) {
    let (recording, world) = (input.recording, &input.world);
    let second_ago = Time(clock.now.0.saturating_sub(clock.micros_per_second));
    // When a message takes less than a tenth of a second, nearly every cell would flash.
    let flashes = 10 * recording.plan().network.delay.typical_micros() >= clock.micros_per_second;
    let earlier = (flashes && options.spotlight_at(input).is_none())
        .then(|| recording.last_event_before(second_ago).min(input.event));
    for row in &mut table.rows {
        // These marks belong to a single step, which goes by too quickly.
        row.is_acting = false;
        row.is_role_silent =
            row.role == ViewSpec::new().plain_role || outline.samples.only_role.as_ref() == Some(&row.role);
        // The row that the headline is about shows what that very step has changed.
        let is_subject = options.is_told(row.process) || options.spotlight.is_some();
        let is_told = is_subject && input.acting_process() == Some(row.process) && clock.now == world.now();
        let since = input.event.checked_sub(1).filter(|_| is_told).or(earlier).filter(|_| !row.is_down);
        let past = since.map(|since| readings_since(input, outline, row.process, since)).unwrap_or_default();

        // A cell may have changed several times, and it says what it was before the last of them.
        let mark = |cell: &mut TableCell, was: Option<StateCell>| {
            let mut marked = TableCell::new(std::mem::take(&mut cell.content), was);
            marked.was = marked.was.map(|was| if is_nothing(&was) { StateCell::Blank } else { was });
            *cell = TableCell { awaited: std::mem::take(&mut cell.awaited), states_threshold: true, ..marked };
        };
        for (cell, column) in row.cells.iter_mut().zip(&table.columns) {
            let was = match (column.column.style, world.host(row.process)) {
                (ColumnStyle::Timer(names), Some(host)) if matches!(cell.content, StateCell::Gauge(..)) => {
                    cell.content = timer_cell(world, host, names, clock.now);
                    None
                }
                _ => past
                    .iter()
                    .map(|before| before.cell(&column.column, recording.names()))
                    .map(|was| if outline.choice().omits_tags { without_tag(was) } else { was })
                    .find(|was| *was != cell.content),
            };
            // A cell that isn't part of this process's own state was blank there all along.
            let is_own = |was: &StateCell| {
                *was != StateCell::Blank || column.note == column.column.note && column.column.counted_kinds.is_empty()
            };
            mark(cell, was.filter(is_own));
        }
        for (name, cell) in &mut row.pairs {
            let mut values = past.iter().filter_map(|before| before.row.pairs.iter().find(|(other, _)| other == name));
            let was = values.find(|(_, was)| *was != cell.content);
            mark(cell, was.map(|(_, was)| was.clone()));
        }
    }
}

/// Whether a cell held nothing. The yellow of its change then says enough.
fn is_nothing(cell: &StateCell) -> bool {
    match cell {
        StateCell::Value(item) => is_placeholder(item),
        StateCell::Queue(items) | StateCell::Versions(items) => items.is_empty(),
        _ => false,
    }
}

/// What a process showed before each of its last few steps after the event `since`, the latest first.
fn readings_since(input: &SceneInput<'_>, outline: &Outline, process: ProcessId, since: u32) -> Vec<Reading> {
    let recording = input.recording;
    let is_own = |event: &u32| recording.row(*event).is_some_and(|row| row.process == process);
    let steps: Vec<u32> = (since + 1..=input.event).rev().filter(is_own).take(MAX_MARKED_STEPS).collect();

    // Each replay goes on from the one before it if they are made in order.
    let read = |event: &u32| outline.readings.of(&recording.world_at(event - 1), process, input.world.true_time());
    let mut readings: Vec<Reading> = steps.iter().rev().filter_map(read).collect();
    readings.reverse();
    readings
}
