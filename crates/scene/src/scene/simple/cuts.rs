//! Cuts through a simple picture: a line from lane to lane, with a handle on each.

use super::labels::Labels;
use super::layout::Layout;
use super::options::{Cut, CutKind, Options};
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Path, Point, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;

/// Points where a cut crosses each lane: after the last event inside it, before the next one, and as straight as
/// possible.
fn lane_crossings(input: &SceneInput<'_>, layout: &Layout, cut: &Cut) -> Vec<(ProcessId, Point)> {
    let causal_order = input.recording.causal_order();
    let margin = 0.55 * layout.sizes().min_step;
    let allowed_range = |process: ProcessId| {
        let last = cut.last.get(process.index()).copied().unwrap_or(0);
        let low = if last == 0 { layout.sizes().lane_start } else { layout.position_of_event(last) };
        let lane = causal_order.events_of(process);
        let next =
            lane.get(lane.partition_point(|event| *event <= last)).filter(|next| **next <= input.event && **next > 0);
        let high = next.map_or(layout.playhead() - layout.disc_radius(), |next| layout.position_of_event(*next));
        (low, high)
    };
    let lanes: Vec<_> =
        layout.lanes().iter().map(|&(process, across)| (process, across, allowed_range(process))).collect();
    let ideal_position = lanes.iter().map(|(_, _, (low, _))| low + margin).fold(0.0, f32::max);
    let crossing = |&(process, across, (low, high)): &(ProcessId, f32, (f32, f32))| {
        let margin = margin.min((high - low) / 2.0);
        (process, layout.point(ideal_position.min(high - margin).max(low + margin), across))
    };
    lanes.iter().map(crossing).collect()
}

/// The line, from the edge of the sheet to its other edge.
fn line_points(layout: &Layout, crossings: &[(ProcessId, Point)]) -> Vec<Point> {
    let sheet = layout.sheet();
    let (Some((_, first)), Some((_, last))) = (crossings.first(), crossings.last()) else { return Vec::new() };
    let top = 2.2 * layout.sizes().label_font;
    let (before, after) = match layout.is_vertical() {
        true => (pt(sheet.x + 4.0, first.y), pt(sheet.right() - 4.0, last.y)),
        false => (pt(first.x, sheet.y + top), pt(last.x, sheet.bottom() - 24.0)),
    };
    [before].into_iter().chain(crossings.iter().map(|(_, at)| *at)).chain([after]).collect()
}

/// Tints the past of a cut, unless the cut is inconsistent.
pub fn tint_past(list: &mut DisplayList, input: &SceneInput<'_>, options: &Options, layout: &Layout) {
    let Some(cut) = options.cuts.iter().rfind(|cut| cut.kind != CutKind::Inconsistent) else { return };
    let mut corners = line_points(layout, &lane_crossings(input, layout, cut));
    let (Some(first), Some(last)) = (corners.first().copied(), corners.last().copied()) else { return };
    let start = layout.sizes().lane_start;
    let at_lane_start = |point: Point| if layout.is_vertical() { pt(point.x, start) } else { pt(start, point.y) };
    corners.extend([at_lane_start(last), at_lane_start(first)]);
    list.fill_path(Path::polygon(&corners), Fill::Solid(Tone::Wash(Hue::Blue)));
}

pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    labels: &mut Labels<'_>,
) {
    let mut captions: Vec<(Point, Text)> = Vec::new();
    for cut in &options.cuts {
        let crossings = lane_crossings(input, layout, cut);
        let line = line_points(layout, &crossings);
        let is_inconsistent = cut.kind == CutKind::Inconsistent;
        let tone = if is_inconsistent { Tone::Hue(Hue::Red) } else { Tone::Ink0 };
        let stroke = Stroke::new(tone, 1.2 * layout.sizes().lifeline_width);
        let stroke = if is_inconsistent { stroke.dash(Dash::Of(8.0, 5.0)) } else { stroke };
        line.windows(2).for_each(|pair| labels.avoid(pair[0], pair[1]));
        let Some(&top) = line.first() else { continue };
        list.polyline(line, stroke);
        for (process, at) in crossings {
            let radius = 5.0 * layout.sizes().max_mark_scale;
            list.circle(at, radius, Some(Fill::Solid(Tone::Canvas)), Some(stroke.dash(Dash::None)));
            labels.block(at, radius + 1.0);
            if cut.handles {
                let description = format!("the cut at process {process}");
                list.hit(HitShape::Circle(at, 1.5 * radius), HitTarget::Handle(u32::from(process.0)), description);
            }
        }
        if !cut.label.is_empty() {
            let font = Font::new(layout.sizes().label_font).weight(FontWeight::Strong);
            let tone = if is_inconsistent { Tone::TextHue(Hue::Red) } else { Tone::Ink0 };
            // The label keeps clear of the playhead's flag and of the process discs.
            let max_x = layout.playhead() - 2.4 * font.size - 0.5 * input.measure.width(&cut.label, font);
            let at =
                if layout.is_vertical() { top + pt(4.0, -6.0) } else { pt(top.x.min(max_x), top.y - 0.6 * font.size) };
            let text = Text::new(cut.label.clone(), at, font, tone).halo(Tone::Canvas);
            captions.push((at, if layout.is_vertical() { text } else { text.middle() }));
        }
    }
    // Two captions that are close extend away from each other.
    if let [(a, first), (b, second)] = captions.as_mut_slice()
        && !layout.is_vertical()
        && (a.x - b.x).abs() < 5.0 * layout.sizes().label_font
    {
        let (left, right) = if a.x <= b.x { (first, second) } else { (second, first) };
        (left.anchor, right.anchor) = (Anchor::End, Anchor::Start);
        (left.at.x, right.at.x) = (left.at.x + 4.0, right.at.x - 4.0);
    }
    captions.into_iter().for_each(|(_, text)| list.text(text));
}
