//! Fingers and the mouse on the diagram: dragging its background pans it, two fingers zoom it.

use web_sys::{Element, WheelEvent};

use crate::scene::draw::path::{Point, pt};
use crate::session::{DiagramMessage, SessionMessage};

/// Distance from which a press is a drag, px.
const DRAG_THRESHOLD: f32 = 4.0;
/// Greatest zoom from one wheel event, in halvings or doublings.
const MAX_DOUBLINGS: f32 = 0.5;
/// Pixels that a wheel turns for a doubling.
const WHEEL_PX_PER_DOUBLING: f32 = 120.0;
/// Pixels of a line, where a browser counts the wheel in lines.
const WHEEL_PX_PER_LINE: f32 = 18.0;

/// Fingers, or the mouse, that are pressed on the diagram.
#[derive(Default)]
pub struct Gesture {
    fingers: Vec<(i32, Point)>,
    /// Start of the first finger, while it has not moved from there.
    press_point: Option<Point>,
    /// Whether it began on the background, where dragging pans.
    on_background: bool,
}

impl Gesture {
    /// Registers a press. Returns whether another finger is down, so that the press belongs to a pinch.
    pub fn press(&mut self, finger: i32, at: Point, on_background: bool) -> bool {
        self.fingers.retain(|(id, _)| *id != finger);
        if self.fingers.is_empty() {
            (self.press_point, self.on_background) = (Some(at), on_background);
        }
        self.fingers.push((finger, at));
        self.fingers.len() > 1
    }

    /// Whether moving a pressed pointer pans or zooms.
    pub fn is_active(&self) -> bool {
        self.fingers.len() > 1 || (self.on_background && !self.fingers.is_empty())
    }

    /// Pan and zoom for the move of a finger. `axis_position` gives a point's position along the time axis, in pixels
    /// and in the units of that axis.
    pub fn move_finger(
        &mut self,
        finger: i32,
        at: Point,
        axis_position: impl Fn(Point) -> (f32, f32),
    ) -> Vec<SessionMessage> {
        let Some(index) = self.fingers.iter().position(|(id, _)| *id == finger) else { return Vec::new() };
        if self.fingers.len() == 1 && self.press_point.is_some_and(|start| start.distance(at) < DRAG_THRESHOLD) {
            return Vec::new();
        }
        self.press_point = None;
        let before = self.fingers[index].1;
        self.fingers[index].1 = at;
        match self.fingers[..] {
            [_] if self.on_background => {
                vec![SessionMessage::Diagram(DiagramMessage::Pan(axis_position(before).0 - axis_position(at).0))]
            }
            [(_, a), (_, b)] => {
                let other = if index == 0 { b } else { a };
                let (old_distance, new_distance) = (before.distance(other).max(8.0), at.distance(other).max(8.0));
                // Pan to follow the midpoint of the fingers, which moves half as far as the moved finger.
                let middle = before.lerp(other, 0.5);
                let shift = (axis_position(before).0 - axis_position(at).0) / 2.0;
                vec![
                    SessionMessage::Diagram(DiagramMessage::ZoomAt {
                        times: new_distance / old_distance,
                        at: axis_position(middle).1,
                    }),
                    SessionMessage::Diagram(DiagramMessage::Pan(shift)),
                ]
            }
            _ => Vec::new(),
        }
    }

    /// Returns whether it was a click on the background.
    pub fn release(&mut self, finger: i32) -> bool {
        let was_pressed = self.fingers.iter().any(|(id, _)| *id == finger);
        self.fingers.retain(|(id, _)| *id != finger);
        let is_click = was_pressed && self.fingers.is_empty() && self.on_background && self.press_point.is_some();
        if self.fingers.is_empty() {
            self.on_background = false;
        }
        is_click
    }
}

/// Message for a turn of the wheel over `canvas`. `axis_position` gives the position on the time axis at a point of the
/// canvas.
pub fn wheel_message(
    event: &WheelEvent,
    canvas: Option<&Element>,
    axis_position: impl Fn(Point) -> Option<f32>,
) -> SessionMessage {
    let px_per_unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { WHEEL_PX_PER_LINE } else { 1.0 };
    let (delta_x, delta_y) = (event.delta_x() as f32 * px_per_unit, event.delta_y() as f32 * px_per_unit);
    if !(event.ctrl_key() || event.meta_key()) {
        return SessionMessage::Diagram(DiagramMessage::Pan(delta_x + delta_y));
    }
    let doublings = (-delta_y / WHEEL_PX_PER_DOUBLING).clamp(-MAX_DOUBLINGS, MAX_DOUBLINGS);
    let at = canvas.and_then(|canvas| {
        let area = canvas.get_bounding_client_rect();
        let (x, y) = (f64::from(event.client_x()) - area.left(), f64::from(event.client_y()) - area.top());
        let inside = (0.0..=area.width()).contains(&x) && (0.0..=area.height()).contains(&y);
        inside.then(|| axis_position(pt(x as f32, y as f32))).flatten()
    });
    match at {
        Some(at) => SessionMessage::Diagram(DiagramMessage::ZoomAt { times: libm::exp2f(doublings), at }),
        None => SessionMessage::Diagram(DiagramMessage::Zoom(if delta_y < 0.0 { 1 } else { -1 })),
    }
}
