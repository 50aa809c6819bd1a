//! Moving processes in the arena by hand: by dragging, or with a click while one is being moved.

use web_sys::PointerEvent;

use crate::model::ProcessId;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::Selection;
use crate::session::{ArenaMessage, SessionMessage, Shown};
use crate::ui::canvas::canvases::{CanvasId, Canvases};

/// A pointer that moves less than this between pressing and releasing has clicked, in px.
const DRAG_THRESHOLD: f64 = 6.0;

/// A process that was pressed.
pub struct ProcessDrag {
    process: ProcessId,
    press_position: (f64, f64),
    /// Does it move along with the pointer already?
    is_moving: bool,
}

impl ProcessDrag {
    pub fn start(canvas_id: CanvasId, hit: Option<HitTarget>, event: &PointerEvent) -> Option<ProcessDrag> {
        let (CanvasId::Arena, Some(HitTarget::Process(process)), false) = (canvas_id, hit, event.shift_key()) else {
            return None;
        };
        Some(ProcessDrag { process: ProcessId(process), press_position: pointer_position(event), is_moving: false })
    }

    /// Message that moves the process to the pointer, once the drag has passed the threshold.
    pub fn follow_pointer(
        &mut self,
        event: &PointerEvent,
        canvases: Option<&Canvases>,
        shown: &Shown,
    ) -> Option<SessionMessage> {
        let (x, y) = pointer_position(event);
        self.is_moving |= (x - self.press_position.0).abs().max((y - self.press_position.1).abs()) > DRAG_THRESHOLD;
        if event.buttons() == 0 || !self.is_moving {
            return None;
        }
        move_message(canvases, shown, self.process, event)
    }
}

/// In moving mode, the message that puts the selected process where the background or a link was clicked.
pub fn click_message(
    hit: Option<HitTarget>,
    event: &PointerEvent,
    canvases: Option<&Canvases>,
    shown: &Shown,
) -> Option<SessionMessage> {
    let (true, Selection::Process(process)) = (shown.view.looks.moving, shown.selection.selection) else {
        return None;
    };
    matches!(hit, None | Some(HitTarget::Link(..))).then(|| move_message(canvases, shown, process, event)).flatten()
}

fn pointer_position(event: &PointerEvent) -> (f64, f64) {
    (f64::from(event.offset_x()), f64::from(event.offset_y()))
}

fn move_message(
    canvases: Option<&Canvases>,
    shown: &Shown,
    process: ProcessId,
    event: &PointerEvent,
) -> Option<SessionMessage> {
    let (x, y) = pointer_position(event);
    let shift = canvases?.process_offset_to(shown, process, x as f32, y as f32)?;
    Some(SessionMessage::Arena(ArenaMessage::MoveTo(process, shift)))
}
