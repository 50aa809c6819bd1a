//! Going to a page, opening a panel, and closing whatever is on top, which may belong to any feature.

use crate::document::Density;
use crate::scene::input::scene_input::Selection;
use crate::session::interfere::fault_form::close_fault_form;
use crate::session::interfere::split::end_split;
use crate::session::message::route::{Page, Route};
use crate::session::message::{DrawMessage, Input, Panel, PanelMessage, SpeakerMessage};
use crate::session::opening::replay::stop_opening;
use crate::session::session::Session;
use crate::session::view::drawer::show_panel;

impl Session {
    /// The page that is shown. It stays while the search lies over it.
    pub(crate) fn current_route(&self) -> Route {
        let panel = if self.view.panel == Panel::Search { self.panel_under_search } else { self.view.panel };
        let (learning, lectures) = (&self.workspace.learning, &self.workspace.lectures);
        let page = match (panel, self.last_route.page) {
            (Panel::Learn, _) if learning.has_idea() => Page::Idea,
            // After a reload, for example, these three have nothing to show.
            (Panel::Learn, Page::Summary) if learning.finished_lesson.is_none() => Page::Practice,
            (Panel::Learn, Page::Lecture) if lectures.selected.is_none() => Page::Teach,
            (Panel::Learn, Page::Grades) if learning.submissions.rows.is_empty() => Page::Teach,
            (_, page) if panel != Panel::None && page.panel() == panel => return self.last_route.clone(),
            (Panel::Explore, _) => {
                let plan = self.recording().plan();
                let is_built_in = plan.program.is_none() && plan.recorded.is_none();
                return Route { page: Page::Scenarios, algorithm: is_built_in.then(|| self.card().id.to_owned()) };
            }
            (Panel::Learn, _) => Page::Practice,
            (Panel::Open, _) => Page::Create,
            (Panel::Draw, _) => Page::Draw,
            (Panel::Lab, _) => Page::Lab,
            _ if self.is_home() => Page::Home,
            _ => Page::Run,
        };
        page.into()
    }

    pub(in crate::session) fn go_to(&mut self, route: Route) {
        self.workspace.learning.idea = None;
        // The network may be back, so the lists get another chance to load.
        self.waiting.failed_lesson_files.clear();
        self.workspace.lectures.has_load_failed = false;
        self.under_home = None;
        match route.page {
            Page::Home => self.go_home(),
            Page::Draw if self.workspace.drawing.text.is_empty() => self.update(DrawMessage::Show),
            page => self.update(PanelMessage::Show(page.panel())),
        }
        self.last_route = route;
    }

    pub(in crate::session) fn update_panel(&mut self, message: PanelMessage) {
        match message {
            PanelMessage::Show(panel) => {
                let returns_to_teach = panel == Panel::Exercise && self.current_route().page == Page::Teach;
                if panel != Panel::Search && !returns_to_teach {
                    self.last_route = Route::default();
                }
                if !matches!(panel, Panel::None | Panel::Search | Panel::Keys) {
                    self.under_home = None;
                }
                show_panel(&mut self.stage(), panel);
                self.workspace.explore.open();
            }
            PanelMessage::Close => self.close_topmost(),
            PanelMessage::Dismiss => self.feedback.notice = None,
            PanelMessage::Say(text) => self.stage().notify(text),
        }
    }

    /// Closes or ends what lies uppermost, one thing at a time; where there is nothing, the selection is cleared.
    pub(in crate::session) fn close_topmost(&mut self) {
        if self.view.panel == Panel::Exercise && self.last_route.page == Page::Teach {
            return self.go_to(Page::Teach.into());
        }
        let page = self.current_route().page;
        let (stage, features) = &mut self.parts();
        if stop_opening(stage) {
            return;
        }
        // A program that browses the shelves first goes back a page.
        if stage.view.panel == Panel::Explore && features.explore.go_back() {
            return;
        }
        let is_inspected =
            matches!(stage.selection.selection, Selection::Process(_) | Selection::Message(_) | Selection::Link(..));
        let has_popover = is_inspected && stage.is_narrated();
        if stage.view.panel == Panel::Interfere {
            close_fault_form(stage);
        } else if stage.view.panel != Panel::None {
            stage.view.panel = if stage.view.panel == Panel::Search { page.panel() } else { Panel::None };
            stage.view.keymap.awaits = None;
            features.explore.open();
        } else if stage.selection.split.open || stage.drawer.is_some() && !stage.selection.group.is_empty() {
            end_split(stage);
        } else if stage.view.looks.moving {
            stage.view.looks.moving = false;
        } else if stage.view.presenting.is_some_and(|it| it.has_overlay() || stage.open_tool().is_none())
            && !has_popover
        {
            self.handle(Input::Speaker(SpeakerMessage::Escape));
        } else if stage.selection.program_line.take().is_none()
            && stage.causality.slide.take().is_none()
            && stage.causality.explained.take().is_none()
            && stage.comparison.compare.take().is_none()
            && (stage.selection.selection != Selection::Nothing || features.labs.too_late.take().is_none())
            && std::mem::take(&mut stage.selection.selection) == Selection::Nothing
            && stage.open_tool().is_some()
        {
            stage.view.density = Density::Simple;
        }
    }
}
