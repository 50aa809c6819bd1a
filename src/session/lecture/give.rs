//! Giving a lecture: from one step to the next, with the two keys of a remote control.

use crate::catalog;
use crate::lesson::{LectureItem, LectureStep, RunExcerpt, parse_lesson_step};
use crate::question::QuestionRef;
use crate::session::lecture::desk::{LectureLibrary, OpenLecture};
use crate::session::lecture::place::{RunIdentity, StepProgress, catch_up};
use crate::session::lecture::presentation::begin_presentation;
use crate::session::lesson::learning::Learning;
use crate::session::message::{LessonMessage, Panel, PresentMessage, QuestionMessage, SessionMessage};
use crate::session::opening::kind::TextKind;
use crate::session::opening::replay::open_document_text;
use crate::session::questions::asked::{
    next_question, open_question, play_on_without_answer, refresh_question, retry_loading,
};
use crate::session::questions::exercise::go_to_own_question;
use crate::session::questions::story::{frame_or_reveal_answer, remote_control_stops};
use crate::session::questions::turn::play_turn;
use crate::session::run::stage::Stage;
use crate::session::shown::Shown;
use crate::session::{Density, DrawingPanel, ExerciseView, Phase};

/// Slide with one sentence: the question before a lecture, or the takeaway after it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlideView {
    pub title: String,
    pub sentence: String,
}

impl LectureLibrary {
    /// The step that is shown; none before the first and after the last one.
    pub(in crate::session) fn lecture_step(&self) -> Option<&LectureStep> {
        let open = self.open.as_ref()?;
        open.lecture.steps.get(open.step_number.checked_sub(1)?)
    }

    /// Number of the step that is shown, from 1, and of all; `None` while no lecture is given.
    pub(crate) fn lecture_progress(&self) -> Option<(usize, usize)> {
        let open = self.open.as_ref()?;
        let step_count = open.lecture.steps.len();
        Some((open.step_number.min(step_count), step_count))
    }

