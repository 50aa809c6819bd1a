//! Partition in the arena: a line between two groups where a straight one separates them, and the names of the groups.

use super::flight_path::FlightPath;
use super::layout::ArenaGeometry;
use super::layouts::TIMER_RADIUS;
use crate::model::ProcessId;
use crate::scene::draw::display_list::{Anchor, DisplayList, Stroke, Text};
use crate::scene::draw::path::{Point, Rect, pt};
use crate::scene::draw::text::{Font, FontWeight};
use crate::scene::draw::theme::Tone;
use crate::scene::input::groups::groups;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::symbols::mark;

/// Number of directions that are tried for the partition line.
const DIRECTION_COUNT: u16 = 24;

/// A line with one group on either side.
pub struct PartitionLine {
    from: Point,
    to: Point,
    /// Unit normal of the line, towards the second group.
    normal: Point,
    /// The letter of each process's group.
    group_letters: Vec<&'static str>,
}

impl PartitionLine {
    /// Are the two processes on different sides of the line?
    pub fn separates(&self, a: ProcessId, b: ProcessId) -> bool {
        self.group_letters[a.index()] != self.group_letters[b.index()]
    }

    /// Fraction of its path at which a message stops, just before this line.
    pub fn stop_progress(&self, path: &FlightPath, scale: f32) -> Option<f32> {
        const SAMPLES: u16 = 40;
        let is_near_line = |sample: &u16| {
            let offset = path.at(f32::from(*sample) / f32::from(SAMPLES)) - self.from;
            (offset.x * self.normal.x + offset.y * self.normal.y).abs() < 13.0 * scale
        };
        (1..SAMPLES).find(is_near_line).map(|sample| f32::from(sample - 1) / f32::from(SAMPLES))
    }

    pub fn draw(&self, list: &mut DisplayList, scale: f32) {
        // A band in the background colour interrupts the links.
        list.line(self.from, self.to, Stroke::new(Tone::Canvas, 22.0 * scale));
        mark::seam(list, self.from, self.to, scale);
    }
}

/// The straight line between the two groups of a partition; `None` unless there are exactly two and a line separates
/// them.
pub fn find_line(input: &SceneInput<'_>, geometry: &ArenaGeometry, width: f32, height: f32) -> Option<PartitionLine> {
    let letters = groups(input);
    let first = *letters.first()?;
    let second = *letters.iter().find(|letter| **letter != first)?;
    if letters.iter().any(|letter| *letter != first && *letter != second) {
        return None;
    }
    let radius = if geometry.detailed { TIMER_RADIUS * geometry.scale } else { geometry.disc };
    let mut best: Option<(f32, Point, f32)> = None;
    for direction in 0..2 * DIRECTION_COUNT {
        let normal = Point::at_turn(0.25 + f32::from(direction) / f32::from(2 * DIRECTION_COUNT));
        let project = |at: &Point| at.x * normal.x + at.y * normal.y;
        let (mut first_max, mut second_min) = (f32::MIN, f32::MAX);
        for (at, letter) in geometry.centres.iter().zip(&letters) {
            if *letter == first {
                first_max = first_max.max(project(at))
            } else {
                second_min = second_min.min(project(at))
            }
        }
        let gap = second_min - first_max - 2.0 * radius;
        // A vertical line is easiest to read.
        let score = if direction == 0 || direction == DIRECTION_COUNT { gap * 1.6 } else { gap };
        if gap > 14.0 * geometry.scale && best.is_none_or(|(best_score, ..)| score > best_score) {
            best = Some((score, normal, (second_min + first_max) / 2.0));
        }
    }
    let (_, normal, distance) = best?;
    let (from, to) = clip_line(normal * distance, normal.perp(), width, height)?;
    Some(PartitionLine { from, to, normal, group_letters: letters })
}

/// The part of a line through `at` that is in the picture.
fn clip_line(at: Point, along: Point, width: f32, height: f32) -> Option<(Point, Point)> {
    let (mut t_min, mut t_max) = (f32::MIN, f32::MAX);
    for (start, step, length) in [(at.x, along.x, width), (at.y, along.y, height)] {
        if step.abs() > 1e-4 {
            let (a, b) = (-start / step, (length - start) / step);
            (t_min, t_max) = (t_min.max(a.min(b)), t_max.min(a.max(b)));
        }
    }
    (t_min < t_max).then(|| (at + along * t_min, at + along * t_max))
}

