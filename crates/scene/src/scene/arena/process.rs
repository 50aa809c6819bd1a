//! The processes of the arena: a disc with the role's ring, the term, the timer, and the summary beside it.

use super::details::{DetailRows, details};
use super::layout::{ArenaGeometry, MIN_RADIUS_FOR_NAME};
use super::process_fog;
use crate::model::{LogCell, ProcessId, ProcessSummary, RoleStyle, Set};
use crate::scene::draw::display_list::{Dash, DisplayList, Fill, Glyph, Hatch, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit_name};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::arrangement::ArenaLayout;
use crate::scene::input::scene_input::{SceneInput, Selection, tint_of};
use crate::scene::symbols::role::{draw_role_disc, draw_role_sign};
use crate::scene::words::knowledge;
use crate::scene::words::sentence;
use crate::scene::words::short::speed;
use crate::sim::{Host, PendingEvent, ProcessStatus};

pub(super) fn draw_process(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    process: ProcessId,
) {
    let Some(host) = input.world.host(process) else { return };
    let at = geometry.centres[process.index()];
    let is_selected = input.selection == Selection::Process(process);
    let hovered = input.hover == Some(HitTarget::Process(process.0));
    let r = geometry.disc;
    if is_selected || hovered {
        let tone = if is_selected { Tone::Selection } else { Tone::Raised };
        list.circle(at, r + if geometry.detailed { 16.0 } else { 6.0 } * geometry.scale, Some(Fill::Solid(tone)), None);
    }
    if let Some(viewpoint) = input.viewpoint().filter(|viewpoint| viewpoint.process != process) {
        if !viewpoint.never_heard_of(process) {
            list.faded(knowledge::HEARSAY_OPACITY, |list| draw_disc(list, input, geometry, process, host, at));
        }
        list.hit(
            HitShape::Circle(at, r),
            HitTarget::Process(process.0),
            knowledge::known_status_line(viewpoint, &input.world, process),
        );
        return process_fog::draw_process_fog(list, input, process, (at, r), geometry.detailed);
    }
    draw_disc(list, input, geometry, process, host, at);
    let sentence = if geometry.detailed { sentence::hit(input, HitTarget::Process(process.0)) } else { String::new() };
    list.hit(HitShape::Circle(at, r), HitTarget::Process(process.0), sentence);
    if !geometry.detailed {
        return;
    }
    if input.viewpoint().is_none() && host.is_byzantine() {
        let badge_centre = at + pt(r * 0.85, -r * 0.85);
        list.circle(
            badge_centre,
            8.0 * geometry.scale,
            Some(Fill::Solid(Tone::Canvas)),
            Some(Stroke::new(Tone::Hue(Hue::Red), 1.5)),
        );
        list.glyph(Glyph::new(GlyphKind::Bolt, badge_centre, Tone::Hue(Hue::Red)).size(11.0 * geometry.scale));
    }
    if host.state.is_some() {
        draw_timer(list, input, geometry, host, at);
    }
}

/// Least font size of a process's name, px.
const MIN_FONT_SIZE: f32 = 7.5;

/// Draws the details beside a process, and returns the area that they take.
pub(super) fn draw_details(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    process: ProcessId,
) -> Option<Rect> {
    let (host, anchor) = (input.world.host(process)?, geometry.places.get(process.index())?);
    if input.viewpoint().is_some_and(|viewpoint| viewpoint.never_heard_of(process)) {
        return None;
    }
    let state = host.state.as_ref().filter(|_| anchor.room >= 40.0 * geometry.scale)?;
    let summary = input.world.algorithm().summary(&**state, input.process_count());
    let s = geometry.scale;
    if summary.recorded {
        let at = geometry.centres[process.index()] + pt(-0.8, 0.8) * geometry.disc;
        list.circle(at, 9.0 * s, Some(Fill::Solid(Tone::Canvas)), None);
        list.glyph(Glyph::new(GlyphKind::Snapshot, at, Tone::Hue(Hue::Magenta)).size(17.0 * s));
    }
    // Senders whose messages in flight will fill a quorum dot. Through a lens, these are unknown.
    let mut coming: Set<(u8, ProcessId)> = Set::new();
    if !summary.pips.is_empty() && input.viewpoint().is_none() {
        for pending in input.world.pending().iter() {
            let PendingEvent::Message(message) = &pending.what else { continue };
            if message.id.to == process {
                let counts_for = input.world.algorithm().counts_for(&**state, message.id.from, &*message.payload);
                coming.extend(counts_for.map(|row| (row, message.id.from)));
            }
        }
    }
    let erased = erased(input, process, &summary);
    let rows = DetailRows { portrait: &summary, process, coming, erased };
    Some(details(list, input, &rows, *anchor, if list.height < 260.0 * s { 1 } else { 2 }))
}

