//! Dragging through time in the calm view: the diagram, the now line, or a handle of a cut follows the pointer.

use web_sys::{PointerEvent, WheelEvent};

use crate::model::ProcessId;
use crate::player::message::{CausalityMessage, PlaybackMessage, QuestionMessage};
use crate::scene::draw::hit::HitTarget;
use crate::scene::run_view::options::Picture;
use crate::session::Input;
use crate::ui::browser::browser;
use crate::ui::run_page::stage::Stage;

/// Distance of the pointer that is one step, px.
const DRAG_PX_PER_STEP: f32 = 56.0;
/// Distance from the playhead within which a press grabs it, px.
const PLAYHEAD_GRAB_PX: f32 = 28.0;
/// Distance of a wheel or a touchpad that is one step, px: one notch.
const WHEEL_PX_PER_STEP: f64 = 80.0;

/// Drag along the time axis that is under way.
#[derive(Clone, Copy)]
pub struct TimeDrag {
    /// Position of the pointer along time when the drag began, px.
    start_px: f32,
    /// The event at the playhead when the drag began.
    start_event: u32,
    /// Whether the playhead is dragged, and not the diagram.
    drags_playhead: bool,
    /// The process whose handle of a cut is dragged instead of either.
    handle: Option<ProcessId>,
    /// Whether the drag has covered at least one step, so that its release is not a click.
    pub has_moved: bool,
}

impl Stage {
    pub(super) fn start_time_drag(&mut self, event: &PointerEvent) {
        self.time_drag = None;
        // A second finger turns the drag into a pinch.
        if event.pointer_type() == "touch" && !event.is_primary() {
            return;
        }
        // A drag goes on when the pointer crosses the switch that lies over the picture.
        browser::capture_pointer(&self.canvas, event);
        let session = self.session.borrow();
        // The other pictures show one moment, so they have no time to drag through.
        if session.calm_run().picture() != Picture::Timeline {
            return;
        }
        let picture = self.picture.borrow();
        let Some(picture) = picture.as_ref().filter(|_| event.button() == 0) else { return };
        let start_px = picture.axis_position(event.offset_x() as f32, event.offset_y() as f32);
        let drags_playhead = picture.distance_from_playhead(start_px) < PLAYHEAD_GRAB_PX;
        let handle = match self.mark_at(event) {
            Some((HitTarget::Handle(process), _)) => Some(ProcessId(process as u16)),
            _ => None,
        };
        self.time_drag = Some(TimeDrag {
            handle,
            start_px,
            start_event: session.visible().playback.event,
            drags_playhead,
            has_moved: false,
        });
    }

    /// Follows a move of the pointer. Returns whether a drag has gone at least one step.
    pub(super) fn continue_time_drag(&mut self, event: &PointerEvent) -> bool {
        let Some(mut drag) = self.time_drag.filter(|_| event.buttons() & 1 != 0) else { return false };
        let pointer_px = self
            .picture
            .borrow()
            .as_ref()
            .map(|picture| picture.axis_position(event.offset_x() as f32, event.offset_y() as f32));
        if let Some((process, position)) = drag.handle.zip(pointer_px) {
            self.time_drag = Some(TimeDrag { has_moved: true, ..drag });
            self.move_cut_to(process, position).into_iter().for_each(|it| self.dispatch.emit(it));
            return true;
        }
        let steps = pointer_px.map_or(0.0, |pointer_px| (pointer_px - drag.start_px) / DRAG_PX_PER_STEP).round() as i64;
        drag.has_moved |= steps != 0;
        self.time_drag = Some(drag);
        // Dragging the diagram forward goes back in time.
        let target_event = i64::from(drag.start_event) + if drag.drags_playhead { steps } else { -steps };
        let target_event = u32::try_from(target_event.max(0)).unwrap_or(u32::MAX);
        let seek = {
            let session = self.session.borrow();
            let shown = session.visible();
            let target_event = target_event.min(shown.recording().last());
            let seek = session.to_whole_run(PlaybackMessage::Seek(target_event).into());
            (target_event != shown.playback.event).then_some(seek)
        };
        seek.into_iter().for_each(|seek| self.dispatch.emit(seek.into()));
        drag.has_moved
    }

    /// The message that moves a question's cut, or else the user's own, to this position on a lane, if it isn't there.
    fn move_cut_to(&self, process: ProcessId, position: f32) -> Option<Input> {
        let session = self.session.borrow();
        let order = session.recording().causal_order();
        let events = order.events_of(process);
        let past = &events[..events.partition_point(|event| *event <= session.playback.event)];
        let count = self.picture.borrow().as_ref()?.count_before(past, position).max(1);
        match session.question_view().and_then(|question| question.cut) {
            Some(cut) => (cut.lanes.get(process.index()) != Some(&count))
                .then(|| QuestionMessage::MoveCut(process, count).into()),
            None => session
                .causality
                .cut
                .as_ref()
                .is_none_or(|cut| cut.of(process) != count)
                .then(|| CausalityMessage::Cut(process, count).into()),
        }
    }

    /// One notch of the wheel is one step, where the page itself cannot scroll.
    pub(super) fn step_by_wheel(&mut self, event: &WheelEvent) {
        let Some(remainder) = self.wheel_remainder.as_mut().filter(|_| !browser::can_scroll() && !event.ctrl_key())
        else {
            return;
        };
        *remainder += event.delta_y() + event.delta_x();
        let steps = (*remainder / WHEEL_PX_PER_STEP).trunc();
        if steps != 0.0 {
            *remainder -= steps * WHEEL_PX_PER_STEP;
            let session = self.session.borrow();
            let event = session.visible().playback.event;
            // At both ends of the run it does nothing.
            let is_at_end = steps < 0.0 && event == 0 || steps > 0.0 && event >= session.visible().recording().last();
            drop(session);
            if !is_at_end {
                let step = PlaybackMessage::Step(steps.signum() as i32);
                self.dispatch.emit(step.into());
            }
        }
    }
}
