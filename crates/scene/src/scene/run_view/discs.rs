//! Draws the now line, the process at the end of each lane, and each lane's name and role.

use crate::model::compact_sort::compact_sort;

use super::geometry::Geometry;
use super::network::parts::look::{disc_tones, draw_badge};
use super::options::RunOptions;
use super::rich_text::{Span, TextBlock};
use super::sizes::Sizes;
use super::table::model::{StateTable, TableRow};
use super::timeline::lanes::shown_status;
use crate::model::{ProcessId, ProcessNames, Role, RoleStyle};
use crate::scene::draw::display_list::{Anchor, Dash, DisplayList, Fill, Glyph, HitShape, HitTarget, Stroke, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit_name};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::groups::MAX_COMPARED;
use crate::scene::input::scene_input::{SceneInput, Selection};
use crate::scene::words::sentence;
use crate::sim::{PartItem, ProcessStatus};

/// How far the mark of a playground's headline reaches beyond a disc, px.
const HALO_WIDTH: f32 = 6.0;
/// The opacity of a process of which nothing is known.
pub(super) const UNKNOWN_OPACITY: f32 = 0.45;
/// The role shown for a crashed process, which has no state to take one from.
pub(super) const CRASHED: Role = Role { name: "crashed", style: RoleStyle::Retired };
/// The built-in roles that take a plural. Most others are adjectives, such as “susceptible.”
const NOUN_ROLES: [&str; 12] = [
    "acceptor",
    "backup",
    "candidate",
    "client",
    "follower",
    "leader",
    "member",
    "node",
    "participant",
    "process",
    "replica",
    "server",
];

pub(super) fn draw(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &RunOptions,
    geometry: &Geometry,
    table: &StateTable,
) {
    draw_now_line(list, options, geometry);
    draw_processes(list, input, options, geometry, table);
}

/// Draws everything but the now line itself.
pub(super) fn draw_processes(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &RunOptions,
    geometry: &Geometry,
    table: &StateTable,
) {
    draw_conflict(list, input, geometry);
    for (row, &(process, across)) in table.rows.iter().zip(&geometry.lanes) {
        let (at, radius) = (geometry.point(geometry.now, across), geometry.disc_radius());
        let is_stale = is_stale(input, options, process);
        let role = if row.role.is_empty() { String::new() } else { format!(" ({})", row.role) };
        let description = format!("process {}{role}", input.names().of(process));
        let lane = geometry.band((0.0, geometry.now), across, geometry.pitch.min(44.0));
        list.hit(HitShape::Rect(lane), HitTarget::Lane(process.0), description.clone());
        draw_name_and_role(list, input, geometry, row, (across, is_stale));
        if !geometry.is_vertical() {
            let name = geometry.band((0.0, geometry.start() - 8.0), across, geometry.pitch.min(44.0));
            list.hit(HitShape::Rect(name), HitTarget::Process(process.0), description);
        }
        mark_if_told(list, options, process, (at, radius));
        if input.selection == Selection::Process(process) || input.hover == Some(HitTarget::Process(process.0)) {
            list.circle(at, 1.3 * radius, None, Some(Stroke::new(Tone::Focus, 2.5)));
        }
        draw_process(list, input, options, process, (at, radius), None);
        let target = HitTarget::Process(process.0);
        list.hit(HitShape::Circle(at, radius.max(12.0)), target, sentence::hit(input, target));
    }
    if let Some(across) = geometry.others {
        draw_others(list, input, geometry, across);
    }
}

/// Puts a yellow halo behind the disc of the process that a playground's headline is about.
pub(super) fn mark_if_told(
    list: &mut DisplayList,
    options: &RunOptions,
    process: ProcessId,
    (at, radius): (Point, f32),
) {
    if options.is_told(process) {
        list.circle(at, radius + HALO_WIDTH, Some(Fill::Solid(Tone::Halo)), None);
    }
}

/// Draws the line through the discs. It's the now line, unless the diagram has drawn that further back.
fn draw_now_line(list: &mut DisplayList, options: &RunOptions, geometry: &Geometry) {
    let past = geometry.past();
    let is_now = geometry.axis.unused <= 0.0;
    let stroke = if is_now { Stroke::new(Tone::Ink0, 2.0) } else { Stroke::new(Tone::Ink2, 1.0) };
    list.line(geometry.point(geometry.now, 0.0), pt(past.right(), past.bottom()), stroke);
    if is_now && !geometry.is_vertical() && options.figure_steps.is_empty() {
        draw_now_flag(list, geometry, geometry.sizes.scale, 22.0 * geometry.sizes.scale);
    }
}

