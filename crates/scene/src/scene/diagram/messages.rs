//! Messages in the diagram: an arrow with a label, or a thin line where lanes or steps are close.

use super::event::{TAB_LENGTH, glyph_of, mark_state};
use super::labels::LabelLayout;
use super::{arrow_states, fog, labels, timeline};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::PROGRESS_AT_LOSS;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::geometry::{DetailLevel, DiagramGeometry};
use crate::scene::input::scene_input::{SceneInput, Selection, family_of, verdict_of};
use crate::scene::symbols::arrow::{ArrowEmphasis, ArrowPresence, ArrowSpec, ArrowState, colored_arrow};
use crate::scene::symbols::batch::MarkBatch;
use crate::scene::symbols::mark::{CONCURRENT_OPACITY, reach};
use crate::scene::words::generic::message_name;
use crate::scene::words::{forged, recorded, sentence};
use crate::sim::DeliveryStatus;
use crate::trace::{MessageRow, NEVER};

/// Least width of a step at which thin messages have lines, px.
const MIN_STEP_PX_FOR_LINES: f32 = 4.0;

/// Draws one message. `overtakers`: messages that overtook another one, each with the point where the lines cross.
pub(super) fn draw(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (serial, row): (u32, &MessageRow),
    color: Tone,
    (overtakers, level): (&[(u32, Point)], DetailLevel),
    (labels, batch): (&mut LabelLayout<'_>, &mut MarkBatch),
) {
    let (sent, moment) = (row.sent as f32, input.moment);
    let (start, end) =
        (input.time_scale().position_on_lane(sent, row.id.from), input.time_scale().end_of(input, serial, row));
    // A clock may be so wrong that the other end is days off: the arrow leaves the picture on that lane.
    let (near, far) = geometry.window();
    let clamp_position = |position: f32| position.clamp(near - geometry.steps(), far + geometry.steps());
    let (from, to) =
        (geometry.point(clamp_position(start), row.id.from.0), geometry.point(clamp_position(end), row.id.to.0));
    let kinds = input.recording.algorithm().kinds();
    if input.is_end_unknown(row) {
        let towards = geometry.point(start + 3.0, row.id.to.0);
        return fog::draw_departure(list, input, serial, row, (from, towards), geometry.glyph_scale());
    }
    let selected = input.selection == Selection::Message(serial);
    let hovered = input.hover == Some(HitTarget::Message(serial)) || input.is_copy_of_selected(serial, row);
    let ended = input.has_ended(row);
    let progress = input.time_scale().progress(input, serial, row);
    let glyph_scale = geometry.glyph_scale();
    let crossing = || overtakers.iter().find(|(other, _)| *other == serial).map(|(_, at)| *at);
    let arrow_state = arrow_states::fate(geometry, input, (serial, row), crossing());
    let to = match arrow_state {
        ArrowState::Cut { seam, .. } => arrow_states::target_at_seam(geometry, input, row, (from, to), seam),
        _ => to,
    };
    let progress = match arrow_state {
        ArrowState::Lost => PROGRESS_AT_LOSS,
        ArrowState::Cut { seam, .. } => (seam - arrow_states::before_seam(geometry, from, to)).max(0.04),
        // A message that is not sent yet is drawn along its whole path.
        _ if sent > moment => 1.0,
        _ => progress.max(0.04),
    };
    // Duplicates are drawn side by side.
    let duplicate_offset = (to - from).unit().perp() * (5.0 * glyph_scale * f32::from(row.id.copy));
    let from = from + duplicate_offset;
    if geometry.is_crowded() || level < DetailLevel::Marks {
        return draw_thin_message(list, geometry, input, (serial, row), (from, to), (progress, color), batch);
    }
    let emphasis = input.message_emphasis(row);
    // A message that is still in flight at the end of a counterexample has changed nothing either.
    let is_idle = input.is_idle(row.ended)
        || !ended
            && input.incident().is_some_and(|incident| incident.end == input.event && incident.loop_start.is_none());
    let presence = match emphasis {
        _ if sent > moment => ArrowPresence::Future,
        None => ArrowPresence::Faded,
        _ if is_idle && !selected && !hovered => ArrowPresence::Faded,
        _ => ArrowPresence::Full,
    };
    let spec = ArrowSpec {
        from_reach: if row.sent == 0 { 0.0 } else { end_clearance(geometry, input, row.sent) },
        to_reach: if row.ended == NEVER || !ended {
            4.0 * glyph_scale
        } else {
            end_clearance(geometry, input, row.ended)
        },
        verdict: verdict_of(row.sign).filter(|_| geometry.view.per_step >= 8.0 && glyph_scale > 0.6),
        fate: arrow_state,
        progress,
        original: if ended { None } else { arrow_states::original_arrival(geometry, input, serial, row) },
        presence,
        emphasis: emphasis.unwrap_or_default(),
        scale: glyph_scale.max(0.45),
        ..ArrowSpec::new(from, to, family_of(kinds, row))
    };
    if selected || hovered {
        let width = if selected { 9.0 } else { 7.0 };
        let tone = if selected { Tone::Selection } else { Tone::Raised };
        list.line(from, drawn_end(&spec, ended), Stroke::new(tone, width * glyph_scale).round());
    }
    colored_arrow(list, &spec, color);
    labels.avoid(from, if ended { spec.end() } else { to });
    if sent <= moment {
        let is_current = row.sent == input.event || row.ended == input.event;
        let is_named = (is_current || level == DetailLevel::Words) && !is_idle;
        let shows_name = selected || hovered || is_named;
        add_labels(geometry, input, (serial, row), &spec, shows_name, labels);
    }
    let visible_end = match arrow_state {
        ArrowState::Cut { .. } | ArrowState::Lost => spec.end(),
        _ if ended || sent > moment => to,
        _ => from.lerp(to, progress),
    };
    list.hit(HitShape::Segment(from, visible_end), HitTarget::Message(serial), "");
    timeline::mark_if_backwards(list, geometry, input, (serial, row), (from, visible_end), labels);
    if !ended && sent <= moment {
        // The token is the thing to grab, so it is a target of its own above the line.
        list.hit(
            HitShape::Circle(visible_end, 9.0 * glyph_scale),
            HitTarget::Message(serial),
            sentence::message(input, serial),
        );
    }
}

/// Adds the labels of a message that has been sent. A loss or a forgery is labelled even without `shows_name`.
fn add_labels(
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (serial, row): (u32, &MessageRow),
    spec: &ArrowSpec<'_>,
    shows_name: bool,
    labels: &mut LabelLayout<'_>,
) {
    let ArrowSpec { from, to, fate: arrow_state, .. } = *spec;
    if row.id.copy > 0 {
        labels.add_beside(labels::LabelKind::Lane, format!("×{}", row.id.copy + 1), from.lerp(to, 0.25));
    }
    let is_lost_on_arrival = matches!(row.fate, DeliveryStatus::ReceiverDown | DeliveryStatus::Corrupted);
    let lost = (matches!(row.fate, DeliveryStatus::Lost | DeliveryStatus::Dropped | DeliveryStatus::Omitted)
        || is_lost_on_arrival)
        && input.has_ended(row);
    let shows_forgery = forged::is_shown(input, serial, row);
    // The labels are what a drawn or imported run is about, so they don't wait for a closer zoom.
    let recorded_text = recorded::message_text(input.recording, row);
    if (lost || shows_forgery || shows_name || recorded_text.is_some()) && geometry.pitch > 24.0 {
        let at = match arrow_state {
            // In the middle of the part that is drawn.
            ArrowState::Cut { .. } => from.lerp(spec.end(), 0.5),
            _ => from.lerp(to, if lost { PROGRESS_AT_LOSS } else { 0.5 }),
        };
        let name = message_name(&**input.recording.algorithm(), row.kind);
        let loss_text = match row.fate {
            DeliveryStatus::Corrupted => "corrupted",
            DeliveryStatus::Omitted => "omitted",
            _ => "lost",
        };
        let lie = shows_forgery.then(|| forged::lie(input, serial)).flatten();
        match lie {
            Some(lie) => labels.add_replacement(lie.was, lie.is, at),
            None if lost => labels.add_beside(
                labels::LabelKind::Loss,
                format!("{name} {loss_text}"),
                if is_lost_on_arrival { to } else { at },
            ),
            None => match (recorded_text, input.incident()) {
                (Some(text), _) => labels.add_shortened_along(text, at, (from, to)),
                (None, Some(incident)) => labels.add_first_along(&incident.labels(serial, name), at, (from, to)),
                (None, None) => labels.add_along(name, at, (from, to)),
            },
        }
    }
}

fn drawn_end(spec: &ArrowSpec<'_>, ended: bool) -> Point {
    if ended { spec.end() } else { spec.from.lerp(spec.to, spec.progress) }
}

/// Distance that an arrow must keep from the mark at one of its ends.
fn end_clearance(geometry: &DiagramGeometry, input: &SceneInput<'_>, event: u32) -> f32 {
    let Some(row) = input.recording.row(event) else { return 0.0 };
    let glyph = glyph_of(row, pt(0.0, 0.0), Tone::Ink0).size(16.0 * geometry.glyph_scale());
    reach(&glyph, mark_state(input, event), geometry.glyph_scale())
}

/// A message where lanes stand too close for arrows: a thin line, and a dot where it is.
fn draw_thin_message(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (serial, row): (u32, &MessageRow),
    (from, to): (Point, Point),
    (progress, color): (f32, Tone),
    batch: &mut MarkBatch,
) {
    let kinds = input.recording.algorithm().kinds();
    let family = family_of(kinds, row);
    let ended = input.has_ended(row);
    let is_sent = row.sent as f32 <= input.moment;
    let is_hovered = input.hover == Some(HitTarget::Message(serial)) || input.is_copy_of_selected(serial, row);
    let is_highlighted = input.selection == Selection::Message(serial) || is_hovered;
    let lost = (ended || !is_sent)
        && !matches!(row.fate, DeliveryStatus::InFlight | DeliveryStatus::Delivered | DeliveryStatus::Ignored);
    let tip = if ended && !lost { to } else { from.lerp(to, progress) };
    let opacity = match (is_sent, ended) {
        _ if is_highlighted => 1.0,
        (false, _) => 0.16,
        (true, true) => 0.4,
        (true, false) => 0.8,
    };
    let causal_emphasis = input.message_emphasis(row);
    let (opacity, tone) = match causal_emphasis {
        None => (opacity * CONCURRENT_OPACITY, color),
        Some(ArrowEmphasis::Offending) => (1.0, Tone::Hue(Hue::Red)),
        Some(emphasis) => (opacity, emphasis.tone().unwrap_or(color)),
    };
    let tab_offset = geometry.time_direction() * TAB_LENGTH;
    let draw_token = |batch: &mut MarkBatch, radius: f32| match causal_emphasis {
        None => batch.ring(2.0 * CONCURRENT_OPACITY, tip, radius, tone),
        Some(ArrowEmphasis::Past) => {
            batch.causal_tab(tip, tab_offset * -1.0, radius, tone);
            batch.token(1.0, tip, radius, family, tone);
        }
        Some(ArrowEmphasis::Future) => {
            batch.causal_tab(tip, tab_offset, radius, tone);
            batch.token(1.0, tip, radius, family, tone);
        }
        Some(_) => batch.token(1.0, tip, radius, family, tone),
    };
    // Where steps stand too close for arrows, hundreds of lines would hide each other: only where messages are is
    // shown.
    let violates_cut = causal_emphasis == Some(ArrowEmphasis::Offending);
    let draws_lines = is_highlighted || violates_cut || geometry.view.per_step >= MIN_STEP_PX_FOR_LINES;
    let width = if is_highlighted || violates_cut { 2.0 } else { 0.75 };
    if draws_lines {
        batch.line(opacity, from, tip, Stroke::new(tone, width));
    }
    if lost && row.fate == DeliveryStatus::Cut {
        // As with an arrow, a bar along the seam.
        let half_bar = geometry.time_direction() * (3.0 * geometry.scale);
        batch.line(
            if is_sent { opacity.max(0.8) } else { opacity },
            tip - half_bar,
            tip + half_bar,
            Stroke::new(tone, 1.75),
        );
    } else if lost {
        batch.dot(if is_sent { 1.0 } else { opacity }, tip, 1.8, Fill::Solid(Tone::Hue(Hue::Red)));
    }
    if is_sent && !ended {
        if draws_lines {
            batch.line(0.4, tip, to, Stroke::new(tone, 0.75).dash(Dash::Flight));
            draw_token(batch, 2.2);
        } else {
            draw_token(batch, 1.6);
        }
        list.hit(HitShape::Circle(tip, 4.0), HitTarget::Message(serial), "");
    }
    if draws_lines {
        list.hit(HitShape::Segment(from, tip), HitTarget::Message(serial), "");
    }
}
