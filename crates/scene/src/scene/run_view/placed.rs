//! The Timeline at the positions of a [`DiagramGeometry`], which the library's `space_time` promises.

use orrery_core::internal::with_process_names;

use super::diagram;
use super::geometry::Geometry;
use super::options::{RunOptions, Screen};
use super::outline::Outline;
use super::time_axis::TimeAxis;
use crate::model::Set;
use crate::scene::draw::display_list::DisplayList;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::trace::density::{is_decision, is_rare};

/// With more events in view than this, only an even sample is drawn, and the key events that are this far apart.
const MAX_EVENTS: u32 = 2_500;
const KEY_EVENT_GAP: f32 = 4.0;
/// Only this many of the newest events get captions.
const MAX_CAPTIONED: u32 = 300;
/// Nothing is drawn further beyond the edge than this, px.
const MAX_OVERHANG: f32 = 10_000.0;
/// The number of steps that a typical message takes.
const STEPS_PER_HOP: f32 = 5.0;

/// Draws the lanes, events, and messages up to the current step.
pub fn diagram_at(list: &mut DisplayList, input: &SceneInput<'_>, given: &DiagramGeometry) {
    let screen = match given.view.vertical {
        true => Screen::Phone,
        false if given.scale > 1.0 => Screen::Room,
        false => Screen::Laptop,
    };
    let (from, to) = input.time_scale().visible_events(given);
    let to = to.min(input.event);
    // A clock can be hours off, and no line should be that long.
    let (near, far) = (given.near_edge() - MAX_OVERHANG, given.far_edge() + MAX_OVERHANG);
    let along = |moment: f32| given.along(input.time_scale().position_of_event(moment)).min(far).max(near);
    let (stride, mut taken) = (to.saturating_sub(from) / MAX_EVENTS + 1, Set::new());
    let rows = input.recording.rows(from, to).filter(|(event, row)| {
        let has_lane = row.at_process().is_none_or(|process| given.has_lane(process.0));
        let is_folded = input.time_scale().folds.as_ref().is_some_and(|folds| folds.is_folded(*event));
        let place = || (row.process, (along(*event as f32) / KEY_EVENT_GAP) as i32);
        let is_sampled =
            event % stride == 0 || *event == to || (is_rare(row) || is_decision(row)) && taken.insert(place());
        is_sampled && has_lane && input.shows(row) && !is_folded
    });
    let events: Vec<(u32, f32)> = rows.map(|(event, _)| (event, along(event as f32))).collect();
    with_process_names(input.recording.process_names(), || {
        let options = RunOptions { screen, hides_table: true, ..RunOptions::default() };
        let outline = Outline::between(input.recording, from.min(to).max(to.saturating_sub(MAX_CAPTIONED)), to);
        let (usual, _) = Geometry::without_axis(input, &outline, &options, false, (given.width, given.height));
        // Messages in flight need room beyond the newest event.
        let hop = STEPS_PER_HOP * given.view.per_step;
        let newest = events.iter().map(|(_, position)| *position).fold(along(input.moment), f32::max);
        let now = (newest + 0.6 * hop).min(given.far_edge()).max(newest) + usual.sizes.disc_radius;
        let geometry = Geometry {
            lanes: input.lanes().into_iter().map(|process| (process, given.across(process.0))).collect(),
            others: None,
            pitch: given.pitch,
            now,
            plot: given.plot(),
            axis: TimeAxis::of_distances(events.iter().map(|(event, at)| (*event, now - at)).collect(), hop),
            ..usual
        };
        diagram::draw(list, input, &outline, &options, &geometry);
    });
}
