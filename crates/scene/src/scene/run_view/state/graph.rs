//! Draws nodes in layers or in a circle, and the edges between them.

use crate::model::state_picture::{Arrowhead, Part, Place};

use super::frame::{Frame, grow};
use super::layers;
use super::pen::{Pen, draw_label, extent};
use crate::scene::draw::display_list::{DisplayList, Fill, Stroke};
use crate::scene::draw::path::{Path, Point, Rect, pt};
use crate::scene::draw::theme::Tone;
use crate::scene::run_view::rich_text::TextBlock;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Arrangement {
    Down,
    Across,
    Circle,
}

struct Edge<'a> {
    ends: (usize, usize),
    head: Arrowhead,
    part: &'a Part,
}

/// The nodes with their names, and the edges between them.
struct Graph<'a> {
    nodes: Vec<(&'a str, &'a Part)>,
    edges: Vec<Edge<'a>>,
}

impl<'a> Graph<'a> {
    fn of(parts: impl Iterator<Item = &'a Part> + Clone) -> Graph<'a> {
        let node =
            |part: &'a Part| if let Place::Node(name) = &part.place { Some((name.as_str(), part)) } else { None };
        let mut graph = Graph { nodes: parts.clone().filter_map(node).collect(), edges: Vec::new() };
        let edges = parts.filter_map(|part| {
            let Place::Edge { earlier, later, head } = &part.place else { return None };
            Some(Edge { ends: (graph.index(earlier)?, graph.index(later)?), head: *head, part })
        });
        graph.edges = edges.collect();
        graph
    }

    fn index(&self, name: &str) -> Option<usize> {
        self.nodes.iter().position(|(known, _)| *known == name)
    }

    /// The index of each node in a graph that this one can grow into. In layers, that has to have its edges too.
    fn indexes_in(&self, other: &Graph<'_>, arrangement: Arrangement) -> Option<Vec<usize>> {
        let indexes: Vec<usize> = self.nodes.iter().map(|(name, _)| other.index(name)).collect::<Option<_>>()?;
        let is_kept =
            |edge: &Edge<'_>| other.edges.iter().any(|it| it.ends == (indexes[edge.ends.0], indexes[edge.ends.1]));
        (arrangement == Arrangement::Circle || self.edges.iter().all(is_kept)).then_some(indexes)
    }
}

pub(super) fn draw(pen: &Pen<'_>, frame: &mut Frame, arrangement: Arrangement, room: Point) -> DisplayList {
    frame.with_longest_lines(&[7.5, 4.0], room.x, |frame, length| {
        draw_with_lines_of(pen, frame, length * pen.em, arrangement, room)
    })
}

fn draw_with_lines_of(
    pen: &Pen<'_>,
    frame: &mut Frame,
    line_width: f32,
    arrangement: Arrangement,
    room: Point,
) -> DisplayList {
    let em = pen.em;
    let graph = Graph::of(pen.parts.iter().copied());
    let Graph { nodes, edges } = &graph;
    let text = |(name, part): &(&str, &Part)| {
        pen.strong(name, part.style, line_width).above(pen.small(&part.text, line_width))
    };
    let texts: Vec<TextBlock> = nodes.iter().map(text).collect();
    let labels: Vec<TextBlock> = edges.iter().map(|edge| pen.small(&edge.part.text, line_width)).collect();
    let text_size = grow(&mut frame.needs.text, extent(&texts));
    let label_size = grow(&mut frame.needs.label, extent(&labels));
    let size = pt(text_size.x.max(1.2 * em), text_size.y) + pt(0.9, 0.6) * em;

    // Each node goes where it will be once the graph has grown.
    let fullest = Graph::of(frame.fullest.iter());
    let indexes = graph.indexes_in(&fullest, arrangement);
    let arranged = if indexes.is_some() { &fullest } else { &graph };
    // The margin holds the highlights and the symbols at the corners.
    let outer = size + pt(0.6, 0.6) * em;
    let mut centers = match arrangement {
        Arrangement::Circle => in_circle(arranged.nodes.len(), size + pt(1.5, 1.0) * em, room - outer, em),
        _ => {
            let ends: Vec<(usize, usize)> = arranged.edges.iter().map(|edge| edge.ends).collect();
            let places = layers::arrange(arranged.nodes.len(), &ends);
            let slack = pt(2.0, if frame.is_shared { 2.6 } else { 1.2 }) * em;
            in_layers(places, arrangement, [size, label_size, slack], room - outer, em)
        }
    };
    if let Some(indexes) = &indexes {
        centers = indexes.iter().map(|index| centers[*index]).collect();
    }

    let boxes: Vec<Rect> = centers.iter().map(|center| Rect::centred(*center, size.x, size.y)).collect();
    let (mut drawn, mut taken, mut corners) = (DisplayList::default(), boxes.clone(), Vec::new());
    for (edge, label) in edges.iter().zip(&labels) {
        let route = route(&boxes, edge.ends, offset(edge, edges) * em, em);
        taken.push(label_area(label, &route, &taken));
        corners.extend(&route);
        draw_edge(&mut drawn, pen, edge, route);
    }
    for (label, area) in labels.iter().zip(&taken[boxes.len()..]) {
        draw_label(&mut drawn, label, area.centre());
    }
    for (((_, part), text), area) in nodes.iter().zip(&texts).zip(&boxes) {
        pen.draw_box(&mut drawn, *area, part);
        text.draw_centered(&mut drawn, area.centre());
    }
    taken.extend(frame.needs.bounds.filter(|_| indexes.is_some()));
    corners.extend(taken.iter().flat_map(|area| [pt(area.x, area.y), pt(area.right(), area.bottom())]));
    let covered = Path::polyline(&corners).bounds();
    if indexes.is_some() {
        frame.needs.bounds = Some(covered);
    }
    let bounds = covered.inflate(0.25 * em);
    let mut list = DisplayList::new(bounds.w, bounds.h);
    list.place(drawn, pt(-bounds.x, -bounds.y));
    list
}

/// Spreads the layers as far as the room and the slack allow, but at least so far that the labels fit between them.
fn in_layers(
    mut places: Vec<Point>,
    arrangement: Arrangement,
    [node, label, slack]: [Point; 3],
    room: Point,
    em: f32,
) -> Vec<Point> {
    let least = if arrangement == Arrangement::Across {
        places.iter_mut().for_each(|place| *place = pt(place.y, place.x));
        node + pt(label.x + 1.6 * em, 0.5 * em)
    } else {
        pt(node.x.max(label.x) + 0.45 * em, node.y + label.y + em)
    };
    let steps = Path::polyline(&places).bounds();
    let spread = |least: f32, extra: f32, room: f32, steps: f32| (room / steps.max(1.0)).min(least + extra).max(least);
    let pitch = pt(spread(least.x, slack.x + label.x, room.x, steps.w), spread(least.y, slack.y, room.y, steps.h));
    places.iter().map(|place| pt(place.x * pitch.x, place.y * pitch.y)).collect()
}

/// Places the nodes clockwise from the top on an ellipse, which grows until neighbors are `pitch` apart.
fn in_circle(count: usize, pitch: Point, room: Point, em: f32) -> Vec<Point> {
    let radii = pt(room.x.min(32.0 * em).max(em), room.y.min(16.0 * em).max(em)) * 0.5;
    let place = |index: usize| {
        // Two nodes go side by side.
        let at = Point::at_turn(index as f32 / count as f32 - if count == 2 { 0.25 } else { 0.0 });
        pt(at.x * radii.x, at.y * radii.y)
    };
    let shortfall = |index: usize| {
        let gap = place(index) - place(index - 1);
        (pitch.x / gap.x.abs()).min(pitch.y / gap.y.abs())
    };
    let growth = (1..count).map(shortfall).fold(1.0, f32::max);
    (0..count).map(|index| place(index) * growth).collect()
}

/// How far to the side an edge goes, in type sizes, to keep clear of another one between the same nodes.
fn offset(edge: &Edge<'_>, all: &[Edge<'_>]) -> f32 {
    let is_twin = |other: &Edge<'_>| other.ends == edge.ends && other.head != edge.head;
    match edge.head {
        _ if all.iter().any(|other| other.ends == (edge.ends.1, edge.ends.0)) => 0.7,
        Arrowhead::AtLater if all.iter().any(is_twin) => 0.7,
        Arrowhead::AtEarlier if all.iter().any(is_twin) => -0.7,
        _ => 0.0,
    }
}

