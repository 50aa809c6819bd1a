//! The session and its one transition function.

use std::ops::{Deref, DerefMut};

use crate::catalog::CatalogEntry;
use crate::model::{Set, name_processes};
use crate::question::QuestionRef;
use crate::scene::input::time_scale::TimeAxis;
use crate::session::analysis::check::CheckPanel;
use crate::session::analysis::history::HistoryPanel;
use crate::session::analysis::sweep::SweepPanel;
use crate::session::challenge::opening::Challenges;
use crate::session::drawing::draw::DrawingPanel;
use crate::session::drawing::reading::ReadingPanel;
use crate::session::explore::page::{Explore, ExploreMessage};
use crate::session::lab::Labs;
use crate::session::lecture::desk::LectureLibrary;
use crate::session::lesson::learning::{Learning, LessonMessage};
use crate::session::message::SessionMessage;
use crate::session::questions::asked::QuestionMessage;
use crate::session::run::branches::UndoStack;
use crate::session::run::opening::OpenMessage;
use crate::session::shown::{Shown, View};
use crate::session::tools;
use crate::session::view::event_filter::EventFilter;
use crate::session::view::lens::LensView;
use crate::session::work::autosave::SavedWork;
use crate::session::write::act::WritingPanel;
use crate::session::{PanelMessage, PlaybackMessage, RunMessage};
use crate::sim::{BuiltinScenario, Plan};
use crate::trace::BranchTree;

/// Events a second while playing.
pub const SPEEDS: [f32; 9] = [0.25, 0.5, 1.0, 2.0, 4.0, 10.0, 50.0, 250.0, 1000.0];
pub(super) const DEFAULT_SPEED_INDEX: usize = 2;
/// Number of events that are recorded ahead after an act, so that the diagram shows its consequences.
pub(super) const RECORDED_AHEAD: u32 = 24;

/// A sentence for the person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub text: String,
    /// Whether something was refused or went wrong, rather than merely being told.
    pub bad: bool,
}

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
    pub workspace: Workspace,
    pub feedback: Feedback,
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
            workspace: Workspace::new(shown),
            feedback: Feedback::default(),
        }
    }
}

/// The shown run and the tools of the person, which outlive it. Each tool keeps its own state.
pub struct Workspace {
    /// The whole run, to which the session dereferences. The page draws [`Session::visible`], which may be truncated.
    pub(crate) shown: Shown,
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
    pub(crate) work: SavedWork,
    /// Whether undone forks are shared with a run.
    pub shares_undone: bool,
    /// Lessons, and what was done in them.
    pub learning: Learning,
    /// Lectures, and the one that is being given.
    pub lectures: LectureLibrary,
    pub challenges: Challenges,
    pub labs: Labs,
    /// The question that is to be asked as soon as its file has arrived.
    pub awaited: Option<QuestionRef>,
    /// Algorithms whose file of questions could not be fetched.
    pub(super) failed_question_files: Set<String>,
}

impl Workspace {
    pub(crate) fn new(shown: Shown) -> Workspace {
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
            awaited: None,
            failed_question_files: Set::new(),
        }
    }
}

/// Notices to the person.
#[derive(Clone, Debug, Default)]
pub struct Feedback {
    pub notice: Option<Notice>,
    /// The sentence for screen readers; changes with every step.
    pub spoken: String,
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

    pub fn free_run(entry: &'static CatalogEntry) -> Session {
        Shown::free_run(entry).into()
    }

    /// Does what the person asks. Every refusal becomes a notice, and nothing else changes.
    pub fn update(&mut self, message: impl Into<SessionMessage>) {
        let message = message.into();
        let (selection, spoken) = (self.selection.selection, self.feedback.spoken.clone());
        self.apply_and_refresh(message);
        if self.selection.selection != selection && self.feedback.spoken == spoken {
            self.feedback.spoken = self.visible().selection_sentence();
        }
    }

    fn apply_and_refresh(&mut self, message: SessionMessage) {
        let (old_position, old_lens) = ((self.playback.event, self.run.branch), self.lens.process);
        let is_manual = !matches!(message, SessionMessage::Playback(PlaybackMessage::Tick(_)));
        let is_act = matches!(message, SessionMessage::Act(_) | SessionMessage::Script(_) | SessionMessage::Branch(_));
        if self.is_ignored_while_blank(&message) {
            return;
        }
        let message = self.interpret_as_answer(message);
        match (old_lens, self.reveal_limit()) {
            (None, _) if self.apply_to_past(&message) => return,
            (None, None) => self.apply(message.clone()),
            (None, Some(limit)) => self.apply_within_limit(limit, message.clone()),
            (Some(process), _) => self.apply_through_lens(process, message.clone()),
        }
        self.refresh_question(&message);
        self.record_to_outcome();
        tools::after_message(self, &message);
        self.record_seen();
        let Some(process) = self.lens.process else {
            self.lens_view = None;
            self.refresh_past();
            if self.visible_past.is_some() && old_position != (self.playback.event, self.run.branch) {
                self.feedback.spoken = self.visible().playhead_sentence();
            }
            return;
        };
        self.visible_past = None;
        if is_act && old_lens.is_some() {
            let bad = self.feedback.notice.as_ref().is_some_and(|notice| notice.bad);
            let text = match bad {
                true => format!("Not now. Why not is more than {process} can know."),
                false => {
                    format!("Done, by a hand that sees everything. {process} learns of it only by what reaches it.")
                }
            };
            self.feedback.notice = Some(Notice { text, bad });
        }
        self.refresh_lens(process, is_manual);
        if old_lens != self.lens.process || old_position != (self.playback.event, self.run.branch) {
            self.feedback.spoken = format!("As {process} sees it: {}", self.visible().playhead_sentence());
        }
    }

