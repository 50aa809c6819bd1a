//! Names before the lanes, with their roles, the errors of their clocks, and their groups in a partition.

use crate::model::{MILLISECOND, ProcessId};
use crate::scene::draw::display_list::{DisplayList, Fill, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::path::{Rect, pt};
use crate::scene::draw::text::{Font, fit_name, wrap};
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::{BRACKET_WIDTH, DiagramGeometry};
use crate::scene::input::groups::groups;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::words::short::short_duration;
use crate::sim::LocalEnv;

/// Draws the names of the lanes and their groups in a partition, and adds the lanes' hit areas.
pub fn draw_names(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>) {
    let last_name = ProcessId(input.process_count().saturating_sub(1)).to_string();
    let space = if geometry.view.vertical { input.measure.width(&last_name, Font::MARK) + 5.0 } else { 14.0 };
    let name_stride = (space * geometry.scale / geometry.pitch).ceil().max(1.0) as u16;
    let lanes = input.lanes();
    let has_brackets = draw_group_brackets(list, geometry, input, &lanes);
    let names_end = geometry.near_edge() - 2.0 * geometry.scale;
    let bracket_width = if has_brackets { BRACKET_WIDTH * geometry.scale } else { 0.0 };
    for (index, &process) in lanes.iter().enumerate() {
        let across = geometry.across(process.0);
        let thickness = geometry.pitch.clamp(2.0, 40.0 * geometry.scale);
        let lane = if geometry.view.vertical {
            Rect::new(across - thickness / 2.0, 0.0, thickness, geometry.height)
        } else {
            Rect::new(0.0, across - thickness / 2.0, geometry.width, thickness)
        };
        let label = if geometry.is_crowded() { String::new() } else { format!("process {process}") };
        list.hit(HitShape::Rect(lane), HitTarget::Lane(process.0), label);
        if index % usize::from(name_stride) != 0 {
            continue;
        }
        let is_selected = input.selection == Selection::Process(process);
        let font = if name_stride > 1 { Font::MARK } else { Font::LANE }.scaled(geometry.scale);
        let middle = geometry.screen_point(if geometry.view.vertical { 15.0 } else { 40.0 } * geometry.scale, across);
        let name_area = Rect::centred(middle, 30.0 * geometry.scale, 24.0 * geometry.scale);
        if is_selected {
            list.rect(name_area, 6.0 * geometry.scale, Some(Fill::Solid(Tone::Selection)), None);
        }
        let crashed = input.world.host(process).is_some_and(|host| host.state.is_none());
        let tone = if crashed { Tone::Ink2 } else { Tone::Ink0 };
        let name_text = process.to_string();
        let space = if geometry.view.vertical { geometry.pitch - 4.0 } else { names_end - 4.0 * geometry.scale };
        let (font, name_text) = fit_name(input.measure, &name_text, font, space - bracket_width);
        // A long name ends before its lane begins.
        let end = middle.x + input.measure.width(&name_text, font) / 2.0;
        let overhang = if geometry.view.vertical { 0.0 } else { (end - names_end).max(0.0) };
        let start = middle.x - overhang - input.measure.width(&name_text, font) / 2.0;
        let names_start = 3.0 * geometry.scale + bracket_width;
        let overhang = if geometry.view.vertical { 0.0 } else { overhang - (names_start - start).max(0.0) };
        let at = middle + pt(-overhang, font.baseline_offset());
        list.text(Text::new(name_text, at, font, tone).middle());
        list.hit(HitShape::Rect(name_area), HitTarget::Process(process.0), format!("process {process}"));
        if let Some((text, badge)) = skew(geometry, input, process) {
            let (font, middle) = (skew_font(geometry), badge.centre());
            list.rect(badge, 3.0 * geometry.scale, Some(Fill::Solid(Tone::Raised)), None);
            list.text(Text::new(text, middle + pt(0.0, font.baseline_offset()), font, Tone::Ink0).middle());
        } else if !geometry.view.vertical {
            let room = (2.0 * geometry.scale + bracket_width, names_end + geometry.scale);
            draw_role(list, geometry, input, process, room);
        }
    }
}

/// Writes the role of a process under its name, between `left` and `right`, if all of it fits there.
fn draw_role(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    process: ProcessId,
    (left, right): (f32, f32),
) {
    let (font, s) = (Font::new(10.0).scaled(geometry.scale), geometry.scale);
    let line_height = 1.1 * font.size;
    let max_lines = (((geometry.pitch - 20.0 * s) / line_height) as usize).min(2);
    let is_unknown = input.viewpoint().is_some_and(|viewpoint| viewpoint.never_heard_of(process));
    let Some(host) = input.world.host(process).filter(|_| max_lines > 0 && !is_unknown) else { return };
    let env =
        LocalEnv { me: process, process_count: input.process_count(), clock: host.clock(input.world.true_time()) };
    let role = match &host.state {
        Some(state) => input.world.algorithm().state_row(&**state, &env).role,
        None => "crashed".to_owned(),
    };
    let lines = wrap(input.measure, &role, font, right - left);
    let width = lines.iter().map(|line| input.measure.width(line, font)).fold(0.0, f32::max);
    if lines.len() > max_lines || width > right - left {
        return;
    }
    let x = (40.0 * s).min(right - width / 2.0).max(left + width / 2.0);
    for (line, index) in lines.into_iter().zip(0u8..) {
        let y = geometry.across(process.0) + 10.0 * s + (f32::from(index) + 0.5) * line_height;
        list.text(Text::new(line, pt(x, y + font.baseline_offset()), font, Tone::Ink1).middle());
    }
}

fn skew_font(geometry: &DiagramGeometry) -> Font {
    Font::new(9.5).mono().scaled(geometry.scale)
}

/// Skew of a process's clock as text, and the area of that text under the process's name; `None` if the clock is right.
pub fn skew(geometry: &DiagramGeometry, input: &SceneInput<'_>, process: ProcessId) -> Option<(String, Rect)> {
    let has_space = geometry.pitch >= 36.0 * geometry.scale && input.viewpoint().is_none();
    let clock = input.world.clock(process).filter(|_| has_space)?;
    let true_time = input.world.true_time();
    let error = clock.0.abs_diff(true_time.0);
    if error < MILLISECOND {
        return None;
    }
    let text = format!("{}{}", if clock > true_time { "+" } else { "−" }, short_duration(error));
    let s = geometry.scale;
    let width = input.measure.width(&text, skew_font(geometry)) + 6.0 * s;
    let at = geometry.screen_point(if geometry.view.vertical { 31.0 } else { 0.0 } * s, geometry.across(process.0));
    let middle = if geometry.view.vertical { at } else { pt(2.0 * s + width / 2.0, at.y + 19.0 * s) };
    Some((text, Rect::centred(middle, width, 13.0 * s)))
}

/// A bracket beside neighbouring lanes of one group while links are cut, and its letter. Returns whether there are any.
fn draw_group_brackets(
    list: &mut DisplayList,
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    lanes: &[ProcessId],
) -> bool {
    let groups = groups(input);
    if groups.is_empty() || geometry.is_crowded() || input.viewpoint().is_some() {
        return false;
    }
    let s = geometry.scale;
    let letter = |process: &ProcessId| groups.get(process.index()).copied().unwrap_or("");
    let font = Font::SECONDARY.scaled(s);
    let mut from = 0;
    while let Some(first) = lanes.get(from) {
        let lane_count = lanes[from..].iter().take_while(|lane| letter(lane) == letter(first)).count();
        let (start, end) = (geometry.lane(from as u16), geometry.lane((from + lane_count - 1) as u16));
        let middle = start.midpoint(end);
        from += lane_count;
        if geometry.view.vertical {
            // Between two names, or beside the only one.
            let name_width = input.measure.width(&first.to_string(), Font::LANE.scaled(s));
            let beside_name = (name_width / 2.0 + 7.0 * s).min(geometry.pitch / 2.0).max(18.0 * s);
            let across = start + if lane_count == 1 { beside_name } else { geometry.pitch / 2.0 };
            list.text(
                Text::new(letter(first), pt(across, 15.0 * s + font.baseline_offset()), font, Tone::Ink1).middle(),
            );
            continue;
        }
        let (x, overhang, gap) = (6.0 * s, (16.0 * s).min(geometry.pitch * 0.4), 9.0 * s);
        let stroke = Stroke::new(Tone::Ink2, 1.0);
        let (top, bottom) = (start - overhang, end + overhang);
        let hooks = [(top, middle - gap), (bottom, middle + gap)];
        for (outer, inner) in hooks {
            list.polyline(vec![pt(x + 4.0 * s, outer), pt(x, outer), pt(x, inner)], stroke);
        }
        list.text(Text::new(letter(first), pt(x, middle + font.baseline_offset()), font, Tone::Ink1).middle());
    }
    true
}
