//! Changes of the newest step, written at the process: each old value struck through, the new one boxed.
//!
//! The text goes in free space beside the process's card, inside the picture. If there is no such space, only the panel
//! shows the changes.

use super::layout::{ArenaGeometry, MIN_RADIUS_FOR_NAME};
use super::messages::Traffic;
use crate::model::{ProcessId, Variable};
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight, fit};
use crate::scene::draw::theme::Tone;
use crate::scene::input::arrangement::ArenaLayout;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::words::diff::{ValueChange, added_and_removed, changes};
use crate::sim::World;

/// Greatest number of lines at a process; further changes are counted.
const MAX_LINES: usize = 4;
/// Sizes of a line, px: the maximum width of the line, of its variable name and of its old value; then its height.
const MAX_LINE_WIDTH: f32 = 190.0;
const MAX_NAME_WIDTH: f32 = 96.0;
const MAX_OLD_WIDTH: f32 = 44.0;
const LINE_HEIGHT: f32 = 17.0;
/// Distance between the text and its card, px.
const GAP: f32 = 3.0;

/// Space reserved around a process, px: from the centre of its card to the sides and bottom, and to the top, where the
/// role sign is; around a disc without a card; around a disc whose name is written outside it.
const CARD_EXTENT: (f32, f32) = (42.0, 50.0);
const DISC_MARGIN: f32 = 4.0;
const NAME_MARGIN: f32 = 24.0;

/// The area of a process that nothing else may cover: its disc and, for a card, its timer and role sign.
pub fn area(geometry: &ArenaGeometry, process: ProcessId) -> Rect {
    let (at, s) = (geometry.centres[process.index()], geometry.scale);
    if geometry.detailed {
        return Rect::new(
            at.x - CARD_EXTENT.0 * s,
            at.y - CARD_EXTENT.1 * s,
            2.0 * CARD_EXTENT.0 * s,
            (CARD_EXTENT.0 + CARD_EXTENT.1) * s,
        );
    }
    let radius = geometry.disc
        + if geometry.disc < MIN_RADIUS_FOR_NAME * s && geometry.layout == ArenaLayout::Ring {
            NAME_MARGIN
        } else {
            DISC_MARGIN
        } * s;
    Rect::centred(at, 2.0 * radius, 2.0 * radius)
}

/// A free area of this `size` next to the process's `card` or `details`; the one that covers the fewest `trails`.
/// `None` if every candidate overlaps a `taken` area or one of the `links`, is far from `card`, or is nearer to another
/// of the `cards`.
pub fn place(
    size: Point,
    (card, details): (Rect, Option<Rect>),
    cards: &[Rect],
    (taken, links): (&[Rect], &[(Point, Point)]),
    trails: &[(Point, Point)],
    picture_size: Point,
) -> Option<Rect> {
    let (right, left) = (card.right() + GAP, card.x - GAP - size.x);
    let edge_ys = [2.0, picture_size.y - size.y - 2.0];
    let side_ys = [card.centre().y - size.y / 2.0, card.y, card.bottom() - size.y, edge_ys[0], edge_ys[1]];
    let sides = [right, left].into_iter().flat_map(|x| side_ys.map(|y| pt(x, y)));
    // In the middle of that side, or flush with either end of it.
    let below_and_above = |own: Rect| {
        let xs = [own.centre().x - size.x / 2.0, own.x, own.right() - size.x];
        [own.bottom() + GAP, own.y - GAP - size.y].into_iter().flat_map(move |y| xs.map(|x| pt(x, y)))
    };
    let candidates = below_and_above(card).chain(sides).chain(details.into_iter().flat_map(below_and_above));
    let is_inside =
        |area: &Rect| area.x >= 1.0 && area.y >= 1.0 && area.right() < picture_size.x && area.bottom() < picture_size.y;
    let is_free = |area: &Rect| {
        is_inside(area)
            && !taken.iter().any(|other| area.intersects(other))
            && !links.iter().any(|(from, to)| area.is_crossed(*from, *to))
    };
    // Text nearer to another card would be read as a change of that process.
    let is_beside = |area: &Rect| {
        let own = details.map_or(f32::INFINITY, |details| distance(area, &details)).min(distance(area, &card));
        own < card.h / 2.0 && cards.iter().all(|other| distance(area, other) >= own)
    };
    let free = candidates.map(|at| Rect::new(at.x, at.y, size.x, size.y)).filter(is_free).filter(is_beside);
    free.min_by_key(|area| trails.iter().filter(|(from, to)| area.is_crossed(*from, *to)).count())
}

/// Distance between two areas: 0 where they touch.
fn distance(one: &Rect, other: &Rect) -> f32 {
    let gap_x = (one.x - other.right()).max(other.x - one.right()).max(0.0);
    let gap_y = (one.y - other.bottom()).max(other.y - one.bottom()).max(0.0);
    pt(gap_x, gap_y).length()
}

/// Changes of the newest step at one process, and the area of their text.
pub(super) struct ChangeNotes {
    pub area: Rect,
    lines: Vec<Line>,
    omitted_count: usize,
}