/// Labels the now line, and returns the label's area.
pub(super) fn draw_now_flag(list: &mut DisplayList, geometry: &Geometry, top: f32, height: f32) -> Rect {
    let sizes = geometry.sizes;
    let flag = Rect::centred(pt(geometry.now_line(), top + 0.5 * height), 3.4 * sizes.label().size, height);
    list.rect(flag, 4.0, Some(Fill::Solid(Tone::Ink0)), None);
    TextBlock::line([Span::new("now", sizes.heading(), Tone::Canvas)]).draw_centered(list, flag.centre());
    list.hit(HitShape::Rect(flag), HitTarget::Playhead, "now");
    flag
}

/// The two processes that contradict each other, if the current event violates a property.
pub(super) fn conflict(input: &SceneInput<'_>) -> Option<(ProcessId, ProcessId)> {
    let violation = input.world.violations().iter().find(|violation| violation.event == input.event)?;
    input.world.evidence(violation.property, input.acting_process()).conflict.filter(|_| input.viewpoint().is_none())
}

/// Whether a leader is marked as stale. Which of two leaders is stale is often the very question.
pub(super) fn is_stale(input: &SceneInput<'_>, options: &RunOptions, process: ProcessId) -> bool {
    options.open_question().is_none() && input.is_superseded(&input.world, process)
}

/// A red line joins the two processes that contradict each other in a violation.
fn draw_conflict(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &Geometry) {
    if let Some((one, other)) = conflict(input)
        && let (Some(one), Some(other)) = (geometry.lane(one), geometry.lane(other))
    {
        let stroke = Stroke::new(Tone::Hue(Hue::Red), 5.0);
        list.line(geometry.point(geometry.now, one), geometry.point(geometry.now, other), stroke);
    }
}

fn draw_name_and_role(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &Geometry,
    row: &TableRow,
    (across, is_stale): (f32, bool),
) {
    let sizes = geometry.sizes;
    let tone = match input.world.style(row.process) {
        _ if row.is_down => Tone::TextHue(Hue::Red),
        RoleStyle::Leader => Tone::TextHue(Hue::Amber),
        _ => Tone::Ink0,
    };
    let note = if is_stale { "stale" } else { &row.role_note };
    let role_name = if row.is_role_silent && !is_stale { "" } else { &row.role };
    let role = geometry.role_text(role_name, note, tone);
    let name = input.names().of(row.process).to_string();
    match (geometry.is_vertical(), geometry.name_width) {
        (true, _) if name.chars().count() > 3 => {
            let (font, name) =
                fit_name(input.measure, &name, sizes.small().weight(FontWeight::Id), geometry.pitch - 4.0);
            // The name takes one of the two lines, so there is no room for a note under the role.
            let role = geometry.role_text(role_name, "", tone);
            let block = TextBlock::line([Span::new(name, font, Tone::Ink0)]).above(role).cut_to((geometry.pitch, 31.0));
            block.draw(list, pt(across, geometry.now + geometry.disc_radius() + 2.0), Anchor::Middle);
        }
        (true, _) => role.draw(list, pt(across, geometry.now + geometry.disc_radius() + 2.0), Anchor::Middle),
        (false, Some(name_width)) => {
            TextBlock::line([Span::new(name, sizes.name(), Tone::Ink0)]).draw_after(list, pt(sizes.margin, across));
            role.draw_after(list, pt(sizes.margin + name_width + 10.0, across));
        }
        (false, None) => {
            let font = sizes.body().weight(FontWeight::Id);
            let (font, name) = fit_name(input.measure, &name, font, geometry.start() - sizes.margin - 6.0);
            let name = TextBlock::line([Span::new(name, font, Tone::Ink0)]);
            let has_room = name.height() + role.height() <= geometry.pitch;
            if has_room { name.above(role) } else { name }.draw_after(list, pt(sizes.margin, across));
        }
    }
}

