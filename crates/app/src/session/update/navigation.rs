//! Which page the user is on, and whether they have opened a run.
//!
//! Released messages and the features open panels instead of pages, so the route catches up after each message.

use crate::question::QuestionRef;
use crate::session::message::route::{Page, Route};
use crate::session::message::{DrawMessage, Input, Panel, QuestionMessage};
use crate::session::run_page::drawer::show_panel;
use crate::session::session::Session;

fn opening_question() -> QuestionMessage {
    let (algorithm, scenario) = (Some("two-phase-commit".to_owned()), "both-voted-yes".to_owned());
    QuestionMessage::Open(QuestionRef { algorithm, scenario, index: 0 })
}

impl Session {
    pub fn current_route(&self) -> Route {
        self.navigation.route.clone()
    }

    /// Whether this dialog lies over the current page. Every other panel is a page itself, or belongs to the run.
    fn keeps_page(&self, panel: Panel) -> bool {
        matches!(panel, Panel::Search | Panel::Keys | Panel::Exercise)
            || (panel, self.navigation.route.page) == (Panel::Share, Page::Draw)
    }

    pub fn has_opened_run(&self) -> bool {
        !self.navigation.is_run_unopened
    }

    /// Opens the run that a script finds at the site's own address.
    pub fn ask_opening_question(&mut self) {
        self.handle(opening_question());
    }

    /// Records that the user didn't ask for the current run, so that no page mentions it.
    pub fn disown_run(&mut self) {
        self.navigation.is_run_unopened = true;
    }

    /// Makes the current run the user's own, which ends the home page.
    pub fn adopt_run(&mut self) {
        self.navigation.is_run_unopened = false;
        self.follow_with_route();
    }

    pub(super) fn go_home(&mut self) {
        self.route(opening_question().into());
        self.navigation.run_serial = self.run.opened;
        self.disown_run();
        (self.view.panel, self.navigation.route) = (Panel::None, Page::Home.into());
    }

    pub(in crate::session) fn go_to(&mut self, mut route: Route) {
        self.workspace.learning.idea = None;
        // The network may be back, so the lists get another chance to load.
        self.waiting.failed_lesson_files.clear();
        self.workspace.lectures.has_load_failed = false;
        if let Some(item) = route.item.take() {
            self.reopen_item(route.page, &item);
        }
        match route.page {
            Page::Home => return self.go_home(),
            // Its address doesn't say which lecture it was.
            Page::TitleSlide => return self.go_to(Page::Teach.into()),
            Page::Draw if self.workspace.drawing.text.is_empty() => self.route(DrawMessage::Show.into()),
            page => self.open_panel(page.panel()),
        }
        if route.page == Page::Grades {
            self.check_class();
        }
        self.navigation.is_run_unopened &= route.page != Page::Run;
        self.navigation.route = route;
    }

    /// Opens a run for the current page to show, without going to the run's own page.
    pub(super) fn keeping_page(&mut self, open_run: impl FnOnce(&mut Session)) {
        let (panel, route) = (self.view.panel, self.current_route());
        open_run(self);
        (self.view.panel, self.navigation.route, self.navigation.run_serial) = (panel, route, self.run.opened);
    }

    pub(super) fn open_panel(&mut self, panel: Panel) {
        if !self.keeps_page(panel) {
            self.navigation.route = Route::default();
        }
        show_panel(&mut self.stage(), panel);
        let of_run = || self.has_opened_run().then(|| self.run.entry.card.id.to_owned());
        self.workspace.explore.algorithm = self.current_route().algorithm.or_else(of_run);
        self.workspace.explore.open();
    }

    /// The panel that is left when the open one closes.
    pub(super) fn panel_underneath(&self) -> Panel {
        if self.keeps_page(self.view.panel) { self.navigation.route.page.panel() } else { Panel::None }
    }

    /// Brings the route in step with a message that has been applied.
    pub(super) fn follow_with_route(&mut self) {
        if self.navigation.run_serial != self.run.opened {
            (self.navigation.run_serial, self.navigation.is_run_unopened) = (self.run.opened, false);
        } else if self.keeps_page(self.view.panel) {
            return;
        }
        let (learning, lectures) = (&self.workspace.learning, &self.workspace.lectures);
        let has_nothing_to_show = !self.has_opened_run() && self.view.presenting.is_none();
        let page = match (self.view.panel, self.navigation.route.page) {
            (Panel::None, _) if lectures.open.as_ref().is_some_and(|open| open.step_number == 0) => Page::TitleSlide,
            (Panel::None, Page::TitleSlide) if has_nothing_to_show => {
                return self.route(Input::Go(Page::Teach.into()));
            }
            (Panel::None, Page::Home) if has_nothing_to_show => return,
            (Panel::None, _) if learning.is_at_problem(self) => Page::Problem,
            (Panel::None, _) => Page::Run,
            (Panel::Learn, _) if learning.has_idea() => Page::Idea,
            // These pages have nothing to show, for example because it was deleted.
            (Panel::Learn, Page::Idea) => Page::Practice,
            (Panel::Learn, Page::Summary) if learning.finished_lesson.is_none() => Page::Practice,
            (Panel::Learn, Page::Lecture) if lectures.selected.is_none() => Page::Teach,
            (Panel::Learn, Page::Grades) if learning.submissions.rows.is_empty() => Page::Teach,
            (panel, page) if page.panel() == panel => return,
            (Panel::Explore, _) => Page::Scenarios,
            (Panel::Learn, _) => Page::Practice,
            (Panel::Open, _) => Page::Create,
            (Panel::Draw, _) => Page::Draw,
            (Panel::Lab, _) => Page::Lab,
            _ if learning.is_at_problem(self) => Page::Problem,
            _ => Page::Run,
        };
        let plan = self.recording().plan();
        let has_algorithm = page == Page::Scenarios && plan.program.is_none() && plan.recorded.is_none();
        self.navigation.route = Route { page, algorithm: has_algorithm.then(|| self.card().id.to_owned()), item: None };
    }
}
