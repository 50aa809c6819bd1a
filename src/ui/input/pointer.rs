//! Pointer on the pictures: what it is over, and what pressing and dragging there mean.

use orrery_scene::internal::sign_meaning;
use web_sys::{HtmlElement, PointerEvent};
use yew::prelude::*;

use super::drag_handle::HandleDrag;
use super::drag_process::{self, ProcessDrag};
use crate::model::ProcessId;
use crate::scene::draw::display_list::HitTarget;
use crate::scene::draw::path::pt;
use crate::scene::input::scene_input::Selection;
use crate::session::{
    CompareMessage, PlaybackMessage, QuestionMessage, SelectionMessage, SessionMessage, SplitMessage, ViewMessage,
};
use crate::ui::app::{App, AppMessage};
use crate::ui::browser::browser;
use crate::ui::calm;
use crate::ui::canvas::canvases::CanvasId;
use crate::ui::layout::presentation;
use crate::ui::widgets::tooltip;

/// Least length of a line that splits the network, px; anything shorter is a click.
pub(super) const MIN_SPLIT_LINE_PX: f32 = 24.0;

impl App {
    pub(in crate::ui) fn hit_test(
        &self,
        canvas_id: CanvasId,
        x: f64,
        y: f64,
        touch: bool,
    ) -> Option<(HitTarget, String)> {
        self.canvases.borrow().as_ref()?.hit_test(canvas_id, x as f32, y as f32, touch)
    }

    /// The event nearest to this point of the diagram.
    pub(in crate::ui) fn step_at(&self, x: f64, y: f64) -> Option<u32> {
        let session = self.session.borrow();
        self.canvases.borrow().as_ref().map(|canvases| canvases.step_at(session.visible(), x as f32, y as f32))
    }

    pub(in crate::ui) fn on_pointer_move(&mut self, ctx: &Context<Self>, canvas_id: CanvasId, event: &PointerEvent) {
        presentation::follow_pointer(&self.pointer_marks, event);
        let (x, y) = (f64::from(event.offset_x()), f64::from(event.offset_y()));
        if let Some(handle_drag) = &mut self.handle_drag {
            let at = pt(x as f32, y as f32);
            let position = self
                .canvases
                .borrow()
                .as_ref()
                .map_or((0.0, 0), |canvases| (canvases.axis_position(at).1, canvases.lane_at(at)));
            let drag_message = handle_drag.drag_to(&self.session.borrow(), position);
            return drag_message
                .into_iter()
                .for_each(|message| ctx.link().send_message(AppMessage::Session(message.into())));
        }
        if self.is_scrubbing && canvas_id == CanvasId::Diagram {
            let step = self.step_at(x, y);
            if let Some(step) = step.filter(|step| *step != self.session.borrow().visible().playback.event) {
                let message = self.session.borrow().to_whole_run(SessionMessage::Playback(PlaybackMessage::Seek(step)));
                ctx.link().send_message(AppMessage::Session(message.into()));
            }
            return;
        }
        if let (Some(from), CanvasId::Arena) = (self.split_start, canvas_id) {
            let to = pt(x as f32, y as f32);
            if event.buttons() == 0 {
                self.split_start = None;
            } else if from.distance(to) > MIN_SPLIT_LINE_PX {
                let (session, canvases) = (self.session.borrow(), self.canvases.borrow());
                let processes_on_side = canvases
                    .as_ref()
                    .map_or(Vec::new(), |canvases| canvases.processes_on_side(session.visible(), [from, to]));
                let message = SessionMessage::Split(SplitMessage::Line([from, to], processes_on_side));
                return ctx.link().send_message(AppMessage::Session(message.into()));
            }
        }
        if let (Some(process_drag), CanvasId::Arena) = (&mut self.process_drag, canvas_id) {
            let message = process_drag.follow_pointer(event, self.canvases.borrow().as_ref(), &self.session.borrow());
            if let Some(message) = message {
                return ctx.link().send_message(AppMessage::Session(message.into()));
            }
        }
        if self.gesture.is_active() && canvas_id == CanvasId::Diagram {
            let axis_position =
                |at| self.canvases.borrow().as_ref().map_or((0.0, 0.0), |canvases| canvases.axis_position(at));
            let messages = self.gesture.move_finger(event.pointer_id(), pt(x as f32, y as f32), axis_position);
            return messages
                .into_iter()
                .for_each(|message| ctx.link().send_message(AppMessage::Session(message.into())));
        }
        let hit = self.hit_test(canvas_id, x, y, event.pointer_type() == "touch");
        self.set_hover(hit, Some(event));
    }

