//! All lectures that are here, and the one that is being given.

use std::rc::Rc;

use crate::lesson::Lecture;
use crate::session::lecture::edit::LectureField;
use crate::session::lecture::votes::Votes;
use crate::session::session::Session;
use crate::session::{Density, Panel, PresentMessage};

/// Messages to lectures.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureMessage {
    /// The lectures that ship have arrived. Without a text they could not be had.
    Loaded(Option<String>),
    /// Lectures of the person's own, as the browser has kept them.
    Recall(String),
    /// A lecture that somebody has sent, as a link or as the text of a file.
    Receive(String),
    /// Shows the steps of a lecture, or no longer.
    Look(Option<LectureName>),
    /// Gives it to a room from its beginning.
    Give(LectureName),
    /// Goes on where the last lecture was left.
    GoOn,
    /// A new one, with what is shown as its first step.
    New,
    /// Makes one that ships the person's own.
    Copy(LectureName),
    /// Deletes one of the person's own, by its place.
    Delete(u16),
    /// Restores the lecture that was deleted last.
    PutBack,
    /// Adds what is shown to the lecture that is looked at, else to the newest; without any, it begins one.
    Add,
    /// Adds the drawing of *Draw* to the same lecture as `Add` would.
    AddDrawing,
    /// Takes a step out of it, by its place.
    Remove(u16),
    /// Moves the step at this place by a number of places.
    Move(u16, i8),
    Write(LectureField, String),
    /// Adds a number of votes to the answer at this place, in the last round of voting.
    Count(u16, i16),
    /// The room votes again.
    VoteAgain,
}

/// Which lecture is meant, by its place in its list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LectureName {
    Shipped(u16),
    Own(u16),
    /// The parts of a lesson, by its id.
    Lesson(String),
}

/// Lecture that is being given. Before its first step stands its question, after the last one what is to be remembered.
#[derive(Clone, Debug)]
pub(in crate::session) struct OpenLecture {
    pub lecture: Rc<Lecture>,
    /// 0: the question; then the steps, from 1.
    pub at: usize,
}

/// Lectures of the person, and those that ship.
#[derive(Default)]
pub struct LectureDesk {
    pub(in crate::session) shipped: Vec<Lecture>,
    /// Their file could not be had.
    pub(in crate::session) is_missing: bool,
    pub(in crate::session) own: Vec<Lecture>,
    /// Number of changes, by which the page knows when to store them.
    pub noted: u32,
    pub(in crate::session) selected: Option<LectureName>,
    pub(in crate::session) open: Option<OpenLecture>,
    /// Lecture that was left before its end.
    pub(in crate::session) left: Option<OpenLecture>,
    pub(in crate::session) deleted: Option<(usize, Lecture)>,
    pub(in crate::session) votes: Votes,
}

/// Lectures that are built in: natively all that ship. Read once.
#[cfg(not(target_arch = "wasm32"))]
static BUILT_IN: std::sync::LazyLock<Vec<Lecture>> =
    std::sync::LazyLock::new(|| Lecture::read_all(include_str!("../../lesson/lectures.json")));

impl LectureDesk {
    /// The person's own lectures, for the browser to keep.
    pub fn write(&self) -> String {
        serde_json::to_string(&self.own).unwrap_or_default()
    }

    pub(in crate::session) fn change(&mut self) {
        self.noted += 1;
    }

    /// Lectures that ship, as far as they are here.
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
                self.workspace.lectures.is_missing = all.is_empty();
                self.workspace.lectures.shipped = all;
            }
            LectureMessage::Recall(text) => self.workspace.lectures.own = Lecture::read_all(&text),
            LectureMessage::Receive(text) => self.receive_lecture(&text),
            LectureMessage::Look(name) => {
                self.workspace.lectures.selected = name;
                self.view.panel = Panel::Learn;
            }
            LectureMessage::Give(name) => match self.lecture(&name) {
                Some(lecture) => self.give(OpenLecture { lecture: Rc::new(lecture), at: 0 }),
                None => self.refuse("This lecture is not here. Learn lists those that are.".to_owned()),
            },
            LectureMessage::GoOn => match self.workspace.lectures.left.take() {
                Some(left) => self.give(left),
                None => self.refuse("No lecture was left before its end.".to_owned()),
            },
            LectureMessage::Count(answer, by) => self.count_votes(answer, by),
            LectureMessage::VoteAgain => self.vote_again(),
            message => self.edit_lecture(message),
        }
    }

    pub(in crate::session) fn lecture(&self, name: &LectureName) -> Option<Lecture> {
        let desk = &self.workspace.lectures;
        match name {
            LectureName::Shipped(place) => desk.shipped().get(usize::from(*place)).cloned(),
            LectureName::Own(place) => desk.own.get(usize::from(*place)).cloned(),
            LectureName::Lesson(id) => self.workspace.learning.lessons().get(id).map(Lecture::of_lesson),
        }
    }

    /// Whether the page is to fetch the lectures that ship.
    pub fn wants_lectures(&self) -> bool {
        let desk = &self.workspace.lectures;
        self.view.panel == Panel::Learn && desk.shipped.is_empty() && !desk.is_missing
    }

    fn receive_lecture(&mut self, text: &str) {
        let read = if Lecture::is_link(text) { Lecture::from_link(text) } else { Lecture::read(text) };
        match read {
            Ok(lecture) => {
                self.keep_lecture(lecture);
                self.notify("The lecture is among yours now.".to_owned());
            }
            Err(error) => self.refuse(format!("Not opened: {error}.")),
        }
    }

    /// Puts a lecture at the beginning of the person's own, and shows its steps.
    pub(in crate::session) fn keep_lecture(&mut self, lecture: Lecture) {
        let desk = &mut self.workspace.lectures;
        desk.own.retain(|own| *own != lecture);
        desk.own.insert(0, lecture);
        desk.selected = Some(LectureName::Own(0));
        desk.change();
        self.view.panel = Panel::Learn;
        self.playback.playing = false;
    }

    fn give(&mut self, open: OpenLecture) {
        let at = open.at;
        if self.view.presenting.is_none() {
            self.update_presentation(PresentMessage::Toggle);
        }
        (self.view.panel, self.view.density) = (Panel::None, Density::Simple);
        self.workspace.lectures.open = Some(open);
        self.go_to_step(at);
    }
}
