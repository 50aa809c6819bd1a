//! Figure of a laboratory: outlines and words, with classes that `shipped/lab.css` styles.

use super::Move;

type Point = (f32, f32);

/// Part of a figure.
pub enum Shape {
    /// Outline as SVG writes it, and the move that a press on it makes.
    Path {
        class: &'static str,
        outline: String,
        press: Option<Move>,
    },
    Text {
        class: &'static str,
        at: Point,
        text: String,
    },
}

/// Operation that takes the focus and can be dragged.
pub struct Handle {
    pub label: String,
    pub is_selected: bool,
    /// Outlines, each with the move that leaves it where it is: a drag adds to its number.
    pub grips: Vec<(String, Move)>,
}

/// Figure in units that are about a pixel.
#[derive(Default)]
pub struct Figure {
    pub is_narrow: bool,
    pub width: f32,
    pub height: f32,
    /// Length of a drag that adds one to a move.
    pub step: f32,
    pub shapes: Vec<Shape>,
    pub handles: Vec<Handle>,
}

/// Outline of a box round a point, with rounded corners.
pub(super) fn rounded((x, y): Point, (width, height): Point, radius: f32) -> String {
    let r = radius.min(width / 2.0);
    let (across, down) = (width - 2.0 * r, height - 2.0 * r);
    let sides = [(across, 0.0, r, r), (0.0, down, -r, r), (-across, 0.0, -r, -r), (0.0, -down, r, -r)];
    let sides: String = sides.iter().map(|(x, y, dx, dy)| format!("l{x} {y}a{r} {r} 0 0 1 {dx} {dy}")).collect();
    format!("M{} {}{sides}z", x - across / 2.0, y - height / 2.0)
}

/// Point at this share of the way.
pub(super) fn between(from: Point, to: Point, share: f32) -> Point {
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

impl Figure {
    pub(super) fn new(is_narrow: bool) -> Figure {
        let (width, height) = if is_narrow { (390.0, 320.0) } else { (880.0, 400.0) };
        Figure { is_narrow, width, height, ..Figure::default() }
    }

    pub(super) fn path(&mut self, class: &'static str, outline: String) {
        self.shapes.push(Shape::Path { class, outline, press: None });
    }

    pub(super) fn text(&mut self, class: &'static str, at: Point, text: &str) {
        self.shapes.push(Shape::Text { class, at, text: text.to_owned() });
    }

    pub(super) fn line(&mut self, class: &'static str, from: Point, to: Point) {
        self.path(class, format!("M{} {}L{} {}", from.0, from.1, to.0, to.1));
    }

    /// Arrow that stops `gap` short of its goal.
    pub(super) fn arrow(&mut self, class: &'static str, from: Point, to: Point, gap: f32) {
        let (dx, dy) = (to.0 - from.0, to.1 - from.1);
        let length = (dx * dx + dy * dy).sqrt().max(1.0);
        let (tip, dx, dy) = (between(from, to, 1.0 - gap / length), dx / length, dy / length);
        self.line(class, from, tip);
        for side in [-4.0, 4.0] {
            self.line(class, tip, (tip.0 - 8.0 * dx + side * dy, tip.1 - 8.0 * dy - side * dx));
        }
    }

    /// Disc or square with a sign in it.
    pub(super) fn token(&mut self, class: &'static str, at: Point, is_round: bool, text: &str) {
        self.path(class, rounded(at, (26.0, 26.0), if is_round { 13.0 } else { 3.0 }));
        self.text("l-sign", at, text);
    }

    /// Lane with its name.
    pub(super) fn lane(&mut self, name: &str, y: f32, end: f32) {
        self.text("l-name", (if self.is_narrow { 6.0 } else { 16.0 }, y), name);
        self.line("l-lane", (self.left() - 8.0, y), (end, y));
    }

    /// Where time begins.
    pub(super) fn left(&self) -> f32 {
        if self.is_narrow { 54.0 } else { 76.0 }
    }

    /// Line of now, with its name.
    pub(super) fn now(&mut self, x: f32, name: &str) {
        self.line("l-ink", (x, 12.0), (x, self.height));
        self.path("l-point", rounded((x, 12.0), (46.0, 22.0), 3.0));
        self.text("l-sign", (x, 11.0), name);
    }
}
