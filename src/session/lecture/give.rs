//! Giving a lecture: from one step to the next, with the two keys of a remote control.

use crate::catalog;
use crate::lesson::{LectureItem, LectureStep, RunExcerpt, parse_lesson_step};
use crate::question::QuestionRef;
use crate::session::lecture::desk::OpenLecture;
use crate::session::lecture::place::{RunIdentity, StepProgress};
use crate::session::message::SessionMessage;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{
    Density, DrawingPanel, ExerciseView, LessonMessage, Panel, Phase, PresentMessage, QuestionMessage,
};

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

    /// Presents a lecture at its current step. The run stays as it is unless that step is waiting to be shown.
    pub(super) fn present_lecture(&mut self, open: OpenLecture, shows_notes: bool) {
        if self.view.presenting.is_none() {
            self.begin_presentation();
        }
        self.view.presenting.iter_mut().for_each(|presenting| presenting.shows_notes |= shows_notes);
        self.view.panel = Panel::None;
        if open.step_number == 0 {
            (self.view.density, self.playback.playing) = (Density::Simple, false);
        }
        let library = &mut self.workspace.lectures;
        (library.open, library.interrupted) = (Some(open), None);
        self.show_waiting_step();
    }

    /// Shows a step of the lecture that is given.
    fn go_to_lecture_step(&mut self, step_number: usize) {
        let Some(open) = &mut self.workspace.lectures.open else { return };
        if step_number > open.lecture.steps.len() + usize::from(!open.lecture.remember.is_empty()) {
            return self.notify("This is the end of the lecture.".to_owned());
        }
        (open.step_number, open.waiting) = (step_number, Some(StepProgress::default()));
        // Files that failed to load earlier get another chance.
        self.workspace.learning.pending_beat = None;
        self.retry_loading();
        if let Some(presenting) = &mut self.view.presenting {
            // Overlays of the previous step would hide this one.
            (presenting.framed, presenting.code, presenting.counts_votes) = (false, false, false);
        }
        self.show_waiting_step();
    }

    /// Shows the step that was waiting for a file, if `message` says that a file has arrived.
    pub(in crate::session) fn continue_lecture_after(&mut self, message: &SessionMessage) {
        if matches!(
            message,
            SessionMessage::Question(QuestionMessage::Loaded(..)) | SessionMessage::Lesson(LessonMessage::Loaded(..))
        ) {
            self.show_waiting_step();
        }
    }

    /// The algorithm whose questions the current step needs, if they aren't loaded yet.
    fn missing_questions(&self) -> Option<String> {
        let (LectureItem::Question(path) | LectureItem::QuestionTurn(path)) = &self.lecture_step()?.show else {
            return None;
        };
        let algorithm = QuestionRef::parse(path)?.algorithm?;
        (catalog::find(&algorithm).is_some() && !self.view.questions.has(&algorithm)).then_some(algorithm)
    }

    fn has_step_failed_to_load(&self) -> bool {
        let failed = &self.workspace.failed_question_files;
        self.lesson_load_failed() || self.missing_questions().is_some_and(|algorithm| failed.contains(&algorithm))
    }

    /// Shows the current step if it is waiting and its files are loaded.
    fn show_waiting_step(&mut self) {
        let Some(progress) = self.workspace.lectures.open.as_ref().and_then(|open| open.waiting) else { return };
        if self.has_step_failed_to_load() {
            return self
                .refuse("This step couldn't be loaded. Check your connection, or skip it with Page Down.".into());
        }
        if self.missing_questions().is_some() {
            return self.notify("Loading the question …".to_owned());
        }
        self.feedback.notice.take_if(|notice| !notice.bad);
        self.view.density = Density::Simple;
        if let Some(step) = self.lecture_step().cloned() {
            self.show_lecture_step(&step);
            if self.workspace.learning.pending_beat.is_some() {
                return;
            }
            self.refresh_question(&PresentMessage::On.into());
            self.catch_up(progress);
        }
        let step_run = RunIdentity::of(self);
        if let Some(open) = &mut self.workspace.lectures.open {
            (open.waiting, open.step_run) = (None, Some(step_run));
        }
    }

    /// Shows a step. If that fails, a notice says why.
    fn show_lecture_step(&mut self, step: &LectureStep) {
        match &step.show {
            LectureItem::Question(path) => self.with_question(path, Session::open_question),
            LectureItem::QuestionTurn(path) => self.with_question(path, Session::show_question_turn),
            LectureItem::Run(excerpt) => self.show_excerpt(excerpt),
            LectureItem::Lesson(path) => {
                let (id, beat) = parse_lesson_step(path);
                self.update_lesson(LessonMessage::OpenAt(id.to_owned(), beat));
            }
            LectureItem::SharedLink { link, .. } if DrawingPanel::is_link(link) => {
                // The drawing covers the run, so digit keys must not answer the run's question.
                (self.questions.active, self.playback.playing) = (None, false);
                if DrawingPanel::from_link(link).is_none() {
                    self.refuse("The drawing of this step is damaged: add it to the lecture again.".to_owned());
                }
            }
            LectureItem::SharedLink { link, .. } => {
                self.open_text(link);
                self.record_ahead();
                self.view.density = Density::Simple;
            }
        }
    }

    fn with_question(&mut self, path: &str, show: fn(&mut Session, QuestionRef)) {
        match QuestionRef::parse(path) {
            Some(question_id) => show(self, question_id),
            None => self.refuse(format!("There is no question “{path}”.")),
        }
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

    fn show_excerpt(&mut self, excerpt: &RunExcerpt) {
        let target = QuestionRef::parse(&excerpt.of);
        let entry = target.as_ref().and_then(|target| catalog::find(target.algorithm.as_deref()?));
        let shipped = entry.zip(target).and_then(|(entry, target)| Some((entry, entry.scenario(&target.scenario)?)));
        let Some((entry, shipped)) = shipped else {
            return self.refuse(format!("There is no run “{}”.", excerpt.of));
        };
        let mut run = Shown::shipped(entry, shipped);
        run.recording_mut().record_to(excerpt.from.saturating_add(1));
        run.playback.event = excerpt.from.min(run.recording().last());
        self.open_run(run);
    }

    /// Goes on in the lecture. Returns false if none is given, or if the run has steps left before its question.
    pub(in crate::session) fn advance_lecture(&mut self) -> bool {
        let Some(open) = &self.workspace.lectures.open else { return false };
        let (step_number, event) = (open.step_number, self.playback.event);
        if open.waiting.is_some() {
            if self.has_step_failed_to_load() {
                self.go_to_lecture_step(step_number + 1);
            }
            return true;
        }
        let Some(step) = self.lecture_step().filter(|_| self.lecture_drawing_link().is_none()) else {
            self.go_to_lecture_step(step_number + 1);
            return true;
        };
        let end = match &step.show {
            LectureItem::Run(RunExcerpt { to: Some(to), .. }) => *to,
            _ => self.story_end(),
        };
        let active = self.questions.active.as_ref();
        let own_question = active.filter(|active| active.question.scenario.is_empty() && !self.is_in_lesson());
        let next_own_question = own_question.and_then(|_| self.next_question()).filter(|next| next.scenario.is_empty());
        // Unless the speaker's own question says where it ends, the audience also sees the rest of its run.
        let plays_to_end = active.is_none() || own_question.is_some_and(|own| own.question.decides.is_none());
        match (active.map(|active| (active.phase, active.stop_event)), next_own_question) {
            (Some((Phase::Coming | Phase::Running, _)), _) => self.skip_playback(),
            // The steps before the question are told one by one.
            (Some((Phase::Open, stop)), _) if event < stop => return false,
            (Some((Phase::Open, _)), _) => self.frame_or_reveal_answer(),
            (_, Some(next)) => self.go_to_own_question(next.index),
            _ if self.has_open_blanks() => self.with_beat(|_, beat| beat.phase = Phase::Told),
            _ if plays_to_end && event < end => {
                let next = self.remote_control_stops().into_iter().find(|step| *step > event && *step <= end);
                self.recording_mut().record_to(end.saturating_add(1));
                self.seek(next.unwrap_or(end));
                if self.playback.event == event {
                    // The run ends before the excerpt does.
                    self.go_to_lecture_step(step_number + 1);
                }
            }
            _ => self.go_to_lecture_step(step_number + 1),
        }
        true
    }

    /// Whether the step is a lesson's exercise with blanks whose solution isn't shown yet.
    fn has_open_blanks(&self) -> bool {
        self.beat_view().is_some_and(|beat| {
            !beat.is_elsewhere && beat.phase == Phase::Open && matches!(beat.exercise, ExerciseView::Fill(_))
        })
    }

    /// Goes back in the lecture. Returns false if none is given, or if its question is to be asked again.
    pub(in crate::session) fn go_back_in_lecture(&mut self) -> bool {
        let Some(step_number) = self.workspace.lectures.open.as_ref().map(|open| open.step_number) else {
            return false;
        };
        let is_waiting = self.workspace.lectures.open.as_ref().is_some_and(|open| open.waiting.is_some());
        let from = match self.lecture_step().map(|step| &step.show) {
            _ if is_waiting => self.playback.event,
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
}
