//! The released space-time diagram, as an adapter over the Timeline. Everything is where [`DiagramGeometry`] puts it,
//! so the other released layers line up with it.

use super::event::{glyph_of, mark_state};
use super::event_timestamps::stamp;
use super::labels::LabelLayout;
use super::{abandoned, caption, cut, event_slide, folded, hidden_lanes, lanes, pair, timeline};
use crate::scene::draw::display_list::{DisplayList, ItemGroup};
use crate::scene::draw::path::Rect;
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::{DetailLevel, DiagramGeometry, Viewport};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::placed::diagram_at;
use crate::scene::symbols::mark::{MarkState, mark};

/// Draws the diagram of this moment at this size.
pub fn space_time(input: &SceneInput<'_>, view: Viewport, width: f32, height: f32) -> DisplayList {
    space_time_in(input, DiagramGeometry::of(input, view, width, height))
}

/// Draws the diagram of this moment with a geometry that the caller has chosen.
pub(super) fn space_time_in(input: &SceneInput<'_>, geometry: DiagramGeometry) -> DisplayList {
    let mut list = DisplayList::new(geometry.width, geometry.height);
    if !geometry.has_room() {
        return list;
    }
    let (from, to) = input.time_scale().visible_events(&geometry);
    let causal = input.causal.clone().unwrap_or_default();
    let (mut labels, mut captions) = (LabelLayout::new(input, label_bounds(&geometry)), Vec::new());
    lanes::draw_names(&mut list, &geometry, input);
    let first_hit = list.hits.len();
    list.group(ItemGroup::Clip(geometry.plot()), |list| {
        causal.cut.iter().for_each(|cut| cut::tint(list, &geometry, input, cut));
        causal.pair.iter().for_each(|pair| pair::draw_path(list, &geometry, input, pair));
        diagram_at(list, input, &geometry);
        if geometry.level(input.time_scale().steps_between(from, to)) > DetailLevel::Density {
            timeline::ticks(list, &geometry, input, from, to);
            folded::draw(list, &geometry, input, from, to);
            hidden_lanes::draw(list, &geometry, input, from, to);
            abandoned::draw_abandoned(list, &geometry, input);
            mark_events(list, &geometry, input, (from, to.min(input.event)), &mut labels);
        }
        timeline::draw_playhead_line(list, &geometry, input, &mut labels);
        captions.extend(causal.slide.as_ref().map(|slide| event_slide::draw(list, &geometry, input, slide)));
        captions.extend(causal.cut.as_ref().map(|cut| cut::draw(list, &geometry, input, cut)));
        captions.extend(causal.pair.as_ref().and_then(|pair| pair::draw(list, &geometry, input, pair, &mut labels)));
        labels.write(list);
    });
    list.clip_hits(first_hit, &geometry.plot());
    if geometry.has_axis() {
        timeline::draw(&mut list, &geometry, input, from, to);
    }
    caption::draw(&mut list, &geometry, input, &captions);
    list
}

/// Adds the timestamps, and marks the causal past and future of the chosen event.
fn mark_events(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (from, to): (u32, u32),
    labels: &mut LabelLayout<'_>,
) {
    for (event, row) in input.recording.rows(from, to).filter(|(_, row)| input.shows(row)) {
        let Some(process) = row.at_process().filter(|process| geometry.has_lane(process.0)) else { continue };
        let at = geometry.point(input.time_scale().position_of_event(event as f32), process.0);
        let (state, scale) = (mark_state(input, event), geometry.glyph_scale());
        if matches!(state, MarkState::Past | MarkState::Future) {
            mark(list, glyph_of(row, at, Tone::Ink1).size(14.0 * scale), state, scale, geometry.time_direction());
        }
        stamp(geometry, input, (event, row), at, labels);
    }
}

/// Area in which labels may be placed.
fn label_bounds(geometry: &DiagramGeometry) -> Rect {
    let plot = geometry.plot();
    // Labels keep off the time axis of a vertical diagram, and off the roles of a horizontal one.
    let inset = if geometry.view.vertical { 44.0 * geometry.scale } else { geometry.near_edge() - plot.x };
    Rect { x: plot.x + inset, w: plot.w - inset, ..plot }
}