/// The line from the border of one box to that of another. It bends around other boxes, and otherwise by `least`.
fn route(boxes: &[Rect], (from, to): (usize, usize), least: f32, em: f32) -> Vec<Point> {
    let (start, end) = (boxes[from].centre(), boxes[to].centre());
    if from == to {
        let top = pt(start.x, boxes[from].y);
        return [(-0.5, 0.0), (-0.5, -1.2), (0.5, -1.2), (0.5, 0.0)].map(|(x, y)| top + pt(x, y) * em).to_vec();
    }
    let side = (end - start).unit().perp();
    let is_clear = |bend: &f32| {
        let [first, second] = [0.25, 0.75].map(|share| start.lerp(end, share) + side * *bend);
        let mut others = boxes.iter().enumerate().filter(|(index, _)| ![from, to].contains(index));
        others.all(|(_, area)| {
            ![(start, first), (first, second), (second, end)].iter().any(|(a, b)| area.inflate(2.0).is_crossed(*a, *b))
        })
    };
    let around = 0.5 * (side.x.abs() * boxes[from].w + side.y.abs() * boxes[from].h) + 0.8 * em;
    let bend = [least, around, -around].into_iter().find(is_clear).unwrap_or(least);
    let [first, second] = [0.25, 0.75].map(|share| start.lerp(end, share) + side * bend);
    let border = |index: usize, toward: Point| {
        let (area, direction) = (boxes[index].inflate(1.5), toward - boxes[index].centre());
        area.centre() + direction * (0.5 * (area.w / direction.x.abs()).min(area.h / direction.y.abs()))
    };
    let (start, end) = (border(from, first), border(to, second));
    if bend.abs() < around { vec![start, end] } else { vec![start, first, second, end] }
}

