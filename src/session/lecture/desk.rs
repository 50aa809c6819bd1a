//! All loaded lectures, and the one that is being given.

use std::rc::Rc;

use crate::lesson::Lecture;
use crate::session::Panel;
use crate::session::lecture::edit::LectureField;
use crate::session::lecture::place::{PausedLecture, RunIdentity, StepProgress};
use crate::session::lecture::votes::Votes;
use crate::session::session::Session;

/// Messages to lectures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureMessage {
    /// The file of shipped lectures has arrived. `None`: fetching it failed.
    Loaded(Option<String>),
    /// Lectures of the person's own, as the browser has kept them.
    RestoreSaved(String),
    /// A lecture that somebody has sent, as a link or as the text of a file.
    Import(String),
    /// Shows the steps of a lecture. `None` hides them.
    Select(Option<LectureId>),
    /// Presents a lecture from its beginning.
    Present(LectureId),
    /// Goes on where the last lecture was left.
    Resume,
    /// Creates a lecture, with what is shown as its first step.
    New,
    /// Copies a shipped lecture to the person's own.
    Copy(LectureId),
    /// Deletes one of the person's own lectures, by its index.
    Delete(u16),
    /// Restores the lecture that was deleted last.
    UndoDelete,
    /// Adds what is shown as a step to the selected lecture, else to the newest, else to a new one.
    AddShown,
    /// Adds the drawing of *Draw* to the same lecture as `AddShown` would.
    AddDrawing,
    /// Removes the step with this index from the selected lecture.
    RemoveStep(u16),
    /// Moves the step with this index by an offset.
    MoveStep(u16, i8),
    SetField(LectureField, String),
    /// Adds a number of votes to the answer with this index, in the last round of voting.
    AddVotes(u16, i16),
    /// Begins another round of voting.
    VoteAgain,
}

/// Identifies a lecture: by its index in its list, or by its lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureId {
    Shipped(u16),
    Own(u16),
    /// The parts of a lesson, by its id.
    Lesson(String),
}

/// Lecture that is being given. A slide with its question precedes the steps, and one with its takeaway follows them.
#[derive(Clone, Debug)]
pub(in crate::session) struct OpenLecture {
    pub lecture: Rc<Lecture>,
    /// 0 for the opening slide; the steps are numbered from 1.
    pub step_number: usize,
    /// Set while the step isn't shown yet, as when its files are loading: the point at which it will continue.
    pub waiting: Option<StepProgress>,
    /// The run as the step showed it.
    pub step_run: Option<RunIdentity>,
}

impl OpenLecture {
    pub fn new(lecture: Rc<Lecture>, step_number: usize) -> OpenLecture {
        OpenLecture { lecture, step_number, waiting: None, step_run: None }
    }
}

/// Lectures of the person, and those that ship.
#[derive(Default)]
pub struct LectureLibrary {
    pub(in crate::session) shipped: Vec<Lecture>,
    /// Whether fetching the shipped lectures failed.
    pub(in crate::session) has_load_failed: bool,
    pub(in crate::session) own: Vec<Lecture>,
    /// Number of changes to the person's own lectures, by which the page knows when to store them.
    pub revision: u32,
    pub(in crate::session) selected: Option<LectureId>,
    pub(in crate::session) open: Option<OpenLecture>,
    /// Lecture that was left before its end.
    pub(in crate::session) interrupted: Option<PausedLecture>,
    /// The lecture that was deleted last and its index, for undo.
    pub(in crate::session) last_deleted: Option<(usize, Lecture)>,
    pub(in crate::session) votes: Votes,
}

/// The shipped lectures, compiled into native builds and parsed on first use.
#[cfg(not(target_arch = "wasm32"))]
static BUILT_IN: std::sync::LazyLock<Vec<Lecture>> =
    std::sync::LazyLock::new(|| Lecture::read_all(include_str!("../../lesson/lectures.json")));

impl LectureLibrary {
    /// The person's own lectures, for the browser to keep.
    pub fn own_to_json(&self) -> String {
        serde_json::to_string(&self.own).unwrap_or_default()
    }

