//! Comparison of two forks, one above the other or on the same lanes. Their shared prefix is folded to a strip, a line
//! marks where they diverge, and events that only one of them has are marked.

use super::space_time::{space_time, space_time_in};
use super::timeline;
use crate::causality::process_of;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, ItemGroup, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit};
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::{DiagramGeometry, Viewport};
use crate::scene::input::scene_input::{AbandonedFuture, SceneInput};
use crate::scene::symbols::badge::draw_diamond;
use crate::trace::{ComparedSide, EventMatch, RunComparison};

/// Width of the strip for everything before the divergence; heights of a title and of the line that says whether a
/// process can tell the runs apart; px.
pub const FOLD: f32 = 64.0;
const TITLE_HEIGHT: f32 = 26.0;
const VERDICT_HEIGHT: f32 = 24.0;
/// Height of a time axis that both runs share, px.
const AXIS_HEIGHT: f32 = 32.0;
/// Distance between lanes below which the runs give up their own time axes, and below which they share none, px.
const COMFORTABLE_PITCH: f32 = 26.0;
const MIN_PITCH_WITH_AXIS: f32 = 20.0;
/// Least width of a step at which marks carry the number of their run, px.
const MIN_STEP_PX_FOR_NUMBER: f32 = 9.0;

/// Two moments of two runs, to be drawn.
pub struct ComparedMoments<'a> {
    /// Input of the picture of each run.
    pub looks: [SceneInput<'a>; 2],
    /// The name of each run, and what happens in it first that does not happen in the other.
    pub titles: [(String, String); 2],
    pub comparison: &'a RunComparison,
    /// Process that may or may not tell the runs apart, and the sentence that says whether it can.
    pub twin: Option<(ProcessId, String)>,
    /// An event of one of the runs whose counterpart is to be shown.
    pub chosen: Option<(ComparedSide, u32)>,
}

/// Draws the two runs one above the other, both with this `view`. Also returns the geometry of the upper one; positions
/// on the time axis are the same in both.
pub fn compare(
    moments: &ComparedMoments<'_>,
    view: Viewport,
    width: f32,
    height: f32,
) -> (DisplayList, DiagramGeometry) {
    let scale = moments.looks[0].scale;
    let (title_height, verdict_height) =
        (TITLE_HEIGHT * scale, if moments.twin.is_some() { VERDICT_HEIGHT * scale } else { 0.0 });
    let available_height = height - 2.0 * title_height - verdict_height;
    let (geometry, axis_height) = share_height(&moments.looks[0], view, width, available_height);
    let half_height = geometry.height;
    let title_tops = [0.0, title_height + axis_height + half_height + verdict_height];
    let tops = [title_height + axis_height, title_tops[1] + title_height];
    let mut list = DisplayList::new(width, height);
    if geometry.far_edge() < geometry.near_edge() + FOLD {
        // Too narrow for a diagram: only the titles are drawn.
        for (side, top) in title_tops.into_iter().enumerate() {
            draw_title(&mut list, moments, side, Rect::new(0.0, top, width, title_height));
        }
        return (list, geometry);
    }
    let divergence_x = geometry.along(moments.looks[0].time_scale().position_of_event(moments.comparison.base as f32))
        + 0.5 * view.per_step;
    for (side, top) in tops.into_iter().enumerate() {
        if let Some((process, _)) = &moments.twin {
            let band_height = geometry.pitch.min(26.0 * scale);
            let across = top + geometry.across(process.0) - band_height / 2.0;
            list.faded(0.5, |list| {
                list.fill_rect(Rect::new(0.0, across, width, band_height), Fill::Solid(Tone::Selection))
            });
        }
        let own_geometry = DiagramGeometry::of(&moments.looks[side], view, width, half_height);
        let own_geometry = if geometry.has_axis() { own_geometry } else { own_geometry.without_axis() };
        let mut picture = space_time_in(&moments.looks[side], own_geometry);
        draw_differences(&mut picture, &geometry, moments, side, pt(0.0, 15.0 * geometry.glyph_scale()));
        draw_shared_prefix(&mut picture, &geometry, moments, side, divergence_x);
        if side == 1 {
            picture.hits.retain(|hit| matches!(hit.id, HitTarget::Event(_) | HitTarget::Process(_)));
            for hit in &mut picture.hits {
                if let HitTarget::Event(event) = hit.id {
                    hit.id = HitTarget::Other(event);
                }
            }
        }
        list.place(picture, pt(0.0, top));
        draw_title(&mut list, moments, side, Rect::new(0.0, title_tops[side], width, title_height));
    }
    if axis_height > 0.0 {
        list.place(shared_axis(&moments.looks[0], &geometry, divergence_x), pt(0.0, title_height));
    }
    tops.into_iter().for_each(|top| draw_divergence(&mut list, &geometry, divergence_x, top));
    connect_counterparts(&mut list, &geometry, moments, tops);
    if let Some((_, verdict)) = &moments.twin {
        let font = Font::SECONDARY.weight(FontWeight::Strong).scaled(scale);
        let at = pt(12.0 * scale, tops[0] + half_height + verdict_height / 2.0 + font.baseline_offset());
        let verdict = fit(moments.looks[0].measure, verdict, font, width - 24.0 * scale);
        list.fill_rect(Rect::new(0.0, tops[0] + half_height, width, verdict_height), Fill::Solid(Tone::Raised));
        list.text(Text::new(verdict, at, font, Tone::Ink0));
    }
    (list, geometry)
}

