//! The event that breaks a property: right of now stands what the property has read, with what contradicts itself lit, and a red
//! line on now joins the processes that contradict each other.

use super::beside::{heading_place, held_area, write_heading};
use super::held::draw_held;
use super::layout::Layout;
use super::options::Now;
use super::words::halves;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, DrawItem, Fill, Glyph, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::{Evidence, Holdings, ProcessStatus};

/// Violation that the newest event has caused.
pub struct NewViolation {
    evidence: Evidence,
    /// Processes that contradict each other, or the one that breaks the property alone.
    whose: Vec<ProcessId>,
}

/// First violation of the newest event, which the sentence over the picture also names. A lens shows none.
pub fn broken(input: &SceneInput<'_>) -> Option<NewViolation> {
    let first = input.world.violations().iter().find(|broken| broken.event == input.event)?;
    let acted = input.acting_process();
    let evidence = input.world.evidence(first.property, acted);
    let whose = match evidence.conflict {
        Some((a, b)) => vec![a, b],
        None => first.violation.process.into_iter().collect(),
    };
    input.viewpoint().is_none().then_some(NewViolation { evidence, whose })
}

/// Draws the red line between the processes that contradict each other. The discs of others stand on it.
pub fn line(list: &mut DisplayList, layout: &Layout, broken: &NewViolation) {
    let Some((a, b)) = broken.evidence.conflict else { return };
    if let (Some(a), Some(b)) = (layout.lane(a), layout.lane(b)) {
        let width = if layout.is_room() { 7.0 } else { 5.0 };
        let ends = [a, b].map(|across| layout.point(layout.playhead(), across));
        list.line(ends[0], ends[1], Stroke::new(Tone::Hue(Hue::Red), width));
    }
}

/// Draws what the property has read at each process, and the property in a few words.
pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, now: &Now, layout: &Layout, broken: &NewViolation) {
    let Evidence { heading, values_read: read, .. } = &broken.evidence;
    let between_lanes = words_between(layout, broken);
    for &(process, across) in layout.lanes() {
        let Some(host) = input.world.host(process) else { continue };
        let found = read.iter().find(|(id, _)| *id == process).map(|(_, held)| held.clone());
        let held = match found {
            _ if host.status() == ProcessStatus::Crashed => Holdings::state("is down"),
            Some(held) => held,
            None if read.is_empty() => input.world.holdings_or_summary(process).unwrap_or_default(),
            None => continue,
        };
        let mut area = held_area(list, input, now, layout, (process, across));
        if between_lanes.is_some() && !layout.is_down() {
            // Under a lane stand the words.
            area.bottom = across + 20.0 * area.scale;
        }
        let (start, first) = (list.items.len(), area.at);
        draw_held(list, &mut area, &held, None);
        let has_light = held.count.as_ref().is_some_and(|count| !count.highlighted.is_empty());
        if broken.whose.contains(&process) && !has_light && list.items.len() > start {
            let ground = if layout.is_down() {
                let half = 0.5 * layout.pitch - 2.0;
                Rect::new(first.x - half, first.y, 2.0 * half, area.lowest - first.y + 3.0)
            } else {
                let half = 19.0 * area.scale;
                Rect::new(first.x - 7.0, first.y - half, area.right - first.x + 14.0, 2.0 * half)
            };
            let fill = Some(Fill::Solid(Tone::Selection));
            list.items.insert(start, DrawItem::Rect { rect: ground, radius: 6.0, fill, stroke: None });
        }
    }
    match (between_lanes, heading_place(list, now, layout)) {
        (Some(at), heading_place) => {
            if let (Some((at, font)), false) = (heading_place, heading.is_empty()) {
                write_heading(list, input, heading, at, font);
            }
            words(list, input, now, layout, broken, at);
        }
        (None, _) => over_all(list, input, now, layout, broken),
    }
}

/// Writes the property in the place of the heading.
pub fn over_all(list: &mut DisplayList, input: &SceneInput<'_>, now: &Now, layout: &Layout, broken: &NewViolation) {
    if let Some((at, font)) = heading_place(list, now, layout) {
        words(list, input, now, layout, broken, at - pt(0.0, 0.36 * font.size));
    }
}

/// Place of the words right of the red line, between two lanes; none if there is too little room.
fn words_between(layout: &Layout, broken: &NewViolation) -> Option<Point> {
    let scale = layout.scale();
    if layout.is_down() || layout.beyond.shows_all() || layout.pitch < 56.0 * scale {
        return None;
    }
    let lanes = layout.lanes();
    let places = broken.whose.iter().filter_map(|whose| lanes.iter().position(|(process, _)| process == whose));
    // Under the upper one of them, or over it if it is the last.
    let upper = places.min()?;
    let side = if upper + 1 < lanes.len() { 0.5 } else { -0.5 };
    Some(pt(layout.playhead() + 40.0 * scale, lanes[upper].1 + side * layout.pitch))
}

/// Writes the property in a few words, with its sign. This is the middle of their left end.
fn words(list: &mut DisplayList, input: &SceneInput<'_>, now: &Now, layout: &Layout, broken: &NewViolation, at: Point) {
    let font = Font::new(if layout.is_room() { 24.0 } else { 15.0 }).weight(FontWeight::Strong);
    let end = if layout.is_down() { list.width } else { list.width - now.acts } - 8.0;
    let (words, sign) = (broken.evidence.label, 1.25 * font.size);
    list.glyph(Glyph::new(GlyphKind::Violation, at + pt(0.5 * sign, 0.0), Tone::Hue(Hue::Red)).size(sign));
    let start = at + pt(1.45 * sign, font.baseline_offset());
    // Alone, the words of a property read as if it held.
    let violated = format!("violated: {words}");
    let fits = |lines: &Vec<&str>| lines.iter().all(|line| start.x + input.measure.width(line, font) <= end);
    let forms = [vec![violated.as_str()], halves(&violated), vec![words]];
    let lines = forms.into_iter().find(fits).unwrap_or_else(|| halves(words));
    // Two lines are centred on the sign, unless the upper one would leave the picture.
    let first = (0.6 * font.size * (lines.len() as f32 - 1.0)).min((start.y - 0.8 * font.size).max(0.0));
    for (line, place) in lines.into_iter().zip(0u8..) {
        let at = start + pt(0.0, 1.2 * font.size * f32::from(place) - first);
        list.text(Text::new(line, at, font, Tone::TextHue(Hue::Red)));
    }
}
