//! Closes whatever is on top, which may belong to any feature.

use crate::player::interfere::fault_form::close_fault_form;
use crate::player::message::Panel;
use crate::player::replay::stop_opening;
use crate::scene::input::scene_input::Selection;
use crate::session::message::route::Page;
use crate::session::message::{Input, SpeakerMessage};
use crate::session::session::Session;

impl Session {
    /// Closes or ends what lies uppermost, one thing at a time; where there is nothing, the selection is cleared.
    pub(in crate::session) fn close_topmost(&mut self) {
        let page = self.navigation.route.page;
        let Session { player, workspace: features, .. } = self;
        if stop_opening(player) {
            return;
        }
        // A program that browses the shelves first goes back a page.
        if matches!(page, Page::Scenarios | Page::Code)
            && player.view.panel == Panel::None
            && features.explore.go_back()
        {
            return;
        }
        let has_popover = player.has_card();
        if player.view.panel == Panel::Interfere {
            close_fault_form(player);
        } else if player.view.panel != Panel::None {
            player.view.panel = Panel::None;
            features.keymap.awaits = None;
            features.explore.open();
        } else if page.lies_over_run() || page.has_own_runs() && player.view.presenting.is_none() {
            self.set_page(Page::Run);
        } else if player.selection.split.is_some() {
            player.selection.split = None;
        } else if player.causality.pinned.take().is_some() {
            player.selection.selection = Selection::Nothing;
        } else if player.shows_why() {
            player.view.explains = false;
        } else if player.view.looks.moving {
            player.view.looks.moving = false;
        } else if player.view.presenting.is_some_and(|it| it.has_overlay() || player.open_tool().is_none())
            && !has_popover
        {
            self.route(Input::Speaker(SpeakerMessage::Escape));
        } else if player.selection.program_line.take().is_none()
            && player.causality.slide.take().is_none()
            && player.causality.explained.take().is_none()
            && player.comparison.compare.take().is_none()
            && (player.selection.selection != Selection::Nothing || features.labs.too_late.take().is_none())
            && std::mem::take(&mut player.selection.selection) == Selection::Nothing
        {
            player.close_drawer();
        }
    }
}
