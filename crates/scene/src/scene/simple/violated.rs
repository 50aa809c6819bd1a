//! The event that violates a property. The panel right of the playhead shows the values that the property read, with
//! the conflicting ones highlighted, and a red line on the playhead joins the conflicting processes.

use super::holdings::draw_holdings;
use super::labels::split_in_two;
use super::layout::Layout;
use super::options::NowPanelOptions;
use super::panel_rows::{draw_heading_text, heading_anchor, holdings_area};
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
    culprits: Vec<ProcessId>,
}

/// First violation of the newest event, which the sentence over the picture also names. A lens shows none.
pub fn new_violation(input: &SceneInput<'_>) -> Option<NewViolation> {
    let first = input.world.violations().iter().find(|violation| violation.event == input.event)?;
    let acting = input.acting_process();
    let evidence = input.world.evidence(first.property, acting);
    let culprits = match evidence.conflict {
        Some((a, b)) => vec![a, b],
        None => first.violation.process.into_iter().collect(),
    };
    input.viewpoint().is_none().then_some(NewViolation { evidence, culprits })
}

/// Draws the red line between the processes that contradict each other. The discs are drawn over it.
pub fn draw_conflict_line(list: &mut DisplayList, layout: &Layout, violation: &NewViolation) {
    let Some((a, b)) = violation.evidence.conflict else { return };
    if let (Some(a), Some(b)) = (layout.lane(a), layout.lane(b)) {
        let width = if layout.is_presenting() { 7.0 } else { 5.0 };
        let ends = [a, b].map(|across| layout.point(layout.playhead(), across));
        list.line(ends[0], ends[1], Stroke::new(Tone::Hue(Hue::Red), width));
    }
}

/// Draws what the property has read at each process, and the property in a few words.
pub fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    panel: &NowPanelOptions,
    layout: &Layout,
    violation: &NewViolation,
) {
    let Evidence { heading, values_read, .. } = &violation.evidence;
    let between_lanes = label_between_lanes(layout, violation);
    for &(process, across) in layout.lanes() {
        let Some(host) = input.world.host(process) else { continue };
        let found = values_read.iter().find(|(id, _)| *id == process).map(|(_, holdings)| holdings.clone());
        let holdings = match found {
            _ if host.status() == ProcessStatus::Crashed => Holdings::state("is down"),
            Some(holdings) => holdings,
            None if values_read.is_empty() => input.world.holdings_or_summary(process).unwrap_or_default(),
            None => continue,
        };
        let mut area = holdings_area(list, input, panel, layout, (process, across));
        if between_lanes.is_some() && !layout.is_vertical() {
            // Leave the space below the lane to the label.
            area.max_y = across + 20.0 * area.scale;
        }
        let (first_item, origin) = (list.items.len(), area.cursor);
        draw_holdings(list, &mut area, &holdings, None);
        let has_highlight = holdings.count.as_ref().is_some_and(|count| !count.highlighted.is_empty());
        if violation.culprits.contains(&process) && !has_highlight && list.items.len() > first_item {
            let background = if layout.is_vertical() {
                let half = 0.5 * layout.lane_pitch - 2.0;
                Rect::new(origin.x - half, origin.y, 2.0 * half, area.used_bottom - origin.y + 3.0)
            } else {
                let half = 19.0 * area.scale;
                Rect::new(origin.x - 7.0, origin.y - half, area.used_right - origin.x + 14.0, 2.0 * half)
            };
            let fill = Some(Fill::Solid(Tone::Selection));
            list.items.insert(first_item, DrawItem::Rect { rect: background, radius: 6.0, fill, stroke: None });
        }
    }
    match (between_lanes, heading_anchor(list, panel, layout)) {
        (Some(at), anchor) => {
            if let (Some((at, font)), false) = (anchor, heading.is_empty()) {
                draw_heading_text(list, input, heading, at, font);
            }
            draw_label(list, input, panel, layout, violation, at);
        }
        (None, _) => draw_as_heading(list, input, panel, layout, violation),
    }
}

/// Draws the label of the violated property instead of the panel's heading.
pub fn draw_as_heading(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    panel: &NowPanelOptions,
    layout: &Layout,
    violation: &NewViolation,
) {
    if let Some((at, font)) = heading_anchor(list, panel, layout) {
        draw_label(list, input, panel, layout, violation, at - pt(0.0, 0.36 * font.size));
    }
}

/// Point for the label, right of the red line and between two lanes; `None` if there is too little space.
fn label_between_lanes(layout: &Layout, violation: &NewViolation) -> Option<Point> {
    let scale = layout.panel_scale();
    if layout.is_vertical() || layout.now_panel.is_overview() || layout.lane_pitch < 56.0 * scale {
        return None;
    }
    let lanes = layout.lanes();
    let lane_indices =
        violation.culprits.iter().filter_map(|culprit| lanes.iter().position(|(process, _)| process == culprit));
    // Below the uppermost culprit, or above it if its lane is the last.
    let upper = lane_indices.min()?;
    let side = if upper + 1 < lanes.len() { 0.5 } else { -0.5 };
    Some(pt(layout.playhead() + 40.0 * scale, lanes[upper].1 + side * layout.lane_pitch))
}

/// Draws the violation icon and the property in a few words. `at` is the middle of the label's left edge.
fn draw_label(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    panel: &NowPanelOptions,
    layout: &Layout,
    violation: &NewViolation,
    at: Point,
) {
    let font = Font::new(if layout.is_presenting() { 24.0 } else { 15.0 }).weight(FontWeight::Strong);
    let max_x = if layout.is_vertical() { list.width } else { list.width - panel.buttons_width } - 8.0;
    let (text, icon_size) = (violation.evidence.label, 1.25 * font.size);
    list.glyph(Glyph::new(GlyphKind::Violation, at + pt(0.5 * icon_size, 0.0), Tone::Hue(Hue::Red)).size(icon_size));
    let start = at + pt(1.45 * icon_size, font.baseline_offset());
    // Without the prefix, the text would read as if the property held.
    let violated = format!("violated: {text}");
    let fits = |lines: &Vec<&str>| lines.iter().all(|line| start.x + input.measure.width(line, font) <= max_x);
    let forms = [vec![violated.as_str()], split_in_two(&violated), vec![text]];
    let lines = forms.into_iter().find(fits).unwrap_or_else(|| split_in_two(text));
    // Two lines are centred on the sign, unless the upper one would leave the picture.
    let lift = (0.6 * font.size * (lines.len() as f32 - 1.0)).min((start.y - 0.8 * font.size).max(0.0));
    for (line, index) in lines.into_iter().zip(0u8..) {
        let at = start + pt(0.0, 1.2 * font.size * f32::from(index) - lift);
        list.text(Text::new(line, at, font, Tone::TextHue(Hue::Red)));
    }
}
