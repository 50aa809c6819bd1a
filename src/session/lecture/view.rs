//! Lectures as the page shows them.

use crate::catalog;
use crate::lesson::{Lecture, LectureItem, LecturePlan, PlannedStep, parse_lesson_step};
use crate::question::QuestionRef;
use crate::session::lecture::desk::LectureLibrary;
use crate::session::lesson::learning::Learning;
use crate::session::message::LectureId;
use crate::session::shown::Shown;

/// Lecture in the list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureRow {
    pub id: LectureId,
    pub title: String,
    /// Question with which the lecture begins.
    pub question: String,
    pub step_count: usize,
    pub minutes: u32,
}

/// Lecture with its steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LectureView {
    pub id: LectureId,
    pub lecture: Lecture,
    /// Title of each step.
    pub step_titles: Vec<String>,
    /// The fragment of its link; none if it is too long for one.
    pub link: Option<String>,
}

/// What only the speaker sees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpeakerView {
    /// “Slide 3 of 8, 2 minutes”.
    pub progress: String,
    pub title: String,
    pub note: String,
    /// Title of the next step.
    pub next_title: String,
}

impl LectureLibrary {
    /// The lectures of the person's own, then those that ship.
    pub(crate) fn lecture_list(&self) -> (Vec<LectureRow>, Vec<LectureRow>) {
        let row = |lecture: &LecturePlan, id: LectureId| LectureRow {
            id,
            title: lecture.title.clone(),
            question: lecture.ask.clone(),
            step_count: lecture.steps.len(),
            minutes: lecture.total_minutes(),
        };
        let own = (0..).zip(&self.own).map(|(index, lecture)| row(lecture, LectureId::Own(index)));
        let shipped = (0..).zip(self.shipped()).map(|(index, lecture)| row(lecture, LectureId::Shipped(index)));
        (own.collect(), shipped.collect())
    }

    /// The lecture whose steps are looked at.
    pub(in crate::session) fn lecture_view(&self, shown: &Shown, learning: &Learning) -> Option<LectureView> {
        let id = self.selected.clone()?;
        let lecture = self.lecture(&id, learning)?;
        let titles = lecture.steps.iter().map(|step| step_title(shown, learning, step)).collect();
        let link = lecture.to_link();
        Some(LectureView { id, lecture: lecture.into(), step_titles: titles, link })
    }

    /// The same lecture with everything that a [`LectureView`] has no place for.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn selected_lecture(&self, learning: &Learning) -> Option<LecturePlan> {
        self.lecture(self.selected.as_ref()?, learning)
    }

    /// The lecture whose steps are looked at, as it is after one was opened from a link or a file.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn selected_id(&self) -> Option<LectureId> {
        self.selected.clone()
    }

    /// Title of the lecture that was left before its end, and the step at which it was left.
    pub(crate) fn interrupted_lecture(&self) -> Option<(&str, usize)> {
        self.interrupted
            .as_ref()
            .map(|interrupted| (interrupted.open.lecture.title.as_str(), interrupted.open.step_number))
    }

    /// The lecture that is being given, or else the one that is paused.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn current_lecture(&self) -> Option<&LecturePlan> {
        self.open.as_ref().or(self.interrupted.as_ref().map(|paused| &paused.open)).map(|open| &*open.lecture)
    }

    /// Whether a lecture was deleted last, and can be put back.
    pub(crate) fn has_deleted_lecture(&self) -> bool {
        self.last_deleted.is_some()
    }

    /// Notes for the speaker, while a lecture is given.
    pub(in crate::session) fn speaker_view(&self, shown: &Shown, learning: &Learning) -> Option<SpeakerView> {
        let open = self.open.as_ref()?;
        let lecture = &open.lecture;
        let step_count = lecture.steps.len();
        let title = |step_number: usize| match step_number.checked_sub(1).map(|place| lecture.steps.get(place)) {
            None if lecture.ask.is_empty() => lecture.title.clone(),
            None => lecture.ask.clone(),
            Some(Some(step)) => step_title(shown, learning, step),
            Some(None) if step_number == step_count + 1 => lecture.remember.clone(),
            Some(None) => String::new(),
        };
        let step = self.lecture_step();
        let place = match step.map(|step| step.minutes) {
            None => format!("{}: {} minutes", lecture.title, lecture.total_minutes()),
            Some(0) => format!("Slide {} of {step_count}", open.step_number),
            Some(1) => format!("Slide {} of {step_count}, 1 minute", open.step_number),
            Some(minutes) => format!("Slide {} of {step_count}, {minutes} minutes", open.step_number),
        };
        let note = step.map_or(String::new(), |step| step.note.clone());
        Some(SpeakerView {
            progress: place,
            title: title(open.step_number),
            note,
            next_title: title(open.step_number + 1),
        })
    }
}

/// Title of a step. The text of a question is known only once its file is loaded.
pub(in crate::session) fn step_title(shown: &Shown, learning: &Learning, step: &PlannedStep) -> String {
    if !step.title.trim().is_empty() {
        return step.title.clone();
    }
    let scenario_title = |path: &str| {
        let target = QuestionRef::parse(path)?;
        let entry = catalog::find(target.algorithm.as_deref()?)?;
        Some(format!("{}: {}", entry.card.name, entry.scenario(&target.scenario)?.title))
    };
    let question = |path: &str| {
        let target = QuestionRef::parse(path)?;
        shown.view.questions.by_reference(target.algorithm.as_deref()?, &target).cloned()
    };
    let known_title = match &step.show {
        LectureItem::Question(path) => question(path).map(|question| question.ask).or_else(|| scenario_title(path)),
        LectureItem::QuestionTurn(path) => {
            let change = question(path).and_then(|question| Some(question.turn?.label));
            change.or_else(|| scenario_title(path)).map(|label| format!("What if? {label}"))
        }
        LectureItem::Run(excerpt) => scenario_title(&excerpt.of),
        LectureItem::Lesson(target) => {
            let (id, part) = parse_lesson_step(target);
            let lesson = learning.lessons().get(id);
            let beat = lesson.and_then(|lesson| lesson.beats.get(usize::from(part)));
            beat.map(|beat| beat.situation_and_prompt(&shown.view.questions).1).filter(|ask| !ask.is_empty())
        }
        LectureItem::SharedLink { title, .. } => Some(title.clone()),
    };
    known_title.unwrap_or_else(|| match &step.show {
        LectureItem::Question(path) | LectureItem::QuestionTurn(path) | LectureItem::Lesson(path) => path.clone(),
        LectureItem::Run(excerpt) => excerpt.of.clone(),
        LectureItem::SharedLink { title, .. } => title.clone(),
    })
}
