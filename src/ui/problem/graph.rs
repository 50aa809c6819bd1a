//! The graph that takes shape while the student selects its edges.

use std::f64::consts::TAU;

use js_sys::Math;
use yew::prelude::*;

use crate::scene::draw::path::{Point, pt};

const NODE_RADIUS: f32 = 15.0;
/// The nodes lie on an ellipse with these radii.
const RING: (f32, f32) = (70.0, 44.0);

/// It repeats what the buttons beside it say, so screen readers skip it.
pub fn graph(nodes: &[String], edges: &[&str]) -> Html {
    let position = |name: &str| {
        let angle = TAU * nodes.iter().position(|node| node == name).unwrap_or(0) as f64 / nodes.len() as f64;
        pt(RING.0 * Math::sin(angle) as f32, -RING.1 * Math::cos(angle) as f32)
    };
    let ends = edges.iter().filter_map(|edge| edge.split_once('→'));
    let arrows: String = ends.map(|(from, to)| arrow(position(from), position(to))).collect();
    html! {
        <svg class="exam-graph" viewBox="-88 -62 176 124" aria-hidden="true">
            <path d={arrows} />
            for node in nodes {
                <g transform={format!("translate({} {})", position(node).x, position(node).y)}>
                    <circle r={NODE_RADIUS.to_string()} /><text>{ node.clone() }</text>
                </g>
            }
        </svg>
    }
}

/// The path of an arrow, which keeps to one side so that the opposite arrow has room too.
fn arrow(from: Point, to: Point) -> String {
    let along = (to - from).unit();
    let (gap, side) = (along * (NODE_RADIUS + 2.0), along.perp() * 4.0);
    let tip = to - gap + side;
    let starts = [from + gap + side, tip - along * 8.0 + side, tip - along * 8.0 - side];
    starts.map(|start| format!("M{} {}L{} {}", start.x, start.y, tip.x, tip.y)).concat()
}