    /// Shows the tooltip of the mark under the pointer in the calm view.
    pub(in crate::ui) fn hover_calm_picture(&self, event: &PointerEvent) {
        presentation::follow_pointer(&self.pointer_marks, event);
        let mark = self.mark_at(event);
        self.label_hovered_message(mark.as_ref().map(|(id, _)| *id));
        self.show_mark_tooltip(mark, event);
    }

    /// Gives the message under the pointer its full label in the Simple view.
    fn label_hovered_message(&self, mark: Option<HitTarget>) {
        let message = mark.filter(|mark| matches!(mark, HitTarget::Message(_)));
        let mut picture = self.calm_picture.borrow_mut();
        let has_changed =
            picture.as_mut().is_some_and(|picture| std::mem::replace(&mut picture.hover, message) != message);
        if let Some(animation) = self.animation.as_ref().filter(|_| has_changed) {
            animation.request_frame();
        }
    }

    /// Mark of the calm view under the pointer, with its sentence. A touch has a larger hit area.
    fn mark_at(&self, event: &MouseEvent) -> Option<(HitTarget, String)> {
        let is_finger =
            wasm_bindgen::JsCast::dyn_ref::<PointerEvent>(event).is_some_and(|event| event.pointer_type() == "touch");
        self.calm_picture.borrow().as_ref()?.hit_test(event.offset_x() as f32, event.offset_y() as f32, is_finger)
    }

    /// Shows a tooltip that says what an event or a message is, and what its symbol means.
    fn show_mark_tooltip(&self, mark: Option<(HitTarget, String)>, event: &MouseEvent) {
        let Some(tooltip) = self.tooltip.cast::<HtmlElement>() else { return };
        let mark = mark.filter(|(id, _)| matches!(id, HitTarget::Event(_) | HitTarget::Message(_)));
        let text = mark.map(|(id, label)| match sign_meaning(self.session.borrow().calm_run().recording(), id) {
            Some(meaning) => format!("{label} {meaning}"),
            None => label,
        });
        tooltip::show(&tooltip, &text.unwrap_or_default(), Some(event));
    }

    /// Press on the picture of the calm view: the pressed mark may be an answer.
    pub(in crate::ui) fn click_calm_picture(&mut self, ctx: &Context<Self>, event: &MouseEvent) {
        if self.time_drag.take().is_some_and(|drag| drag.has_moved) || self.finish_partition_drag(ctx) {
            return;
        }
        let (x, y) = (event.offset_x() as f32, event.offset_y() as f32);
        let mark = self.mark_at(event);
        let link_hit = || self.calm_picture.borrow().as_ref().and_then(|picture| picture.link_at(x, y));
        let hit = mark.as_ref().map(|(id, _)| *id);
        // The lanes and the rows of the table reach up to the now line, so they give way to a link there.
        let hit = hit.filter(|id| !id.is_ground() && !matches!(id, HitTarget::Cell(..))).or_else(link_hit).or(hit);
        let message = hit.and_then(|id| calm::click_message(&self.session.borrow(), id));
        let message = message.or_else(|| self.move_cut_message(x, y));
        let opens_popover = matches!(hit, Some(HitTarget::Message(_)));
        let is_answer = matches!(message, Some(SessionMessage::Question(_)));
        if let Some(message) = message {
            self.perform(ctx, message.into());
        }
        if matches!(hit, Some(HitTarget::Cell(..))) {
            // A row of the table opens the variables. They exist only after the page has been rendered.
            wasm_bindgen_futures::spawn_local(async {
                _ = browser::element(calm::VARIABLES_ID).map(|variables| variables.set_attribute("open", ""));
            });
        }
        // A finger cannot hover, so a tap shows the tooltip, unless it answers or opens a menu.
        self.show_mark_tooltip(mark.filter(|_| !is_answer && !opens_popover), event);
    }

    /// Message that moves the cut of a question's answer to the pressed point of a lane.
    fn move_cut_message(&self, x: f32, y: f32) -> Option<SessionMessage> {
        let session = self.session.borrow();
        session.question_view()?.cut?;
        let recording = session.recording();
        let is_on_lane = |event, lane| recording.row(event).and_then(|row| row.at_process()) == Some(ProcessId(lane));
        let (lane, last_event) = self.calm_picture.borrow().as_ref()?.event_before(x, y, is_on_lane)?;
        let events_before =
            recording.causal_order().events_of(ProcessId(lane)).partition_point(|event| *event <= last_event) as u32;
        Some(QuestionMessage::MoveCut(ProcessId(lane), events_before).into())
    }

