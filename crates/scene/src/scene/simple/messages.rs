//! Messages of a simple picture. A message in flight continues to its receiver as a dotted line, since its outcome is
//! not known yet.

use super::fan::{Departure, fan_out};
use super::labels::{LabelRank, Labels};
use super::layout::Layout;
use super::now_panel::ProcessGrid;
use super::options::{CutKind, Options};
use super::thicken;
use crate::model::{Map, Set};
use crate::scene::diagram::arrow_states::seam_progress;
use crate::scene::diagram::event::glyph_of;
use crate::scene::draw::display_list::{Dash, DisplayList, Glyph, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::PROGRESS_AT_LOSS;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::input::delivery::is_held_back;
use crate::scene::input::scene_input::{SceneInput, Selection, family_of, verdict_of};
use crate::scene::symbols::arrow::{ArrowEmphasis, ArrowSpec, ArrowState, arrow};
use crate::scene::symbols::mark::{MarkState, reach};
use crate::scene::symbols::token::token;
use crate::scene::words::sentence;
use crate::sim::{DeliveryStatus, PendingEvent, flags};
use crate::trace::MessageRow;

/// Opacity of messages and events that have no effect, while a run is watched.
pub const IDLE_OPACITY: f32 = 0.26;
/// Greatest number of pending events at which messages are tested for whether they would be ignored.
const MAX_PENDING_TESTED: usize = 120;

/// State of a message as it is known at the playhead.
#[derive(Clone, Copy, Debug, PartialEq)]
enum KnownStatus {
    InFlight,
    /// Reached its receiver at this event.
    Arrived(u32),
    /// Lost, which could be known from this event on.
    Lost(u32),
    /// Stopped by a cut, or on its way when the link was cut.
    Stopped,
}

/// Status of a message as the picture shows it. A loss on a link is recorded at once, but shown only when the message
/// should have arrived.
fn known_status(input: &SceneInput<'_>, row: &MessageRow) -> KnownStatus {
    if row.ended > input.event || input.is_end_unknown(row) {
        return KnownStatus::InFlight;
    }
    match row.fate {
        DeliveryStatus::InFlight => KnownStatus::InFlight,
        DeliveryStatus::Delivered | DeliveryStatus::Ignored | DeliveryStatus::ReceiverDown => {
            KnownStatus::Arrived(row.ended)
        }
        DeliveryStatus::Corrupted | DeliveryStatus::Omitted if row.ended > row.sent => KnownStatus::Arrived(row.ended),
        DeliveryStatus::Cut => KnownStatus::Stopped,
        _ if row.ended > row.sent => KnownStatus::Lost(row.ended),
        _ => {
            let due = input.recording.last_event_before(row.due) + 1;
            if due <= input.event { KnownStatus::Lost(due) } else { KnownStatus::InFlight }
        }
    }
}

/// Draws the messages that were sent by now, as far as the picture reaches.
pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    labels: &mut Labels<'_>,
) {
    // Not faded in a question, where it could give away the answer.
    let idle = if layout.is_watched() { ignorable_messages(input) } else { Set::new() };
    let rotations = fan_rotations(input, layout);
    for serial in input.messages_between(layout.first_event(), input.event) {
        let Some(row) = input.recording.message(serial) else { continue };
        let ends = (layout.event(row.sent, row.id.from), layout.lane(row.id.to));
        let is_choice = options.choices.iter().any(|(choice, _)| *choice == HitTarget::Message(serial));
        // What ends in a folded stretch is left out with it.
        let is_folded = !is_choice && row.ended <= input.event && layout.is_folded(row.ended);
        if let (Some(from), Some(lane), false) = (ends.0, ends.1, is_folded) {
            let rotation = rotations.get(&serial).copied().unwrap_or(0.0);
            let was_idle = layout.is_watched()
                && matches!(row.fate, DeliveryStatus::Ignored | DeliveryStatus::ReceiverDown)
                && row.ended < input.event;
            let is_chosen = input.selection == Selection::Message(serial);
            let is_faded = (was_idle || idle.contains(&serial)) && !is_chosen;
            list.faded(if is_faded { IDLE_OPACITY } else { 1.0 }, |list| {
                draw_message(list, input, options, layout, (serial, row), (from, lane, rotation), labels);
            });
        }
    }
}

