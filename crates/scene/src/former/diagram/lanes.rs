//! Lanes of the processes with their condition, role and term, and the lines where links between lanes are cut.

use super::labels::LabelLayout;
use super::spans::{catching_up, link_state_changes};
use crate::model::{ProcessId, RoleStyle};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, Hatch, Stroke};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, wave};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::conditions::worlds_at_changes;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::{SceneInput, tint_of};
use crate::scene::symbols::mark::{FUTURE_OPACITY, seam};
use crate::scene::words::short::{badge_letter, speed};
use crate::sim::{EventKind, ProcessStatus, World};

pub use super::lane_names::{draw_names, skew};

#[doc(hidden)]
pub use crate::former::items::diagram_lanes::*;

/// Distance below which one line covers another, px.
const MIN_LINE_GAP: f32 = 0.7;
/// Distance between the crowns along a leader's lane, in steps.
const CROWN_INTERVAL: f32 = 40.0;

/// A stretch of a lane over which the status, speed, role and term of the process stay the same.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Stretch {
    from: f32,
    to: f32,
    status: ProcessStatus,
    /// Duration of every step in percent of the usual one.
    duration_percent: u32,
    is_byzantine: bool,
    role: RoleStyle,
    is_superseded: bool,
    badge: u32,
    /// Did the badge change at the start of this stretch, or does the picture begin here?
    is_new_badge: bool,
    /// Whether the speed changed at the start of this stretch, or the picture begins here.
    is_new_speed: bool,
    /// Whether the role changed at the start of this stretch, or the picture begins here.
    is_new_role: bool,
    /// Has the process received no message since it recovered?
    is_catching_up: bool,
}

impl Stretch {
    /// Same stretch with both ends converted from moments to axis positions.
    fn map_ends(self, position_of: impl Fn(f32) -> f32) -> Stretch {
        Stretch { from: position_of(self.from), to: position_of(self.to), ..self }
    }

    /// Is the process in the same condition, role and term in both?
    fn has_same_state(&self, other: &Stretch) -> bool {
        let state_of = |stretch: &Stretch| {
            let Stretch {
                status,
                duration_percent: percent,
                is_byzantine: byzantine,
                role,
                is_superseded: superseded,
                badge,
                ..
            } = *stretch;
            (status, percent, byzantine, role, superseded, badge)
        };
        state_of(self) == state_of(other)
    }
}

/// A label on a lane, `along` px on the time axis: a new term or a new speed.
pub struct LaneLabel {
    pub along: f32,
    pub process: ProcessId,
    pub text: String,
}

/// Draws every lane between two events, and returns the labels still to be placed.
pub fn draw(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (from, to): (u32, u32),
    label_layout: &mut LabelLayout<'_>,
) -> Vec<LaneLabel> {
    if geometry.is_crowded() {
        draw_crowded(list, geometry, input, from, to);
        return Vec::new();
    }
    let worlds = worlds_at_changes(input, from, to);
    let letter = badge_letter(input);
    let mut labels = Vec::new();
    let shows_labels = geometry.pitch > 30.0 * geometry.scale && geometry.view.per_step >= 7.0;
    for process in input.lanes() {
        let stretches = stretches(input, process, &worlds, to);
        let position_of = |moment| input.time_scale().position_on_lane(moment, process);
        for stretch in &stretches {
            draw_term_background(list, geometry, process, &stretch.map_ends(position_of));
        }
        for stretch in &stretches {
            for (from, to, is_future) in split_at_playhead(stretch, input.moment) {
                let part = Stretch { from, to, ..*stretch }.map_ends(position_of);
                list.faded(if is_future { FUTURE_OPACITY } else { 1.0 }, |list| {
                    draw_lifeline(list, geometry, process, &part, is_future);
                    draw_role_rail(list, geometry, process, &part);
                });
            }
            let has_begun = stretch.from <= input.moment;
            let on_axis = stretch.map_ends(position_of);
            list.faded(if has_begun { 1.0 } else { FUTURE_OPACITY }, |list| {
                draw_role_signs(list, geometry, process, &on_axis, label_layout)
            });
            let along = geometry.along(position_of(stretch.from)).max(geometry.near_edge());
            let is_known = input.viewpoint().is_none_or(|viewpoint| !viewpoint.never_heard_of(process));
            if is_known && shows_labels && along <= geometry.far_edge() && stretch.from <= input.moment {
                let shows_badge = stretch.is_new_badge && stretch.badge > 0;
                let texts = [
                    shows_badge.then(|| format!("{letter}{}", stretch.badge)),
                    stretch.is_new_speed.then(|| speed(stretch.duration_percent)),
                ];
                labels.extend(texts.into_iter().flatten().map(|text| LaneLabel { along, process, text }));
            }
        }
    }
    draw_seams(list, geometry, input, &worlds, to);
    labels
}

