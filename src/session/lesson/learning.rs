//! The lesson that is open, and moving through its beats (the steps of a lesson).

use std::cell::OnceCell;
use std::rc::Rc;

use crate::catalog;
use crate::lesson::{
    CHALLENGES_FILE_ID, Exercise, Gradebook, Homework, LESSON_IDS, Lesson, Lessons, Progress, StartedRun, Work,
    clean_learner_name,
};
use crate::model::{ProcessId, Set};
use crate::question::{self, Question};
use crate::scene::input::timestamps::TimestampKind;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::{Panel, Phase};
use crate::sim::Plan;
use crate::trace::{BranchTree, Decision};

/// Messages to lessons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonMessage {
    /// Goes to the first beat of a lesson that is not done.
    Open(String),
    /// Goes to this beat of a lesson, by its index in the file, as links name it.
    OpenAt(String, u16),
    /// Goes to this beat of the open lesson, counted from 0 in the order in which they are gone through.
    Go(u16),
    Next,
    Previous,
    /// Begins the beat again.
    Again,
    /// Closes the lesson. The run stays.
    Leave,
    /// Shows the hint of the task, or hides it.
    Hint,
    /// Writes text into the blank with this index.
    Fill(u16, String),
    /// Sets the number of this process's events that lie inside the cut, its start included.
    Cut(ProcessId, u32),
    /// Grades the blanks, or the cut.
    Check,
    /// Forgets what was done in every lesson.
    Forget,
    /// The file of a lesson has arrived: its id and text. `None`: fetching it failed.
    Loaded(String, Option<String>),
    /// Progress that the browser has kept of earlier visits.
    Recall(String),
    /// Opens and grades all submission links in a text.
    Receive(String),
    /// Sets the name under which lessons are submitted.
    SetLearnerName(String),
    /// Closes the submissions, and the summary of a finished lesson.
    PutAway,
}

/// The loaded lessons, and the progress in them.
#[derive(Default)]
pub struct Learning {
    lessons: OnceCell<Rc<Lessons>>,
    pub progress: Progress,
    /// Number of changes to the progress, so that the page knows when to store it.
    pub noted: u32,
    /// Name under which lessons are handed in; empty if nobody asked for one.
    pub learner_name: String,
    pub(in crate::session) open: Option<OpenBeat>,
    /// Lesson id and beat index to begin once their files are loaded. Without an index: the first unfinished beat.
    pub(in crate::session) pending_beat: Option<(String, Option<usize>)>,
    /// Ids of the files that could not be fetched.
    pub(in crate::session) failed_files: Set<String>,
    /// The submissions that a teacher has opened.
    pub(crate) submissions: Gradebook,
    /// The id of the lesson whose summary is shown, and the student's own grades in it.
    pub(in crate::session) finished_lesson: Option<(String, Gradebook)>,
}

thread_local! {
    /// The built-in lessons, parsed on first use.
    static SHIPPED: Rc<Lessons> = Rc::new(Lessons::shipped());
}

impl Learning {
    pub fn lessons(&self) -> &Rc<Lessons> {
        self.lessons.get_or_init(|| SHIPPED.with(Rc::clone))
    }

    /// The homework with this lesson id, if it has been opened.
    pub(crate) fn homework(&self, id: &str) -> Option<&Homework> {
        self.lessons.get()?.homework(id)
    }

    pub(in crate::session) fn record_work(&mut self, open: &OpenBeat, work: Work) {
        self.progress.record_work(&open.lesson_id, open.beat_index, work);
        self.noted += 1;
    }

    /// Counts a try at the open beat, unless it only repeats the last one.
    pub(super) fn record_try(&mut self, open: &mut OpenBeat, work: Work) {
        let (lesson, beat) = (&open.lesson_id, open.beat_index);
        match (&open.last_try, &work) {
            (Some(last), work) if last == work => return,
            // Undoing moves isn't a new try until the student makes a different move.
            (Some(Work::Acts(last)), Work::Acts(moves)) if last.starts_with(moves) => return,
            (Some(Work::Acts(last)), Work::Acts(moves)) if moves.starts_with(last) => {
                self.progress.extend_try(lesson, beat, work.clone())
            }
            _ => self.progress.record_try(lesson, beat, work.clone()),
        }
        open.last_try = Some(work);
        self.noted += 1;
    }