/// Rotations, by serial, that keep the messages of one event apart.
fn fan_rotations(input: &SceneInput<'_>, layout: &Layout) -> Map<u32, f32> {
    let departure = |serial: u32| {
        let row = input.recording.message(serial)?;
        let (from, lane) = (layout.event(row.sent, row.id.from)?, layout.lane(row.id.to)?);
        let (to, is_fixed) = match known_status(input, row) {
            KnownStatus::InFlight => (layout.playhead(), false),
            KnownStatus::Arrived(event) => (layout.position_of_event(event), true),
            KnownStatus::Lost(_) | KnownStatus::Stopped => return None,
        };
        let offset = layout.point(to, lane) - from;
        let (along, across) = if layout.is_vertical() { (offset.y, offset.x) } else { (offset.x, offset.y) };
        Some(Departure { serial, sent: row.sent, angle: libm::atan2f(across, along), is_fixed })
    };
    fan_out(input.messages_between(layout.first_event(), input.event).into_iter().filter_map(departure).collect())
}

/// Messages in flight that their receivers would ignore, except those just sent, which the sentence is about.
fn ignorable_messages(input: &SceneInput<'_>) -> Set<u32> {
    let world = &input.world;
    if world.pending().len() > MAX_PENDING_TESTED
        || input.viewpoint().is_some()
        || world.algorithm().recorded().is_some()
    {
        return Set::new();
    }
    let in_flight = world.pending().iter().filter_map(|pending| match &pending.what {
        PendingEvent::Message(message) => Some(message),
        PendingEvent::Timer { .. } => None,
    });
    let is_new = |serial: u32| input.recording.message(serial).is_none_or(|row| row.sent == input.event);
    in_flight
        .filter(|message| !is_new(message.serial) && world.would_ignore(message))
        .map(|message| message.serial)
        .collect()
}

fn draw_message(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    (serial, row): (u32, &MessageRow),
    (from, lane, rotation): (Point, f32, f32),
    labels: &mut Labels<'_>,
) {
    let (mark_scale, sizes) = (layout.mark_scale, layout.sizes());
    let status = known_status(input, row);
    let (to, arrow_state) = match status {
        KnownStatus::InFlight => {
            let receiver_disc = (layout.point(layout.playhead(), lane), layout.disc_radius());
            return draw_in_flight(list, input, layout, (serial, row), (from, rotation), receiver_disc, labels);
        }
        KnownStatus::Arrived(event) => (layout.point(layout.position_of_event(event), lane), arrival_state(input, row)),
        // The cross is where the message should have arrived, or where it was when it was lost.
        KnownStatus::Lost(event) => {
            let distance = layout.position_of_event(event) - layout.along_of(from);
            (layout.point(layout.along_of(from) + distance.max(0.0) / PROGRESS_AT_LOSS, lane), ArrowState::Lost)
        }
        KnownStatus::Stopped => {
            let seam = seam_progress(input, row).max(0.05);
            let usual_distance = if row.ended > row.sent {
                layout.position_of_event(row.ended) - layout.along_of(from)
            } else {
                0.6 * sizes.usual_step * seam
            };
            let distance =
                usual_distance.max(8.0 * mark_scale).min(layout.playhead() - layout.along_of(from) - 3.0 * mark_scale);
            (
                layout.point(layout.along_of(from) + distance / seam, lane),
                ArrowState::Cut { seam, along: layout.time_direction() },
            )
        }
    };
    if layout.along_of(to) - layout.along_of(from) < 1.0 {
        // Both ends are in one quiet stretch.
        return;
    }
    let duplicate_offset = (to - from).unit().perp() * (5.0 * mark_scale * f32::from(row.id.copy));
    let (from, to) = (from + duplicate_offset, to + duplicate_offset);
    let breaks_cut = options.cuts.iter().any(|cut| cut.kind == CutKind::Inconsistent && violates_cut(&cut.last, row));
    let kinds = input.recording.algorithm().kinds();
    let spec = ArrowSpec {
        from_reach: if row.sent == 0 || layout.is_folded(row.sent) {
            0.0
        } else {
            arrow_clearance(input, options, layout, row.sent)
        },
        to_reach: if let KnownStatus::Arrived(event) = status {
            arrow_clearance(input, options, layout, event)
        } else {
            0.0
        },
        verdict: verdict_of(row.sign).filter(|_| mark_scale > 0.7),
        fate: arrow_state,
        progress: PROGRESS_AT_LOSS,
        emphasis: if breaks_cut { ArrowEmphasis::Offending } else { ArrowEmphasis::None },
        scale: mark_scale,
        ..ArrowSpec::new(from, to, family_of(kinds, row))
    };
    let end = spec.end();
    highlight(list, input, serial, (from, end), (mark_scale, layout.is_watched()));
    let first_item = list.items.len();
    arrow(list, &spec);
    thicken(list, first_item, (0.8 * mark_scale).max(0.5));
    labels.avoid(from, end);
    labels.block_items(&list.items[first_item..]);
    if arrow_state == ArrowState::Lost {
        labels.add_label("lost".to_owned(), end, 6.0 * mark_scale, LabelRank::Minor);
    }
    list.hit(HitShape::Segment(from, end), HitTarget::Message(serial), sentence::message(input, serial));
}

