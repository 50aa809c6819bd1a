//! State of each message as its arrow shows it: in flight, delivered, lost, delayed, forged.

use crate::model::{Map, ProcessId};
use crate::scene::draw::path::Point;
use crate::scene::input::delivery::{MAX_FAULT_LOOKBACK, delayed, is_held_back, last_fault_event};
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::input::time_scale::TimeScale;
use crate::scene::symbols::arrow::ArrowState;
use crate::sim::{DeliveryStatus, EventKind, PendingEvent, flags};
use crate::trace::{MessageRow, NEVER};

#[doc(hidden)]
pub use crate::former::items::diagram_arrow_states::*;

/// Greatest number of visible messages among which overtaking is marked.
const MAX_MESSAGES_FOR_OVERTAKING: usize = 400;

/// The state of a message's arrow. `crossing`: the point where it crosses an earlier message of its link that it
/// overtook.
pub fn fate(
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (serial, row): (u32, &MessageRow),
    crossing: Option<Point>,
) -> ArrowState {
    let ended = input.has_ended(row);
    if row.sent as f32 > input.moment {
        // Not sent yet: its recorded fate is shown, so that no arrow arrives for a message that will be lost.
        return match row.fate {
            DeliveryStatus::Lost | DeliveryStatus::Dropped | DeliveryStatus::Omitted => ArrowState::Lost,
            DeliveryStatus::Cut => {
                ArrowState::Cut { seam: seam_progress(input, row), along: geometry.time_direction() }
            }
            _ => ArrowState::Delivered,
        };
    }
    if !ended {
        let message = input.world.has_obstacles().then(|| input.world.message(row.id)).flatten();
        return match message {
            Some(message) if message.held => ArrowState::Held { steps: steps_held(input, serial) },
            Some(message) if message.waits => ArrowState::Buffered { delivered: false },
            _ => ArrowState::InFlight,
        };
    }
    let arrival = || input.recording.row(row.ended);
    match row.fate {
        DeliveryStatus::Corrupted => ArrowState::Forged,
        DeliveryStatus::Lost | DeliveryStatus::Dropped | DeliveryStatus::Omitted => ArrowState::Lost,
        DeliveryStatus::ReceiverDown => ArrowState::ReceiverDown,
        DeliveryStatus::Cut => ArrowState::Cut { seam: seam_progress(input, row), along: geometry.time_direction() },
        _ if row.forged => ArrowState::Forged,
        DeliveryStatus::Ignored => ArrowState::Ignored,
        _ if arrival().is_some_and(|row| row.has(flags::BUFFERED)) => {
            ArrowState::Buffered { delivered: geometry.is_crowded() || !is_held_back(input, row) }
        }
        _ if row.waited => ArrowState::Buffered { delivered: true },
        _ => match (crossing, original_arrival(geometry, input, serial, row)) {
            (Some(crossing), _) => ArrowState::Overtook { crossing },
            (None, Some(original)) => ArrowState::Delayed { original },
            (None, None) => ArrowState::Delivered,
        },
    }
}

fn steps_held(input: &SceneInput<'_>, serial: u32) -> u32 {
    last_fault_event(input, serial, EventKind::Hold).map_or(0, |since| input.event - since)
}

/// Original arrival of a message that was delayed by hand.
pub fn original_arrival(
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    serial: u32,
    row: &MessageRow,
) -> Option<Point> {
    let delay_event = delayed(input, serial, row)?;
    let before = input.recording.world_at(delay_event.checked_sub(1)?);
    let is_this_message =
        |waiting: &PendingEvent| matches!(waiting, PendingEvent::Message(message) if message.serial == serial);
    let due = before.pending().iter().find(|pending| is_this_message(&pending.what))?.due;
    let event = input.recording.last_event_before(due).max(delay_event) as f32 + 0.5;
    Some(geometry.point(input.time_scale().position_on_lane(event.min(row.ended as f32 - 0.5), row.id.to), row.id.to.0))
}

