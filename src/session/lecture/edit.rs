//! Putting a lecture together: its steps, their order, and what the speaker writes beside them.

use crate::lesson::{Lecture, LectureItem, LectureStep, RunExcerpt};
use crate::session::drawing::draw::DrawingPanel;
use crate::session::lecture::desk::LectureLibrary;
use crate::session::lecture::drawing::drawing_item;
use crate::session::lecture::view::step_title;
use crate::session::lesson::learning::Learning;
use crate::session::message::{LectureField, LectureId, LectureMessage};
use crate::session::questions::sharing::{linkable_question, question_fragment};
use crate::session::run::sharing::fragment_to_share;
use crate::session::run::stage::Stage;

/// Longest text that is written into a field, in characters.
pub const MAX_FIELD_CHARS: usize = 1_000;
/// Title of a lecture that has none yet.
const DEFAULT_TITLE: &str = "A lecture of my own";

impl LectureLibrary {
    pub(in crate::session) fn edit_lecture(
        &mut self,
        message: LectureMessage,
        stage: &mut Stage<'_>,
        learning: &Learning,
        drawing: &DrawingPanel,
    ) {
        match message {
            LectureMessage::New => self.add_lecture_step(current_lecture_item(stage, learning), true, stage, learning),
            LectureMessage::Copy(id) => {
                if let Some(lecture) = self.lecture(&id, learning) {
                    self.add_own_lecture(lecture, stage);
                }
            }
            LectureMessage::Delete(index) => {
                let index = usize::from(index);
                if index < self.own.len() {
                    let removed = self.own.remove(index);
                    let text = format!("“{}” is deleted.", removed.title);
                    (self.last_deleted, self.selected) = (Some((index, removed)), None);
                    self.bump_revision();
                    stage.notify(text);
                }
            }
            LectureMessage::UndoDelete => {
                if let Some((index, lecture)) = self.last_deleted.take() {
                    self.own.insert(index.min(self.own.len()), lecture);
                    self.bump_revision();
                }
            }
            LectureMessage::AddShown => {
                self.add_lecture_step(current_lecture_item(stage, learning), false, stage, learning)
            }
            LectureMessage::AddDrawing => self.add_lecture_step(drawing_item(drawing), false, stage, learning),
            LectureMessage::RemoveStep(index) => {
                _ = self.with_selected_lecture(
                    |lecture| {
                        if usize::from(index) < lecture.steps.len() && lecture.steps.len() > 1 {
                            lecture.steps.remove(usize::from(index));
                        }
                    },
                    stage,
                )
            }
            LectureMessage::MoveStep(index, by) => {
                _ = self.with_selected_lecture(
                    |lecture| {
                        let from = usize::from(index);
                        let to = from.saturating_add_signed(isize::from(by)).min(lecture.steps.len().saturating_sub(1));
                        if from < lecture.steps.len() {
                            let step = lecture.steps.remove(from);
                            lecture.steps.insert(to, step);
                        }
                    },
                    stage,
                )
            }
            LectureMessage::SetField(field, text) => {
                _ = self.with_selected_lecture(|lecture| set_field(lecture, field, &text), stage)
            }
            _ => {}
        }
    }

    /// Changes the selected lecture. Returns whether the person has one of their own to change.
    fn with_selected_lecture(&mut self, change: impl FnOnce(&mut Lecture), stage: &mut Stage<'_>) -> bool {
        let own = match self.selected {
            Some(LectureId::Own(index)) => self.own.get_mut(usize::from(index)),
            _ => self.own.first_mut(),
        };
        let Some(lecture) = own else {
            stage.refuse("There is no lecture of your own yet: Learn begins one.".to_owned());
            return false;
        };
        let paused = self.interrupted.as_mut().filter(|paused| *paused.open.lecture == *lecture);
        change(lecture);
        if let Some(paused) = paused {
            paused.follow_edit(lecture);
        }
        self.bump_revision();
        true
    }

    /// Puts a step at the end of a lecture, or at the beginning of a new one.
    fn add_lecture_step(
        &mut self,
        item: Result<LectureItem, &'static str>,
        is_new_lecture: bool,
        stage: &mut Stage<'_>,
        learning: &Learning,
    ) {
        let step = match item {
            Ok(item) => LectureStep { show: item, ask: String::new(), minutes: 2, note: String::new() },
            Err(why) => return stage.refuse(why.to_owned()),
        };
        if is_new_lecture || self.own.is_empty() {
            return self.add_own_lecture(
                Lecture { title: DEFAULT_TITLE.to_owned(), steps: vec![step], ..Lecture::default() },
                stage,
            );
        }
        let title = step_title(stage, learning, &step);
        let mut success_notice = None;
        self.with_selected_lecture(
            |lecture| {
                lecture.steps.push(step);
                // A lecture that fails to parse again would be lost at the next visit.
                match Lecture::read(&lecture.to_json()) {
                    Ok(_) => {
                        success_notice = Some(format!("Step {} of “{}”: {title}", lecture.steps.len(), lecture.title))
                    }
                    Err(_) => _ = lecture.steps.pop(),
                }
            },
            stage,
        );
        match success_notice {
            Some(text) => stage.notify(text),
            None => stage.refuse("This lecture is full: take a step out, or begin another one.".to_owned()),
        }
    }
}

/// The shown lesson, question or run as a lecture item, or why it cannot be one.
fn current_lecture_item(stage: &Stage<'_>, learning: &Learning) -> Result<LectureItem, &'static str> {
    // Homework isn't stored with the page, so a step can't refer to it by its id.
    if let Some((id, place)) = learning.lesson_and_beat(stage).filter(|(id, _)| crate::lesson::LESSON_IDS.contains(id))
    {
        return Ok(LectureItem::Lesson(format!("{id}/{}", place + 1)));
    }
    if let Some(active) = stage
        .questions
        .active
        .as_ref()
        .filter(|active| active.turn_consequence.is_some() && !active.question.scenario.is_empty())
    {
        let (algorithm, scenario) = (stage.run.entry.card.id, &active.question.scenario);
        return Ok(LectureItem::QuestionTurn(format!("{algorithm}/{scenario}/{}", active.index + 1)));
    }
    if let Some(place) = linkable_question(stage, stage.undo_stack, *stage.shares_undone) {
        return Ok(LectureItem::Question(place.to_path()));
    }
    let (title, link) = match (stage.question_view(), &stage.run.shipped) {
        (Some(question), _) => (question.ask, question_fragment(stage).unwrap_or_default()),
        (None, Some(shipped)) if stage.is_as_shipped() => {
            let of = format!("{}/{}", stage.run.entry.card.id, shipped.id);
            // With the playhead at the end, the whole run is added.
            let from = Some(stage.playback.event).filter(|event| *event < stage.story_end()).unwrap_or(0);
            return Ok(LectureItem::Run(RunExcerpt { of, from, to: None }));
        }
        (None, _) => (stage.run.title.clone(), fragment_to_share(stage, stage.undo_stack, *stage.shares_undone)),
    };
    match link.is_empty() {
        true => Err("This run is too large for a lecture. Save it as a file, and open it beside."),
        false => Ok(LectureItem::SharedLink { title, link }),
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
