//! Submitted solutions: the link that a learner makes, and the view of the teacher who opens one or a whole class.

use crate::lesson::{Beat, Grade, LessonWork, Submission, SubmissionReport, reports_csv, submission_links};
use crate::session::Panel;
use crate::session::lesson::learning::LESSON_NOT_LOADED;
use crate::session::session::Session;

/// One submitted solution, in short.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubmissionView {
    /// The lesson's title.
    pub title: String,
    /// For each beat its question and its grade. `None` while files are being fetched.
    pub beats: Option<Vec<(String, Grade)>>,
}

/// Submitted solutions, as the teacher sees them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClassView {
    /// Reports of the submissions that are graded.
    pub reports: Vec<SubmissionReport>,
    /// Number of submissions whose files are still being fetched.
    pub pending_count: usize,
    /// The reports as comma-separated values.
    pub csv: String,
}

impl Session {
    /// The link by which a lesson is handed in, from `#` on. `None`: nothing was done in it, or too much for a link.
    pub fn submission_link(&self, lesson: &str) -> Option<String> {
        let learning = &self.workspace.learning;
        let work = learning.progress.work_in(lesson).to_vec();
        if work.is_empty() {
            return None;
        }
        Submission { work: LessonWork { lesson: lesson.to_owned(), work }, name: learning.learner_name.clone() }
            .to_link()
    }

    /// The first solution that was handed in. [`Session::class_view`] has all, with names and answers.
    pub fn handed_view(&self) -> Option<SubmissionView> {
        let learning = &self.workspace.learning;
        let (submission, report) = learning.submissions.first()?;
        let title =
            learning.lessons().get(&submission.work.lesson).map_or(String::new(), |lesson| lesson.title.clone());
        let beats =
            report.as_ref().map(|report| report.beats.iter().map(|beat| (beat.ask.clone(), beat.mark)).collect());
        Some(SubmissionView { title, beats })
    }

    /// All solutions that were handed in.
    pub fn class_view(&self) -> Option<ClassView> {
        let submissions = &self.workspace.learning.submissions;
        if submissions.is_empty() {
            return None;
        }
        let reports: Vec<SubmissionReport> = submissions.iter().filter_map(|(_, report)| report.clone()).collect();
        Some(ClassView { pending_count: submissions.len() - reports.len(), csv: reports_csv(&reports), reports })
    }

    /// Opens and grades all submission links in a text.
    pub(in crate::session) fn open_submissions(&mut self, text: &str) {
        let (mut submissions, mut errors) = (Vec::new(), Vec::new());
        for (number, link) in (1..).zip(submission_links(text)) {
            match Submission::from_link(link) {
                Ok(submission) if crate::lesson::LESSON_IDS.contains(&submission.work.lesson.as_str()) => {
                    submissions.push((submission, None))
                }
                Ok(_) => errors.push(format!("link {number}: there is no such lesson")),
                Err(error) => errors.push(format!("link {number}: {error}")),
            }
        }
        if !errors.is_empty() || submissions.is_empty() {
            let first_error = errors.first().map_or("there is no link to a lesson in it", String::as_str);
            let others = match errors.len() {
                0 | 1 => String::new(),
                error_count => {
                    format!("; {error_count} of the {} links cannot be read", error_count + submissions.len())
                }
            };
            self.refuse(format!("Not opened: {first_error}{others}."));
        }
        if !submissions.is_empty() {
            self.workspace.learning.submissions = submissions;
            self.view.panel = Panel::Learn;
            self.playback.playing = false;
            self.grade_submissions();
        }
    }

    /// Drops the ungraded submissions of a lesson whose files could not be loaded.
    pub(in crate::session) fn drop_submissions_of(&mut self, lesson: &str) {
        let submitted = &mut self.workspace.learning.submissions;
        let old_count = submitted.len();
        submitted.retain(|(submitted, report)| submitted.work.lesson != lesson || report.is_some());
        if submitted.len() < old_count {
            self.refuse(LESSON_NOT_LOADED.to_owned());
        }
    }

    /// Grades the submissions, and a lesson that has just ended, once their lessons and questions are loaded.
    pub(in crate::session) fn grade_submissions(&mut self) {
        let is_fetched = |algorithm: &String| {
            self.view.questions.has(algorithm) || self.workspace.failed_question_files.contains(algorithm)
        };
        let learning = &self.workspace.learning;
        let is_graded =
            learning.submissions.iter().chain(&learning.finished_lesson).all(|(_, report)| report.is_some());
        if is_graded || !self.algorithms_of_lessons().iter().all(is_fetched) {
            return;
        }
        let learning = &mut self.workspace.learning;
        let (mut submitted, mut finished) =
            (std::mem::take(&mut learning.submissions), learning.finished_lesson.take());
        let mut incomplete_lesson = None;
        for (submitted, report) in submitted.iter_mut().chain(&mut finished).filter(|(_, report)| report.is_none()) {
            let Some(lesson) = self.workspace.learning.lessons().get(&submitted.work.lesson) else { continue };
            let has_question = |beat: &Beat| beat.ask.is_none() || beat.question(&self.view.questions).is_some();
            if lesson.beats.iter().all(has_question) {
                *report = Some(submitted.report(lesson, &self.view.questions));
            } else {
                // A missing file must not make an answer count as wrong.
                incomplete_lesson = Some(lesson.id.clone());
            }
        }
        (self.workspace.learning.submissions, self.workspace.learning.finished_lesson) = (submitted, finished);
        if let Some(lesson) = incomplete_lesson {
            self.drop_submissions_of(&lesson);
        }
    }
}