/// The log entries that the newest step has removed or overwritten.
pub fn erased(input: &SceneInput<'_>, process: ProcessId, now: &ProcessSummary) -> Vec<LogCell> {
    let row = input.recording.row(input.event).filter(|row| row.at_process() == Some(process));
    let Some(event) = row.and(input.event.checked_sub(1)).filter(|_| now.first > 0) else { return Vec::new() };
    let before = input.recording.world_at(event.max(input.recording.first()));
    let Some(state) = before.host(process).and_then(|host| host.state.as_ref()) else { return Vec::new() };
    let mut before = before.algorithm().summary(&**state, input.process_count());
    let mut index = before.first;
    before.cells.retain(|cell| {
        let kept = now.cells.get((index.saturating_sub(now.first)) as usize);
        let kept = index < now.first || kept.is_some_and(|kept| (&kept.text, kept.tint) == (&cell.text, cell.tint));
        index += 1;
        !kept
    });
    before.cells
}

/// Writes names around a ring of dots, leaving out those that would be too close.
pub(super) fn draw_ring_names(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &ArenaGeometry) {
    if geometry.disc >= MIN_RADIUS_FOR_NAME * geometry.scale || geometry.layout != ArenaLayout::Ring {
        return;
    }
    let middle = pt(list.width / 2.0, list.height / 2.0);
    let font = Font::MARK.scaled(geometry.scale);
    let mut last_name_at: Option<Point> = None;
    for (index, at) in geometry.centres.iter().enumerate() {
        let outward = pt((at.x - middle.x) / (middle.x * middle.x), (at.y - middle.y) / (middle.y * middle.y)).unit();
        let name_at = *at + outward * (geometry.disc + 13.0 * geometry.scale);
        let is_near = |other: Point| name_at.distance(other) < 44.0 * geometry.scale;
        let is_near_first = geometry
            .centres
            .first()
            .is_some_and(|is_near_first| index > 0 && is_near_first.distance(*at) < 44.0 * geometry.scale);
        if last_name_at.is_some_and(is_near) || is_near_first {
            continue;
        }
        last_name_at = Some(name_at);
        let name = ProcessId(index as u16).to_string();
        let tone = if input.world.host(ProcessId(index as u16)).is_some_and(|host| host.state.is_none()) {
            Tone::Ink2
        } else {
            Tone::Ink1
        };
        list.text(Text::new(name, name_at + pt(0.0, font.baseline_offset()), font, tone).middle());
    }
}

/// Draws a process without a card: a dot whose colour and fill show its role.
fn draw_dot(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    process: ProcessId,
    host: &Host,
    at: Point,
) {
    let r = geometry.disc;
    let hue = |hue| (Tone::Hue(hue), Tone::Hue(hue), Tone::OnHue(hue));
    let (fill, edge, ink) = match input.world.style(process) {
        RoleStyle::Plain => (Tone::Canvas, Tone::Ink2, Tone::Ink0),
        RoleStyle::Retired => (Tone::Ink2, Tone::Ink2, Tone::Canvas),
        RoleStyle::Coordinator => (Tone::Ink0, Tone::Ink0, Tone::Canvas),
        RoleStyle::Candidate => (Tone::Tint(Hue::Magenta), Tone::Hue(Hue::Magenta), Tone::Ink0),
        RoleStyle::Leader => hue(Hue::Amber),
        RoleStyle::Holder => hue(Hue::Magenta),
        RoleStyle::Informed => hue(Hue::Green),
    };
    let badge = host.state.as_ref().and_then(|state| input.world.algorithm().badge(&**state));
    let term = badge.map(|badge| badge.number).filter(|number| *number > 0 && r >= MIN_RADIUS_FOR_NAME);
    match term {
        // If the dot is large enough for a name, its fill shows the term and its ring the role.
        Some(number) => {
            let superseded = input.is_superseded(&input.world, process);
            let dash = if superseded { Dash::Gaps } else { Dash::None };
            let ring = Stroke::new(edge, if edge == Tone::Ink2 { 1.0 } else { 3.0 }).dash(dash);
            list.circle(at, r, Some(Fill::Solid(Tone::Tint(tint_of(number).0))), Some(ring));
        }
        None => list.circle(at, r, Some(Fill::Solid(fill)), Some(Stroke::new(edge, 1.0))),
    }
    let ink = if term.is_some() { Tone::Ink0 } else { ink };
    if r >= MIN_RADIUS_FOR_NAME {
        let name = process.to_string();
        let font = Font::MARK.weight(FontWeight::Label).scaled(geometry.scale);
        // A long name is written smaller, as long as it can be read.
        let shrink_factor = (2.0 * r / input.measure.width(&name, font)).min(1.0);
        if font.size * shrink_factor >= MIN_FONT_SIZE {
            let font = font.scaled(shrink_factor);
            list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, ink).middle());
        }
    }
}

