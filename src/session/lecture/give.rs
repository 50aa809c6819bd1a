//! Giving a lecture: from one step to the next, with the two keys of a remote control.

use std::rc::Rc;

use crate::catalog;
use crate::lesson::{LectureItem, LectureStep, RunExcerpt, parse_lesson_step};
use crate::question::QuestionRef;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{Density, DrawingPanel, LessonMessage, Phase};

/// Slide with one sentence: the question before a lecture, or the takeaway after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlideView {
    pub title: String,
    pub sentence: String,
}

impl Session {
    /// The step that is shown; none before the first and after the last one.
    pub(in crate::session) fn lecture_step(&self) -> Option<&LectureStep> {
        let open = self.workspace.lectures.open.as_ref()?;
        open.lecture.steps.get(open.step_number.checked_sub(1)?)
    }

    /// Number of the step that is shown, from 1, and of all; `None` while no lecture is given.
    pub fn lecture_progress(&self) -> Option<(usize, usize)> {
        let open = self.workspace.lectures.open.as_ref()?;
        let step_count = open.lecture.steps.len();
        Some((open.step_number.min(step_count), step_count))
    }

    /// The opening or closing slide, while it is shown.
    pub fn lecture_slide(&self) -> Option<SlideView> {
        let open = self.workspace.lectures.open.as_ref().filter(|_| self.view.presenting.is_some())?;
        let lecture = &open.lecture;
        let (title, sentence) = match open.step_number {
            0 if lecture.ask.is_empty() => ("", &lecture.title),
            0 => (lecture.title.as_str(), &lecture.ask),
            step_number if step_number > lecture.steps.len() => ("To remember", &lecture.remember),
            _ => return None,
        };
        Some(SlideView { title: title.to_owned(), sentence: sentence.clone() })
    }

    /// The question that belongs to a run of a lecture, until it plays.
    pub(in crate::session) fn lecture_question(&self) -> Option<String> {
        let step = self.lecture_step().filter(|step| !step.ask.is_empty())?;
        let LectureItem::Run(RunExcerpt { from, .. }) = &step.show else { return None };
        (self.playback.event == *from && !self.playback.playing).then(|| step.ask.clone())
    }

    /// Shows a step of the lecture that is given.
    pub(in crate::session) fn go_to_lecture_step(&mut self, step_number: usize) {
        let Some(open) = &self.workspace.lectures.open else { return };
        let lecture = Rc::clone(&open.lecture);
        if step_number > lecture.steps.len() + usize::from(!lecture.remember.is_empty()) {
            return self.notify("This is the end of the lecture.".to_owned());
        }
        let step = step_number.checked_sub(1).and_then(|index| lecture.steps.get(index));
        if let Some(step) = step
            && !self.show_lecture_step(step)
        {
            return;
        }
        if let Some(open) = &mut self.workspace.lectures.open {
            open.step_number = step_number;
        }
        if let Some(presenting) = &mut self.view.presenting {
            // Overlays of the previous step would hide this one.
            (presenting.framed, presenting.code, presenting.counts_votes) = (false, false, false);
        }
    }

    /// Shows a step, and returns whether that worked. If not, a notice says why.
    fn show_lecture_step(&mut self, step: &LectureStep) -> bool {
        self.view.density = Density::Simple;
        match &step.show {
            LectureItem::Question(path) => self.with_question(path, Session::open_question),
            LectureItem::QuestionTurn(path) => self.with_question(path, Session::show_question_turn),
            LectureItem::Run(excerpt) => self.show_excerpt(excerpt),
            LectureItem::Lesson(path) => {
                let (id, beat) = parse_lesson_step(path);
                self.update_lesson(LessonMessage::OpenAt(id.to_owned(), beat));
                true
            }
            LectureItem::SharedLink { link, .. } if DrawingPanel::is_link(link) => {
                // The drawing covers the run, so digit keys must not answer the run's question.
                (self.questions.active, self.playback.playing) = (None, false);
                if DrawingPanel::from_link(link).is_none() {
                    self.refuse("The drawing of this step is damaged: add it to the lecture again.".to_owned());
                }
                true
            }
            LectureItem::SharedLink { link, .. } => {
                self.open_text(link);
                self.record_ahead();
                self.view.density = Density::Simple;
                true
            }
        }
    }