/// Form of the arrow of a message that reached its receiver.
fn arrival_state(input: &SceneInput<'_>, row: &MessageRow) -> ArrowState {
    match row.fate {
        DeliveryStatus::ReceiverDown | DeliveryStatus::Omitted => ArrowState::ReceiverDown,
        DeliveryStatus::Corrupted => ArrowState::Forged,
        _ if row.forged => ArrowState::Forged,
        _ if input.recording.row(row.ended).is_some_and(|row| row.has(flags::BUFFERED)) => {
            ArrowState::Buffered { delivered: !is_held_back(input, row) }
        }
        _ => ArrowState::Delivered,
    }
}

/// Fraction of its path at which a message in flight is drawn. It is estimated from the usual delay, so as not to
/// reveal the real arrival.
pub fn flight_progress(input: &SceneInput<'_>, (serial, row): (u32, &MessageRow)) -> f32 {
    let sent = input.recording.row(row.sent);
    let elapsed = input.world.now().since(sent.map_or(row.due, |sent| sent.at)) as f32;
    let typical_delay = input.recording.plan().network.delay.typical_micros().max(1) as f32;
    // Of a large broadcast every other message is ahead, so that none hides another.
    let is_ahead = sent.is_some_and(|sent| sent.sent > 3 && serial.wrapping_sub(sent.first_sent) % 2 == 1);
    let start = if is_ahead { 0.4 } else { 0.25 };
    let travelled = start + (0.75 - start) * elapsed / (elapsed + typical_delay);
    let step_progress = input.moment - input.event as f32;
    if row.ended == input.event + 1 { travelled + (1.0 - travelled) * step_progress } else { travelled }
}

/// Draws the messages in flight to processes without a lane: they end at the discs of the grid.
pub fn draw_to_grid(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    grid: &ProcessGrid,
    labels: &mut Labels<'_>,
) {
    for serial in input.messages_between(layout.first_event(), input.event) {
        let Some(row) = input.recording.message(serial) else { continue };
        let from = layout.event(row.sent, row.id.from).filter(|_| layout.lane(row.id.to).is_none());
        if let (Some(from), Some(to), KnownStatus::InFlight) =
            (from, grid.centre_of(row.id.to), known_status(input, row))
        {
            // Clip the line at the start of the lanes, so that it does not cross their names.
            let hidden_fraction = (layout.sizes().lane_start - layout.along_of(from))
                / (layout.along_of(to) - layout.along_of(from)).max(1.0);
            let from = from.lerp(to, hidden_fraction.clamp(0.0, 1.0));
            draw_in_flight(list, input, layout, (serial, row), (from, 0.0), (to, grid.radius), labels);
        }
    }
}

