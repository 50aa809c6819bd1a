//! Pointer on the pictures: what it is over, and what pressing and dragging there mean.

use web_sys::{HtmlElement, PointerEvent, WheelEvent};
use yew::prelude::*;

use crate::model::ProcessId;
use crate::player::PlayerInput;
use crate::player::message::{CausalityMessage, CompareMessage, QuestionMessage, SelectionMessage, Tool};
use crate::scene::draw::display_list::HitTarget;
use crate::scene::input::scene_input::Selection;
use crate::session::{Input, Session};
use crate::ui::browser::browser;
use crate::ui::run_page;
use crate::ui::run_page::picture::marks::{POPOVER_ID, VARIABLES_ID};
use crate::ui::run_page::stage::Stage;
use crate::ui::widgets::tooltip;

/// What the pointer does on the picture.
pub enum PointerMessage {
    Move(PointerEvent),
    Press(PointerEvent),
    Click(MouseEvent),
    Wheel(WheelEvent),
    Leave,
    /// The focus has entered or left a message or a process.
    Focus,
}

impl Stage {
    pub fn follow_pointer(&mut self, message: PointerMessage) {
        match message {
            PointerMessage::Move(event) => {
                if !self.continue_time_drag(&event) {
                    self.hover_picture(&event);
                }
            }
            PointerMessage::Press(event) => self.start_time_drag(&event),
            PointerMessage::Click(event) => self.click_picture(event),
            PointerMessage::Wheel(event) => self.step_by_wheel(&event),
            PointerMessage::Leave => self.clear_hover(),
            PointerMessage::Focus => self.request_frame(),
        }
    }

    /// Shows the tooltip of the mark under the pointer.
    fn hover_picture(&self, event: &PointerEvent) {
        let mark = self.mark_at(event);
        self.label_hovered_message(mark.as_ref().map(|(id, _)| *id));
        show_mark_tooltip(&self.tooltip, &self.session.borrow(), mark, event);
    }

    /// Gives the message under the pointer its full label. With Causality open, an event gets its causal marks.
    fn label_hovered_message(&self, mark: Option<HitTarget>) {
        let follows_events = mark.is_some() && self.session.borrow().open_tool() == Some(Tool::Causality);
        let message = mark.filter(|mark| {
            matches!(mark, HitTarget::Message(_)) || follows_events && matches!(mark, HitTarget::Event(_))
        });
        let mut picture = self.picture.borrow_mut();
        let has_changed =
            picture.as_mut().is_some_and(|picture| std::mem::replace(&mut picture.hover, message) != message);
        if has_changed {
            self.request_frame();
        }
    }

    /// Mark of the picture under the pointer, with its sentence. A touch has a larger hit area.
    pub(super) fn mark_at(&self, event: &MouseEvent) -> Option<(HitTarget, String)> {
        let is_finger =
            wasm_bindgen::JsCast::dyn_ref::<PointerEvent>(event).is_some_and(|event| event.pointer_type() == "touch");
        self.picture.borrow().as_ref()?.hit_test(event.offset_x() as f32, event.offset_y() as f32, is_finger)
    }

    /// Press on the picture: the pressed mark may be an answer.
    fn click_picture(&mut self, event: MouseEvent) {
        if self.time_drag.take().is_some_and(|drag| drag.has_moved) {
            return;
        }
        let (x, y) = (event.offset_x() as f32, event.offset_y() as f32);
        let mark = self.mark_at(&event);
        let link_hit = || self.picture.borrow().as_ref().and_then(|picture| picture.link_at(x, y));
        let hit = mark.as_ref().map(|(id, _)| *id);
        // The lanes and the rows of the table reach up to the now line, so they give way to a link there.
        let hit = hit.filter(|id| !id.is_ground() && !matches!(id, HitTarget::Cell(..))).or_else(link_hit).or(hit);
        let compares_events = self.session.borrow().calm_run().compares_events();
        match hit {
            Some(HitTarget::Event(picked)) if compares_events => return self.pick_event(picked),
            Some(HitTarget::Other(event)) => return self.dispatch.emit(CompareMessage::Other(event).into()),
            _ => {}
        }
        let message = hit.and_then(|id| run_page::click_message(&self.session.borrow(), id));
        let message = message.or_else(|| self.move_cut_message(x, y));
        let is_event = matches!(hit, Some(HitTarget::Event(_)));
        let is_answer = matches!(message, Some(Input::Player(PlayerInput::Question(_))));
        if let Some(message) = message {
            self.dispatch.emit(message);
        }
        // The card exists only after the page has been rendered. A row of the table opens its variables.
        let is_row = matches!(hit, Some(HitTarget::Cell(..)));
        let (tooltip, session) = (self.tooltip.clone(), self.session.clone());
        wasm_bindgen_futures::spawn_local(async move {
            _ = browser::element(VARIABLES_ID).filter(|_| is_row).map(|variables| variables.set_attribute("open", ""));
            browser::element(POPOVER_ID).iter().for_each(browser::scroll_into_sight);

            // A finger cannot hover, so a tap shows the tooltip, unless it answers or opens a menu.
            let session = session.borrow();
            show_mark_tooltip(
                &tooltip,
                &session,
                mark.filter(|_| !is_answer && is_event && !session.has_card()),
                &event,
            );
        });
    }

    /// Message that moves the cut of a question's answer to the pressed point of a lane.
    fn move_cut_message(&self, x: f32, y: f32) -> Option<Input> {
        let session = self.session.borrow();
        session.question_view()?.cut?;
        let recording = session.recording();
        let is_on_lane = |event, lane| recording.row(event).and_then(|row| row.at_process()) == Some(ProcessId(lane));
        let (lane, last_event) = self.picture.borrow().as_ref()?.event_before(x, y, is_on_lane)?;
        let events_before =
            recording.causal_order().events_of(ProcessId(lane)).partition_point(|event| *event <= last_event) as u32;
        Some(QuestionMessage::MoveCut(ProcessId(lane), events_before).into())
    }

    /// Takes the label and the tooltip off the mark that the pointer was on.
    pub(in crate::ui) fn clear_hover(&self) {
        self.label_hovered_message(None);
        if let Some(tooltip) = self.tooltip.cast::<HtmlElement>() {
            tooltip::show(&tooltip, "", None);
        }
    }

    /// One click picks an event, and the next click picks the event to compare it with.
    fn pick_event(&self, event: u32) {
        let (select, starts_pair) = {
            let session = self.session.borrow();
            let (pinned, selection) = (session.visible().causality.pinned, session.visible().selection.selection);
            let has_pair = matches!(selection, Selection::Event(other) if Some(other) != pinned);
            let select = session.to_whole_run(SelectionMessage::Select(Selection::Event(event)).into());
            (select, pinned != Some(event) && (pinned.is_none() || has_pair))
        };
        self.dispatch.emit(select.into());
        if starts_pair {
            self.dispatch.emit(CausalityMessage::Pin.into());
        }
    }
}

/// Shows a tooltip that says what a mark is, and what its symbol means.
fn show_mark_tooltip(tooltip: &NodeRef, session: &Session, mark: Option<(HitTarget, String)>, event: &MouseEvent) {
    let Some(tooltip) = tooltip.cast::<HtmlElement>() else { return };
    let text = mark.map(|(id, label)| session.calm_run().hover_text(id, label));
    tooltip::show(&tooltip, &text.unwrap_or_default(), Some(event));
}