fn stretches(
    input: &SceneInput<'_>,
    process: ProcessId,
    worlds: &[(u32, std::rc::Rc<World>)],
    to: u32,
) -> Vec<Stretch> {
    let mut stretches: Vec<Stretch> = Vec::new();
    for (event, world) in worlds {
        let Some(host) = world.host(process) else { continue };
        let badge = host.state.as_ref().and_then(|state| world.algorithm().badge(&**state));
        let badge = badge.map_or(0, |badge| badge.number);
        let next = Stretch {
            from: *event as f32,
            to: to as f32 + 0.7,
            status: host.status(),
            duration_percent: host.percent,
            is_byzantine: input.viewpoint().is_none() && host.is_byzantine(),
            role: world.style(process),
            is_superseded: input.is_superseded(world, process),
            badge,
            is_new_badge: stretches.last().is_none_or(|last| last.badge != badge),
            is_new_speed: stretches.last().map_or(100, |last| last.duration_percent) != host.percent,
            is_new_role: false,
            is_catching_up: false,
        };
        let role_of = |stretch: &Stretch| (stretch.role, stretch.is_superseded);
        let next = Stretch { is_new_role: stretches.last().is_none_or(|last| role_of(last) != role_of(&next)), ..next };
        match stretches.last_mut() {
            Some(last) if next.has_same_state(last) => {}
            Some(last) => {
                last.to = next.from;
                stretches.push(next);
            }
            None => stretches.push(next),
        }
    }
    split_at_catch_up(input, process, stretches)
}

/// Splits the stretches of a process where it has caught up after a recovery, that is, where it first hears from
/// another one.
fn split_at_catch_up(input: &SceneInput<'_>, process: ProcessId, stretches: Vec<Stretch>) -> Vec<Stretch> {
    let mut split = Vec::with_capacity(stretches.len());
    for stretch in stretches {
        let is_up = stretch.status == ProcessStatus::Up;
        let caught_up_at = catching_up(input, process, stretch.from as u32).filter(|_| is_up).map(|event| event as f32);
        let Some(caught_up_at) = caught_up_at else {
            split.push(stretch);
            continue;
        };
        let until = caught_up_at.min(stretch.to);
        split.push(Stretch { to: until, is_catching_up: true, ..stretch });
        if until < stretch.to {
            let rest = Stretch { from: until, is_new_badge: false, is_new_speed: false, is_new_role: false, ..stretch };
            split.push(rest);
        }
    }
    split
}

/// Splits a stretch at the playhead: the past, and the future.
fn split_at_playhead(stretch: &Stretch, moment: f32) -> impl Iterator<Item = (f32, f32, bool)> + use<> {
    let middle = moment.max(stretch.from).min(stretch.to);
    [(stretch.from, middle, false), (middle, stretch.to, true)].into_iter().filter(|(from, to, _)| from < to)
}

fn draw_term_background(list: &mut DisplayList, geometry: &DiagramGeometry, process: ProcessId, stretch: &Stretch) {
    if stretch.badge == 0 {
        return;
    }
    let thickness = (geometry.pitch - 12.0 * geometry.scale).clamp(4.0, 40.0 * geometry.scale);
    let rect = geometry.span(stretch.from, stretch.to, geometry.across(process.0) - thickness / 2.0, thickness);
    let (hue, hatched) = tint_of(stretch.badge);
    list.fill_rect(rect, Fill::Solid(Tone::Wash(hue)));
    if hatched {
        list.faded(0.25, |list| list.fill_rect(rect, Fill::hatched(hue)));
    }
}