/// Draws a message in flight to a disc. `rotation` keeps it apart from other messages of the same event.
fn draw_in_flight(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    (serial, row): (u32, &MessageRow),
    (from, rotation): (Point, f32),
    (disc_centre, radius): (Point, f32),
    labels: &mut Labels<'_>,
) {
    let mark_scale = layout.mark_scale;
    let end = disc_centre - (disc_centre - from).unit() * (radius + 3.0 * mark_scale);
    let fraction = flight_progress(input, (serial, row));
    // The rotation fades out near the end, so that the token lands on the line of the delivered arrow.
    let rotation = rotation * (4.0 * (1.0 - fraction)).min(1.0) * if layout.is_vertical() { -1.0 } else { 1.0 };
    let at = from + ((end - from) * fraction).rotated(rotation);
    let family = family_of(input.recording.algorithm().kinds(), row);
    let stroke = Stroke::new(family.tone(), family.line_width() * (0.8 * mark_scale).max(0.5));
    highlight(list, input, serial, (from, at), (mark_scale, layout.is_watched()));
    list.line(from + (at - from).unit() * if row.sent == 0 { 0.0 } else { 5.0 * mark_scale }, at, stroke);
    list.line(at, end, stroke.dash(Dash::Of(1.6 * mark_scale, 2.6 * mark_scale)));
    let verdict = verdict_of(row.sign).filter(|_| mark_scale > 0.7);
    token(list, at, end - from, family, verdict, mark_scale);
    labels.block(at, 7.0 * mark_scale);
    labels.avoid(from, at);
    labels.avoid(at, end);
    let description =
        format!("{} from {} to {}, on its way.", sentence::message_title(input.recording, row), row.id.from, row.id.to);
    list.hit(HitShape::Segment(from, end), HitTarget::Message(serial), description);
}

/// Draws the highlight under a message that is selected or pointed at.
fn highlight(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    serial: u32,
    (from, to): (Point, Point),
    (mark_scale, is_watched): (f32, bool),
) {
    let tone = match (input.selection, input.hover) {
        (Selection::Message(selected), _) if selected == serial => Tone::Selection,
        (_, Some(HitTarget::Message(hovered))) if hovered == serial => Tone::Raised,
        // What the newest event is about, while the run is watched.
        _ if input.recording.row(input.event).is_some_and(|row| is_watched && row.message == serial) => Tone::Selection,
        _ => return,
    };
    list.line(from, to, Stroke::new(tone, 9.0 * mark_scale).round());
}

/// Was the message received before the cut and sent after it? `last_inside`: each process's last event before the cut.
fn violates_cut(last_inside: &[u32], row: &MessageRow) -> bool {
    let last_of = |process: crate::model::ProcessId| last_inside.get(process.index()).copied().unwrap_or(0);
    matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored)
        && row.ended <= last_of(row.id.to)
        && row.sent > last_of(row.id.from)
}

/// Distance that arrows keep from the middle of an event.
fn arrow_clearance(input: &SceneInput<'_>, options: &Options, layout: &Layout, event: u32) -> f32 {
    let Some(row) = input.recording.row(event) else { return 0.0 };
    let mark_scale = layout.mark_scale;
    let glyph = glyph_of(row, pt(0.0, 0.0), Tone::Ink0);
    let chosen = input.selection == Selection::Event(event) || options.lit.contains(&event);
    let state = if chosen { MarkState::Selected } else { MarkState::Rest };
    reach(&Glyph { size: glyph.size * mark_scale, ..glyph }, state, mark_scale)
}
