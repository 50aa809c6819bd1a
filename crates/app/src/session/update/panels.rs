//! Opening a panel, and closing whatever is on top, which may belong to any feature.

use crate::scene::input::scene_input::Selection;
use crate::session::interfere::fault_form::close_fault_form;
use crate::session::interfere::split::end_split;
use crate::session::message::route::Page;
use crate::session::message::{Input, Panel, PanelMessage, SpeakerMessage};
use crate::session::opening::replay::stop_opening;
use crate::session::session::Session;

impl Session {
    pub(in crate::session) fn update_panel(&mut self, message: PanelMessage) {
        match message {
            PanelMessage::Show(panel) => self.open_panel(panel),
            PanelMessage::Close => self.close_topmost(),
            PanelMessage::Dismiss => self.feedback.notice = None,
            PanelMessage::Say(text) => self.stage().notify(text),
        }
    }

    /// Closes or ends what lies uppermost, one thing at a time; where there is nothing, the selection is cleared.
    pub(in crate::session) fn close_topmost(&mut self) {
        let page = self.navigation.route.page;
        let (stage, features) = &mut self.parts();
        if stop_opening(stage) {
            return;
        }
        // A program that browses the shelves first goes back a page.
        if matches!(page, Page::Scenarios | Page::Code) && stage.view.panel == Panel::None && features.explore.go_back()
        {
            return;
        }
        let is_inspected =
            matches!(stage.selection.selection, Selection::Process(_) | Selection::Message(_) | Selection::Link(..));
        let has_popover = is_inspected && stage.is_narrated();
        if stage.view.panel == Panel::Interfere {
            close_fault_form(stage);
        } else if stage.view.panel != Panel::None {
            stage.view.panel = Panel::None;
            stage.view.keymap.awaits = None;
            features.explore.open();
        } else if page.lies_over_run() || page.has_own_runs() && stage.view.presenting.is_none() {
            self.set_page(Page::Run);
        } else if stage.selection.split.open || stage.drawer.is_some() && !stage.selection.group.is_empty() {
            end_split(stage);
        } else if stage.view.looks.moving {
            stage.view.looks.moving = false;
        } else if stage.view.presenting.is_some_and(|it| it.has_overlay() || stage.open_tool().is_none())
            && !has_popover
        {
            self.route(Input::Speaker(SpeakerMessage::Escape));
        } else if stage.selection.program_line.take().is_none()
            && stage.causality.slide.take().is_none()
            && stage.causality.explained.take().is_none()
            && stage.comparison.compare.take().is_none()
            && (stage.selection.selection != Selection::Nothing || features.labs.too_late.take().is_none())
            && std::mem::take(&mut stage.selection.selection) == Selection::Nothing
        {
            stage.close_drawer();
        }
    }
}