    /// Applies a message to the whole run, regardless of a lens or a question's limit.
    pub(super) fn apply(&mut self, message: SessionMessage) {
        let (old_event, old_branch) = (self.playback.event, self.run.branch);
        self.caches.causal_overlay.clear();
        self.caches.cone_overlay.clear();
        if !matches!(
            message,
            SessionMessage::Playback(PlaybackMessage::Tick(_))
                | SessionMessage::Panel(PanelMessage::Say(_))
                | SessionMessage::Run(RunMessage::Opening(OpenMessage::Go(_)))
                | SessionMessage::Question(QuestionMessage::Loaded(..))
                | SessionMessage::Lesson(LessonMessage::Loaded(..))
                | SessionMessage::Explore(ExploreMessage::Learn(_))
        ) {
            self.feedback.notice = None;
        }
        match message {
            SessionMessage::Playback(message) => self.update_playback(message),
            SessionMessage::Select(message) => self.update_selection(message),
            SessionMessage::Act(message) => self.update_act(message),
            SessionMessage::Branch(message) => self.update_branches(message),
            SessionMessage::Question(message) => self.update_question(message),
            SessionMessage::Panel(message) => self.update_panel(message),
            message => tools::apply(self, message),
        }
        self.follow_branch_change(old_branch);
        if self.run.branch != old_branch {
            (self.causality.pinned, self.causality.cut) = (None, None);
        }
        if self.playback.playing
            || (self.playback.event, self.run.branch) != (old_event, old_branch)
            || self.view.looks.axis != TimeAxis::Step
        {
            self.causality.slide = None;
        }
        if (self.playback.event, self.run.branch) != (old_event, old_branch) {
            if self.playback.event != old_event + 1 || self.run.branch != old_branch {
                self.playback.jumps += 1;
            }
            self.diagram.scroll = None;
            if !self.playback.playing || self.view.speed <= DEFAULT_SPEED_INDEX + 1 {
                self.announce_playhead();
            }
        }
    }

    fn announce_playhead(&mut self) {
        self.feedback.spoken = self.playhead_sentence();
    }

    pub(super) fn refuse(&mut self, text: String) {
        self.feedback.notice = Some(Notice { text, bad: true });
    }

    pub(super) fn notify(&mut self, text: String) {
        self.feedback.notice = Some(Notice { text, bad: false });
    }

    /// Opens another run. The browser's Back button can return to the previous one.
    pub(super) fn open_run(&mut self, next: Shown) {
        self.run.left = self.fragment();
        // Cancel whatever was pending to be opened.
        (self.workspace.awaited, self.workspace.learning.pending_beat, self.run.opening) = (None, None, None);
        self.workspace.challenges.pending_link = None;
        self.undo_stack = UndoStack::default();
        self.replace_run(next);
        self.run.opened += 1;
    }

    /// Replaces the shown run and keeps the person's view settings. Returns the previous one.
    pub(super) fn replace_run(&mut self, mut next: Shown) -> Shown {
        if self.run.entry.card.id != next.run.entry.card.id {
            // The checker's settings are specific to an algorithm.
            self.workspace.checks = std::mem::take(&mut self.workspace.checks).with_defaults();
        }
        let (looks, panel) = (self.view.looks.clone().carried_over_to(&next.view.looks), next.view.panel);
        next.view = View { looks, panel, ..self.view.clone() };
        // A film's range of steps belongs to the old run.
        (next.view.picture.from, next.view.picture.to) = (None, None);
        next.playback.jumps = self.playback.jumps + 1;
        next.run.opened = self.run.opened;
        (next.run.opening, next.run.left) = (self.run.opening.take(), std::mem::take(&mut self.run.left));
        (self.lens_view, self.visible_past) = (None, None);
        let previous = std::mem::replace(&mut self.workspace.shown, next);
        name_processes(self.recording().plan().process_names());
        self.announce_playhead();
        previous
    }
}