/// Sums up the processes that have no lane, as in "41 more: 30 susceptible, 11 infective".
fn draw_others(list: &mut DisplayList, input: &SceneInput<'_>, geometry: &Geometry, across: f32) {
    let sizes = geometry.sizes;
    let others: Vec<ProcessId> =
        input.lanes().into_iter().filter(|process| geometry.lane(*process).is_none()).collect();
    let count = TextBlock::line([Span::new(format!("{} more", others.len()), sizes.heading(), Tone::Ink0)]);
    let at = geometry.point(geometry.now, across);
    for offset in [4.0, 0.0] {
        let edge = Stroke::new(Tone::Ink1, 1.5);
        list.circle(
            at + pt(offset, -offset),
            0.6 * geometry.disc_radius(),
            Some(Fill::Solid(Tone::Canvas)),
            Some(edge),
        );
    }
    if geometry.is_vertical() {
        return count.draw(list, at + pt(0.0, geometry.disc_radius() + 2.0), Anchor::Middle);
    }
    count.draw_after(list, pt(sizes.margin, across));
    let counts = role_counts(input, &others)
        .into_iter()
        .map(|(role, count)| format!("{count} {}", counted_name(input, role, count)));
    let text = if input.viewpoint().is_some() { String::new() } else { counts.collect::<Vec<_>>().join(", ") };
    let left = at + pt(geometry.disc_radius() + 16.0 * sizes.scale, 0.0);
    let room = (geometry.table.right() - left.x - 6.0, geometry.pitch - 4.0);
    let block = TextBlock::wrapped(&[Span::new(text, sizes.label(), Tone::Ink1)], room.0).cut_to(room);
    // The Network picture has the same counts, so they can be left out.
    if !block.is_cut {
        block.draw_after(list, left);
    }
}

/// The role by which a process is counted.
pub(super) fn group_role(input: &SceneInput<'_>, process: ProcessId) -> Role {
    let state = input.world.host(process).and_then(|host| host.state.as_ref());
    state.map_or(CRASHED, |state| input.world.algorithm().group_role(&**state))
}

/// How many of these processes have each role, starting with the most frequent.
pub(crate) fn role_counts(input: &SceneInput<'_>, processes: &[ProcessId]) -> Vec<(Role, u16)> {
    let mut counts: Vec<(Role, u16)> = Vec::new();
    for role in processes.iter().map(|process| group_role(input, *process)) {
        match counts.iter_mut().find(|(other, _)| *other == role) {
            Some((_, count)) => *count += 1,
            None => counts.push((role, 1)),
        }
    }
    compact_sort(&mut counts, |(_, count)| std::cmp::Reverse(*count));
    counts
}

/// A role's name after this number, as in “96 shards.” A role after which processes are named is a noun.
pub(super) fn counted_name(input: &SceneInput<'_>, role: Role, count: u16) -> String {
    let first = format!("{} 1", role.name);
    let is_noun = NOUN_ROLES.contains(&role.name)
        || role.name.starts_with(char::is_uppercase)
            && ProcessId::all(input.process_count()).any(|process| input.names().of(process).to_string() == first);
    let name = role.name.to_ascii_lowercase();
    match name.as_bytes() {
        _ if !is_noun => role.name.to_owned(),
        _ if count == 1 => name,
        [.., b's', b's'] | [.., b'c' | b's', b'h'] | [.., b'x'] => name + "es",
        [.., b's'] => name,
        [.., before, b'y'] if !b"aeou".contains(before) => format!("{}ies", name.trim_end_matches('y')),
        _ => name + "s",
    }
}

/// Draws a process as a disc with its name, its crown, and the symbol of its fault. Only Network gives it a `fill`.
pub(crate) fn draw_process(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &RunOptions,
    process: ProcessId,
    (at, radius): (Point, f32),
    fill: Option<&PartItem>,
) {
    let is_known = input.viewpoint().is_none_or(|viewpoint| viewpoint.process == process);
    list.faded(if is_known { 1.0 } else { UNKNOWN_OPACITY }, |list| {
        draw_disc(list, input, options, process, (at, radius), fill);
        if input.world.style(process) == RoleStyle::Leader {
            let crown = if is_stale(input, options, process) { GlyphKind::CrownHollow } else { GlyphKind::Crown };
            list.glyph(Glyph::new(crown, at - pt(0.0, 1.08 * radius), Tone::Hue(Hue::Amber)).size(radius));
        }
    });
}

