//! A path between two discs, straight or bent, along which a message can be drawn.

use std::f32::consts::TAU;

use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, Point};

/// Number of straight pieces in a curve.
const SEGMENTS: u8 = 24;

/// Points along a path, at equal steps of its parameter.
#[derive(Clone, Debug)]
pub struct Curve(Vec<Point>);

impl Curve {
    /// Quadratic Bézier curve between two discs. `clearance` is its distance from the centre of each.
    pub fn quadratic(from: Point, to: Point, control: Point, clearance: (f32, f32)) -> Curve {
        let (from, to) = (from + (control - from).unit() * clearance.0, to + (control - to).unit() * clearance.1);
        Curve::sampled(|t| from.lerp(control, t).lerp(control.lerp(to, t), t))
    }

    /// A clockwise arc around a centre between two angles, in turns, shortened at its ends by `clearance` px.
    pub fn arc(centre: Point, radius: f32, from: f32, to: f32, clearance: (f32, f32)) -> Curve {
        let sweep = (to - from).rem_euclid(1.0);
        let sweep = if sweep == 0.0 { 1.0 } else { sweep };
        let (begin, end) = (from + clearance.0 / radius / TAU, from + sweep - clearance.1 / radius / TAU);
        Curve::sampled(|t| centre + Point::at_turn(begin + (end - begin).max(0.0) * t) * radius)
    }

    fn sampled(at: impl Fn(f32) -> Point) -> Curve {
        Curve((0..=SEGMENTS).map(|piece| at(f32::from(piece) / f32::from(SEGMENTS))).collect())
    }

    /// Point at this fraction of the curve, from 0 to 1.
    pub fn at(&self, fraction: f32) -> Point {
        let position = fraction.clamp(0.0, 1.0) * f32::from(SEGMENTS);
        let piece = (position as usize).min(self.0.len().saturating_sub(2));
        match self.0.get(piece..piece + 2) {
            Some(&[from, to]) => from.lerp(to, position - piece as f32),
            _ => Point::default(),
        }
    }

    pub fn direction(&self, fraction: f32) -> Point {
        (self.at(fraction + 0.04) - self.at(fraction - 0.04)).unit()
    }

    pub fn segments(&self) -> impl Iterator<Item = (Point, Point)> + '_ {
        self.0.windows(2).map(|ends| (ends[0], ends[1]))
    }

    pub fn draw(&self, list: &mut DisplayList, stroke: Stroke) {
        list.polyline(self.0.clone(), stroke);
    }

    /// Draws the curve with an arrowhead of this length at its end.
    pub fn draw_arrow(&self, list: &mut DisplayList, stroke: Stroke, head_length: f32) {
        let length: f32 = self.segments().map(|(from, to)| from.distance(to)).sum();
        let shaft_fraction = 1.0 - (0.8 * head_length / length.max(1.0)).min(0.8);
        let mut points: Vec<Point> = self.0.clone();
        points.truncate((shaft_fraction * f32::from(SEGMENTS)) as usize + 1);
        points.push(self.at(shaft_fraction));
        list.polyline(points, stroke);
        self.draw_arrowhead(list, 1.0, stroke, head_length);
    }

    /// Draws an arrowhead whose tip is at this fraction of the curve.
    pub fn draw_arrowhead(&self, list: &mut DisplayList, fraction: f32, stroke: Stroke, length: f32) {
        let (tip, along) = (self.at(fraction), self.direction(fraction));
        let (back, side) = (tip - along * length, along.perp() * (0.42 * length));
        list.fill_path(Path::polygon(&[back - side, tip, back + side]), Fill::Solid(stroke.tone));
    }
}