/// Divides `height` between two runs. Returns the geometry of one run, and the height of the time axis that they share,
/// if they do. When space is short, the lanes come first.
fn share_height(input: &SceneInput<'_>, view: Viewport, width: f32, height: f32) -> (DiagramGeometry, f32) {
    let half = |axis_height: f32| DiagramGeometry::of(input, view, width, ((height - axis_height) / 2.0).max(60.0));
    let (with_own_axis, axis_height) = (half(0.0), AXIS_HEIGHT * input.scale);
    if with_own_axis.pitch >= COMFORTABLE_PITCH * input.scale {
        return (with_own_axis, 0.0);
    }
    match half(axis_height).without_axis() {
        geometry if geometry.pitch >= MIN_PITCH_WITH_AXIS * input.scale => (geometry, axis_height),
        _ => (with_own_axis.without_axis(), 0.0),
    }
}

/// The time axis of the upper run, without the steps that are folded away before the divergence.
fn shared_axis(input: &SceneInput<'_>, geometry: &DiagramGeometry, divergence_x: f32) -> DisplayList {
    let mut axis = DisplayList::new(geometry.width, AXIS_HEIGHT * geometry.scale);
    let (from, to) = input.time_scale().visible_events(geometry);
    timeline::draw(&mut axis, geometry, input, from, to);
    let (near, right) = (geometry.near_edge() - 4.0, divergence_x.min(geometry.far_edge()));
    if right > near {
        axis.fill_rect(Rect::new(near, 0.0, right - near, axis.height), Fill::Solid(Tone::Canvas));
    }
    axis
}

/// Draws both runs on the lanes of the first. Events that only the second has are dotted, beside the lanes. Differences
/// are marked above the lane for the first run and below it for the second.
pub fn overlay(
    moments: &ComparedMoments<'_>,
    other: &AbandonedFuture<'_>,
    view: Viewport,
    width: f32,
    height: f32,
) -> (DisplayList, DiagramGeometry) {
    let scale = moments.looks[0].scale;
    let top = 2.0 * TITLE_HEIGHT * scale;
    let diagram_height = (height - top).max(60.0);
    let geometry = DiagramGeometry::of(&moments.looks[0], view, width, diagram_height);
    let mut list = DisplayList::new(width, height);
    if geometry.far_edge() >= geometry.near_edge() + FOLD {
        let divergence_x = geometry
            .along(moments.looks[0].time_scale().position_of_event(moments.comparison.base as f32))
            + 0.5 * view.per_step;
        let mut picture = space_time(&moments.looks[0], view, width, diagram_height);
        let (second, first_hit) = (&moments.looks[1], picture.hits.len());
        picture.group(ItemGroup::Clip(geometry.plot()), |list| {
            super::abandoned::draw_other_run(list, &geometry, other, second.time_scale(), second.moment);
        });
        picture.clip_hits(first_hit, &geometry.plot());
        let offset = pt(0.0, 15.0 * geometry.glyph_scale());
        draw_differences(&mut picture, &geometry, moments, 0, offset * -1.0);
        draw_differences(&mut picture, &geometry, moments, 1, super::abandoned::other_run_offset(&geometry) + offset);
        draw_shared_prefix(&mut picture, &geometry, moments, 0, divergence_x);
        list.place(picture, pt(0.0, top));
        draw_divergence(&mut list, &geometry, divergence_x, top);
    }
    for side in [0, 1] {
        draw_title(
            &mut list,
            moments,
            side,
            Rect::new(0.0, side as f32 * TITLE_HEIGHT * scale, width, TITLE_HEIGHT * scale),
        );
    }
    (list, geometry)
}

