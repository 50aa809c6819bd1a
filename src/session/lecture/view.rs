//! Lectures as the page shows them.

use crate::catalog;
use crate::lesson::{Lecture, LectureItem, LectureStep, parse_lesson_step};
use crate::question::QuestionRef;
use crate::session::lecture::desk::LectureName;
use crate::session::session::Session;

/// Lecture in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureRow {
    pub name: LectureName,
    pub title: String,
    /// Question with which it begins.
    pub ask: String,
    pub steps: usize,
    pub minutes: u32,
}

/// Lecture with its steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureView {
    pub name: LectureName,
    pub lecture: Lecture,
    /// Title of each step.
    pub titles: Vec<String>,
    /// The fragment of its link; none if it is too long for one.
    pub link: Option<String>,
}

/// What only the speaker sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpeakerView {
    /// “Step 3 of 8, 2 minutes”.
    pub place: String,
    pub title: String,
    pub note: String,
    /// What comes next.
    pub next: String,
}

impl Session {
    /// The lectures of the person's own, then those that ship.
    pub fn lecture_list(&self) -> (Vec<LectureRow>, Vec<LectureRow>) {
        let desk = &self.workspace.lectures;
        let row = |lecture: &Lecture, name: LectureName| LectureRow {
            name,
            title: lecture.title.clone(),
            ask: lecture.ask.clone(),
            steps: lecture.steps.len(),
            minutes: lecture.minutes(),
        };
        let own = (0..).zip(&desk.own).map(|(place, lecture)| row(lecture, LectureName::Own(place)));
        let shipped = (0..).zip(desk.shipped()).map(|(place, lecture)| row(lecture, LectureName::Shipped(place)));
        (own.collect(), shipped.collect())
    }

    /// The lecture whose steps are looked at.
    pub fn lecture_view(&self) -> Option<LectureView> {
        let name = self.workspace.lectures.selected.clone()?;
        let lecture = self.lecture(&name)?;
        let titles = lecture.steps.iter().map(|step| self.step_title(step)).collect();
        let link = lecture.to_link();
        Some(LectureView { name, lecture, titles, link })
    }

    /// Title of the lecture that was left before its end.
    pub fn left_lecture(&self) -> Option<(&str, usize)> {
        self.workspace.lectures.left.as_ref().map(|left| (left.lecture.title.as_str(), left.at))
    }

    /// Whether a lecture was deleted last, and can be put back.
    pub fn has_deleted_lecture(&self) -> bool {
        self.workspace.lectures.deleted.is_some()
    }

    /// Notes for the speaker, while a lecture is given.
    pub fn speaker_view(&self) -> Option<SpeakerView> {
        let open = self.workspace.lectures.open.as_ref()?;
        let lecture = &open.lecture;
        let all = lecture.steps.len();
        let title = |at: usize| match at.checked_sub(1).map(|place| lecture.steps.get(place)) {
            None => lecture.ask.clone(),
            Some(Some(step)) => self.step_title(step),
            Some(None) if at == all + 1 => lecture.remember.clone(),
            Some(None) => String::new(),
        };
        let step = self.lecture_step();
        let place = match step.map(|step| step.minutes) {
            None => format!("{}: {} minutes", lecture.title, lecture.minutes()),
            Some(0) => format!("Step {} of {all}", open.at),
            Some(1) => format!("Step {} of {all}, 1 minute", open.at),
            Some(minutes) => format!("Step {} of {all}, {minutes} minutes", open.at),
        };
        let note = step.map_or(String::new(), |step| step.note.clone());
        Some(SpeakerView { place, title: title(open.at), note, next: title(open.at + 1) })
    }

    /// Title of a step. The words of a question are known once its file is here.
    pub(in crate::session) fn step_title(&self, step: &LectureStep) -> String {
        let scenario = |of: &str| {
            let place = QuestionRef::parse(of)?;
            let entry = catalog::find(place.algorithm.as_deref()?)?;
            Some(format!("{}: {}", entry.card.name, entry.scenario(&place.scenario)?.title))
        };
        let question = |of: &str| {
            let place = QuestionRef::parse(of)?;
            self.view.questions.next(place.algorithm.as_deref()?, &place).cloned()
        };
        let named = match &step.show {
            LectureItem::Question(of) => question(of).map(|question| question.ask).or_else(|| scenario(of)),
            LectureItem::Change(of) => {
                let change = question(of).and_then(|question| Some(question.turn?.label));
                change.or_else(|| scenario(of)).map(|label| format!("What if? {label}"))
            }
            LectureItem::Run(stretch) => scenario(&stretch.of),
            LectureItem::Lesson(place) => {
                let (id, part) = parse_lesson_step(place);
                let lesson = self.workspace.learning.lessons().get(id);
                let beat = lesson.and_then(|lesson| lesson.beats.get(usize::from(part)));
                beat.map(|beat| self.asked_in(beat)).filter(|ask| !ask.is_empty())
            }
            LectureItem::Own { title, .. } => Some(title.clone()),
        };
        named.unwrap_or_else(|| match &step.show {
            LectureItem::Question(of) | LectureItem::Change(of) | LectureItem::Lesson(of) => of.clone(),
            LectureItem::Run(stretch) => stretch.of.clone(),
            LectureItem::Own { title, .. } => title.clone(),
        })
    }
}