    pub(super) fn lessons_mut(&mut self) -> &mut Rc<Lessons> {
        self.lessons();
        self.lessons.get_mut().expect("the line above has filled the cell")
    }
}

/// The open beat (a step of a lesson), with its run.
#[derive(Clone)]
pub(in crate::session) struct OpenBeat {
    pub lesson_id: String,
    pub beat_index: usize,
    /// Serial number of the beat's run. If the shown run has another, the person has left the lesson's run.
    pub run_serial: u32,
    /// Plan with which the run began.
    pub plan: Rc<Plan>,
    /// The moves that the run had from the beginning. Only the run of a teacher's homework has any.
    pub given_moves: Vec<Decision>,
    /// Event after which the person may act.
    pub start_event: u32,
    pub phase: Phase,
    /// The events that show that the task is done.
    pub evidence: Option<question::ConditionEvidence>,
    pub shows_hint: bool,
    pub blank_texts: Vec<String>,
    /// Correctness of each blank, once they were checked.
    pub blank_grades: Option<Vec<bool>>,
    /// Reason why an act does not count, or why the cut is wrong.
    pub remark: Option<String>,
    /// Whether the goal of the task can no longer be reached from the current step.
    pub is_out_of_reach: bool,
    /// The latest try since the beat was opened.
    pub last_try: Option<Work>,
}

impl Session {
    pub(in crate::session) fn update_lesson(&mut self, message: LessonMessage) {
        match message {
            LessonMessage::Open(id) => self.open_lesson(id, None),
            LessonMessage::OpenAt(id, beat) => self.open_lesson(id, Some(usize::from(beat))),
            LessonMessage::Go(beat) => self.go_to_beat(|_| usize::from(beat)),
            LessonMessage::Next => self.go_to_beat(|beat| beat + 1),
            LessonMessage::Previous => self.go_to_beat(|beat| beat.saturating_sub(1)),
            LessonMessage::Again => self.go_to_beat(|beat| beat),
            LessonMessage::Leave => {
                self.workspace.learning.open = None;
                self.questions.active = None;
            }
            LessonMessage::Hint => self.with_beat(|_, open| open.shows_hint = !open.shows_hint),
            LessonMessage::Fill(index, text) => self.with_beat(|_, open| {
                if let Some(blank) = open.blank_texts.get_mut(usize::from(index)) {
                    *blank = text.chars().filter(|letter| !letter.is_control()).take(60).collect();
                    open.blank_grades = None;
                }
            }),
            LessonMessage::Cut(process, event_count) => {
                self.cut_at(process, event_count);
                self.with_beat(|_, open| open.remark = None);
            }
            LessonMessage::Check => self.with_beat(Session::check_beat),
            LessonMessage::Forget => {
                self.workspace.learning.progress = Progress::default();
                self.workspace.learning.learner_name.clear();
                self.workspace.learning.noted += 1;
                self.notify("What you have done in lessons is forgotten.".to_owned());
            }
            LessonMessage::Loaded(id, text) => self.on_lesson_loaded(&id, text.as_deref()),
            LessonMessage::Recall(text) => self.workspace.learning.progress = Progress::read(&text),
            LessonMessage::Receive(link) => self.open_submissions(&link),
            LessonMessage::SetLearnerName(name) => self.workspace.learning.learner_name = clean_learner_name(&name),
            LessonMessage::PutAway => {
                (self.workspace.learning.submissions, self.workspace.learning.finished_lesson) = Default::default()
            }
        }
    }

