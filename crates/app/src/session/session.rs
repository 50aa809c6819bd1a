//! The session: the run, and the state of every feature beside it.

use std::cell::Cell;
use std::ops::{Deref, DerefMut};

use crate::catalog::{self, CatalogEntry};
use crate::question::QuestionRef;
use crate::session::analysis::check_panel::CheckPanel;
use crate::session::analysis::history::HistoryPanel;
use crate::session::analysis::sweep::SweepPanel;
use crate::session::assignment::desk::Assignments;
use crate::session::challenge::opening::Challenges;
use crate::session::charts::Charts;
use crate::session::drawing::draw::DrawingPanel;
use crate::session::events::event_filter::EventFilter;
use crate::session::explore::page::Explore;
use crate::session::lab::Labs;
use crate::session::lecture::desk::LectureLibrary;
use crate::session::lesson::learning::Learning;
use crate::session::message::EditorCommand;
use crate::session::message::route::Route;
use crate::session::opening::reading::ReadingPanel;
use crate::session::run::branches::UndoStack;
use crate::session::run::stage::{Feedback, RunChanges, Stage};
use crate::session::shown::Shown;
use crate::session::side_by_side::SideBySide;
use crate::session::state::lens::LensView;
use crate::session::work::autosave::SavedWork;
use crate::session::write::act::WritingPanel;
use crate::sim::{BuiltinScenario, Plan};
use crate::trace::BranchTree;

/// Session: the whole state of the page.
///
/// It dereferences to [`Shown`], so all fields and methods of that can be used on it.
pub struct Session {
    /// What one process can know at the playhead, while a lens is on.
    pub(super) lens_view: Option<LensView>,
    /// The run truncated at the playhead, while the future is hidden.
    pub(super) visible_past: Option<Box<Shown>>,
    /// Undo and redo history.
    pub(super) undo_stack: UndoStack,
    run_changes: RunChanges,
    /// Whether an input is on its way through the steps.
    pub(super) is_handling: bool,
    pub(super) navigation: Navigation,
    /// A command that the editor hasn't taken yet.
    pub editor_command: Cell<Option<EditorCommand>>,
    pub workspace: Workspace,
    pub feedback: Feedback,
}

/// Where the user is. Only `update` changes it.
#[derive(Clone, Default)]
pub(super) struct Navigation {
    pub route: Route,
    /// The serial number of the run when the route was last updated.
    pub run_serial: u32,
    /// Whether the run is only there because a session always has one.
    pub is_run_unopened: bool,
    /// The number of charts and comparisons that were shown.
    pub visits: u32,
    /// Whether the user came from the run to the charts or the comparison that are shown.
    pub is_over_run: bool,
    pub charts_replace_run: bool,
}

impl Deref for Session {
    type Target = Shown;

    fn deref(&self) -> &Shown {
        &self.workspace.shown
    }
}

impl DerefMut for Session {
    fn deref_mut(&mut self) -> &mut Shown {
        &mut self.workspace.shown
    }
}

impl From<Shown> for Session {
    fn from(shown: Shown) -> Session {
        Session {
            lens_view: None,
            visible_past: None,
            undo_stack: UndoStack::default(),
            run_changes: RunChanges::default(),
            is_handling: false,
            navigation: Navigation::default(),
            editor_command: Cell::new(None),
            workspace: Workspace::new(shown),
            feedback: Feedback::default(),
        }
    }
}

/// The shown run and the tools of the person, which outlive it. Each tool keeps its own state.
pub struct Workspace {
    /// The whole run, to which the session dereferences. The page draws [`Session::visible`], which may be truncated.
    pub shown: Shown,
    /// Library of runs and its search.
    pub explore: Explore,
    /// The model checker.
    pub checks: CheckPanel,
    /// Sweeps: the same plan under many seeds.
    pub sweeps: SweepPanel,
    pub histories: HistoryPanel,
    /// What the list of events shows.
    pub events: EventFilter,
    /// Drawing of a run.
    pub drawing: DrawingPanel,
    /// Files that are about to be opened.
    pub reading: ReadingPanel,
    /// The program that the person is writing, and the saved ones.
    pub writing: WritingPanel,
    /// The connection to the store, with the saved drawings and unfinished questions.
    pub work: SavedWork,
    /// Whether undone forks are shared with a run.
    pub shares_undone: bool,
    /// Lessons, and what was done in them.
    pub learning: Learning,
    /// Lectures, and the one that is being given.
    pub lectures: LectureLibrary,
    pub challenges: Challenges,
    pub labs: Labs,
    pub charts: Charts,
    pub side_by_side: SideBySide,
    pub assignments: Assignments,
    /// The question that is to be asked as soon as its file has arrived.
    pub awaited: Option<QuestionRef>,
}

