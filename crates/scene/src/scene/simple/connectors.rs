//! The playhead, the connectors from it to the answer buttons, and the marks of what may be chosen in the picture
//! itself.

use super::labels::Labels;
use super::layout::Layout;
use super::options::{Line, Options};
use super::s_curve;
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;

/// Radius of the ring around an event that may be chosen, px before scaling.
const RING_RADIUS: f32 = 7.5;

/// Draws the connectors from the playhead to the buttons.
pub fn draw(list: &mut DisplayList, options: &Options, layout: &Layout) {
    let width = layout.sizes().lifeline_width;
    for connector in &options.ways {
        // On a phone the button of an action is below the answers, and its connector would cross them.
        let hidden = layout.is_vertical() && connector.line == Line::Act;
        let Some(across) = layout.lane(connector.from).filter(|_| !hidden) else { continue };
        let from = layout.point(layout.playhead(), across);
        let dotted = Dash::Of(width, 2.4 * width);
        let stroke = match connector.line {
            Line::Open | Line::Chosen => Stroke::new(Tone::Ink2, width).dash(dotted).round(),
            Line::Happened => Stroke::new(Tone::Ink0, width),
            Line::Act => Stroke::new(Tone::Ink0, width).dash(dotted).round(),
        };
        let path =
            s_curve(from + layout.time_direction() * layout.disc_radius(), connector.to, layout.time_direction());
        list.stroke_path(path, stroke);
    }
}

/// Draws the line of the playhead, with its flag.
pub fn draw_playhead(list: &mut DisplayList, layout: &Layout, labels: &mut Labels<'_>) {
    let (sheet, sizes) = (layout.sheet(), layout.sizes());
    let now = layout.playhead();
    let stroke = Stroke::new(Tone::Ink0, 0.8 * sizes.lifeline_width);
    let (a, b) = match layout.is_vertical() {
        true => (pt(sheet.x, now), pt(sheet.right(), now)),
        false => (pt(now, sheet.y), pt(now, sheet.bottom())),
    };
    list.line(a, b, stroke);
    labels.avoid(a, b);
    // On a phone the discs of the processes are where the flag would be.
    if !layout.is_thumbnail() && !layout.is_vertical() {
        draw_now_flag(list, layout);
    }
}

/// Draws the flag “now” at the top of the playhead.
fn draw_now_flag(list: &mut DisplayList, layout: &Layout) {
    let sizes = layout.sizes();
    let font = Font::new(sizes.label_font).weight(FontWeight::Strong);
    let (w, h) = (4.0 * sizes.label_font, 1.7 * sizes.label_font);
    let now = layout.playhead();
    let middle = pt(now, 0.5 * h);
    let body = Rect::centred(middle, w, h);
    list.rect(body, 4.0, Some(Fill::Solid(Tone::Ink0)), None);
    let (tip, half_base) = (0.45 * sizes.label_font, 0.53 * sizes.label_font);
    let corners = [
        pt(now - half_base, body.bottom() - 0.5),
        pt(now + half_base, body.bottom() - 0.5),
        pt(now, body.bottom() + tip),
    ];
    list.fill_path(Path::polygon(&corners), Fill::Solid(Tone::Ink0));
    list.text(Text::new("now", middle + pt(0.0, 0.9 * font.baseline_offset()), font, Tone::Canvas).middle());
    list.hit(HitShape::Rect(body), HitTarget::Playhead, "now");
}

/// Marks the event at which the question was answered, once the run has gone on.
pub fn draw_answered_line(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    labels: &mut Labels<'_>,
) {
    let Some(event) = options.question.filter(|event| options.answered && input.moment > *event as f32) else { return };
    let (at, sheet, size) = (layout.position_of_event(event), layout.sheet(), layout.sizes().small_font);
    let (a, b) = match layout.is_vertical() {
        true => (pt(sheet.x, at), pt(sheet.right(), at)),
        false => (pt(at, sheet.y + 12.0), pt(at, sheet.bottom() - 4.0)),
    };
    list.line(a, b, Stroke::new(Tone::Ink2, 1.25).dash(Dash::Of(3.0, 4.0)));
    labels.avoid(a, b);
    let label_at = match layout.is_vertical() {
        true => pt(layout.lanes().first().map_or(0.0, |lane| lane.1) + 14.0, at + 1.2 * size),
        false => pt(at + 8.0, sheet.y + 12.0 + 0.9 * size),
    };
    labels.add_secondary("you answered here".to_owned(), label_at);
}

/// Events and messages that may be chosen, with the number of the answer that each stands for. An event has a ring, the
/// chosen one a dashed one.
pub fn draw_choices(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &Options,
    layout: &Layout,
    labels: &mut Labels<'_>,
) {
    let (mark_scale, font) = (layout.mark_scale, Font::new(layout.sizes().small_font).weight(FontWeight::Strong));
    let plot = layout.plot();
    for (choice, number) in &options.choices {
        // A choice that has scrolled out of the plot is not numbered.
        let is_in_plot = |at: &Point| at.x >= plot.x && at.y >= plot.y;
        let Some(at) = choice_point(list, input, layout, *choice).filter(is_in_plot) else { continue };
        let chosen = options.chosen == Some(*choice);
        let stroke = Stroke::new(Tone::Ink0, if chosen { 2.5 } else { 1.5 });
        let stroke = if chosen { stroke.dash(Dash::Of(4.0, 3.0)) } else { stroke };
        let label = list.label(*choice).unwrap_or_default().to_owned();
        let (ring_radius, badge_radius) = (RING_RADIUS * mark_scale, 0.72 * font.size + 2.0);
        let badge_centre = match choice {
            HitTarget::Event(_) => {
                list.circle(at, ring_radius, None, Some(stroke));
                labels.block(at, ring_radius);
                list.hit(HitShape::Circle(at, ring_radius), *choice, label.clone());
                at + pt(0.72, -0.72) * (ring_radius + badge_radius)
            }
            _ => at,
        };
        list.circle(badge_centre, badge_radius, Some(Fill::Solid(Tone::Canvas)), Some(stroke));
        list.text(
            Text::new(number.to_string(), badge_centre + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle(),
        );
        labels.block(badge_centre, badge_radius + 1.0);
        list.hit(HitShape::Circle(badge_centre, badge_radius), *choice, label);
    }
}

/// Point of an event or message that may be chosen.
fn choice_point(list: &DisplayList, input: &SceneInput<'_>, layout: &Layout, choice: HitTarget) -> Option<Point> {
    match choice {
        HitTarget::Event(event) if event <= input.event => {
            let process = input.recording.row(event)?.at_process()?;
            layout.event(event, process)
        }
        // On the line, nearer to its end: there it crosses fewest others.
        HitTarget::Message(_) => list.hits.iter().find(|hit| hit.id == choice).and_then(|hit| match hit.shape {
            HitShape::Segment(from, to) => Some(from.lerp(to, 0.7)),
            _ => None,
        }),
        _ => None,
    }
}