    /// The lessons whose files the page is to fetch now, by id; [`CHALLENGES_FILE_ID`] is the file of the challenges.
    pub fn wanted_lessons(&self) -> Vec<&'static str> {
        let learning = &self.workspace.learning;
        let needs_lessons =
            self.view.panel == Panel::Learn || learning.pending_beat.is_some() || !learning.submissions.rows.is_empty();
        // The search knows challenges by their goals.
        let is_searching = matches!(self.view.panel, Panel::Explore | Panel::Search);
        let lacks_challenges = (needs_lessons || is_searching) && self.workspace.challenges.list().is_empty();
        let lessons = LESSON_IDS.into_iter().filter(|id| needs_lessons && learning.lessons().get(id).is_none());
        let wanted = lessons.chain(lacks_challenges.then_some(CHALLENGES_FILE_ID));
        wanted.filter(|id| !learning.failed_files.contains(*id)).collect()
    }

    /// The algorithms whose questions are needed for a lesson, by id.
    pub(in crate::session) fn algorithms_of_lessons(&self) -> Vec<String> {
        let learning = &self.workspace.learning;
        let pending = learning.pending_beat.iter().filter_map(|(id, _)| learning.lessons().get(id));
        let gradebooks = learning.finished_lesson.iter().map(|(_, finished)| finished).chain([&learning.submissions]);
        let gradebooks = gradebooks.filter(|gradebook| !gradebook.rows.is_empty());
        let submitted = gradebooks.flat_map(|gradebook| gradebook.algorithms(learning.lessons()));
        let lectures = &self.workspace.lectures;
        let lecture_algorithms = lectures.open.iter().flat_map(|open| open.lecture.algorithms());
        pending.flat_map(Lesson::question_algorithms).chain(submitted).chain(lecture_algorithms).collect()
    }

    fn on_lesson_loaded(&mut self, id: &str, text: Option<&str>) {
        let had_failed = self.has_load_failed();
        let is_loaded = match id {
            CHALLENGES_FILE_ID => self.load_challenges(text),
            _ => text.is_some_and(|text| Rc::make_mut(self.workspace.learning.lessons_mut()).add(id, text).is_ok()),
        };
        if !is_loaded {
            self.workspace.learning.failed_files.insert(id.to_owned());
        }
        self.resume_pending_lesson();
        self.reveal_load_failure(had_failed);
    }

    /// After a file has arrived: opens the beat or challenge that waited for it, and grades submissions.
    pub(in crate::session) fn resume_pending_lesson(&mut self) {
        if !self.lesson_load_failed()
            && let Some((lesson, beat)) = self.workspace.learning.pending_beat.take()
        {
            match lesson.as_str() {
                CHALLENGES_FILE_ID => self.open_pending_challenge(),
                _ => self.open_lesson(lesson, beat),
            }
        }
        self.grade_submissions();
    }

    /// Whether a file that the pending beat needs could not be fetched.
    pub(in crate::session) fn lesson_load_failed(&self) -> bool {
        let learning = &self.workspace.learning;
        let Some((id, beat)) = &learning.pending_beat else { return false };
        let beat = beat.and_then(|beat| learning.lessons().get(id)?.beats.get(beat));
        let question_algorithm = beat.and_then(|beat| beat.ask.as_ref()?.algorithm.as_ref());
        learning.failed_files.contains(id)
            || question_algorithm.is_some_and(|algorithm| self.workspace.failed_question_files.contains(algorithm))
    }

    fn go_to_beat(&mut self, new_index: impl FnOnce(usize) -> usize) {
        let Some(open) = &self.workspace.learning.open else {
            return self.refuse("No lesson is open.".to_owned());
        };
        let order = self.workspace.learning.lessons().get(&open.lesson_id).map(Lesson::beat_order).unwrap_or_default();
        let current_index = order.iter().position(|beat| *beat == open.beat_index).unwrap_or(0);
        let beat = order.get(new_index(current_index)).copied().unwrap_or(order.len());
        self.open_lesson(open.lesson_id.clone(), Some(beat));
    }

    /// Begins this beat, or the first one that is not done.
    pub(super) fn open_lesson(&mut self, id: String, beat: Option<usize>) {
        let learning = &self.workspace.learning;
        let Some(lesson) = learning.lessons().get(&id) else {
            if !LESSON_IDS.contains(&id.as_str()) {
                return self.refuse(format!("There is no lesson “{id}”."));
            }
            self.workspace.learning.failed_files.remove(&id);
            self.workspace.learning.pending_beat = Some((id, beat));
            return;
        };
        let is_unfinished = |index: &usize| learning.progress.work_in(&id).get(*index).is_none_or(Option::is_none);
        let order = lesson.beat_order();
        let index = beat.or_else(|| order.iter().copied().find(is_unfinished)).or(order.first().copied()).unwrap_or(0);
        if index >= lesson.beats.len() {
            let finished = (id.clone(), Gradebook::of(learning.hand_in(&id)));
            (self.workspace.learning.open, self.workspace.learning.finished_lesson) = (None, Some(finished));
            self.view.panel = Panel::Learn;
            self.grade_submissions();
            return;
        }
        let question_algorithm = lesson.beats[index].ask.as_ref().and_then(|question_id| question_id.algorithm.clone());
        if let Some(algorithm) = question_algorithm.filter(|algorithm| !self.view.questions.has(algorithm)) {
            self.workspace.failed_question_files.remove(&algorithm);
            self.workspace.learning.pending_beat = Some((id, Some(index)));
            return;
        }
        let lesson = lesson.clone();
        if let Err(error) = self.begin_beat(&lesson, index) {
            self.refuse(format!("This part of the lesson cannot begin: {error}."));
        }
    }

    fn begin_beat(&mut self, lesson: &Lesson, index: usize) -> Result<(), String> {
        let beat = &lesson.beats[index];
        let questions = self.view.questions.clone();
        let question = beat.question(&questions).map(|(setup, question)| (setup, question.clone()));
        let (setup, start, blanks) = match beat.exercise() {
            Some(Exercise::Do(setup, task)) => (setup.clone(), Some(&task.start), 0),
            Some(Exercise::Fill(setup, blanks)) => (setup.clone(), Some(&blanks.stop), blanks.blanks.len()),
            _ => (question.as_ref().map(|question| question.0.clone()).ok_or("its question is missing")?, None, 0),
        };
        let homework = self.workspace.learning.homework(&lesson.id);
        let StartedRun { entry, plan, mut run } = setup.begin_in(homework)?;
        let given_moves = run.decisions().to_vec();
        let unreachable_error = || "the run does not get there".to_owned();
        let start = match start {
            Some(start) => start.reach(&mut run).ok_or_else(unreachable_error)?,
            None => 0,
        };
        let shipped = setup.scenario.as_deref().and_then(|id| catalog::find(&setup.algorithm)?.scenario(id));
        run.record_to(shipped.as_ref().map_or(start + 24, |shipped| shipped.events));
        let mut shown = Shown::from_branches(entry, BranchTree::new(run), 0, start);
        shown.run.title.clone_from(&lesson.title);
        shown.run.shipped = shipped.filter(|shipped| shipped.plan == *plan);
        self.open_run(shown);
        self.workspace.learning.finished_lesson = None;
        if blanks > 0 {
            // The stamps would be the answers.
            self.view.looks.stamp = TimestampKind::None;
        }
        self.workspace.learning.open = Some(OpenBeat {
            lesson_id: lesson.id.clone(),
            beat_index: index,
            run_serial: self.run.opened,
            plan,
            given_moves,
            start_event: start,
            phase: Phase::Open,
            evidence: None,
            shows_hint: false,
            blank_texts: vec![String::new(); blanks],
            blank_grades: None,
            remark: None,
            is_out_of_reach: false,
            last_try: None,
        });
        if let Some((_, question)) = question {
            self.ask_question(Rc::<Question>::new(question), 0);
        }
        self.with_beat(|session, open| session.refresh_beat_notes(open));
        Ok(())
    }

    /// The lesson whose run is shown, or that is to begin as soon as its files are here: its id, and the beat from 0.
    pub fn lesson_and_beat(&self) -> Option<(&str, usize)> {
        let learning = &self.workspace.learning;
        let awaited = learning.pending_beat.as_ref().and_then(|(id, beat)| Some((id.as_str(), (*beat)?)));
        let open = learning.open.as_ref().filter(|open| open.run_serial == self.run.opened);
        awaited.or_else(|| open.map(|open| (open.lesson_id.as_str(), open.beat_index)))
    }

    /// Is the run that is shown that of a lesson?
    pub(in crate::session) fn is_in_lesson(&self) -> bool {
        self.workspace.learning.open.as_ref().is_some_and(|open| open.run_serial == self.run.opened)
    }

    /// Calls `change` on the open beat, if its run is shown.
    pub(in crate::session) fn with_beat(&mut self, change: impl FnOnce(&mut Session, &mut OpenBeat)) {
        let run_serial = self.run.opened;
        let Some(mut open) = self.workspace.learning.open.take() else { return };
        if open.run_serial == run_serial {
            change(self, &mut open);
        }
        // `change` may have opened another beat.
        self.workspace.learning.open.get_or_insert(open);
    }
}
