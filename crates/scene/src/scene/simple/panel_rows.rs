//! The now panel, right of the playhead: what each process still waits for, and what it holds.
//!
//! A timer is a line that shortens, on one scale for all, so that the shortest is seen at once. What a process holds is
//! drawn in `holdings.rs`.

use super::holdings::{HoldingsArea, draw_holdings};
use super::labels::split_in_two;
use super::layout::Layout;
use super::options::NowPanelOptions;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{DisplayList, Glyph, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, pt};
use crate::scene::draw::text::Font;
use crate::scene::draw::theme::Tone;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::short::short_duration;
use crate::sim::{ArmedTimer, Holdings, ProcessStatus, World};

/// Length of the longest timer's line, px.
const MAX_TIMER_LENGTH: f32 = 216.0;
const PHONE_TIMER_LENGTH: f32 = 84.0;
/// Width reserved for the label after a timer's line, px on a laptop.
const TIMER_LABEL_WIDTH: f32 = 124.0;
/// Distance of the panel from the playhead, px.
const PLAYHEAD_GAP: f32 = 40.0;
/// Distance from a timer to the row under it, px on a laptop.
const SECOND_ROW_OFFSET: f32 = 28.0;

/// Draws a row for each process right of the playhead; on a phone, a column below it.
pub fn draw(list: &mut DisplayList, input: &SceneInput<'_>, panel: &NowPanelOptions, layout: &Layout) {
    let (full_scale, unnamed_timer) = (timer_full_scale(input), majority_timer(input));
    let before = before_newest_event(input);
    let (mut has_timers, mut has_holdings) = (false, false);
    // Lowest y drawn so far, which matters on a phone.
    let mut lowest = 0.0f32;
    for &(process, across) in layout.lanes() {
        if input.viewpoint().is_some_and(|viewpoint| viewpoint.process != process) {
            continue;
        }
        let Some(host) = input.world.host(process) else { continue };
        let mut area = holdings_area(list, input, panel, layout, (process, across));
        if host.status() == ProcessStatus::Crashed {
            draw_holdings(list, &mut area, &Holdings::state("is down"), None);
            continue;
        }
        let timer = input.next_timer(host).filter(|_| input.world.holdings(process).is_none());
        let holdings = input.world.holdings_or_summary(process).unwrap_or_default();
        has_timers |= timer.is_some();
        let holdings = match timer {
            Some(timer) => {
                draw_timer(list, &mut area, timer, full_scale, unnamed_timer);
                // Beside a timer, only the count or else the cells are shown.
                let count = holdings.count;
                Holdings {
                    cells: if count.is_some() { Vec::new() } else { holdings.cells },
                    count,
                    ..Holdings::default()
                }
            }
            None => holdings,
        };
        let earlier = before.as_ref().filter(|(acting, _)| *acting == process);
        let earlier = earlier.and_then(|(_, world)| world.holdings(process));
        has_holdings |= draw_holdings(list, &mut area, &holdings, earlier.as_ref());
        lowest = lowest.max(area.used_bottom);
    }
    if layout.is_vertical() && lowest > list.height - panel.buttons_width - 26.0 {
        return;
    }
    draw_heading(list, input, panel, layout, (has_timers, has_holdings));
}

/// Area of one process in the now panel.
pub fn holdings_area<'a>(
    list: &DisplayList,
    input: &'a SceneInput<'a>,
    panel: &NowPanelOptions,
    layout: &'a Layout,
    (process, across): (ProcessId, f32),
) -> HoldingsArea<'a> {
    let scale = layout.panel_scale();
    let gap = if layout.is_vertical() { layout.disc_radius() + 8.0 } else { PLAYHEAD_GAP * scale };
    let at = layout.point(layout.playhead() + gap, across);
    let (max_x, max_y) = match layout.is_vertical() {
        true => (across + 0.5 * layout.lane_pitch - 4.0, list.height - panel.buttons_width - 26.0),
        false => (list.width - panel.buttons_width - 12.0, (across + 0.5 * layout.lane_pitch).min(list.height) - 1.0),
    };
    let font = Font::new(if layout.is_vertical() { 13.0 } else { 15.0 } * scale);
    HoldingsArea { input, layout, process, cursor: at, max_x, max_y, font, scale, used_bottom: at.y, used_right: at.x }
}

/// Process of the newest event, and the world before that.
fn before_newest_event(input: &SceneInput<'_>) -> Option<(ProcessId, std::rc::Rc<World>)> {
    let acting = input.acting_process()?;
    let before = input.event.checked_sub(1).filter(|before| *before >= input.recording.first())?;
    Some((acting, input.recording.world_at(before)))
}

/// Draws the heading of the now panel: above the first lane, or on a phone at the bottom.
pub fn draw_heading(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    panel: &NowPanelOptions,
    layout: &Layout,
    (has_timers, has_holdings): (bool, bool),
) {
    let label = match (panel.heading.as_str(), has_timers, has_holdings) {
        (_, false, false) => return,
        ("", true, _) => "what each still waits for",
        ("", false, true) => "what each holds",
        (heading, ..) => heading,
    };
    let Some((at, font)) = heading_anchor(list, panel, layout) else { return };
    draw_heading_text(list, input, label, at, font);
}