    /// The opening or closing slide, while it is shown.
    pub(crate) fn lecture_slide(&self, shown: &Shown) -> Option<SlideView> {
        let open = self.open.as_ref().filter(|_| shown.view.presenting.is_some())?;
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
    pub(in crate::session) fn lecture_question(&self, shown: &Shown) -> Option<String> {
        let step = self.lecture_step().filter(|step| !step.ask.is_empty())?;
        let LectureItem::Run(RunExcerpt { from, .. }) = &step.show else { return None };
        (shown.playback.event == *from && !shown.playback.playing).then(|| step.ask.clone())
    }

    /// Presents a lecture at its current step. The run stays as it is unless that step is waiting to be shown.
    pub(super) fn present_lecture(
        &mut self,
        open: OpenLecture,
        shows_notes: bool,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        if stage.view.presenting.is_none() {
            begin_presentation(stage);
        }
        stage.view.presenting.iter_mut().for_each(|presenting| presenting.shows_notes |= shows_notes);
        stage.view.panel = Panel::None;
        if open.step_number == 0 {
            (stage.view.density, stage.playback.playing) = (Density::Simple, false);
        }
        (self.open, self.interrupted) = (Some(open), None);
        self.show_waiting_step(stage, learning);
    }

    /// Shows a step of the lecture that is given.
    fn go_to_lecture_step(&mut self, step_number: usize, stage: &mut Stage<'_>, learning: &mut Learning) {
        let Some(open) = &mut self.open else { return };
        if step_number > open.lecture.steps.len() + usize::from(!open.lecture.remember.is_empty()) {
            return stage.notify("This is the end of the lecture.".to_owned());
        }
        (open.step_number, open.waiting) = (step_number, Some(StepProgress::default()));
        // Files that failed to load earlier get another chance.
        stage.waiting.pending_beat = None;
        retry_loading(stage);
        if let Some(presenting) = &mut stage.view.presenting {
            // Overlays of the previous step would hide this one.
            (presenting.framed, presenting.code, presenting.counts_votes) = (false, false, false);
        }
        self.show_waiting_step(stage, learning);
    }

    /// Shows the step that was waiting for a file, if `message` says that a file has arrived.
    pub(in crate::session) fn continue_lecture_after(
        &mut self,
        message: &SessionMessage,
        stage: &mut Stage<'_>,
        learning: &mut Learning,
    ) {
        if matches!(
            message,
            SessionMessage::Question(QuestionMessage::Loaded(..)) | SessionMessage::Lesson(LessonMessage::Loaded(..))
        ) {
            self.show_waiting_step(stage, learning);
        }
    }

    /// The algorithm whose questions the current step needs, if they aren't loaded yet.
    fn missing_questions(&self, shown: &Shown) -> Option<String> {
        let (LectureItem::Question(path) | LectureItem::QuestionTurn(path)) = &self.lecture_step()?.show else {
            return None;
        };
        let algorithm = QuestionRef::parse(path)?.algorithm?;
        (catalog::find(&algorithm).is_some() && !shown.view.questions.has(&algorithm)).then_some(algorithm)
    }

    fn has_step_failed_to_load(&self, shown: &Shown, learning: &Learning) -> bool {
        let failed = &shown.waiting.failed_question_files;
        learning.lesson_load_failed(shown)
            || self.missing_questions(shown).is_some_and(|algorithm| failed.contains(&algorithm))
    }

    /// Shows the current step if it is waiting and its files are loaded.
    fn show_waiting_step(&mut self, stage: &mut Stage<'_>, learning: &mut Learning) {
        let Some(progress) = self.open.as_ref().and_then(|open| open.waiting) else { return };
        if self.has_step_failed_to_load(stage, learning) {
            return stage
                .refuse("This step couldn't be loaded. Check your connection, or skip it with Page Down.".into());
        }
        if self.missing_questions(stage).is_some() {
            return stage.notify("Loading the question …".to_owned());
        }
        stage.feedback.notice.take_if(|notice| !notice.bad);
        stage.view.density = Density::Simple;
        if let Some(step) = self.lecture_step().cloned() {
            self.show_lecture_step(&step, stage, learning);
            if stage.waiting.pending_beat.is_some() {
                return;
            }
            refresh_question(stage, &PresentMessage::On.into());
            catch_up(stage, learning, progress);
        }
        let step_run = RunIdentity::of(stage);
        if let Some(open) = &mut self.open {
            (open.waiting, open.step_run) = (None, Some(step_run));
        }
    }

    /// Shows a step. If that fails, a notice says why.
    fn show_lecture_step(&mut self, step: &LectureStep, stage: &mut Stage<'_>, learning: &mut Learning) {
        match &step.show {
            LectureItem::Question(path) | LectureItem::QuestionTurn(path) => match QuestionRef::parse(path) {
                Some(question_id) if matches!(step.show, LectureItem::Question(_)) => open_question(stage, question_id),
                Some(question_id) => show_question_turn(stage, learning, question_id),
                None => stage.refuse(format!("There is no question “{path}”.")),
            },
            LectureItem::Run(excerpt) => show_excerpt(stage, excerpt),
            LectureItem::Lesson(path) => {
                let (id, beat) = parse_lesson_step(path);
                learning.update(LessonMessage::OpenAt(id.to_owned(), beat), stage);
            }
            LectureItem::SharedLink { link, .. } if DrawingPanel::is_link(link) => {
                // The drawing covers the run, so digit keys must not answer the run's question.
                (stage.questions.active, stage.playback.playing) = (None, false);
                if DrawingPanel::from_link(link).is_none() {
                    stage.refuse("The drawing of this step is damaged: add it to the lecture again.".to_owned());
                }
            }
            LectureItem::SharedLink { link, .. } => {
                match TextKind::of(link) {
                    TextKind::Submissions => learning.open_submissions(link, stage),
                    TextKind::LectureFile | TextKind::LectureLink => self.import_lecture(link, stage),
                    TextKind::Homework => learning.open_homework(link, stage),
                    TextKind::Backup | TextKind::Program | TextKind::Worksheet | TextKind::Run => {
                        open_document_text(stage, link)
                    }
                }
                stage.record_ahead();
                stage.view.density = Density::Simple;
            }
        }
    }

    /// Goes on in the lecture. Returns false if none is given, or if the run has steps left before its question.
    pub(in crate::session) fn advance_lecture(&mut self, stage: &mut Stage<'_>, learning: &mut Learning) -> bool {
        let Some(open) = &self.open else { return false };
        let (step_number, event) = (open.step_number, stage.playback.event);
        if open.waiting.is_some() {
            if self.has_step_failed_to_load(stage, learning) {
                self.go_to_lecture_step(step_number + 1, stage, learning);
            }
            return true;
        }
        let Some(step) = self.lecture_step().filter(|_| self.lecture_drawing_link().is_none()) else {
            self.go_to_lecture_step(step_number + 1, stage, learning);
            return true;
        };
        let end = match &step.show {
            LectureItem::Run(RunExcerpt { to: Some(to), .. }) => *to,
            _ => stage.story_end(),
        };
        let active = stage.questions.active.as_ref();
        let own_question = active.filter(|active| active.question.scenario.is_empty() && !stage.is_in_lesson());
        let next_own_question = own_question.and_then(|_| next_question(stage)).filter(|next| next.scenario.is_empty());
        // Unless the speaker's own question says where it ends, the audience also sees the rest of its run.
        let plays_to_end = active.is_none() || own_question.is_some_and(|own| own.question.decides.is_none());
        match (active.map(|active| (active.phase, active.stop_event)), next_own_question) {
            (Some((Phase::Coming | Phase::Running, _)), _) => learning.skip_to_outcome(stage),
            // The steps before the question are told one by one.
            (Some((Phase::Open, stop)), _) if event < stop => return false,
            (Some((Phase::Open, _)), _) => frame_or_reveal_answer(stage),
            (_, Some(next)) => go_to_own_question(stage, next.index),
            _ if has_open_blanks(stage, learning) => {
                if let Some(beat) = learning.shown_beat(stage) {
                    beat.phase = Phase::Told;
                }
            }
            _ if plays_to_end && event < end => {
                let next = remote_control_stops(stage).into_iter().find(|step| *step > event && *step <= end);
                stage.recording_mut().record_to(end.saturating_add(1));
                stage.seek(next.unwrap_or(end));
                if stage.playback.event == event {
                    // The run ends before the excerpt does.
                    self.go_to_lecture_step(step_number + 1, stage, learning);
                }
            }
            _ => self.go_to_lecture_step(step_number + 1, stage, learning),
        }
        true
    }

    /// Goes back in the lecture. Returns false if none is given, or if its question is to be asked again.
    pub(in crate::session) fn go_back_in_lecture(&mut self, stage: &mut Stage<'_>, learning: &mut Learning) -> bool {
        let Some(step_number) = self.open.as_ref().map(|open| open.step_number) else {
            return false;
        };
        let is_waiting = self.open.as_ref().is_some_and(|open| open.waiting.is_some());
        let from = match self.lecture_step().map(|step| &step.show) {
            _ if is_waiting => stage.playback.event,
            Some(LectureItem::Run(excerpt)) => excerpt.from,
            Some(_) if self.lecture_drawing_link().is_some() => stage.playback.event,
            Some(LectureItem::QuestionTurn(_)) => stage.playback.event,
            Some(_) => match &stage.questions.active {
                // Back before the answer, the question is open again.
                Some(question) if question.phase == Phase::Open => stage.playback.event,
                Some(_) => return false,
                None => 0,
            },
            None => stage.playback.event,
        };
        if stage.playback.event > from {
            let earlier =
                remote_control_stops(stage).into_iter().rfind(|step| *step < stage.playback.event).unwrap_or(0);
            stage.seek(earlier.max(from));
        } else if step_number > 0 {
            self.go_to_lecture_step(step_number - 1, stage, learning);
        }
        true
    }
}

/// Applies a question's turn: the change of the run that gives another answer. The question is first opened, if
/// need be, and played to its end.
fn show_question_turn(stage: &mut Stage<'_>, learning: &Learning, question_id: QuestionRef) {
    let is_open = stage.question_view().and_then(|question| question.place).as_ref() == Some(&question_id);
    if !is_open || stage.questions.active.as_ref().is_some_and(|question| question.turn_consequence.is_some()) {
        open_question(stage, question_id);
    }
    play_on_without_answer(stage);
    learning.skip_to_outcome(stage);
    if let Some(question) = &mut stage.questions.active {
        question.phase = Phase::Told;
    }
    play_turn(stage, false);
}

fn show_excerpt(stage: &mut Stage<'_>, excerpt: &RunExcerpt) {
    let target = QuestionRef::parse(&excerpt.of);
    let entry = target.as_ref().and_then(|target| catalog::find(target.algorithm.as_deref()?));
    let shipped = entry.zip(target).and_then(|(entry, target)| Some((entry, entry.scenario(&target.scenario)?)));
    let Some((entry, shipped)) = shipped else {
        return stage.refuse(format!("There is no run “{}”.", excerpt.of));
    };
    let mut run = Shown::shipped(entry, shipped);
    run.recording_mut().record_to(excerpt.from.saturating_add(1));
    run.playback.event = excerpt.from.min(run.recording().last());
    stage.open_run(run);
}

/// Whether the step is a lesson's exercise with blanks whose solution isn't shown yet.
fn has_open_blanks(shown: &Shown, learning: &Learning) -> bool {
    learning.beat_view(shown, shown).is_some_and(|beat| {
        !beat.is_elsewhere && beat.phase == Phase::Open && matches!(beat.exercise, ExerciseView::Fill(_))
    })
}