/// Fraction of a message's path before the first seam (the line between two lanes whose link is cut) that it meets.
pub(crate) fn seam_progress(input: &SceneInput<'_>, row: &MessageRow) -> f32 {
    let world = input.recording.world_at(row.ended.min(input.recording.last()));
    let mut lanes = input.lanes();
    let index_of = |lanes: &[_], process| lanes.iter().position(|lane| *lane == process).unwrap_or(0);
    if index_of(&lanes, row.id.from) > index_of(&lanes, row.id.to) {
        lanes.reverse();
    }
    let crossed_lanes = &lanes[index_of(&lanes, row.id.from)..=index_of(&lanes, row.id.to)];
    let is_cut = |pair: &[_]| world.is_cut(pair[0], pair[1]) || world.is_cut(pair[1], pair[0]);
    let crossed = crossed_lanes.windows(2).position(is_cut);
    crossed.map_or(0.5, |crossed| (crossed as f32 + 0.5) / (crossed_lanes.len() - 1) as f32)
}

/// Gap between the bar of a stopped message and the middle of the seam, as a fraction of the path between two points.
pub fn before_seam(geometry: &DiagramGeometry, from: Point, to: Point) -> f32 {
    let (path, time) = (to - from, geometry.time_direction());
    6.0 * geometry.scale / (path.x * time.y - path.y * time.x).abs().max(1.0)
}

/// The point at which to aim the arrow of a message that a seam stops, so that it meets the seam only after the link
/// was cut. Otherwise a message already in flight at the cut would seem to stop at nothing.
pub fn target_at_seam(
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    row: &MessageRow,
    (from, to): (Point, Point),
    seam: f32,
) -> Point {
    let events = input.recording.interesting();
    let until = events.partition_point(|event| *event <= row.ended);
    let is_cut = |event: &u32| input.recording.row(*event).is_some_and(|row| row.kind == EventKind::Cut);
    let cut = events[..until].iter().rev().take(MAX_FAULT_LOOKBACK).copied().find(is_cut);
    let Some(cut) = cut.filter(|cut| *cut > row.sent) else { return to };
    let progress = (seam - before_seam(geometry, from, to)).max(0.04);
    let (stop_point, seam_start_px) =
        (from.lerp(to, progress), geometry.along(input.time_scale().position_on_lane(cut as f32 + 0.4, row.id.to)));
    if geometry.along_of(stop_point) >= seam_start_px {
        return to;
    }
    let stop_point =
        geometry.screen_point(seam_start_px, if geometry.view.vertical { stop_point.x } else { stop_point.y });
    from + (stop_point - from) * (1.0 / progress)
}

/// A message on a link: its sequence number on the link, its serial, its arrival event, and both ends of its line.
type LinkMessage = (u32, u32, u32, Point, Point);

/// Messages that overtook an earlier one of their link, and where the two lines cross.
pub fn overtakers(geometry: &DiagramGeometry, input: &SceneInput<'_>, serials: &[u32]) -> Vec<(u32, Point)> {
    let mut found = Vec::new();
    if geometry.is_crowded() || serials.len() > MAX_MESSAGES_FOR_OVERTAKING {
        return found;
    }
    let mut links: Map<(ProcessId, ProcessId), Vec<LinkMessage>> = Map::new();
    for &serial in serials {
        let Some(row) = input.recording.message(serial) else { continue };
        let arrived = matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored)
            && row.id.copy == 0
            && row.ended != NEVER;
        if !arrived || !input.has_ended(row) {
            continue;
        }
        let (from, to) = line_ends(geometry, input.time_scale(), row);
        let link = links.get_or_insert_with((row.id.from, row.id.to), Vec::new);
        if let Some(crossing) = link.iter().find_map(|&(nth, _, ended, a, b)| {
            // The earlier one was sent before, and arrived later.
            (nth < row.id.nth && ended > row.ended).then(|| intersection((a, b), (from, to)))
        }) {
            found.push((serial, crossing));
        }
        link.push((row.id.nth, serial, row.ended, from, to));
    }
    found
}

fn line_ends(geometry: &DiagramGeometry, time_scale: &TimeScale<'_>, row: &MessageRow) -> (Point, Point) {
    let end =
        |event: u32, process: ProcessId| geometry.point(time_scale.position_on_lane(event as f32, process), process.0);
    (end(row.sent, row.id.from), end(row.ended, row.id.to))
}

/// Intersection of two lines; if they do not cross, the point between their middles.
fn intersection((a, b): (Point, Point), (c, d): (Point, Point)) -> Point {
    let (r, s) = (b - a, d - c);
    let det = r.x * s.y - r.y * s.x;
    let t = ((c.x - a.x) * s.y - (c.y - a.y) * s.x) / det;
    match t.is_finite() && (0.0..=1.0).contains(&t) {
        true => a.lerp(b, t),
        false => a.lerp(b, 0.5).lerp(c.lerp(d, 0.5), 0.5),
    }
}
