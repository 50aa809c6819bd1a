//! Putting a lecture together: its steps, their order, and what the speaker writes beside them.

use crate::lesson::{Lecture, LectureItem, LectureStep, RunExcerpt};
use crate::session::lecture::desk::{LectureId, LectureMessage};
use crate::session::session::Session;

/// Longest text that is written into a field, in characters.
pub const MAX_FIELD_CHARS: usize = 1_000;
/// Title of a lecture that has none yet.
const DEFAULT_TITLE: &str = "A lecture of my own";

/// Field of a lecture that can be written into. Steps are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LectureField {
    Title,
    Question,
    Takeaway,
    /// The speaker's note on a step.
    Note(u16),
    /// The question that is shown before a step's run plays.
    StepQuestion(u16),
    Minutes(u16),
}

impl Session {
    pub(in crate::session) fn edit_lecture(&mut self, message: LectureMessage) {
        match message {
            LectureMessage::New => self.add_lecture_step(self.current_lecture_item(), true),
            LectureMessage::Copy(id) => {
                if let Some(lecture) = self.lecture(&id) {
                    self.add_own_lecture(lecture);
                }
            }
            LectureMessage::Delete(index) => {
                let library = &mut self.workspace.lectures;
                let index = usize::from(index);
                if index < library.own.len() {
                    let removed = library.own.remove(index);
                    let text = format!("“{}” is deleted.", removed.title);
                    (library.last_deleted, library.selected) = (Some((index, removed)), None);
                    library.bump_revision();
                    self.notify(text);
                }
            }
            LectureMessage::UndoDelete => {
                let library = &mut self.workspace.lectures;
                if let Some((index, lecture)) = library.last_deleted.take() {
                    library.own.insert(index.min(library.own.len()), lecture);
                    library.bump_revision();
                }
            }
            LectureMessage::AddShown => self.add_lecture_step(self.current_lecture_item(), false),
            LectureMessage::AddDrawing => self.add_lecture_step(self.drawing_item(), false),
            LectureMessage::RemoveStep(index) => {
                _ = self.with_selected_lecture(|lecture| {
                    if usize::from(index) < lecture.steps.len() && lecture.steps.len() > 1 {
                        lecture.steps.remove(usize::from(index));
                    }
                })
            }
            LectureMessage::MoveStep(index, by) => {
                _ = self.with_selected_lecture(|lecture| {
                    let from = usize::from(index);
                    let to = from.saturating_add_signed(isize::from(by)).min(lecture.steps.len().saturating_sub(1));
                    if from < lecture.steps.len() {
                        let step = lecture.steps.remove(from);
                        lecture.steps.insert(to, step);
                    }
                })
            }
            LectureMessage::SetField(field, text) => {
                _ = self.with_selected_lecture(|lecture| set_field(lecture, field, &text))
            }
            _ => {}
        }
    }

    /// Changes the selected lecture. Returns whether the person has one of their own to change.
    fn with_selected_lecture(&mut self, change: impl FnOnce(&mut Lecture)) -> bool {
        let library = &mut self.workspace.lectures;
        let own = match library.selected {
            Some(LectureId::Own(index)) => library.own.get_mut(usize::from(index)),
            _ => library.own.first_mut(),
        };
        let Some(lecture) = own else {
            self.refuse("There is no lecture of your own yet: Learn begins one.".to_owned());
            return false;
        };
        let paused = library.interrupted.as_mut().filter(|paused| *paused.open.lecture == *lecture);
        change(lecture);
        if let Some(paused) = paused {
            paused.follow_edit(lecture);
        }
        library.bump_revision();
        true
    }

    /// Puts a step at the end of a lecture, or at the beginning of a new one.
    fn add_lecture_step(&mut self, item: Result<LectureItem, &'static str>, is_new_lecture: bool) {
        let step = match item {
            Ok(item) => LectureStep { show: item, ask: String::new(), minutes: 2, note: String::new() },
            Err(why) => return self.refuse(why.to_owned()),
        };
        if is_new_lecture || self.workspace.lectures.own.is_empty() {
            return self.add_own_lecture(Lecture {
                title: DEFAULT_TITLE.to_owned(),
                steps: vec![step],
                ..Lecture::default()
            });
        }
        let title = self.step_title(&step);
        let mut success_notice = None;
        self.with_selected_lecture(|lecture| {
            lecture.steps.push(step);
            // A lecture that fails to parse again would be lost at the next visit.
            match Lecture::read(&lecture.to_json()) {
                Ok(_) => success_notice = Some(format!("Step {} of “{}”: {title}", lecture.steps.len(), lecture.title)),
                Err(_) => _ = lecture.steps.pop(),
            }
        });
        match success_notice {
            Some(text) => self.notify(text),
            None => self.refuse("This lecture is full: take a step out, or begin another one.".to_owned()),
        }
    }

    /// The shown lesson, question or run as a lecture item, or why it cannot be one.
    fn current_lecture_item(&self) -> Result<LectureItem, &'static str> {
        // Homework isn't stored with the page, so a step can't refer to it by its id.
        if let Some((id, place)) = self.lesson_and_beat().filter(|(id, _)| crate::lesson::LESSON_IDS.contains(id)) {
            return Ok(LectureItem::Lesson(format!("{id}/{}", place + 1)));
        }
        if let Some(active) = self
            .questions
            .active
            .as_ref()
            .filter(|active| active.turn_consequence.is_some() && !active.question.scenario.is_empty())
        {
            let (algorithm, scenario) = (self.run.entry.card.id, &active.question.scenario);
            return Ok(LectureItem::QuestionTurn(format!("{algorithm}/{scenario}/{}", active.index + 1)));
        }
        if let Some(place) = self.linkable_question() {
            return Ok(LectureItem::Question(place.to_path()));
        }
        let (title, link) = match (self.question_view(), &self.run.shipped) {
            (Some(question), _) => (question.ask, self.question_fragment().unwrap_or_default()),
            (None, Some(shipped)) if self.is_as_shipped() => {
                let of = format!("{}/{}", self.run.entry.card.id, shipped.id);
                // With the playhead at the end, the whole run is added.
                let from = Some(self.playback.event).filter(|event| *event < self.story_end()).unwrap_or(0);
                return Ok(LectureItem::Run(RunExcerpt { of, from, to: None }));
            }
            (None, _) => (self.run.title.clone(), self.fragment_to_share()),
        };
        match link.is_empty() {
            true => Err("This run is too large for a lecture. Save it as a file, and open it beside."),
            false => Ok(LectureItem::SharedLink { title, link }),
        }
    }
}

fn set_field(lecture: &mut Lecture, field: LectureField, text: &str) {
    let text: String = text.chars().take(MAX_FIELD_CHARS).collect();
    let index = match field {
        LectureField::Title => return lecture.title = text,
        LectureField::Question => return lecture.ask = text,
        LectureField::Takeaway => return lecture.remember = text,
        LectureField::Note(index) | LectureField::StepQuestion(index) | LectureField::Minutes(index) => index,
    };
    let Some(step) = lecture.steps.get_mut(usize::from(index)) else { return };
    match field {
        LectureField::Note(_) => step.note = text,
        LectureField::StepQuestion(_) => step.ask = text,
        // Text that is not a number leaves the field unchanged.
        LectureField::Minutes(_) => step.minutes = text.trim().parse().unwrap_or(step.minutes).min(600),
        LectureField::Title | LectureField::Question | LectureField::Takeaway => {}
    }
}
