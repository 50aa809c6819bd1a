//! Dragging with a pointer: the handle of a cut or an event along a lane, or the name of a lane across the others.

use crate::model::ProcessId;
use crate::scene::draw::display_list::HitTarget;
use crate::session::{CausalityMessage, LaneMessage, SessionMessage, Shown, ViewMessage};
use crate::ui::canvas::canvases::CanvasId;

/// Drag under way: the dragged thing, and the last message that it caused.
pub struct HandleDrag {
    target: DragTarget,
    last_message: Option<SessionMessage>,
}

#[derive(Clone, Copy)]
enum DragTarget {
    CutHandle(ProcessId),
    Event(u32),
    Lane(ProcessId),
}

impl HandleDrag {
    /// Starts a drag of the mark under the pointer: a handle, the name of a lane, or with the key Alt an event.
    pub fn start(canvas_id: CanvasId, hit: Option<HitTarget>, is_alt_pressed: bool) -> Option<HandleDrag> {
        let target = match hit.filter(|_| canvas_id == CanvasId::Diagram)? {
            HitTarget::Handle(process) => DragTarget::CutHandle(ProcessId(process as u16)),
            HitTarget::Event(event) if is_alt_pressed => DragTarget::Event(event),
            HitTarget::Process(process) => DragTarget::Lane(ProcessId(process)),
            _ => return None,
        };
        Some(HandleDrag { target, last_message: None })
    }

    /// Message for a drag to this position on the time axis and to the lane with this display index; `None` if nothing
    /// changes.
    pub fn drag_to(&mut self, shown: &Shown, (position, lane): (f32, u16)) -> Option<SessionMessage> {
        let message = match self.target {
            DragTarget::CutHandle(process) => {
                let events_before = shown.events_before(&shown.time_scale(), process, position).max(1);
                SessionMessage::Causality(CausalityMessage::Cut(process, events_before))
            }
            DragTarget::Event(event) => {
                SessionMessage::Causality(CausalityMessage::SlideTo(event, position.round().max(0.0) as u32))
            }
            DragTarget::Lane(process) => {
                let lanes = shown.view.looks.lanes.lanes(shown.recording().plan().processes);
                let old_index = lanes.iter().position(|other| *other == process)? as i32;
                let lane_offset = i32::from(lane) - old_index;
                return (lane_offset != 0)
                    .then_some(SessionMessage::View(ViewMessage::Lane(LaneMessage::Drag(process, lane_offset))));
            }
        };
        (self.last_message.as_ref() != Some(&message)).then(|| self.last_message.insert(message).clone())
    }
}