/// Marks the position at which the runs diverge.
fn draw_divergence(list: &mut DisplayList, geometry: &DiagramGeometry, divergence_x: f32, top: f32) {
    if divergence_x > geometry.near_edge() && divergence_x < geometry.far_edge() {
        let (scale, (start, end)) = (geometry.scale, geometry.extent());
        let stroke = Stroke::new(Tone::Ink0, 2.0).dash(Dash::Of(6.0, 4.0));
        let sign_y = top + (start - 14.0 * scale).max(8.0 * scale);
        list.line(pt(divergence_x, sign_y + 4.0 * scale), pt(divergence_x, top + end + 6.0 * scale), stroke);
        draw_diamond(list, pt(divergence_x, sign_y), 8.0 * scale, Some("≠"), scale);
    }
}

/// Draws the title of a run: its number, name, step and time, and its first event that differs.
fn draw_title(list: &mut DisplayList, moments: &ComparedMoments<'_>, side: ComparedSide, row: Rect) {
    let input = &moments.looks[side];
    let scale = input.scale;
    list.fill_rect(row, Fill::Solid(Tone::Panel));
    let (strong, font) = (Font::BODY.weight(FontWeight::Strong).scaled(scale), Font::SECONDARY.scaled(scale));
    let baseline = row.y + row.h / 2.0 + strong.baseline_offset();
    draw_diamond(list, pt(20.0 * scale, row.y + row.h / 2.0), 9.0 * scale, Some(RUN_NUMBERS[side]), scale);
    let (name, first_difference) = &moments.titles[side];
    let name = fit(input.measure, name, strong, row.w * 0.34).into_owned();
    let mut x = 36.0 * scale;
    let name_width = input.measure.width(&name, strong);
    list.text(Text::new(name, pt(x, baseline), strong, Tone::Ink0));
    x += name_width + 12.0 * scale;
    let details = format!("step {}, {}.  {first_difference}", input.event, input.world.now());
    let details = fit(input.measure, &details, font, row.w - x - 12.0 * scale);
    list.text(Text::new(details, pt(x, baseline), font, Tone::Ink1));
}

/// Names of the first and the second run. Letters would look like processes.
pub(crate) const RUN_NUMBERS: [&str; 2] = ["1", "2"];

/// Draws the events that both runs share as one strip before the divergence.
fn draw_shared_prefix(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    moments: &ComparedMoments<'_>,
    side: ComparedSide,
    divergence_x: f32,
) {
    let right = divergence_x.min(geometry.far_edge());
    let near = geometry.near_edge() - 4.0;
    if right <= near {
        return;
    }
    let (start, end) = geometry.extent();
    let scale = geometry.scale;
    list.fill_rect(Rect::new(near, 0.0, right - near, geometry.height), Fill::Solid(Tone::Canvas));
    let strip = Rect::new(near, start, right - near, end - start);
    list.rect(strip, 4.0, Some(Fill::Solid(Tone::Raised)), None);
    list.faded(0.5, |list| list.fill_rect(strip, Fill::DOTS));
    for lane in 0..geometry.lanes() {
        let across = geometry.lane(lane);
        list.line(pt(near, across), pt(right, across), Stroke::new(Tone::Ink2, 1.0));
    }
    let base = moments.comparison.base;
    // Each line of the caption has its baseline.
    let caption = match side {
        0 if geometry.has_axis() => {
            vec![(format!("0–{base}"), start - 20.0 * scale), ("identical".to_owned(), start - 8.0 * scale)]
        }
        0 => vec![(format!("0–{base}"), geometry.lane(0) - 8.0 * scale)],
        _ => Vec::new(),
    };
    for (text, baseline) in caption {
        let font = Font::MARK.weight(FontWeight::Label).scaled(scale);
        list.text(Text::new(text, pt((near + right) / 2.0, baseline), font, Tone::Ink1).middle());
    }
    // Nothing that is covered can be pointed at.
    list.hits.retain(|hit| match hit.shape {
        HitShape::Circle(centre, _) => centre.x >= right,
        HitShape::Segment(_, to) => to.x >= right,
        HitShape::Rect(_) => true,
    });
    let description = format!("Steps 0 to {base} are the same in both runs.");
    list.hit(HitShape::Rect(strip), HitTarget::Handle(0), description);
}

