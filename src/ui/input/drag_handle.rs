//! Dragging with a pointer: the handle of a cut or an event along a lane, or the name of a lane across the others.

use crate::model::ProcessId;
use crate::scene::draw::display_list::HitTarget;
use crate::session::{CausalityMessage, LaneMessage, SessionMessage, Shown, ViewMessage};
use crate::ui::canvas::canvases::CanvasId;

/// Drag under way: the dragged thing, and the last message that it caused.
pub struct HandleDrag {
    target: Dragged,
    last: Option<SessionMessage>,
}

#[derive(Clone, Copy)]
enum Dragged {
    Handle(ProcessId),
    Event(u32),
    Lane(ProcessId),
}

impl HandleDrag {
    /// Starts a drag of the mark under the pointer: a handle, the name of a lane, or with the key Alt an event.
    pub fn of(pane: CanvasId, hit: Option<HitTarget>, alt: bool) -> Option<HandleDrag> {
        let target = match hit.filter(|_| pane == CanvasId::Diagram)? {
            HitTarget::Handle(process) => Dragged::Handle(ProcessId(process as u16)),
            HitTarget::Event(event) if alt => Dragged::Event(event),
            HitTarget::Process(process) => Dragged::Lane(ProcessId(process)),
            _ => return None,
        };
        Some(HandleDrag { target, last: None })
    }

    /// Message for a drag to this place of the time axis, and to the lane at this place among the lanes; `None` if
    /// nothing changes.
    pub fn dragged(&mut self, session: &Shown, (place, lane): (f32, u16)) -> Option<SessionMessage> {
        let message = match self.target {
            Dragged::Handle(process) => {
                let events = session.events_before(&session.time_scale(), process, place).max(1);
                SessionMessage::Causality(CausalityMessage::Cut(process, events))
            }
            Dragged::Event(event) => {
                SessionMessage::Causality(CausalityMessage::SlideTo(event, place.round().max(0.0) as u32))
            }
            Dragged::Lane(process) => {
                let lanes = session.view.looks.lanes.lanes(session.recording().plan().processes);
                let from = lanes.iter().position(|other| *other == process)? as i32;
                let by = i32::from(lane) - from;
                return (by != 0).then_some(SessionMessage::View(ViewMessage::Lane(LaneMessage::Drag(process, by))));
            }
        };
        (self.last.as_ref() != Some(&message)).then(|| self.last.insert(message).clone())
    }
}
