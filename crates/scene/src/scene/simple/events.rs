//! Events of a simple picture: their marks, their halos, and what is said of them.

use super::labels::{LabelRank, Labels, ranked_label};
use super::layout::Layout;
use super::messages::IDLE_OPACITY;
use super::options::Options;
use crate::scene::diagram::event::glyph_of;
use crate::scene::draw::display_list::{Dash, DisplayList, Glyph, HitShape, HitTarget, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::{SceneInput, Selection, family_of};
use crate::scene::symbols::mark::{MarkState, fault_icon, mark};
use crate::scene::words::sentence;
use crate::sim::{EventKind, EventRow, NO_MESSAGE, NO_PROCESS, flags};

/// Draws the events that have happened, as far as the picture reaches.
pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    labels: &mut Labels<'_>,
) {
    let start = layout.sizes().lane_start;
    for column in layout.columns.iter().filter(|column| column.position >= start) {
        if column.is_folded() {
            let count = column.last - column.first + 1;
            if let Some((_, across)) = layout.lanes().first() {
                let label_offset = if layout.is_vertical() { -4.0 } else { 2.0 * layout.sizes().small_font };
                let at = layout.point(
                    column.position - label_offset,
                    across + if layout.is_vertical() { 8.0 } else { -15.0 * layout.mark_scale },
                );
                labels.add_secondary(format!("{count} steps"), at);
            }
            continue;
        }
        let Some(row) = input.recording.row(column.first) else { continue };
        draw_event(list, input, options, layout, (column.first, row), labels);
    }
}

fn draw_event(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    (event, row): (u32, &EventRow),
    labels: &mut Labels<'_>,
) {
    let mark_scale = layout.mark_scale;
    let lane_point = row.at_process().and_then(|process| layout.event(event, process));
    let Some(at) = lane_point else { return draw_network_event(list, input, options, layout, (event, row), labels) };
    let kinds = input.recording.algorithm().kinds();
    let subject = (row.message != NO_MESSAGE).then(|| input.recording.message(row.message)).flatten();
    // A request has the colour of the first message that it causes.
    let first_sent =
        (row.sent > 0 && row.kind == EventKind::Request).then(|| input.recording.message(row.first_sent)).flatten();
    let tone = subject.or(first_sent).map_or(Tone::Hue(Hue::Slate), |message| family_of(kinds, message).tone());
    let is_link_fault = row.kind.is_injected_fault() && row.peer != NO_PROCESS;
    let mut glyph = glyph_of(row, at, tone);
    if is_link_fault {
        glyph = Glyph::new(fault_icon(row.kind), at - layout.point(0.0, 12.0 * mark_scale), Tone::Ink0);
    } else if row.has(flags::CRASHED) {
        glyph = Glyph::new(GlyphKind::Crash, at, Tone::Hue(Hue::Red));
    } else if glyph.kind == GlyphKind::ReturnFail {
        // From afar its red cross would be that of a crash. An arrow that turns back says that all is undone.
        glyph = Glyph::new(GlyphKind::Backwards, at, Tone::Ink0).size(18.0);
    } else if row.kind == EventKind::Request && !options.lit.contains(&event) {
        glyph = Glyph::new(GlyphKind::Local, at, tone);
    }
    if layout.is_watched() && row.has(flags::VIOLATION) {
        glyph = Glyph::new(GlyphKind::Violation, at, Tone::Hue(Hue::Red));
    }
    let state = if input.selection == Selection::Event(event) || options.lit.contains(&event) {
        MarkState::Selected
    } else if input.hover == Some(HitTarget::Event(event)) {
        MarkState::Hovered
    } else {
        MarkState::Rest
    };
    let size = glyph.size * mark_scale;
    // Events that changed nothing are faded.
    let is_idle = row.has(flags::IGNORED) || row.kind == EventKind::LostAtCrashed;
    let is_faded = layout.is_watched() && is_idle && event != input.event && state == MarkState::Rest;
    list.faded(if is_faded { IDLE_OPACITY } else { 1.0 }, |list| {
        mark(list, glyph.size(size), state, mark_scale, layout.time_direction())
    });
    let radius = if state == MarkState::Selected { 9.5 * mark_scale } else { 7.0 * mark_scale };
    labels.block(glyph.centre, radius);
    if layout.is_thumbnail() {
        return;
    }
    let (text, rank) = ranked_label(input, options, event, row);
    // The sentence above the picture describes the newest event, and the disc of a process shows that it is down.
    let is_redundant = layout.is_watched() && event == input.event || row.kind == EventKind::LostAtCrashed;
    let text = if is_redundant && rank < LabelRank::Note { String::new() } else { text };
    if layout.lane_pitch >= 2.4 * layout.sizes().label_font || rank == LabelRank::Note {
        labels.add_label(text, glyph.centre, radius, rank);
    }
    list.hit(
        HitShape::Circle(glyph.centre, 8.0 * mark_scale),
        HitTarget::Event(event),
        sentence::event_label(input, event),
    );
}

/// Draws an event of the network as a line through all lanes.
fn draw_network_event(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    (event, row): (u32, &EventRow),
    labels: &mut Labels<'_>,
) {
    let lanes = layout.lanes();
    let (Some((_, first)), Some((_, last))) = (lanes.first(), lanes.last()) else { return };
    let (mark_scale, along) = (layout.mark_scale, layout.position_of_event(event));
    let overhang = 12.0 * mark_scale;
    let (a, b) = (layout.point(along, first - overhang), layout.point(along, last + overhang));
    list.line(a, b, Stroke::new(Tone::Ink1, 1.25).dash(Dash::Dots));
    if layout.is_thumbnail() {
        return;
    }
    let top = layout.point(along, first - overhang - 6.0 * mark_scale);
    let state = if options.lit.contains(&event) { MarkState::Selected } else { MarkState::Rest };
    let glyph = Glyph::new(fault_icon(row.kind), top, Tone::Ink0).size(14.0 * mark_scale);
    mark(list, glyph, state, mark_scale, layout.time_direction());
    labels.block(top, 8.0 * mark_scale);
    let (text, rank) = ranked_label(input, options, event, row);
    labels.add_label(text, top, 8.0 * mark_scale, rank);
    list.hit(HitShape::Circle(top, 9.0 * mark_scale), HitTarget::Event(event), sentence::event_label(input, event));
}