    fn with_question(&mut self, path: &str, show: fn(&mut Session, QuestionRef)) -> bool {
        let Some(question_id) = QuestionRef::parse(path) else {
            self.refuse(format!("There is no question “{path}”."));
            return false;
        };
        if question_id.algorithm.as_deref().is_some_and(|algorithm| !self.view.questions.has(algorithm)) {
            self.refuse("The questions are still being loaded: press again in a moment.".to_owned());
            return false;
        }
        show(self, question_id);
        true
    }

    /// Applies a question's turn: the change of the run that gives another answer. The question is first opened, if
    /// need be, and played to its end.
    fn show_question_turn(&mut self, question_id: QuestionRef) {
        let is_open = self.question_view().and_then(|question| question.place).as_ref() == Some(&question_id);
        if !is_open || self.questions.active.as_ref().is_some_and(|question| question.turn_consequence.is_some()) {
            self.open_question(question_id);
        }
        self.play_on_without_answer();
        self.skip_playback();
        if let Some(question) = &mut self.questions.active {
            question.phase = Phase::Told;
        }
        self.play_turn(false);
    }

    fn show_excerpt(&mut self, excerpt: &RunExcerpt) -> bool {
        let target = QuestionRef::parse(&excerpt.of);
        let entry = target.as_ref().and_then(|target| catalog::find(target.algorithm.as_deref()?));
        let shipped = entry.zip(target).and_then(|(entry, target)| Some((entry, entry.scenario(&target.scenario)?)));
        let Some((entry, shipped)) = shipped else {
            self.refuse(format!("There is no run “{}”.", excerpt.of));
            return false;
        };
        let mut run = Shown::shipped(entry, shipped);
        run.recording_mut().record_to(excerpt.from.saturating_add(1));
        run.playback.event = excerpt.from.min(run.recording().last());
        self.open_run(run);
        true
    }

    /// Goes on in the lecture. Returns false if none is given, or if the run has steps left before its question.
    pub(in crate::session) fn advance_lecture(&mut self) -> bool {
        let Some(step_number) = self.workspace.lectures.open.as_ref().map(|open| open.step_number) else {
            return false;
        };
        let event = self.playback.event;
        let Some(step) = self.lecture_step().filter(|_| self.lecture_drawing_link().is_none()) else {
            self.go_to_lecture_step(step_number + 1);
            return true;
        };
        let end = match &step.show {
            LectureItem::Run(RunExcerpt { to: Some(to), .. }) => *to,
            _ => self.story_end(),
        };
        let question = self.questions.active.as_ref().map(|question| (question.phase, question.stop_event));
        let are_answers_framed = self.view.presenting.is_some_and(|presenting| presenting.framed);
        match question {
            Some((Phase::Coming | Phase::Running, _)) => self.skip_playback(),
            // The steps before the question are told one by one.
            Some((Phase::Open, stop)) if event < stop => return false,
            Some((Phase::Open, _)) if !are_answers_framed => self.frame_answers(true),
            None if event < end => {
                let next = self.remote_control_stops().into_iter().find(|step| *step > event && *step <= end);
                self.recording_mut().record_to(end.saturating_add(1));
                self.seek(next.unwrap_or(end));
            }
            _ => self.go_to_lecture_step(step_number + 1),
        }
        true
    }

    /// Goes back in the lecture. Returns false if none is given, or if its question is to be asked again.
    pub(in crate::session) fn go_back_in_lecture(&mut self) -> bool {
        let Some(step_number) = self.workspace.lectures.open.as_ref().map(|open| open.step_number) else {
            return false;
        };
        let from = match self.lecture_step().map(|step| &step.show) {
            Some(LectureItem::Run(excerpt)) => excerpt.from,
            Some(_) if self.lecture_drawing_link().is_some() => self.playback.event,
            Some(LectureItem::QuestionTurn(_)) => self.playback.event,
            Some(_) => match &self.questions.active {
                // Back before the answer, the question is open again.
                Some(question) if question.phase == Phase::Open => self.playback.event,
                Some(_) => return false,
                None => 0,
            },
            None => self.playback.event,
        };
        if self.playback.event > from {
            let earlier =
                self.remote_control_stops().into_iter().rfind(|step| *step < self.playback.event).unwrap_or(0);
            self.seek(earlier.max(from));
        } else if step_number > 0 {
            self.go_to_lecture_step(step_number - 1);
        }
        true
    }

    /// Closes the lecture when the presentation ends, and remembers an unfinished one so that it can be resumed.
    pub(in crate::session) fn leave_lecture(&mut self) {
        let library = &mut self.workspace.lectures;
        library.interrupted =
            library.open.take().filter(|open| (1..=open.lecture.steps.len()).contains(&open.step_number));
    }
}
