//! Hit areas of a picture. A small mark can have a larger one.

use super::path::{Point, Rect, pt, segment_distance};

/// Target that the pointer can be on. The numbers are the caller's.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum HitTarget {
    Event(u32),
    /// An event of the compared fork.
    Other(u32),
    Message(u32),
    Process(u16),
    Link(u16, u16),
    /// The messages on their way from one process to another, where they are too many to be drawn.
    Stack(u16, u16),
    /// A partition or a cut: the index of the seam.
    Seam(u16),
    /// A landmark of the branch strip, a handle of a cut.
    Handle(u32),
    /// A cell of a process's log.
    Cell(u16, u32),
    Tray(u16),
    Playhead,
    Lane(u16),
    Axis,
    /// Unit at the end of the time axis.
    Unit,
}

impl HitTarget {
    /// Is this a background area? Such an area is hit only where no mark is near.
    pub fn is_ground(self) -> bool {
        matches!(self, HitTarget::Lane(_) | HitTarget::Axis)
    }
}

/// Area of a hit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum HitShape {
    Rect(Rect),
    Segment(Point, Point),
    Circle(Point, f32),
}

impl HitShape {
    /// Distance from a point to the shape; 0 inside.
    pub fn distance(&self, p: Point) -> f32 {
        match *self {
            HitShape::Rect(rect) => rect.distance(p),
            HitShape::Segment(a, b) => segment_distance(p, a, b),
            HitShape::Circle(centre, radius) => (p.distance(centre) - radius).max(0.0),
        }
    }

    /// Margin outside the shape that still counts, so that the target is at least `min_size` px across.
    fn slack(&self, min_size: f32) -> f32 {
        let across = match *self {
            HitShape::Rect(rect) => rect.w.min(rect.h),
            HitShape::Segment(..) => 0.0,
            HitShape::Circle(_, radius) => 2.0 * radius,
        };
        (min_size - across).max(0.0) / 2.0
    }

    /// Part of the shape inside an area, if there is one.
    pub fn within(&self, area: &Rect) -> Option<HitShape> {
        if let HitShape::Segment(a, b) = *self {
            return area.clip_segment(a, b).map(|(from, to)| HitShape::Segment(a.lerp(b, from), a.lerp(b, to)));
        }
        let bounds = self.bounds();
        let (x, y) = (bounds.x.max(area.x), bounds.y.max(area.y));
        let (right, bottom) = (bounds.right().min(area.right()), bounds.bottom().min(area.bottom()));
        let is_inside = (x, y, right, bottom) == (bounds.x, bounds.y, bounds.right(), bounds.bottom());
        match is_inside {
            true => Some(*self),
            false => (x < right && y < bottom).then(|| HitShape::Rect(Rect::new(x, y, right - x, bottom - y))),
        }
    }

    /// Points at which the pointer may be on the shape: first those inside, from the middle outwards, then those near
    /// by.
    fn probe_points(&self, min_size: f32) -> Vec<Point> {
        let fractions = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9, 0.0, 1.0];
        let area = self.bounds().inflate(self.slack(min_size));
        let at = |x: f32, y: f32| pt(area.x + x * area.w, area.y + y * area.h);
        let grid = fractions.iter().flat_map(|y| fractions.map(|x| at(x, *y)));
        match *self {
            HitShape::Segment(a, b) => fractions.map(|part| a.lerp(b, part)).into_iter().chain(grid).collect(),
            _ => grid.collect(),
        }
    }

    pub fn moved(&self, by: Point) -> HitShape {
        match *self {
            HitShape::Rect(rect) => HitShape::Rect(rect.moved(by)),
            HitShape::Segment(a, b) => HitShape::Segment(a + by, b + by),
            HitShape::Circle(centre, radius) => HitShape::Circle(centre + by, radius),
        }
    }

    pub fn bounds(&self) -> Rect {
        match *self {
            HitShape::Rect(rect) => rect,
            HitShape::Segment(a, b) => Rect::new(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs()),
            HitShape::Circle(centre, radius) => Rect::centred(centre, 2.0 * radius, 2.0 * radius),
        }
    }
}

/// Target with its area, and the sentence that describes it.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    pub shape: HitShape,
    pub id: HitTarget,
    /// For tooltips and screen readers; may be empty when the caller makes it on demand.
    pub label: String,
}

/// The smallest target of a pointer, px.
pub const MIN_HIT_SIZE: f32 = 24.0;
/// The smallest target of a finger, px.
pub const MIN_TOUCH_HIT_SIZE: f32 = 44.0;

/// The nearest hit whose area, enlarged to at least `min_size` px across, contains the point. Among equally near ones
/// the later wins; background areas count only when no mark is near.
pub fn nearest(hits: &[Hit], p: Point, min_size: f32) -> Option<&Hit> {
    let nearest_among = |is_background: bool| {
        let mut best: Option<(&Hit, f32)> = None;
        for hit in hits.iter().filter(|hit| hit.id.is_ground() == is_background) {
            let distance = hit.shape.distance(p);
            if distance <= hit.shape.slack(min_size) && best.is_none_or(|(_, min_distance)| distance <= min_distance) {
                best = Some((hit, distance));
            }
        }
        best.map(|(hit, _)| hit)
    };
    nearest_among(false).or_else(|| nearest_among(true))
}

/// Each mark that the pointer can be on, with a point inside the area where it is. A mark that others cover is left
/// out.
pub fn reachable_hits<'a>(hits: &'a [Hit], area: &Rect) -> Vec<(Point, &'a Hit)> {
    let mut found: Vec<(Point, &Hit)> = Vec::new();
    for hit in hits.iter().filter(|hit| !hit.id.is_ground()) {
        if found.iter().any(|(_, other)| other.id == hit.id) {
            continue;
        }
        let points = hit.shape.probe_points(MIN_HIT_SIZE).into_iter().filter(|point| area.distance(*point) <= 0.0);
        let probe =
            |point| nearest(hits, point, MIN_HIT_SIZE).filter(|near| near.id == hit.id).map(|near| (point, near));
        // A browser reports the pointer in whole pixels.
        found.extend(points.map(|point| Point { x: point.x.round(), y: point.y.round() }).find_map(probe));
    }
    found
}
