//! Draws cuts through the diagram: a line from lane to lane, with a handle on each.

use super::placer::Placer;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Path, Point, pt};
use crate::scene::draw::text::{FontWeight, text_box};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::scene::run_view::geometry::Geometry;
use crate::scene::run_view::options::{Cut, CutKind, RunOptions, Screen};
use crate::sim::flags;
use crate::trace::Recording;

/// The cuts that a diagram shows.
#[derive(Clone, Copy)]
pub(super) struct Cuts<'a> {
    pub all: &'a [Cut],
    /// A snapshot's cut stays next to the events that recorded it.
    pub is_snapshot: bool,
}

/// The cut of the latest snapshot, once every process has recorded its state within the diagram.
pub(crate) fn of_snapshot(input: &SceneInput<'_>, options: &RunOptions, geometry: &Geometry) -> Option<Cut> {
    let is_wanted = options.cuts.is_empty() && options.open_question().is_none() && options.screen != Screen::Card;
    if !is_wanted || input.viewpoint().is_some() {
        return None;
    }
    let in_view = geometry.axis.events().iter().filter(|(event, _)| geometry.position(*event) >= geometry.start());
    let last = snapshot_events(input.recording, in_view.map(|(event, _)| *event))?;
    // An answered question puts its own words at the top of the diagram.
    let label = if options.question.is_some() { "" } else { "recorded cut" };
    Some(Cut { last, label: label.to_owned(), kind: CutKind::Open, handles: options.may_drag_snapshot })
}

/// Among these events, the one at which each process recorded its state for the latest snapshot.
pub fn snapshot_events(recording: &Recording, events: impl Iterator<Item = u32> + Clone) -> Option<Vec<u32>> {
    // With a rule disabled, a process may record its state at another event.
    if !recording.algorithm().view_spec().badges_form_cut || !recording.plan().variants.is_empty() {
        return None;
    }
    let rows = events.filter_map(|event| Some((event, recording.row(event)?)));
    let recorded = rows.filter(|(_, row)| row.has(flags::BADGE));
    let latest = recorded.clone().map(|(_, row)| row.badge).max()?;
    let event_at = |process| Some(recorded.clone().find(|(_, row)| (row.process, row.badge) == (process, latest))?.0);
    ProcessId::all(recording.plan().processes).map(event_at).collect()
}

/// Points where a cut crosses each lane: after the last event inside it, before the next one, and as straight as
/// possible.
fn lane_crossings(
    input: &SceneInput<'_>,
    geometry: &Geometry,
    cut: &Cut,
    is_snapshot: bool,
) -> Vec<(ProcessId, Point)> {
    let causal_order = input.recording.causal_order();
    let margin = if is_snapshot { 36.0 } else { 20.0 } * geometry.sizes.scale;
    let allowed_range = |process: ProcessId| {
        let last = cut.last.get(process.index()).copied().unwrap_or(0);
        let low = if last == 0 { geometry.start() } else { geometry.position(last).max(geometry.start()) };
        let lane = causal_order.events_of(process);
        let next =
            lane.get(lane.partition_point(|event| *event <= last)).filter(|next| **next <= input.event && **next > 0);
        let high = next.map_or(geometry.now - geometry.disc_radius(), |next| geometry.position(*next));
        (low, high.max(low))
    };
    let lanes: Vec<_> =
        geometry.lanes.iter().map(|&(process, across)| (process, across, allowed_range(process))).collect();
    let ideal_position = lanes.iter().map(|(_, _, (low, _))| low + margin).fold(0.0, f32::max);
    let crossing = |&(process, across, (low, high)): &(ProcessId, f32, (f32, f32))| {
        let margin = margin.min((high - low) / 2.0);
        let wanted = if is_snapshot { low } else { ideal_position };
        (process, geometry.point(wanted.min(high - margin).max(low + margin), across))
    };
    lanes.iter().map(crossing).collect()
}

