//! Columns of the calm view's time axis: one for each event, or for a folded stretch of events.
//!
//! The distances between columns vary, so that no message runs through an event that is not its own, and a broadcast
//! does not look like a chain.

use crate::model::ProcessId;
use crate::scene::draw::path::pt;
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{DeliveryStatus, EventKind, EventRow};

/// Distances between columns to try, in order; the first that keeps messages clear of other events is taken, px.
pub const PREFERRED_STEPS: [f32; 10] = [78.0, 92.0, 66.0, 106.0, 54.0, 120.0, 42.0, 134.0, 36.0, 150.0];
/// Bounds of the distances that are tried if no preferred one works, px.
pub const MIN_STEP_PX: f32 = 36.0;
const MAX_STEP_PX: f32 = 240.0;
/// Distance that a message keeps from an event that is not its own, px along time.
const MESSAGE_CLEARANCE: f32 = 24.0;
/// Least distance between two events of one lane, and beside a folded stretch, px.
const MIN_EVENT_GAP: f32 = 19.0;
/// Least sine of the angle between two messages of one event, 4° and a little.
const MIN_FAN_SINE: f32 = 0.074;

/// Event, or a folded stretch of several.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Column {
    pub first: u32,
    pub last: u32,
    /// Position along time, px.
    pub position: f32,
    /// Position of its lane; none for a stretch, and for an event of the network.
    lane: Option<f32>,
    /// Event that sent what arrives here, with the lane of the sender and the kind of message.
    sender: Option<(u32, f32, u16)>,
}

impl Column {
    pub fn folded(first: u32, last: u32) -> Column {
        Column { first, last, position: 0.0, lane: None, sender: None }
    }

    pub fn is_folded(&self) -> bool {
        self.first < self.last
    }
}

/// Scale factors for the distances between columns and for the marks; 1 on a laptop.
#[derive(Clone, Copy, Debug)]
pub struct ColumnScale {
    pub steps: f32,
    pub marks: f32,
}

/// A column, not yet positioned, for each event from `first` up to the playhead that is drawn on these lanes.
pub fn event_columns(input: &SceneInput<'_>, lanes: &[(ProcessId, f32)], first: u32) -> Vec<Column> {
    let lane = |process: ProcessId| lanes.iter().find(|(lane, _)| *lane == process).map(|(_, across)| *across);
    let column = |event: u32| {
        // An armed crash is not drawn until it happens.
        let row = input.recording.row(event).filter(|row| row.kind != EventKind::CrashArmed && input.shows(row))?;
        let own_lane = match row.at_process() {
            Some(process) => Some(lane(process)?),
            None => None,
        };
        let from = sender(input, event, row).and_then(|(sent, process, kind)| Some((sent, lane(process)?, kind)));
        Some(Column { first: event, last: event, position: 0.0, lane: own_lane, sender: from })
    };
    (first.max(1)..=input.event).filter_map(column).collect()
}

/// Event that sent the message which arrives at this one, its process, and the kind of message.
fn sender(input: &SceneInput<'_>, event: u32, row: &EventRow) -> Option<(u32, ProcessId, u16)> {
    let message = input.recording.message(row.message)?;
    let arrives = message.ended == event && message.fate != DeliveryStatus::InFlight;
    arrives.then_some((message.sent, message.id.from, message.kind))
}

/// Positions each column after the one before; the first is at 0.
pub fn position_columns(columns: &mut [Column], scale: ColumnScale) {
    for next in 0..columns.len() {
        let (before, column) = (&columns[..next], &columns[next]);
        columns[next].position =
            before.last().map_or(0.0, |last| last.position + step_width(before, last, column, scale));
    }
}

/// Width of the step to this column: the first that keeps its message clear of other events, and apart from what its
/// sender sent to others.
fn step_width(before: &[Column], last: &Column, column: &Column, scale: ColumnScale) -> f32 {
    let shares_lane = |other: &&Column| other.lane == column.lane || other.lane.is_none() || column.lane.is_none();
    let min_width = before
        .iter()
        .rfind(shares_lane)
        .map_or(0.0, |other| other.position + MIN_EVENT_GAP * scale.marks - last.position);
    let default_width = (PREFERRED_STEPS[0] * scale.steps).max(min_width);
    let (Some((sent, from_lane, _)), Some(to_lane)) = (column.sender, column.lane) else { return default_width };
    let sender_index = before.partition_point(|other| other.last < sent);
    let Some(sender) = before.get(sender_index).filter(|other| other.first <= sent) else { return default_width };
    let clearance = MESSAGE_CLEARANCE * scale.marks.min(1.5 * scale.steps);
    let cost = |width: f32| {
        let at = last.position + width;
        let crossing_costs = before[sender_index + 1..].iter().filter_map(|other| {
            let fraction = (other.lane? - from_lane) / (to_lane - from_lane);
            let crosses = fraction > 0.01 && fraction < 0.99;
            crosses.then(|| {
                (clearance - (sender.position + (at - sender.position) * fraction - other.position).abs()).max(0.0)
            })
        });
        let direction = |lane: f32, at: f32| pt(at - sender.position, lane - from_lane).unit();
        let own_direction = direction(to_lane, at);
        let siblings = before[sender_index + 1..].iter().filter(|other| other.sender == column.sender);
        let angle_costs = siblings.filter_map(|other| {
            let other = direction(other.lane?, other.position);
            let sine = (own_direction.x * other.y - own_direction.y * other.x).abs();
            Some((MIN_FAN_SINE - sine).max(0.0) / MIN_FAN_SINE * 20.0 * clearance)
        });
        crossing_costs.sum::<f32>() + angle_costs.sum::<f32>()
    };
    let fallback_widths =
        (1..=81u8).flat_map(|n| [1.0, -1.0].map(|side| PREFERRED_STEPS[0] + side * 2.0 * f32::from(n)));
    let fallback_widths = fallback_widths.filter(|width| (MIN_STEP_PX..=MAX_STEP_PX).contains(width));
    let mut best = (default_width, f32::MAX);
    for width in PREFERRED_STEPS.into_iter().chain(fallback_widths).map(|width| (width * scale.steps).max(min_width)) {
        let cost = cost(width);
        if cost < 0.5 {
            return width;
        }
        if cost < best.1 {
            best = (width, cost);
        }
    }
    best.0
}