fn draw_lifeline(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    process: ProcessId,
    stretch: &Stretch,
    is_future: bool,
) {
    let across = geometry.across(process.0);
    let (from, to) =
        (geometry.along(stretch.from).max(geometry.near_edge()), geometry.along(stretch.to).min(geometry.far_edge()));
    if from >= to {
        return;
    }
    let (a, b) = (geometry.screen_point(from, across), geometry.screen_point(to, across));
    let width = (2.0 * geometry.glyph_scale() / geometry.scale).clamp(0.6, 2.0);
    match stretch.status {
        ProcessStatus::Crashed => {
            let thickness = (10.0 * geometry.scale).min(geometry.pitch * 0.5);
            let band = geometry.span(stretch.from, stretch.to, across - thickness / 2.0, thickness);
            list.faded(0.6, |list| list.fill_rect(band, Fill::CROSS));
            list.line(a, b, Stroke::new(Tone::Ink2, 1.0).dash(Dash::Absent));
        }
        ProcessStatus::Paused => {
            let thickness = (10.0 * geometry.scale).min(geometry.pitch * 0.5);
            let band = geometry.span(stretch.from, stretch.to, across - thickness / 2.0, thickness);
            list.faded(0.6, |list| list.fill_rect(band, Fill::Hatch(Hatch::Diagonal, Tone::Hue(Hue::Amber))));
            for side in [-2.0, 2.0] {
                let shift = geometry.screen_point(0.0, side * geometry.scale);
                list.line(a + shift, b + shift, Stroke::new(Tone::Ink0, 1.25));
            }
        }
        ProcessStatus::Up => {
            let dash = match (is_future, stretch.duration_percent) {
                (true, _) => Dash::Dots,
                (false, _) if stretch.is_catching_up => Dash::CatchUp,
                (false, 100) => Dash::None,
                (false, _) => Dash::Slow,
            };
            let width = if dash == Dash::CatchUp { 2.0 * width } else { width };
            let stroke = Stroke::new(Tone::Ink0, width).dash(dash);
            match stretch.is_byzantine {
                true => list.stroke_path(wave(a, b, 2.5 * geometry.glyph_scale(), 4.0), stroke),
                false => list.line(a, b, stroke),
            }
        }
    }
}

/// Draws lanes that are too close for rails and bands: the line itself tells the condition. It is read from the rows of
/// the events, so that nothing is replayed; and lines that look alike are drawn together.
fn draw_crowded(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    use crate::sim::flags::{CRASHED, ROLE};
    let world = input.recording.world_at(from);
    let condition =
        |process| (world.host(process).map_or(ProcessStatus::Up, |host| host.status()), world.style(process));
    let mut lanes: Vec<_> =
        ProcessId::all(input.process_count()).map(|process| (from as f32, condition(process))).collect();
    let mut lines = Vec::new();
    // The last line before the playhead, and beyond it: where lanes stand closer than lines are wide, one is enough for
    // neighbours in the same state.
    let mut last_lines = [(f32::NAN, 0.0, 0.0, Stroke::new(Tone::Ink0, 0.0)); 2];
    let mut draw = |process: ProcessId, start: f32, end: f32, (status, role): (ProcessStatus, RoleStyle)| {
        if input.is_hidden(process) {
            return;
        }
        let across = geometry.across(process.0);
        let middle = input.moment.max(start).min(end);
        for (start, end, is_future) in [(start, middle, false), (middle, end, true)] {
            let along = |moment| geometry.along(input.time_scale().position_on_lane(moment, process));
            let (a, b) = (along(start).max(geometry.near_edge()), along(end).min(geometry.far_edge()));
            if start < end && a < b {
                let stroke = thin_stroke(geometry, status, role, is_future);
                let opacity = if is_future { FUTURE_OPACITY } else { 1.0 };
                let before = &mut last_lines[usize::from(is_future)];
                if (across - before.0).abs() < MIN_LINE_GAP && (a, b, stroke) == (before.1, before.2, before.3) {
                    continue;
                }
                *before = (across, a, b, stroke);
                lines.push((opacity, geometry.screen_point(a, across), geometry.screen_point(b, across), stroke));
            }
        }
    };
    for (event, row) in input.recording.rows(from + 1, to) {
        let Some(process) = row.at_process().filter(|process| process.0 < input.process_count()) else { continue };
        let (start, before) = lanes[process.index()];
        let status = match row.kind {
            EventKind::Crash => ProcessStatus::Crashed,
            _ if row.has(CRASHED) => ProcessStatus::Crashed,
            EventKind::Recover | EventKind::Resume => ProcessStatus::Up,
            EventKind::Pause => ProcessStatus::Paused,
            _ => before.0,
        };
        let changed = status != before.0 || row.has(ROLE);
        let after = (status, if changed { row.role } else { before.1 });
        if after != before {
            draw(process, start, event as f32, before);
            lanes[process.index()] = (event as f32, after);
        }
    }
    for (process, (start, condition)) in ProcessId::all(input.process_count()).zip(lanes) {
        draw(process, start, to as f32 + 0.7, condition);
    }
    for (opacity, from, to, stroke) in lines {
        list.faded(opacity, |list| list.line(from, to, stroke));
    }
}