/// The line, from the edge of the plot to its other edge.
fn line_points(geometry: &Geometry, crossings: &[(ProcessId, Point)]) -> Vec<Point> {
    let plot = geometry.plot;
    let (Some((_, first)), Some((_, last))) = (crossings.first(), crossings.last()) else { return Vec::new() };
    let top = 1.5 * geometry.sizes.body().size;
    let (before, after) = match geometry.is_vertical() {
        true => (pt(plot.x + 4.0, first.y), pt(plot.right() - 4.0, last.y)),
        false => (pt(first.x, plot.y + top), pt(last.x, plot.bottom() - 6.0)),
    };
    [before].into_iter().chain(crossings.iter().map(|(_, at)| *at)).chain([after]).collect()
}

/// Tints the past of a cut, unless the cut is inconsistent.
pub(super) fn tint_past(list: &mut DisplayList, input: &SceneInput<'_>, cuts: Cuts<'_>, geometry: &Geometry) {
    let Some(cut) = cuts.all.iter().rfind(|cut| cut.kind != CutKind::Inconsistent) else { return };
    let mut corners = line_points(geometry, &lane_crossings(input, geometry, cut, cuts.is_snapshot));
    let (Some(first), Some(last)) = (corners.first().copied(), corners.last().copied()) else { return };
    let start = geometry.start();
    let at_lane_start = |point: Point| if geometry.is_vertical() { pt(point.x, start) } else { pt(start, point.y) };
    corners.extend([at_lane_start(last), at_lane_start(first)]);
    list.fill_path(Path::polygon(&corners), Fill::Solid(Tone::Wash(Hue::Blue)));
}

pub(super) fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    cuts: Cuts<'_>,
    geometry: &Geometry,
    placer: &mut Placer,
) {
    let mut captions: Vec<(Point, Text)> = Vec::new();
    for cut in cuts.all {
        let crossings = lane_crossings(input, geometry, cut, cuts.is_snapshot);
        let line = line_points(geometry, &crossings);
        let is_inconsistent = cut.kind == CutKind::Inconsistent;
        let tone = if is_inconsistent { Tone::Hue(Hue::Red) } else { Tone::Ink0 };
        let stroke = Stroke::new(tone, 2.5);
        let stroke = if is_inconsistent { stroke.dash(Dash::Of(8.0, 5.0)) } else { stroke };
        line.windows(2).for_each(|pair| placer.avoid(pair[0], pair[1]));
        let Some(&top) = line.first() else { continue };
        list.polyline(line, stroke);
        for (process, at) in crossings.into_iter().filter(|_| cut.handles || !cuts.is_snapshot) {
            let radius = 7.0 * geometry.sizes.scale;
            list.circle(at, radius, Some(Fill::Solid(Tone::Canvas)), Some(stroke.dash(Dash::None)));
            placer.block_circle(at, radius + 1.0);
            if cut.handles {
                let description = format!("the cut at process {}", input.names().of(process));
                list.hit(HitShape::Circle(at, 1.5 * radius), HitTarget::Handle(u32::from(process.0)), description);
            }
        }
        if !cut.label.is_empty() {
            let font = geometry.sizes.body().weight(FontWeight::Strong);
            let tone = if is_inconsistent { Tone::TextHue(Hue::Red) } else { Tone::Ink0 };
            // The label keeps clear of the now line and of the process discs.
            let max_x = geometry.now_line() - 2.4 * font.size - 0.5 * input.measure.width(&cut.label, font);
            let at = if geometry.is_vertical() {
                top + pt(4.0, -6.0)
            } else {
                pt(top.x.min(max_x), top.y - 0.4 * font.size)
            };
            let text = Text::new(cut.label.clone(), at, font, tone).halo(Tone::Canvas);
            captions.push((at, if geometry.is_vertical() { text } else { text.middle() }));
        }
    }
    // Two captions that are close extend away from each other.
    if let [(a, first), (b, second)] = captions.as_mut_slice()
        && !geometry.is_vertical()
        && (a.x - b.x).abs() < 5.0 * geometry.sizes.body().size
    {
        let (left, right) = if a.x <= b.x { (first, second) } else { (second, first) };
        (left.anchor, right.anchor) = (Anchor::End, Anchor::Start);
        (left.at.x, right.at.x) = (left.at.x + 4.0, right.at.x - 4.0);
    }
    for (_, text) in captions {
        let area = text_box(input.measure, &text.text, text.face, text.at);
        let shift = match text.anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => 0.5 * area.w,
            Anchor::End => area.w,
        };
        placer.block(area.moved(pt(-shift, 0.0)));
        list.text(text);
    }
}