impl Workspace {
    pub fn new(shown: Shown) -> Workspace {
        Workspace {
            shown,
            explore: Explore::default(),
            checks: CheckPanel::default(),
            sweeps: SweepPanel::default(),
            histories: HistoryPanel::default(),
            events: EventFilter::default(),
            drawing: DrawingPanel::default(),
            reading: ReadingPanel::default(),
            writing: WritingPanel::default(),
            work: SavedWork::default(),
            shares_undone: false,
            learning: Learning::default(),
            lectures: LectureLibrary::default(),
            challenges: Challenges::default(),
            labs: Labs::default(),
            charts: Charts::default(),
            side_by_side: SideBySide::default(),
            assignments: Assignments::default(),
            awaited: None,
        }
    }
}

impl Session {
    /// Opens one of the shipped scenarios.
    pub fn shipped(entry: &'static CatalogEntry, shipped: BuiltinScenario) -> Session {
        Shown::shipped(entry, shipped).into()
    }

    /// Opens a run of this plan, with `events` events recorded and the playhead at `open_at`.
    pub fn with_plan(entry: &'static CatalogEntry, plan: Plan, events: u32, open_at: u32) -> Session {
        Shown::with_plan(entry, plan, events, open_at).into()
    }

    pub fn from_branches(entry: &'static CatalogEntry, branches: BranchTree, branch: usize, event: u32) -> Session {
        Shown::from_branches(entry, branches, branch, event).into()
    }

    /// The run that is shown before anybody has chosen one.
    pub fn landing() -> Session {
        Shown::landing().into()
    }

    /// A session for a caller that opens a run right away, so that no scenario has to be recorded first.
    pub fn blank() -> Session {
        let entry = &catalog::loaded()[0];
        Session::with_plan(entry, Plan::new(entry.card), 1, 0)
    }

    pub fn free_run(entry: &'static CatalogEntry) -> Session {
        Shown::free_run(entry).into()
    }

    /// What the page shows: the whole run, what one process knows of it, or the past alone.
    pub fn visible(&self) -> &Shown {
        match (&self.lens_view, &self.visible_past) {
            (Some(lens_view), _) => &lens_view.shown,
            (None, Some(past)) => past,
            (None, None) => self,
        }
    }

    /// Whether the run is watched in the calm view, with no question or lesson.
    pub fn is_watched(&self) -> bool {
        self.workspace.shown.is_watched()
    }

    /// Records the shown branch until it has this many events.
    pub fn record_to(&mut self, events: u32) {
        self.recording_mut().record_to(events);
    }

    pub(super) fn stage(&mut self) -> Stage<'_> {
        self.parts().0
    }

    pub(super) fn parts(&mut self) -> (Stage<'_>, Features<'_>) {
        let Session { lens_view, undo_stack, run_changes, workspace, feedback, .. } = self;
        let Workspace {
            shown,
            shares_undone,
            awaited,
            explore,
            checks,
            sweeps,
            histories,
            events,
            drawing,
            reading,
            writing,
            work,
            learning,
            lectures,
            challenges,
            labs,
            charts,
            side_by_side,
            assignments: _,
        } = workspace;
        (
            Stage { shown, feedback, undo_stack, shares_undone, awaited, lens_view, run_changes },
            Features {
                explore,
                checks,
                sweeps,
                histories,
                events,
                drawing,
                reading,
                writing,
                work,
                learning,
                lectures,
                challenges,
                labs,
                charts,
                side_by_side,
            },
        )
    }
}

/// The features of a session, borrowed apart from its [`Stage`], so that one of them can change while it reads the run.
pub(super) struct Features<'a> {
    pub explore: &'a mut Explore,
    pub checks: &'a mut CheckPanel,
    pub sweeps: &'a mut SweepPanel,
    pub histories: &'a mut HistoryPanel,
    pub events: &'a mut EventFilter,
    pub drawing: &'a mut DrawingPanel,
    pub reading: &'a mut ReadingPanel,
    pub writing: &'a mut WritingPanel,
    pub work: &'a mut SavedWork,
    pub learning: &'a mut Learning,
    pub lectures: &'a mut LectureLibrary,
    pub challenges: &'a mut Challenges,
    pub labs: &'a mut Labs,
    pub charts: &'a mut Charts,
    pub side_by_side: &'a mut SideBySide,
}