/// Width of the line of a process with a role, where lanes are too close for rails.
pub fn breadth(geometry: &DiagramGeometry) -> f32 {
    (geometry.pitch * 0.55).clamp(1.0, 5.0)
}

fn thin_stroke(geometry: &DiagramGeometry, status: ProcessStatus, role: RoleStyle, is_future: bool) -> Stroke {
    let role_width = breadth(geometry);
    let (tone, width) = match (status, role) {
        (ProcessStatus::Crashed, _) => (Tone::Hue(Hue::Red), 0.75),
        (ProcessStatus::Paused, _) => (Tone::Hue(Hue::Amber), role_width * 0.7),
        (_, RoleStyle::Leader) => (Tone::Hue(Hue::Amber), role_width),
        (_, RoleStyle::Informed) => (Tone::Hue(Hue::Green), role_width),
        (_, RoleStyle::Holder) => (Tone::Hue(Hue::Magenta), role_width),
        (_, RoleStyle::Candidate) => (Tone::Hue(Hue::Magenta), role_width * 0.5),
        (_, RoleStyle::Coordinator) => (Tone::Ink0, role_width * 0.7),
        (_, RoleStyle::Retired) => (Tone::Ink2, role_width * 0.7),
        (_, RoleStyle::Plain) => (Tone::Hairline, 0.75),
    };
    let absent = status == ProcessStatus::Crashed || (is_future && role == RoleStyle::Plain);
    Stroke::new(tone, width).dash(if absent { Dash::Absent } else { Dash::None })
}

/// Draws the role of a process as a rail: a coloured line beside its lifeline.
fn draw_role_rail(list: &mut DisplayList, geometry: &DiagramGeometry, process: ProcessId, stretch: &Stretch) {
    if stretch.status == ProcessStatus::Crashed {
        return;
    }
    let offset = (9.0 * geometry.scale).min(geometry.pitch * 0.3);
    let (from, to) =
        (geometry.along(stretch.from).max(geometry.near_edge()), geometry.along(stretch.to).min(geometry.far_edge()));
    if from >= to {
        return;
    }
    let rail_across = geometry.across(process.0) - offset;
    let (a, b) = (geometry.screen_point(from, rail_across), geometry.screen_point(to, rail_across));
    let amber = Stroke::new(Tone::Hue(Hue::Amber), 3.0);
    let magenta = Stroke::new(Tone::Hue(Hue::Magenta), 3.0);
    match stretch.role {
        RoleStyle::Leader if stretch.is_superseded => list.line(a, b, amber.dash(Dash::Gaps)),
        RoleStyle::Leader => list.line(a, b, amber),
        RoleStyle::Coordinator => list.line(a, b, Stroke::new(Tone::Hue(Hue::Slate), 1.25)),
        RoleStyle::Candidate => list.line(a, b, magenta.dash(Dash::Candidate)),
        RoleStyle::Holder => {
            let (a, b) = (
                geometry.screen_point(from, geometry.across(process.0)),
                geometry.screen_point(to, geometry.across(process.0)),
            );
            list.line(a, b, Stroke::new(Tone::Hue(Hue::Magenta), 6.0));
        }
        RoleStyle::Informed => list.line(a, b, Stroke::new(Tone::Hue(Hue::Green), 3.0)),
        RoleStyle::Retired => list.line(a, b, Stroke::new(Tone::Ink2, 1.25).dash(Dash::Dots)),
        RoleStyle::Plain => {}
    }
}