    /// Highlights the mark under the pointer and shows its sentence as a tooltip.
    pub(in crate::ui) fn set_hover(&mut self, hit: Option<(HitTarget, String)>, event: Option<&PointerEvent>) {
        self.label_hovered_message(None);
        let id = hit.as_ref().map(|(id, _)| *id).filter(|id| !id.is_ground());
        let changed = self.canvases.borrow().as_ref().is_some_and(|canvases| canvases.hover != id);
        if changed {
            if let Some(canvases) = self.canvases.borrow_mut().as_mut() {
                canvases.hover = id;
            }
            if let Some(animation) = &self.animation {
                animation.request_frame();
            }
        }
        let Some(tooltip) = self.tooltip.cast::<HtmlElement>() else { return };
        let text = hit
            .filter(|(id, _)| !id.is_ground())
            .map_or(String::new(), |(id, label)| self.session.borrow().visible().tooltip_of(id, label));
        tooltip::show(&tooltip, &text, event.map(AsRef::as_ref));
    }

    pub(in crate::ui) fn on_pointer_down(&mut self, ctx: &Context<Self>, canvas_id: CanvasId, event: &PointerEvent) {
        let (x, y) = (f64::from(event.offset_x()), f64::from(event.offset_y()));
        let hit = self.hit_test(canvas_id, x, y, event.pointer_type() == "touch").map(|(id, _)| id);
        let move_message =
            drag_process::click_message(hit, event, self.canvases.borrow().as_ref(), &self.session.borrow());
        if let (Some(message), CanvasId::Arena) = (move_message, canvas_id) {
            return self.perform(ctx, message.into());
        }
        self.process_drag = ProcessDrag::start(canvas_id, hit, event);
        // A press between the processes starts a line that partitions the network.
        let starts_split = canvas_id == CanvasId::Arena && matches!(hit, None | Some(HitTarget::Link(..)));
        self.split_start = starts_split.then(|| pt(x as f32, y as f32));
        if canvas_id == CanvasId::Diagram {
            let on_background = hit.is_none_or(|id| matches!(id, HitTarget::Lane(_)));
            let is_second_finger = self.gesture.press(event.pointer_id(), pt(x as f32, y as f32), on_background);
            if on_background || is_second_finger {
                browser::capture_pointer(&self.diagram, event);
                return;
            }
        }
        self.handle_drag = HandleDrag::start(canvas_id, hit, event.alt_key());
        if self.handle_drag.is_some() {
            browser::capture_pointer(&self.diagram, event);
        }
        let message = match hit {
            // Select what is grabbed, so that keys and buttons act on it too.
            Some(HitTarget::Handle(process)) => {
                SessionMessage::Select(SelectionMessage::Select(Selection::Process(ProcessId(process as u16))))
            }
            Some(HitTarget::Event(event_number)) if event.alt_key() => {
                SessionMessage::Select(SelectionMessage::Select(Selection::Event(event_number)))
            }
            Some(HitTarget::Event(event_number)) => SessionMessage::Playback(PlaybackMessage::Seek(event_number)),
            Some(HitTarget::Stack(from, to)) => {
                SessionMessage::Select(SelectionMessage::OnLink(ProcessId(from), ProcessId(to)))
            }
            Some(HitTarget::Other(event_number)) => SessionMessage::Compare(CompareMessage::Other(event_number)),
            Some(HitTarget::Message(serial)) => {
                SessionMessage::Select(SelectionMessage::Select(Selection::Message(serial)))
            }
            Some(HitTarget::Process(process)) if event.shift_key() => {
                SessionMessage::Split(SplitMessage::Tick(ProcessId(process)))
            }
            Some(HitTarget::Process(process)) => {
                SessionMessage::Select(SelectionMessage::Select(Selection::Process(ProcessId(process))))
            }
            Some(HitTarget::Link(from, to)) => {
                SessionMessage::Select(SelectionMessage::Select(Selection::Link(ProcessId(from), ProcessId(to))))
            }
            Some(HitTarget::Unit) => SessionMessage::View(ViewMessage::NextAxis),
            Some(HitTarget::Fold(first)) => SessionMessage::View(ViewMessage::Unfold(first)),
            Some(HitTarget::Axis | HitTarget::Playhead) => {
                self.is_scrubbing = true;
                browser::capture_pointer(&self.diagram, event);
                SessionMessage::Playback(PlaybackMessage::Seek(self.step_at(x, y).unwrap_or(0)))
            }
            _ => SessionMessage::Select(SelectionMessage::Select(Selection::Nothing)),
        };
        let message = self.session.borrow().to_whole_run(message);
        self.perform(ctx, message.into());
    }
}