fn draw_disc(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    process: ProcessId,
    host: &Host,
    at: Point,
) {
    let (r, s) = (geometry.disc, geometry.scale);
    let style = input.world.style(process);
    let algorithm = input.world.algorithm();
    let badge = host.state.as_ref().and_then(|state| algorithm.badge(&**state));
    if host.status() == ProcessStatus::Crashed {
        if r < MIN_RADIUS_FOR_NAME {
            list.circle(at, r, Some(Fill::Solid(Tone::Canvas)), None);
            list.glyph(Glyph::new(GlyphKind::Crash, at, Tone::Hue(Hue::Red)).size(r * 2.6));
            return;
        }
        list.circle(at, r * 0.8, Some(Fill::Hatch(Hatch::Cross, Tone::Ink2)), None);
        if geometry.detailed {
            let font = Font::NODE.scaled(s);
            let middle = at + pt(0.0, font.baseline_offset());
            let name = process.to_string();
            let (font, name) = fit_name(input.measure, &name, font, 1.8 * r);
            list.text(Text::new(name, middle, font, Tone::Ink2).middle().halo(Tone::Canvas));
        }
        let cross = at + pt(r * 0.8, -r * 0.7);
        list.glyph(Glyph::new(GlyphKind::Crash, cross, Tone::Hue(Hue::Red)).size((r * 0.7).max(6.0)));
        return;
    }
    if !geometry.detailed {
        return draw_dot(list, input, geometry, process, host, at);
    }
    let fill = match (badge, style) {
        (Some(badge), _) if badge.number > 0 => Tone::Tint(tint_of(badge.number).0),
        (_, RoleStyle::Informed) => Tone::Tint(Hue::Green),
        (_, RoleStyle::Holder | RoleStyle::Candidate) => Tone::Tint(Hue::Magenta),
        (_, RoleStyle::Leader | RoleStyle::Coordinator) => Tone::Tint(Hue::Amber),
        _ => Tone::Panel,
    };
    let role = (style, input.is_superseded(&input.world, process));
    draw_role_disc(list, (at, r), role, fill, s);
    let name = Font::NODE.scaled(s);
    let lift = if badge.is_some() { -5.0 * s } else { 0.0 };
    let text = process.to_string();
    let (name, text) = fit_name(input.measure, &text, name, 1.8 * r);
    list.text(Text::new(text, at + pt(0.0, name.baseline_offset() + lift), name, Tone::Ink0).middle());
    if let Some(badge) = badge {
        let font = Font::MARK.mono().weight(FontWeight::Strong).scaled(s);
        let text = format!("{}{}", badge.letter, badge.number);
        list.text(Text::new(text, at + pt(0.0, 16.0 * s), font, Tone::Ink0).middle());
    }
    let above = at - pt(0.0, r + 2.0 * s);
    draw_role_sign(list, above, role, if host.timers.is_empty() { 4.0 } else { 15.0 }, s);
    if host.status() == ProcessStatus::Paused {
        let beside = at + pt(r * 0.85, -r * 0.75);
        list.glyph(Glyph::new(GlyphKind::Pause, beside, Tone::Hue(Hue::Amber)).size(14.0 * s));
    }
    if host.percent != 100 {
        let font = Font::MARK.scaled(s);
        let below = at + pt(r + 3.0 * s, r + 11.0 * s);
        list.text(Text::new(speed(host.percent), below, font, Tone::Ink0).halo(Tone::Canvas));
    }
}

/// Draws the timer that is due next, as an arc of the remaining time with a clock hand.
fn draw_timer(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &ArenaGeometry, host: &Host, at: Point) {
    let Some(armed) = input.next_timer(host) else { return };
    let duration = armed.due.since(armed.set).max(1);
    let remaining = armed.due.since(input.world.now()) as f32 / duration as f32;
    let radius = geometry.disc + 10.0 * geometry.scale;
    list.circle(at, radius, None, Some(Stroke::new(Tone::Hairline, 1.0)));
    let remaining = remaining.clamp(0.0, 1.0);
    list.arc(at, radius, 0.0, remaining, Stroke::new(Tone::Ink0, 2.5));
    let hand = Point::at_turn(remaining);
    let (inner, outer) = (radius - 3.5 * geometry.scale, radius + 3.5 * geometry.scale);
    list.line(at + hand * inner, at + hand * outer, Stroke::new(Tone::Ink0, 2.0));
}