/// A rhombus with its number under what only one run has, ≠ under what comes out differently, = under what leads to the
/// same state again.
fn draw_differences(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    moments: &ComparedMoments<'_>,
    side: ComparedSide,
    offset: Point,
) {
    let input = &moments.looks[side];
    let (from, to) = input.time_scale().visible_events(geometry);
    if geometry.is_crowded() {
        return;
    }
    let glyph_scale = geometry.glyph_scale();
    let shows_numbers = geometry.view.per_step >= MIN_STEP_PX_FOR_NUMBER;
    list.group(ItemGroup::Clip(geometry.plot()), |list| {
        let to = to.min(moments.comparison.last(side));
        for (event, row) in input.recording.rows(from.max(moments.comparison.base + 1), to) {
            let Some(process) = row.at_process().filter(|process| geometry.has_lane(process.0)) else { continue };
            let position = input.time_scale().position_of_event(event as f32);
            // The visible range includes one event beyond the edge, for its arrows; that event gets no mark.
            if !input.shows(row) || geometry.along(position) > geometry.far_edge() + 6.0 * geometry.scale {
                continue;
            }
            let at = geometry.point(position, process.0) + offset;
            let is_future = event as f32 > input.moment;
            let (opacity, radius) = if is_future { (0.6, 4.5) } else { (1.0, 6.5) };
            let number = (shows_numbers && !is_future).then(|| RUN_NUMBERS[side]);
            list.faded(opacity, |list| match moments.comparison.pairing(side, event) {
                EventMatch::Same(_) => {}
                EventMatch::Only => draw_diamond(list, at, radius * glyph_scale.max(0.7), number, glyph_scale.max(0.8)),
                EventMatch::Differs(_) => draw_sign(list, at, "≠", glyph_scale),
                EventMatch::Again(_) => draw_sign(list, at, "=", glyph_scale),
            });
        }
    });
}

fn draw_sign(list: &mut DisplayList, at: Point, text: &str, glyph_scale: f32) {
    let font = Font::BODY.weight(FontWeight::Id).scaled(glyph_scale.max(0.8));
    list.text(Text::new(text, pt(at.x, at.y + font.baseline_offset()), font, Tone::Ink0).middle().halo(Tone::Canvas));
}

/// Connects corresponding events of the two runs: those of the `twin` process, and the selected one.
fn connect_counterparts(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    moments: &ComparedMoments<'_>,
    tops: [f32; 2],
) {
    let at = |side: ComparedSide, event: u32| {
        let input = &moments.looks[side];
        let process = input.recording.row(event)?.at_process().filter(|process| geometry.has_lane(process.0))?;
        let at = geometry.point(input.time_scale().position_of_event(event as f32), process.0);
        (at.x >= geometry.near_edge() && at.x <= geometry.far_edge()).then_some(at + pt(0.0, tops[side]))
    };
    let mut connect = |one: u32, other: u32, text: &str, bold: bool| {
        let (Some(from), Some(to)) = (at(0, one), at(1, other)) else { return };
        let stroke = Stroke::new(Tone::Ink0, if bold { 1.5 } else { 1.0 }).dash(Dash::Dots);
        let gap = pt(0.0, 10.0 * geometry.scale);
        list.line(from + gap, to - gap, stroke);
        let font = Font::BODY.weight(FontWeight::Id).scaled(geometry.scale);
        // In the gap between the halves, where no lane is.
        let middle = from.lerp(to, ((tops[1] - 20.0 * geometry.scale - from.y) / (to.y - from.y)).clamp(0.1, 0.9));
        list.text(Text::new(text, pt(middle.x, middle.y), font, Tone::Ink0).middle().halo(Tone::Panel));
    };
    let input = &moments.looks[0];
    let (from, to) = input.time_scale().visible_events(geometry);
    if let Some((process, _)) = &moments.twin {
        for (event, row) in input.recording.rows(from.max(moments.comparison.base + 1), to.min(input.event)) {
            if process_of(row) != Some(*process) {
                continue;
            }
            if let EventMatch::Same(other) = moments.comparison.pairing(0, event)
                && other <= moments.looks[1].event
            {
                connect(event, other, "≡", false);
            }
        }
    }
    if let Some((side, event)) = moments.chosen.filter(|(_, event)| *event > moments.comparison.base) {
        let pairing = moments.comparison.pairing(side, event);
        let text = match pairing {
            EventMatch::Same(_) => "≡",
            EventMatch::Again(_) => "=",
            _ => "≠",
        };
        if let Some(other) = pairing.other() {
            let (one, other) = if side == 0 { (event, other) } else { (other, event) };
            connect(one, other, text, true);
        }
    }
}