/// The place nearest to the middle of an edge where its label covers nothing.
fn label_area(label: &TextBlock, route: &[Point], taken: &[Rect]) -> Rect {
    let (from, to) = (route[route.len() / 2 - 1], route[route.len() / 2]);
    let areas =
        [0.5, 0.65, 0.35, 0.8, 0.2].map(|share| Rect::centred(from.lerp(to, share), label.width(), label.height()));
    // Where two edges cross in a narrow gap, one label has to step aside.
    let aside = [-1.0, 1.0].into_iter().flat_map(|lines| areas.map(|area| area.moved(pt(0.0, lines * (area.h + 1.0)))));
    let mut candidates = areas.into_iter().chain(aside);
    candidates.find(|area| !taken.iter().any(|other| other.intersects(area))).unwrap_or(areas[0])
}

fn draw_edge(list: &mut DisplayList, pen: &Pen<'_>, edge: &Edge<'_>, mut route: Vec<Point>) {
    let stroke = pen.stroke(edge.part.style);
    if pen.has_changed(edge.part) {
        list.polyline(route.clone(), Stroke::new(Tone::Selection, 0.5 * pen.em));
    }
    if edge.head == Arrowhead::AtLater {
        route.reverse();
    }
    if edge.head != Arrowhead::None {
        let (tip, back) = (route[0], (route[1] - route[0]).unit() * (0.45 * pen.em + 1.5 * stroke.width));
        let corners = [tip, tip + back + back.perp() * 0.45, tip + back - back.perp() * 0.45];
        list.fill_path(Path::polygon(&corners), Fill::Solid(stroke.tone));
        route[0] = tip + back;
    }
    list.polyline(route, stroke);
}