    /// Replaces the person's own lectures by those from the store, and keeps the same lecture selected.
    pub(in crate::session) fn load_own(&mut self, lectures: Vec<Lecture>) {
        let old = std::mem::replace(&mut self.own, lectures);
        let Some(LectureId::Own(index)) = self.selected else { return };
        let new_index = old.get(usize::from(index)).and_then(|selected| {
            // If another tab has edited it, it is a new item that still has the same title or the same steps.
            let is_edited = |lecture: &Lecture| {
                !old.contains(lecture) && (lecture.title == selected.title || lecture.steps == selected.steps)
            };
            self.own.iter().position(|lecture| lecture == selected).or_else(|| self.own.iter().position(is_edited))
        });
        self.selected = new_index.and_then(|index| u16::try_from(index).ok()).map(LectureId::Own);
    }

    pub(in crate::session) fn bump_revision(&mut self) {
        self.revision += 1;
    }

    /// Shipped lectures; empty in the page until they are loaded.
    pub(in crate::session) fn shipped(&self) -> &[Lecture] {
        #[cfg(not(target_arch = "wasm32"))]
        if self.shipped.is_empty() {
            return &BUILT_IN;
        }
        &self.shipped
    }
}

impl Session {
    pub(in crate::session) fn update_lecture(&mut self, message: LectureMessage) {
        match message {
            LectureMessage::Loaded(text) => {
                let all = text.map(|text| Lecture::read_all(&text)).unwrap_or_default();
                self.workspace.lectures.has_load_failed = all.is_empty();
                self.workspace.lectures.shipped = all;
            }
            LectureMessage::RestoreSaved(text) => self.workspace.lectures.own = Lecture::read_all(&text),
            LectureMessage::Import(text) => self.import_lecture(&text),
            LectureMessage::Select(lecture_id) => {
                self.workspace.lectures.selected = lecture_id;
                self.view.panel = Panel::Learn;
            }
            LectureMessage::Present(lecture_id) => match self.lecture(&lecture_id) {
                Some(lecture) => self.present_lecture(OpenLecture::new(Rc::new(lecture), 0), self.wants_notes_window()),
                None => self.refuse("This lecture is not here. Learn lists those that are.".to_owned()),
            },
            LectureMessage::Resume => self.resume_lecture(),
            LectureMessage::AddVotes(answer, by) => self.add_votes(answer, by),
            LectureMessage::VoteAgain => self.vote_again(),
            message => self.edit_lecture(message),
        }
    }

    pub(in crate::session) fn lecture(&self, lecture_id: &LectureId) -> Option<Lecture> {
        let library = &self.workspace.lectures;
        match lecture_id {
            LectureId::Shipped(index) => library.shipped().get(usize::from(*index)).cloned(),
            LectureId::Own(index) => library.own.get(usize::from(*index)).cloned(),
            LectureId::Lesson(id) => self.workspace.learning.lessons().get(id).map(Lecture::of_lesson),
        }
    }

    /// Whether the page is to fetch the lectures that ship.
    pub fn wants_lectures(&self) -> bool {
        let library = &self.workspace.lectures;
        self.view.panel == Panel::Learn && library.shipped.is_empty() && !library.has_load_failed
    }

    fn import_lecture(&mut self, text: &str) {
        let parsed = if Lecture::is_link(text) { Lecture::from_link(text) } else { Lecture::read(text) };
        match parsed {
            Ok(lecture) => {
                self.add_own_lecture(lecture);
                self.notify("The lecture is among yours now.".to_owned());
            }
            Err(error) => self.refuse(format!("Not opened: {error}.")),
        }
    }

    /// Puts a lecture at the beginning of the person's own, and shows its steps.
    pub(in crate::session) fn add_own_lecture(&mut self, lecture: Lecture) {
        let library = &mut self.workspace.lectures;
        library.own.retain(|own| *own != lecture);
        library.own.insert(0, lecture);
        library.selected = Some(LectureId::Own(0));
        library.bump_revision();
        self.view.panel = Panel::Learn;
        self.playback.playing = false;
    }
}
