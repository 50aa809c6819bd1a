//! Leaves out the marks that would only be noise in a thumbnail.

use std::ops::Range;

use orrery_scene::scene::draw::display_list::{
    Dash, DisplayList, DrawItem, Fill, HitShape, HitTarget, ItemGroup, Stroke,
};
use orrery_scene::scene::draw::path::{Point, Rect, segment_distance};
use orrery_scene::scene::draw::text::FontWeight;
use orrery_scene::scene::draw::theme::{Hue, Tone};

use super::marks::{Mark, Shape, marks_of, union};
use super::symbols;

/// A mark that is fainter than this can't be seen in a thumbnail.
const MIN_OPACITY: f32 = 0.2;
/// The radius of the dot that stands for a message in flight, in the units of the whole picture.
const MESSAGE_RADIUS: f32 = 7.0;
/// A timer's ring is at most this far from the edge of its process's hit area.
const TIMER_TOLERANCE: f32 = 3.0;
const MIN_SYMBOL_SIZE: f32 = 24.0;
const MAX_LABEL_HEIGHT: f32 = 64.0;
/// A smaller symbol would only make its disc look paler.
const CUTOUT_SIZES: Range<f32> = 14.0..48.0;
/// A longer text is a label, and so is a bold one.
const MAX_CELL_CHARS: usize = 3;
const MIN_EVENT_RADIUS: f32 = 3.5;
const MAX_SWATCH_SIZE: f32 = 24.0;
const MAX_LANE_WIDTH: f32 = 1.5;

/// The marks of a Network picture, without timers. Messages become dots, and links stay only if they form a shape.
pub(super) fn network(picture: &DisplayList) -> Vec<Mark> {
    let mut processes = Vec::new();
    let mut pills = Vec::new();
    for hit in &picture.hits {
        match (hit.id, hit.shape) {
            (HitTarget::Process(_), HitShape::Circle(center, radius)) => processes.push((center, radius)),
            (HitTarget::Message(_), HitShape::Rect(area)) => pills.push(area),
            _ => {}
        }
    }

    let mut picture = picture.clone();
    let mut words = word_positions(&picture);
    words.retain(|at| pills.iter().all(|pill| pill.distance(*at) > 0.0));
    let labels: Vec<Rect> = picture.items.iter().filter_map(|item| label_frame(item, &words, &picture)).collect();
    picture.items.retain(|item| !is_timer(item, &processes) && !is_part_of_label(item, &labels));
    symbols::center(&mut picture.items, &processes);
    enlarge_symbols(&mut picture);
    let mut marks = visible(&picture);

    // A ring or a tree has no more links than processes. A full mesh says nothing.
    if marks.iter().filter(|mark| is_hairline(mark)).count() > processes.len() {
        marks.retain(|mark| !is_hairline(mark));
    }
    marks.into_iter().filter_map(|mark| without_pill(mark, &pills)).collect()
}

/// The marks of a Timeline or of a problem's drawing, with paler lanes and larger events.
pub(super) fn diagram(picture: &DisplayList) -> Vec<Mark> {
    let mut marks = visible(picture);
    // A band across all lanes stands for events that were left out.
    marks.retain(|mark| mark.fill != Some(Tone::Raised) || mark.shape.bounds().h < 0.5 * picture.height);
    for mark in marks.iter_mut().filter(|mark| !mark.is_symbol) {
        let is_level = mark.shape.bounds().h == 0.0;
        match (&mut mark.shape, &mut mark.stroke) {
            (Shape::Disc(_, radius), _) => *radius = radius.max(MIN_EVENT_RADIUS),
            // The lanes recede, so that the messages stand out.
            (_, Some(stroke)) if is_level && is_gray(stroke.tone) && stroke.dash == Dash::None => {
                *stroke = Stroke::new(Tone::Hairline, stroke.width.min(MAX_LANE_WIDTH));
            }
            _ => {}
        }
    }
    marks
}

/// The marks of one chart, without the legend above it and the ticks below it.
pub(super) fn chart(picture: &DisplayList) -> Vec<Mark> {
    let mut marks = visible(picture);
    let is_swatch_or_tick = |bounds: Rect| bounds.w.max(bounds.h) <= MAX_SWATCH_SIZE;
    let plot = marks.iter().map(|mark| mark.shape.bounds()).filter(|it| !is_swatch_or_tick(*it)).reduce(union);
    marks.retain(|mark| plot.is_some_and(|plot| plot.inflate(1.0).distance(mark.shape.bounds().centre()) == 0.0));
    marks
}

/// The marks of a state picture, without its legend, which is the last picture that was placed in it.
pub(super) fn state(picture: &DisplayList) -> Vec<Mark> {
    let mut depth = 0;
    let mut legend = picture.items.len();
    for (index, item) in picture.items.iter().enumerate() {
        match item {
            DrawItem::Push(group) => {
                if depth == 0 && matches!(group, ItemGroup::Shift(_)) {
                    legend = index;
                }
                depth += 1;
            }
            DrawItem::Pop => depth -= 1,
            _ => {}
        }
    }
    visible(&DisplayList { items: picture.items[..legend].to_vec(), ..DisplayList::new(picture.width, picture.height) })
}

