//! Lanes of a simple picture with their conditions, and the seams of a split network.

use super::labels::{Labels, draw_lane_name};
use super::layout::Layout;
use super::options::Options;
use crate::model::{ProcessId, RoleStyle};
use crate::scene::diagram::lanes::worlds_at_changes;
use crate::scene::diagram::spans::link_state_changes;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Hatch, HitShape, HitTarget, Stroke};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::symbols::mark::seam;
use crate::sim::{ProcessStatus, World};
use std::rc::Rc;

/// Draws the names of the lanes, and adds their hit areas.
pub fn draw_names(list: &mut DisplayList, input: &SceneInput<'_>, options: &Options, layout: &Layout) {
    if layout.is_thumbnail() {
        return;
    }
    let name_stride = (1.5 * layout.sizes().small_font / layout.lane_pitch).ceil().max(1.0) as usize;
    for (index, &(process, across)) in layout.lanes().iter().enumerate() {
        let thickness = layout.lane_pitch.min(44.0);
        let lane = layout.band_rect(0.0, layout.playhead(), across, thickness);
        #[expect(deprecated, reason = "other programs may set it")]
        let role = options.roles.get(&process).map_or(String::new(), |role| format!(", {role}"));
        let label = format!("process {process}{role}");
        list.hit(HitShape::Rect(lane), HitTarget::Lane(process.0), label.clone());
        if index % name_stride == 0 && !layout.is_vertical() {
            draw_lane_name(list, input, layout, process, across);
            let name = layout.band_rect(0.0, layout.sizes().lane_start - 8.0, across, thickness);
            list.hit(HitShape::Rect(name), HitTarget::Process(process.0), label);
        }
    }
}

/// The lanes up to the playhead.
pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, layout: &Layout, labels: &mut Labels<'_>) {
    // Up to its first event a lane is as it was before.
    let first = layout.first_event().saturating_sub(1);
    let worlds = worlds_at_changes(input, first, input.event);
    for column in layout.columns.iter().filter(|column| column.is_folded()) {
        draw_fold(list, layout, column.position);
    }
    for &(process, across) in layout.lanes() {
        labels.avoid(layout.point(layout.sizes().lane_start, across), layout.point(layout.playhead(), across));
        let until = match input.viewpoint() {
            // Through a lens, another process's lane ends where it was last heard of.
            Some(viewpoint) if viewpoint.process != process => {
                viewpoint.last_heard(process).map_or(0.0, |heard| layout.position_of_event(heard.event) + 20.0)
            }
            _ => layout.playhead(),
        };
        let state =
            |world: &Rc<World>| world.host(process).map(|host| (host.status(), host.percent, world.style(process)));
        let mut from = layout.sizes().lane_start;
        for (index, (_, world)) in worlds.iter().enumerate() {
            let next = worlds.get(index + 1);
            if next.is_some_and(|(_, next)| state(next) == state(world)) {
                continue;
            }
            let to = next.map_or(layout.playhead(), |(next, _)| layout.position_of_event(*next)).min(until);
            if from < to {
                draw_lifeline(list, layout, process, across, (from, to), world);
            }
            from = to.max(from);
        }
        if until < layout.playhead() {
            let fog = layout.band_rect(
                until.max(layout.sizes().lane_start),
                layout.playhead(),
                across,
                0.5 * layout.lane_pitch,
            );
            list.faded(0.5, |list| list.fill_rect(fog, Fill::DOTS));
        }
    }
    if input.viewpoint().is_none() {
        draw_seams(list, input, layout, &worlds, labels);
    }
}

fn draw_lifeline(
    list: &mut DisplayList,
    layout: &Layout,
    process: ProcessId,
    across: f32,
    (from, to): (f32, f32),
    world: &Rc<World>,
) {
    let Some(host) = world.host(process) else { return };
    let mark_scale = layout.mark_scale;
    let (a, b) = (layout.point(from, across), layout.point(to, across));
    let width = layout.sizes().lifeline_width * (mark_scale / layout.sizes().max_mark_scale).max(0.35);
    let band = layout.band_rect(from, to, across, 11.0 * mark_scale);
    match host.status() {
        ProcessStatus::Crashed => list.faded(0.75, |list| list.fill_rect(band, Fill::CROSS)),
        ProcessStatus::Paused => {
            let hatch = Fill::Hatch(Hatch::Diagonal, Tone::Hue(Hue::Amber));
            list.faded(0.75, |list| list.fill_rect(band, hatch));
            list.line(a, b, Stroke::new(Tone::Ink0, 0.6 * width));
        }
        ProcessStatus::Up => {
            let dash = if host.percent == 100 { Dash::None } else { Dash::Of(5.0 * mark_scale, 2.5 * mark_scale) };
            let stroke = Stroke::new(Tone::Ink0, width).dash(dash);
            draw_role_rail(list, layout, world.style(process), across, (from, to));
            list.line(a, b, stroke);
        }
    }
}

/// Draws a broad line beside the lane of a leader, or of a process in the critical section.
fn draw_role_rail(list: &mut DisplayList, layout: &Layout, role: RoleStyle, across: f32, (from, to): (f32, f32)) {
    let hue = match role {
        RoleStyle::Leader => Hue::Amber,
        RoleStyle::Holder => Hue::Magenta,
        _ => return,
    };
    let rail_across = across - 4.2 * layout.mark_scale;
    list.line(
        layout.point(from, rail_across),
        layout.point(to, rail_across),
        Stroke::new(Tone::Hue(hue), 2.2 * layout.mark_scale),
    );
}

/// Draws a gap where events are left out.
fn draw_fold(list: &mut DisplayList, layout: &Layout, at: f32) {
    let lanes = layout.lanes();
    let (Some((_, first)), Some((_, last))) = (lanes.first(), lanes.last()) else { return };
    let (middle, thickness) = (f32::midpoint(*first, *last), last - first + 24.0 * layout.mark_scale);
    let half_width = 0.25 * layout.sizes().min_step;
    list.fill_rect(layout.band_rect(at - half_width, at + half_width, middle, thickness), Fill::Solid(Tone::Raised));
}

/// Draws the seams of a split network, between two lanes.
fn draw_seams(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    layout: &Layout,
    worlds: &[(u32, Rc<World>)],
    labels: &mut Labels<'_>,
) {
    for pair in layout.lanes().windows(2) {
        let &[(before, a), (after, b)] = pair else { continue };
        let changes = link_state_changes(input, (before, after), worlds, input.event);
        let middle = f32::midpoint(a, b);
        for (index, (event, (is_cut_forward, is_cut_back))) in changes.iter().enumerate() {
            let from = layout.position_of_event(*event).max(layout.sizes().lane_start);
            let to = changes.get(index + 1).map_or(layout.playhead(), |(next, _)| layout.position_of_event(*next));
            if (*is_cut_forward || *is_cut_back) && from < to {
                let (from, to) = (layout.point(from, middle), layout.point(to, middle));
                seam(list, from, to, layout.mark_scale);
                labels.avoid(from, to);
            }
        }
    }
}