/// Draws the sign of a role at the start of its rail; a crown is repeated along a long one.
fn draw_role_signs(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    process: ProcessId,
    stretch: &Stretch,
    label_layout: &mut LabelLayout<'_>,
) {
    if stretch.status == ProcessStatus::Crashed {
        return;
    }
    let rail_across = geometry.across(process.0) - (9.0 * geometry.scale).min(geometry.pitch * 0.3);
    let kind = match stretch.role {
        RoleStyle::Leader if stretch.is_superseded => GlyphKind::CrownHollow,
        RoleStyle::Leader => GlyphKind::Crown,
        RoleStyle::Candidate => GlyphKind::Hand,
        _ => return,
    };
    let mut draw_sign = |along: f32| {
        let at = geometry.screen_point(along, rail_across - 9.0 * geometry.scale);
        list.glyph(Glyph::new(kind, at, kind.tone()).size(16.0 * geometry.scale));
        label_layout.block(at, 15.0 * geometry.scale);
    };
    let (start, to) = (geometry.along(stretch.from), geometry.along(stretch.to).min(geometry.far_edge()));
    if to <= geometry.near_edge() {
        return;
    }
    if stretch.is_new_role && start >= geometry.near_edge() - 24.0 {
        draw_sign(start.max(geometry.near_edge() + 8.0));
    }
    let interval_px = CROWN_INTERVAL * geometry.view.per_step;
    let mut next = start + ((geometry.near_edge() - start) / interval_px).floor().max(0.0) * interval_px + interval_px;
    while kind != GlyphKind::Hand && next < to - 20.0 {
        draw_sign(next);
        next += interval_px;
    }
}

/// A seam lies between two neighbouring lanes while the link between their processes is cut.
fn draw_seams(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    worlds: &[(u32, std::rc::Rc<World>)],
    to: u32,
) {
    for (lane, pair) in (1..).zip(input.lanes().windows(2)) {
        let &[before, after] = pair else { continue };
        // Midway between the positions of the moment on the two lanes.
        let place = |moment| {
            input
                .time_scale()
                .position_on_lane(moment, before)
                .midpoint(input.time_scale().position_on_lane(moment, after))
        };
        let along = |moment| geometry.along(place(moment));
        let across = geometry.lane(lane) - geometry.pitch / 2.0;
        let changes = link_state_changes(input, (before, after), worlds, to);
        for (place, (event, state)) in changes.iter().enumerate() {
            let until = changes.get(place + 1).map_or(to as f32 + 0.7, |(event, _)| *event as f32);
            if *state == (false, false) {
                continue;
            }
            let middle = input.moment.max(*event as f32).min(until);
            for (start, end, opacity) in [(*event as f32, middle, 1.0), (middle, until, FUTURE_OPACITY)] {
                let (a, b) = (along(start).max(geometry.near_edge()), along(end).min(geometry.far_edge()));
                if a < b {
                    let ends = (geometry.screen_point(a, across), geometry.screen_point(b, across));
                    list.faded(opacity, |list| draw_directed_seam(list, geometry, ends, *state));
                }
            }
        }
    }
}

/// A seam; where only one direction is cut, arrows go through it in the other.
fn draw_directed_seam(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    (a, b): (Point, Point),
    (is_cut_forward, is_cut_back): (bool, bool),
) {
    seam(list, a, b, geometry.scale);
    if is_cut_forward == is_cut_back {
        return;
    }
    let s = geometry.scale;
    let uncut_direction = geometry.screen_point(0.0, if is_cut_forward { -1.0 } else { 1.0 });
    let (length, along) = (a.distance(b), (b - a).unit());
    let mut at = (14.0 * s).min(length / 2.0);
    while at < length {
        let middle = a + along * at;
        let (tail, tip) = (middle - uncut_direction * (9.0 * s), middle + uncut_direction * (9.0 * s));
        let wing = along * (4.0 * s);
        let barb = tip - uncut_direction * (6.0 * s);
        list.line(tail, tip, Stroke::new(Tone::Canvas, 5.0));
        list.line(tail, tip, Stroke::new(Tone::Ink0, 1.5));
        list.polyline(vec![barb + wing, tip, barb - wing], Stroke::new(Tone::Ink0, 1.5).round());
        at += 110.0 * s;
    }
}