/// The marks without the backgrounds, the highlights, and the rules that run across the whole picture.
fn visible(picture: &DisplayList) -> Vec<Mark> {
    let is_blank = |tone: Tone| matches!(tone, Tone::Canvas | Tone::Panel | Tone::Selection | Tone::Halo);
    let is_seen = |mark: &Mark| {
        let has_ink = tones(mark).any(|tone| !is_blank(tone));
        let is_rule = is_hairline(mark) && mark.shape.bounds().w >= picture.width;
        // An outline in the color of the canvas is a symbol on a solid disc.
        let is_cutout = matches!(mark.shape, Shape::Outline(_))
            && has_symbol_size(mark)
            && tones(mark).all(|it| it == Tone::Canvas);
        (has_ink || is_cutout || mark.is_symbol) && !is_rule && mark.opacity >= MIN_OPACITY
    };
    marks_of(picture).into_iter().filter(is_seen).collect()
}

fn tones(mark: &Mark) -> impl Iterator<Item = Tone> {
    mark.fill.into_iter().chain(mark.stroke.map(|stroke| stroke.tone))
}

fn has_symbol_size(mark: &Mark) -> bool {
    let bounds = mark.shape.bounds();
    CUTOUT_SIZES.contains(&bounds.w.max(bounds.h))
}

fn is_gray(tone: Tone) -> bool {
    matches!(tone, Tone::Ink0 | Tone::Ink1 | Tone::Ink2 | Tone::Hue(Hue::Slate))
}

/// Where the texts are that could be labels.
fn word_positions(picture: &DisplayList) -> Vec<Point> {
    let position = |item: &DrawItem| match item {
        DrawItem::Text(text)
            if text.text.chars().count() > MAX_CELL_CHARS || text.face.weight == FontWeight::Strong =>
        {
            Some(text.at)
        }
        _ => None,
    };
    picture.items.iter().filter_map(position).collect()
}

/// The area of this item if it is the frame of a label, which would be empty without its words.
fn label_frame(item: &DrawItem, words: &[Point], picture: &DisplayList) -> Option<Rect> {
    let DrawItem::Rect { rect, fill: Some(Fill::Solid(tone)), .. } = item else { return None };
    if rect.h > MAX_LABEL_HEIGHT || words.iter().all(|at| rect.distance(*at) > 0.0) {
        return None;
    }

    // A cell has words too, but it is tinted, and it doesn't sit on an arrow.
    let is_under =
        |points: &[Point]| points.windows(2).any(|ends| segment_distance(rect.centre(), ends[0], ends[1]) < 1.5);
    let is_on_arrow =
        picture.items.iter().any(|other| matches!(other, DrawItem::Polyline { points, .. } if is_under(points)));
    (matches!(tone, Tone::Canvas | Tone::TextHue(_)) || is_on_arrow).then_some(*rect)
}

/// Whether this is one of these frames, or a symbol in one.
fn is_part_of_label(item: &DrawItem, frames: &[Rect]) -> bool {
    match item {
        DrawItem::Rect { rect, .. } => frames.contains(rect),
        DrawItem::Path { path, .. } => {
            let bounds = path.bounds();
            frames.iter().any(|frame| frame.distance(bounds.centre()) == 0.0 && bounds.w.max(bounds.h) < frame.h)
        }
        _ => false,
    }
}

fn enlarge_symbols(picture: &mut DisplayList) {
    for item in &mut picture.items {
        if let DrawItem::Glyph(glyph) = item {
            glyph.size = glyph.size.max(MIN_SYMBOL_SIZE);
        }
    }
}

fn is_hairline(mark: &Mark) -> bool {
    let is_line = mark.fill.is_none() && matches!(mark.shape, Shape::Outline(_));
    is_line && mark.stroke.is_some_and(|stroke| stroke.tone == Tone::Hairline)
}

/// Whether this is the arc around a process that shows the time left on a timer, or the track under that arc.
fn is_timer(item: &DrawItem, processes: &[(Point, f32)]) -> bool {
    let (center, radius) = match item {
        DrawItem::Arc { centre, radius, .. } => (centre, radius),
        DrawItem::Circle { centre, radius, fill: None, stroke: Some(stroke) } if stroke.tone == Tone::Raised => {
            (centre, radius)
        }
        _ => return false,
    };
    processes.iter().any(|(at, outer)| at.distance(*center) < 1.0 && (outer - radius).abs() <= TIMER_TOLERANCE)
}

/// Turns the pill of a message into a dot of its color, and leaves out whatever is written on that pill.
fn without_pill(mark: Mark, pills: &[Rect]) -> Option<Mark> {
    let bounds = mark.shape.bounds();
    let is_on = |pill: &&Rect| pill.inflate(1.0).distance(bounds.centre()) == 0.0 && bounds.w <= pill.w + 2.0;
    let Some(pill) = pills.iter().find(is_on) else { return Some(mark) };
    if !matches!(mark.shape, Shape::Box(..)) || bounds.w < pill.w - 2.0 {
        return (mark.fill.is_none() && !mark.is_symbol).then_some(mark);
    }
    let tone = match mark.stroke.map(|stroke| stroke.tone).or(mark.fill)? {
        Tone::Tint(hue) | Tone::Wash(hue) => Tone::Hue(hue),
        other => other,
    };
    Some(Mark::new(Shape::Disc(pill.centre(), MESSAGE_RADIUS), Some(tone), None))
}
