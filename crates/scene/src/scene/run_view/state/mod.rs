//! State pictures: lays out the grid, the graph, the intervals, or the curve that an algorithm has drawn.
//!
//! A picture gets the largest type at which it fits. If it doesn't fit at the smallest, it gives up its caption, then
//! its legend, and then its first parts, which a remark points out. The pictures of a story share one size.

// In reading order. (Empty lines keep rustfmt from sorting them.)

mod pen;

mod frame;

mod grid;

mod layers;

mod graph;

mod axis;

mod intervals;

mod curve;

mod key;

mod spans;

pub(crate) mod story;

pub mod words;

use crate::model::state_picture::{Part, PictureData, Place};
use crate::trace::picture::state_picture;

use super::geometry::Geometry;
use super::network::parts::cast::Cast;
use super::network::{CONTROLS_HEIGHT, table};
use super::options::{RunOptions, Screen};
use super::outline::Outline;
use super::rich_text::{Span, TextBlock};
use super::sizes::Sizes;
use super::table::model::StateTable;
use super::{RunPicture, legend, phases};
use crate::model::ProcessNames;
use crate::scene::draw::display_list::{Anchor, DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::theme::{Hue, Tone};
use crate::scene::input::scene_input::SceneInput;
use crate::sim::PictureKind;
use frame::Frame;
use graph::Arrangement;
use pen::Pen;
use story::StoryPictures;

/// The type sizes to try, as multiples of the screen's smallest.
const ZOOMS: [f32; 4] = [1.5, 1.33, 1.17, 1.0];
/// The distance between the caption, the parts, and the legend, on a laptop.
const GAP: f32 = 10.0;
/// The room for the names beside the table's discs, and the least width of a picture that can spare it.
const NAME_WIDTH: f32 = 100.0;
const MIN_WIDTH_WITH_NAMES: f32 = 640.0;
/// The greatest height of a guide's figure.
const MAX_FIGURE_HEIGHT: f32 = 620.0;

/// A state picture with its caption and its legend.
pub struct StateFigure {
    pub list: DisplayList,
    /// Whether some parts didn't fit.
    pub is_cut: bool,
    pub data: PictureData,
}

/// Draws the state picture beside the state table. On a phone and a projector, it needs the room of the table too.
pub fn state_view(input: &SceneInput<'_>, outline: &Outline, options: &RunOptions, size: (f32, f32)) -> RunPicture {
    let with_table = RunOptions { hides_table: false, ..options.clone() };
    let (mut geometry, mut plan) = table::lay_out(input, outline, &with_table, &[], size);
    let has_table = !options.hides_table && options.screen == Screen::Laptop;
    if !has_table {
        table::hide(input, outline, options, &mut geometry, &mut plan);
        let top = CONTROLS_HEIGHT * geometry.sizes.scale;
        geometry.plot = Rect::new(6.0, top, size.0 - 12.0, size.1 - top - 6.0);
    }
    let (mut list, whole) = (DisplayList::new(size.0, size.1), Rect::new(0.0, 0.0, size.0, size.1));
    list.fill_rect(whole, Fill::Solid(Tone::Panel));
    list.fill_rect(if has_table { geometry.past() } else { whole }, Fill::Solid(Tone::Canvas));
    let names = input.names();
    let (table, mut is_cut) = match has_table {
        true => table::draw(&mut list, (input, &Cast::of(input, outline, options)), outline, options, &geometry, &plan),
        false => (StateTable::default(), false),
    };
    let mut plot = geometry.plot;
    if has_table && plot.w >= MIN_WIDTH_WITH_NAMES {
        plot.w -= NAME_WIDTH;
        draw_names(&mut list, &table, &geometry, names);
    }
    is_cut |= draw_centered(&mut list, input, outline, options, plot);
    if options.clock.is_none() {
        let switch = phases::switch_width(input, options);
        phases::draw(&mut list, &outline.drawn_phases(input.event), &geometry, switch, false);
    }
    let legend =
        if has_table { legend::draw(&mut list, Vec::new(), (&table, &plan), &geometry, names) } else { Vec::new() };
    list.line(pt(0.0, 0.5), pt(size.0, 0.5), Stroke::new(Tone::Hairline, 1.0));
    RunPicture { list, geometry, table, legend, min_width: 0.0, is_cut }
}

/// Draws the state picture in the middle of this area, and returns whether some of it didn't fit.
pub(super) fn draw_centered(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    outline: &Outline,
    options: &RunOptions,
    area: Rect,
) -> bool {
    let story = outline.samples.story_pictures.as_deref().filter(|story| story.covers(input.event));
    let Some(figure) = draw(input, options, story, &ZOOMS, pt(area.w, area.h)) else { return false };
    let top = area.y + (0.5 * (area.h - figure.list.height)).max(0.0);
    list.place(figure.list, pt(area.x, top.round()));
    figure.is_cut
}

/// Says whose row is whose, as the lanes do in the Timeline.
fn draw_names(list: &mut DisplayList, table: &StateTable, geometry: &Geometry, names: ProcessNames<'_>) {
    for (row, (_, middle)) in table.rows.iter().zip(&geometry.lanes) {
        // A disc has room for a short name.
        let name = Some(names.of(row.process).to_string()).filter(|name| name.chars().count() > 2).unwrap_or_default();
        let name = TextBlock::wrapped(&[Span::new(name, geometry.sizes.heading(), Tone::Ink0)], NAME_WIDTH);
        let role = TextBlock::wrapped(&[Span::new(&row.role, geometry.sizes.small(), Tone::Ink1)], NAME_WIDTH);
        let block = name.above(role).cut_to((NAME_WIDTH, geometry.pitch));
        block.draw(list, pt(geometry.plot.right(), middle - 0.5 * block.height()), Anchor::End);
    }
}

/// Draws the state picture alone, as tall as it needs to be. Returns `None` if the algorithm has none.
pub fn state_figure(input: &SceneInput<'_>, width: f32) -> Option<StateFigure> {
    draw(input, &RunOptions::default(), None, &ZOOMS[2..], pt(width, MAX_FIGURE_HEIGHT))
}

fn draw(
    input: &SceneInput<'_>,
    options: &RunOptions,
    story: Option<&StoryPictures>,
    zooms: &[f32],
    room: Point,
) -> Option<StateFigure> {
    let (sizes, actor) = (Sizes::of(options.screen), input.acting_process());
    let mut data =
        state_picture(input.recording, input.event, actor, options.clock.map_or(input.world.now(), |clock| clock.now))?;
    if let Some(story) = story {
        story.restore_spans(&mut data, input);
        if let Some(list) = story.draw(&data, sizes, room) {
            return Some(StateFigure { list, is_cut: data.is_cut, data });
        }
    }

    // In a playground, the steps come too quickly to highlight each one.
    let previous = input.event.checked_sub(1).filter(|_| options.clock.is_none());
    let before = previous.and_then(|event| state_picture(input.recording, event, actor, input.world.now()));
    let before = options.clock.is_none().then(|| &before.as_ref().unwrap_or(&data).parts[..]);
    let frame = story.map(StoryPictures::frame).unwrap_or_default();
    let mut pen =
        Pen { parts: data.parts.iter().collect(), before, em: sizes.small().size, least_em: sizes.small().size };
    let (mut sentence, mut key, gap) = (data.caption.as_str(), key::draw(&pen, room.x), GAP * sizes.scale);
    loop {
        let is_cut = data.is_cut || pen.parts.len() < data.parts.len();
        let caption = caption(sentence, &data, is_cut, sizes, room.x - 2.0 * gap);
        let free = pt(room.x - gap, room.y - caption.height() - key.height - 3.0 * gap);
        let body = largest(&mut pen, &data, &frame, zooms, free);
        // How much too tall the parts are, if that is all that keeps them from fitting.
        let excess = if is_cut || body.width > free.x { 0.0 } else { body.height - free.y };
        let is_worth_it = excess > 0.0 && excess <= caption.height() + key.height;
        if is_worth_it && !sentence.is_empty() {
            sentence = "";
        } else if is_worth_it && key.height > 0.0 {
            key = DisplayList::default();
        } else if fits(&body, free) || !leave_out_first(&mut pen.parts, body.width > free.x) {
            let key_height = key.height;
            let list = stack((&caption, caption.height()), body, (key, key_height), room.x, gap);
            return Some(StateFigure { list, is_cut, data });
        }
    }
}

/// Puts the caption above the parts and the legend below them. Each of the two comes with the height that it gets.
fn stack(
    (caption, caption_height): (&TextBlock, f32),
    body: DisplayList,
    (key, key_height): (DisplayList, f32),
    width: f32,
    gap: f32,
) -> DisplayList {
    let top = caption_height + 1.5 * gap;
    let bottom = top + body.height + gap;
    let mut list = DisplayList::new(width, (bottom + key_height + 0.5 * gap).ceil());
    caption.draw(&mut list, pt(0.5 * width, 0.5 * gap), Anchor::Middle);
    let left = 0.5 * (width - body.width);
    list.place(body, pt(left.round(), top.round()));
    list.place(key, pt(0.0, bottom.round()));
    list
}

fn caption(sentence: &str, data: &PictureData, is_cut: bool, sizes: &Sizes, width: f32) -> TextBlock {
    let block = |text: &str, tone: Tone| TextBlock::wrapped(&[Span::new(text, sizes.body(), tone)], width);
    let remark = match &data.failure {
        Some(failure) => block(failure, Tone::TextHue(Hue::Red)),
        None if is_cut => block("Only part of the picture fits here.", Tone::Ink1),
        None if data.parts.is_empty() => block(words::NOTHING_YET, Tone::Ink1),
        None => TextBlock::default(),
    };
    block(sentence, Tone::Ink0).above(remark)
}

fn fits(body: &DisplayList, room: Point) -> bool {
    body.width <= room.x && body.height <= room.y
}

/// The parts in the largest type at which they fit, or else in the smallest.
fn largest(pen: &mut Pen<'_>, data: &PictureData, frame: &Frame, zooms: &[f32], room: Point) -> DisplayList {
    let mut body = DisplayList::default();
    if pen.parts.is_empty() {
        return body;
    }
    for zoom in zooms {
        pen.em = (zoom * pen.least_em).round();
        body = draw_parts(pen, data, &mut frame.clone(), false, room);
        if fits(&body, room) {
            return body;
        }
    }
    if !matches!(data.kind, PictureKind::Tree | PictureKind::Flow) {
        return body;
    }
    let turned = draw_parts(pen, data, &mut frame.clone(), true, room);
    if fits(&turned, room) { turned } else { body }
}

/// Draws the parts in the pen's type. A tree that is turned runs across, and a flow runs down.
fn draw_parts(pen: &Pen<'_>, data: &PictureData, frame: &mut Frame, is_turned: bool, room: Point) -> DisplayList {
    match (data.kind, is_turned) {
        (PictureKind::Grid, _) => grid::draw(pen, frame, room),
        (PictureKind::Intervals, _) => intervals::draw(pen, frame, &data.axes[0], room),
        (PictureKind::Curve, _) => curve::draw(pen, frame, data, room),
        (PictureKind::Tree, false) | (PictureKind::Flow, true) => graph::draw(pen, frame, Arrangement::Down, room),
        (PictureKind::Tree, true) | (PictureKind::Flow, false) => graph::draw(pen, frame, Arrangement::Across, room),
        (PictureKind::Graph, _) => graph::draw(pen, frame, Arrangement::Circle, room),
    }
}

/// Removes the first few bars, columns, rows, or nodes, which are usually the oldest. Returns false if too few are left.
fn leave_out_first<'a>(parts: &mut Vec<&'a Part>, is_too_wide: bool) -> bool {
    // Bars and marks go one by one, so that every row keeps its latest.
    let end = |part: &Part| match part.place {
        Place::Bar { to: time, .. } | Place::Mark(time) => Some(time),
        _ => None,
    };
    let timed_count = parts.iter().filter(|part| end(part).is_some()).count();
    if timed_count > 1 {
        for _ in 0..timed_count.div_ceil(10) {
            let earliest = parts.iter().enumerate().filter_map(|(index, part)| Some((end(part)?, index))).min();
            parts.remove(earliest.map_or(0, |(_, index)| index));
        }
        return true;
    }
    let group = |part: &'a Part| match &part.place {
        Place::Cell { column, .. } if is_too_wide => Some(column.as_str()),
        Place::Cell { row: name, .. } | Place::Bar { row: name, .. } | Place::Span(name) | Place::Node(name) => {
            Some(name.as_str())
        }
        _ => None,
    };
    let mut groups = Vec::new();
    for name in parts.iter().filter_map(|part| group(part)) {
        pen::index_in(&mut groups, name);
    }
    let first = &groups[..groups.len().saturating_sub(1).div_ceil(10)];
    parts.retain(|part| group(part).is_none_or(|name| !first.contains(&name)));
    !first.is_empty()
}