pub(crate) fn draw_disc(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    options: &RunOptions,
    process: ProcessId,
    (at, radius): (Point, f32),
    fill: Option<&PartItem>,
) {
    let Some(host) = input.world.host(process) else { return };
    let question = options.open_question().filter(|question| question.stop <= input.event);
    let (is_highlighted, sizes) = (question.is_some_and(|it| it.about == Some(process)), Sizes::of(options.screen));
    let status = shown_status(input, host.status(), input.world.style(process));
    let is_down = status == ProcessStatus::Crashed;
    let fill = fill.filter(|_| !is_down);
    let tinted = |hue: Hue| (Tone::Tint(hue), Stroke::new(Tone::Hue(hue), 2.5), Tone::Ink0);
    let (ground, edge, ink) = match (fill.map(disc_tones), input.world.style(process)) {
        _ if is_down => (Tone::Raised, Stroke::new(Tone::Ink2, 1.75).dash(Dash::Of(3.0, 3.0)), Tone::Ink1),
        (Some((ground, edge, ink)), _) => (ground, Stroke::new(edge, 1.75), ink),
        (None, RoleStyle::Leader) => tinted(Hue::Amber),
        (None, RoleStyle::Holder) => tinted(Hue::Magenta),
        (None, _) => (Tone::Canvas, Stroke::new(Tone::Ink0, 1.75), Tone::Ink0),
    };
    let (ground, ink) = if is_highlighted { (Tone::Selection, Tone::Ink0) } else { (ground, ink) };
    list.circle(at, radius, Some(Fill::Solid(ground)), Some(edge));
    let name = abbreviation(process, input.process_count(), input.names());
    let font = Font::new((0.9 * radius).max(sizes.small().size)).weight(FontWeight::Id);
    let (font, name) = fit_name(input.measure, &name, font, if sizes.is_projector() { 1.9 } else { 1.55 } * radius);
    if radius >= 0.5 * font.size {
        list.text(Text::new(name, at + pt(0.0, font.baseline_offset()), font, ink).middle());
    }
    let symbol = match status {
        ProcessStatus::Crashed => Some((GlyphKind::Crash, Hue::Red)),
        ProcessStatus::Paused => Some((GlyphKind::Pause, Hue::Amber)),
        ProcessStatus::Up => {
            (input.viewpoint().is_none() && host.is_byzantine()).then_some((GlyphKind::Bolt, Hue::Red))
        }
    };
    if let Some((kind, hue)) = symbol {
        let center = at + pt(0.8, -0.8) * radius;
        list.circle(center, 0.4 * radius, Some(Fill::Solid(Tone::Panel)), None);
        list.glyph(Glyph::new(kind, center, Tone::Hue(hue)).size(0.65 * radius));
    } else if let Some(fill) = fill {
        draw_badge(list, fill, (at + pt(0.78, -0.78) * radius, 0.4 * radius));
    }
}

/// A long name is written out at the start of its lane, so its disc gets only its initial, its number, or both.
pub(super) fn abbreviation(process: ProcessId, process_count: u16, names: ProcessNames<'_>) -> String {
    let name = names.of(process).to_string();
    // The part in parentheses tells “Store (East)” from “Store (West),” and “Store (S1)” from “Store (S2).”
    if let Some((_, addition)) = name.strip_suffix(')').and_then(|name| name.rsplit_once(" (")) {
        let sign = addition.chars().next_back().filter(char::is_ascii_digit).or(addition.chars().next());
        return name.chars().take(1).chain(sign).collect();
    }
    match name.chars().collect::<Vec<char>>()[..] {
        [_, .., hundreds, tens, ones] if [hundreds, tens, ones].iter().all(char::is_ascii_digit) => {
            [hundreds, tens, ones].iter().collect()
        }
        [_, _, .., tens, ones] if tens.is_ascii_digit() && ones.is_ascii_digit() => [tens, ones].iter().collect(),
        // A capitalized word, such as the name of a role, needs its second letter only to tell it from another word.
        [first, second, _, ..] if first.is_uppercase() && name.chars().skip(1).all(char::is_lowercase) => {
            let is_alike =
                |other: String| other != name && other.starts_with(first) && other.chars().all(char::is_alphabetic);
            let is_ambiguous =
                ProcessId::all(process_count.min(MAX_COMPARED)).map(|other| names.of(other).to_string()).any(is_alike);
            [first].into_iter().chain(is_ambiguous.then_some(second)).collect()
        }
        [first, _, _, .., last] => [first, last].iter().collect(),
        _ => name,
    }
}