/// Lays out the changes of the newest step, avoiding the `taken` areas; `details` is the area of each process's
/// details. Lines are dropped until the text fits.
pub(super) fn lay_out(
    traffic: &Traffic<'_>,
    details: &[Option<Rect>],
    taken: &[Rect],
    links: &[(Point, Point)],
    picture_size: Point,
) -> Option<ChangeNotes> {
    let (input, geometry) = (traffic.input, traffic.geometry);
    // While a token flies there is no state between two steps.
    if !input.changes || input.moment != input.event as f32 || input.event == 0 {
        return None;
    }
    let process = input.acting_process().filter(|process| process.0 < input.process_count())?;
    let before =
        input.recording.world_at(input.event.checked_sub(1).filter(|before| *before >= input.recording.first())?);
    let all_changes = changes(&variables(input, &before, process), &variables(input, &input.world, process));
    let mut lines: Vec<Line> =
        all_changes.iter().take(MAX_LINES).map(|(name, change)| fit_line(input, name, change)).collect();
    let s = input.scale;
    let cards: Vec<Rect> = ProcessId::all(input.process_count()).map(|process| area(geometry, process)).collect();
    let own_areas = (cards[process.index()], details.get(process.index()).copied().flatten());
    let mut obstacles = cards.clone();
    obstacles.extend(taken.iter().copied().chain(traffic.token_areas().map(|(token, _)| token)));
    let trails: Vec<(Point, Point)> = traffic.token_areas().map(|(_, trail)| trail).collect();
    while let Some(widest) = lines.iter().map(|line| line.width).reduce(f32::max) {
        let omitted_count = all_changes.len() - lines.len();
        let row_count = lines.len() + usize::from(omitted_count > 0);
        let size = pt(widest + 14.0 * s, (row_count as f32 * LINE_HEIGHT + 8.0) * s);
        if let Some(area) = place(size, own_areas, &cards, (&obstacles, links), &trails, picture_size) {
            return Some(ChangeNotes { area, lines, omitted_count });
        }
        lines.pop();
    }
    None
}

impl ChangeNotes {
    pub(super) fn draw(self, list: &mut DisplayList, input: &SceneInput<'_>) {
        let (s, rect) = (input.scale, self.area);
        list.rect(rect, 4.0 * s, Some(Fill::Solid(Tone::Panel)), Some(Stroke::new(Tone::Hairline, 1.0)));
        let mut at = pt(rect.x + 7.0 * s, rect.y + 12.5 * s);
        for line in self.lines {
            line.draw(list, input, at);
            at.y += LINE_HEIGHT * s;
        }
        if self.omitted_count > 0 {
            let font = Font::MARK.scaled(s);
            list.text(Text::new(
                format!("+{} more", self.omitted_count),
                at + pt(0.0, font.baseline_offset()),
                font,
                Tone::Ink1,
            ));
        }
    }
}

fn variables(input: &SceneInput<'_>, world: &World, process: ProcessId) -> Vec<Variable> {
    let state = world.host(process).and_then(|host| host.state.as_ref());
    let mut variables = state.map(|state| world.algorithm().variables(&**state)).unwrap_or_default();
    variables.retain(|variable| !input.folded || variable.layer == 0);
    variables
}

/// One changed variable: its name, its old value and its new value.
struct Line {
    name: String,
    old: String,
    new: String,
    width: f32,
}

fn fit_line(input: &SceneInput<'_>, name: &str, change: &ValueChange) -> Line {
    let s = input.scale;
    let font = Font::MARK.scaled(s);
    let (was, is, name) = match change {
        ValueChange::Replaced { was, is } => (was.clone(), is.clone(), name.to_owned()),
        ValueChange::Grown { .. } => (String::new(), added_and_removed(change), name.to_owned()),
        ValueChange::Entries(entries) => match entries.as_slice() {
            [(index, was, is)] => (was.clone(), is.clone(), format!("{name}[{index}]")),
            several => {
                let entry_texts: Vec<String> = several.iter().map(|(index, _, is)| format!("[{index}]={is}")).collect();
                (String::new(), entry_texts.join(" "), name.to_owned())
            }
        },
    };
    let strong = font.weight(FontWeight::Strong);
    let shorten = |text: &str, font: Font, max_width: f32| fit(input.measure, text, font, max_width).into_owned();
    let (name, was) = (shorten(&name, font, MAX_NAME_WIDTH * s), shorten(&was, font, MAX_OLD_WIDTH * s));
    let gap = if was.is_empty() { 0.0 } else { 5.0 * s };
    let used_width = input.measure.width(&name, font) + input.measure.width(&was, font) + gap + 13.0 * s;
    let is = shorten(&is, strong, MAX_LINE_WIDTH * s - used_width);
    let width = used_width + input.measure.width(&is, strong);
    Line { name, old: was, new: is, width }
}

impl Line {
    fn draw(self, list: &mut DisplayList, input: &SceneInput<'_>, at: Point) {
        let s = input.scale;
        let font = Font::MARK.scaled(s);
        let (strong, baseline) = (font.weight(FontWeight::Strong), font.baseline_offset());
        let mut x = at.x;
        let on_baseline = |x: f32| pt(x, at.y + baseline);
        let advance = input.measure.width(&self.name, font) + 5.0 * s;
        list.text(Text::new(self.name, on_baseline(x), font, Tone::Ink1));
        x += advance;
        if !self.old.is_empty() {
            let advance = input.measure.width(&self.old, font) + 5.0 * s;
            list.text(Text::new(self.old, on_baseline(x), font, Tone::Ink1).strike());
            x += advance;
        }
        let width = input.measure.width(&self.new, strong);
        let frame = Rect::new(x, at.y - 7.5 * s, width + 8.0 * s, 15.0 * s);
        list.rect(frame, 3.0 * s, Some(Fill::Solid(Tone::Canvas)), Some(Stroke::new(Tone::Ink0, 1.25)));
        list.text(Text::new(self.new, on_baseline(x + 4.0 * s), strong, Tone::Ink0));
    }
}