/// Draws the names of the groups: with a partition line, each name and size in a corner on its side; else a letter at
/// each process.
pub fn draw_group_names(
    list: &mut DisplayList,
    input: &SceneInput<'_>,
    geometry: &ArenaGeometry,
    seam: Option<&PartitionLine>,
    taken: &mut Vec<Rect>,
) {
    let s = geometry.scale;
    let Some(seam) = seam else {
        if geometry.detailed {
            for (letter, at) in groups(input).into_iter().zip(&geometry.centres) {
                let is_in_right_half = geometry.places.first().is_none_or(|_| at.x > list.width / 2.0);
                let at = *at + pt(if is_in_right_half { -30.0 } else { 30.0 }, 36.0) * s;
                let font = Font::BODY.weight(FontWeight::Strong).scaled(s);
                list.text(Text::new(letter, at, font, Tone::Ink1).middle());
            }
        }
        return;
    };
    let (strong, plain) = (Font::BODY.weight(FontWeight::Strong).scaled(1.35 * s), Font::SECONDARY.scaled(s));
    let process_count = seam.group_letters.len();
    let first = seam.group_letters[0];
    let second = seam.group_letters.iter().find(|letter| **letter != first).copied().unwrap_or(first);
    for (letter, side) in [(first, -1.0), (second, 1.0)] {
        let size = seam.group_letters.iter().filter(|other| **other == letter).count();
        let size_text = format!("{size} of {process_count}");
        let majority = if 2 * size > process_count { "a majority" } else { "no majority" };
        let width = input.measure.width(&size_text, plain).max(input.measure.width(majority, plain)) + 22.0 * s;
        let (w, h) = (list.width, list.height);
        let (margin, label_size) = (14.0 * s, pt(width, 38.0 * s));
        let corners = [
            pt(margin, margin * 0.6),
            pt(w - margin - label_size.x, margin * 0.6),
            pt(margin, h - margin * 0.6 - label_size.y),
            pt(w - margin - label_size.x, h - margin * 0.6 - label_size.y),
        ];
        let radius = if geometry.detailed { (TIMER_RADIUS + 4.0) * s } else { geometry.disc + 2.0 };
        let fits = |corner: &&Point| {
            let area = Rect::new(corner.x, corner.y, label_size.x, label_size.y);
            let area_corners = [
                pt(area.x, area.y),
                pt(area.right(), area.bottom()),
                pt(area.x, area.bottom()),
                pt(area.right(), area.y),
            ];
            let seam_distance =
                |at: &Point| ((*at - seam.from).x * seam.normal.x + (*at - seam.from).y * seam.normal.y) * side;
            area_corners.iter().all(|at| seam_distance(at) > 12.0 * s)
                && geometry.centres.iter().all(|at| area.distance(*at) > radius)
                && !taken.iter().any(|other| other.intersects(&area))
        };
        let Some(&corner) = corners.iter().find(fits) else { continue };
        taken.push(Rect::new(corner.x, corner.y, label_size.x, label_size.y));
        let is_left = corner.x < w / 2.0 - label_size.x / 2.0;
        let (x, anchor, direction) =
            if is_left { (corner.x, Anchor::Start, 1.0) } else { (corner.x + label_size.x, Anchor::End, -1.0) };
        let y = corner.y + 16.0 * s;
        list.text(Text::new(letter, pt(x, y), strong, Tone::Ink0).anchor(anchor).halo(Tone::Canvas));
        let beside = pt(x + direction * 20.0 * s, y);
        list.text(Text::new(size_text, beside, plain, Tone::Ink1).anchor(anchor).halo(Tone::Canvas));
        let under = pt(x, y + 18.0 * s);
        list.text(Text::new(majority, under, plain, Tone::Ink1).anchor(anchor).halo(Tone::Canvas));
    }
}