/// Writes a heading in one line or two; nothing if neither fits.
pub fn draw_heading_text(list: &mut DisplayList, input: &SceneInput<'_>, label: &str, at: Point, font: Font) {
    let fits = |lines: &Vec<&str>| {
        let is_narrow = |line: &&str| at.x + input.measure.width(line, font) <= list.width - 8.0;
        lines.iter().all(is_narrow) && (lines.len() == 1 || at.y >= 1.9 * font.size)
    };
    let lines = [vec![label], split_in_two(label)].into_iter().find(fits).unwrap_or_default();
    for (line, above) in lines.into_iter().rev().zip([0.0, 1.1 * font.size]) {
        list.text(Text::new(line, at - pt(0.0, above), font, Tone::Ink1));
    }
}

/// Position and font of the heading; `None` if it does not fit.
pub fn heading_anchor(list: &DisplayList, panel: &NowPanelOptions, layout: &Layout) -> Option<(Point, Font)> {
    let (_, first_lane) = layout.lanes().first()?;
    let size = if layout.is_presenting() { 22.0 } else { 13.0 };
    let lift = if layout.is_presenting() { 42.0 } else { 26.0 };
    let at = match layout.is_vertical() {
        true => pt(16.0, list.height - panel.buttons_width - 14.0),
        false if layout.now_panel.is_overview() => pt(layout.overview_area.x, layout.overview_area.y - 0.4 * size),
        false if first_lane - lift < 0.8 * size => return None,
        false => pt(layout.playhead() + PLAYHEAD_GAP * layout.panel_scale(), first_lane - lift),
    };
    Some((at, Font::new(size)))
}

/// Duration that the longest line stands for, µs: a round number, so that the scale seldom changes.
fn timer_full_scale(input: &SceneInput<'_>) -> u64 {
    let timers = input.world.hosts().iter().filter_map(|host| input.next_timer(host));
    let longest = timers.map(|timer| timer.due.since(timer.set)).max().unwrap_or(1).max(1);
    let mut unit = 1;
    while unit * 10 <= longest {
        unit *= 10;
    }
    [10, 15, 20, 30, 50, 75]
        .map(|tenths| unit * tenths / 10)
        .into_iter()
        .find(|round| *round >= longest)
        .unwrap_or(unit * 10)
}

/// Kind of timer that most processes wait for: it needs no name.
fn majority_timer<'a>(input: &'a SceneInput<'_>) -> Option<&'a str> {
    let timers = input.world.hosts().iter().filter_map(|host| input.next_timer(host));
    let names: Vec<&str> = timers.map(|timer| input.world.algorithm().timer_name(timer.timer)).collect();
    let count = |name: &str| names.iter().filter(|other| **other == name).count();
    names.iter().copied().max_by_key(|name| count(name)).filter(|name| 2 * count(name) > names.len())
}

/// Draws a timer as a line as long as its remaining time, and moves the area's cursor past it.
fn draw_timer(
    list: &mut DisplayList,
    area: &mut HoldingsArea<'_>,
    timer: &ArmedTimer,
    full_scale: u64,
    unnamed_timer: Option<&str>,
) {
    let (input, layout, scale) = (area.input, area.layout, area.scale);
    let remaining = timer.due.since(input.world.now());
    // The remaining time runs down while the next step is animated.
    let step_progress = input.moment - input.event as f32;
    let next = input.recording.row(input.event + 1).filter(|_| step_progress > 0.0);
    let step_micros = next.map_or(0, |next| next.at.since(input.world.now()));
    let remaining = remaining.saturating_sub((step_micros as f32 * step_progress) as u64);
    let max_length = match layout.is_vertical() {
        true => PHONE_TIMER_LENGTH,
        false => (MAX_TIMER_LENGTH * scale).min(area.max_x - area.cursor.x - TIMER_LABEL_WIDTH * scale).max(40.0),
    };
    let length = max_length * (remaining as f32 / full_scale as f32).min(1.0);
    let direction = layout.time_direction();
    let end = area.cursor + direction * (length + 6.0 * scale);
    list.line(area.cursor, area.cursor + direction * length, Stroke::new(Tone::Ink1, 2.5 * scale));
    list.glyph(Glyph::new(GlyphKind::TimerSet, end, Tone::Ink1).size(20.0 * scale));
    let name = input.world.algorithm().timer_name(timer.timer);
    let rounded = short_duration(if remaining >= 1_000 { remaining / 1_000 * 1_000 } else { remaining });
    let label_start = end + direction * (10.0 * scale);
    if layout.is_vertical() {
        area.cursor.y = label_start.y;
        area.draw_text_line(list, rounded.trim_end_matches(" ms"), Tone::Ink1);
        return;
    }
    let with_name = format!("{name} in {rounded}");
    let forms = if unnamed_timer == Some(name) { vec![rounded] } else { vec![with_name, rounded] };
    let width = |text: &String| input.measure.width(text, area.font);
    let Some(label) = forms.iter().find(|text| label_start.x + width(text) <= area.max_x) else { return };
    let at = label_start + pt(0.0, area.font.baseline_offset());
    list.text(Text::new(label.clone(), at, area.font, Tone::Ink1));
    // The holdings go under the timer if they fit, else beside it.
    match area.cursor.y + (SECOND_ROW_OFFSET + 12.0) * scale <= area.max_y {
        true => area.cursor.y += SECOND_ROW_OFFSET * scale,
        false => area.cursor.x = label_start.x + width(label) + 14.0 * scale,
    }
}
