//! Checks of lessons and challenges: they are whole and within their limits.

use super::beat::{Beat, Exercise, Lesson};
use super::challenge::Challenge;
use super::error::{LessonError, LessonFault};
use super::mark::MOST_ACTS;
use super::setup::Setup;
use super::task::{Goal, Task};
use crate::question;

/// Greatest numbers of beats, learning goals, blanks and notes.
const MOST_BEATS: usize = 20;
const MOST_LEARNT: usize = 6;
const MOST_BLANKS: usize = 12;
const MOST_NOTES: usize = 16;

/// Greatest value of a task's `within`.
const MAX_LOOKAHEAD_EVENTS: u32 = 2_000;

/// Greatest length of a sentence and of a label, in characters.
const LONGEST_TEXT: usize = 300;
const LONGEST_LABEL: usize = 80;

impl Lesson {
    pub(super) fn check(&self) -> Result<(), LessonError> {
        if self.beats.is_empty() || self.beats.len() > MOST_BEATS {
            return Err(LessonError::Beats { given: self.beats.len(), limit: MOST_BEATS });
        }
        self.check_head().map_err(LessonError::Head)?;
        let mut beats = (1..).zip(&self.beats);
        beats.try_for_each(|(beat, one)| one.check().map_err(|fault| LessonError::Beat { beat, fault }))
    }

    fn check_head(&self) -> Result<(), LessonFault> {
        text("title", &self.title, LONGEST_LABEL)?;
        text("chapter", &self.chapter, LONGEST_LABEL)?;
        at_most("learns", self.learns.len(), MOST_LEARNT)?;
        at_most("remember", self.remember.len(), MOST_LEARNT)?;
        self.remember.iter().try_for_each(|sentence| text("remember", sentence, LONGEST_TEXT))?;
        self.learns.iter().try_for_each(|sentence| text("learns", sentence, LONGEST_TEXT))
    }
}

impl Beat {
    fn check(&self) -> Result<(), LessonFault> {
        at_most("notes", self.notes.len(), MOST_NOTES)?;
        self.notes.iter().try_for_each(|note| text("a note", &note.text, LONGEST_LABEL))?;
        match self.exercise().ok_or(LessonFault::Exercise)? {
            Exercise::Ask(next) if next.algorithm.is_none() => Err(LessonFault::NoAlgorithm),
            Exercise::Ask(_) => Ok(()),
            Exercise::Predict(run, question) => {
                run.check()?;
                question.check().map_err(|fault| LessonFault::Question { problem: fault.to_string() })
            }
            Exercise::Do(run, task) => {
                run.check()?;
                task.check()
            }
            Exercise::Fill(run, blanks) => {
                run.check()?;
                check_sentences([&blanks.situation, &blanks.ask, &blanks.hint, &blanks.told])?;
                at_most("blanks", blanks.blanks.len(), MOST_BLANKS)?;
                blanks.blanks.iter().try_for_each(|blank| {
                    text("the label of a blank", &blank.label, LONGEST_LABEL)?;
                    text("the rule of a blank", &blank.rule, LONGEST_TEXT)
                })
            }
        }
    }
}

impl Task {
    fn check(&self) -> Result<(), LessonFault> {
        check_sentences([&self.situation, &self.ask, &self.hint, &self.told])?;
        if self.allow.is_empty() && !matches!(self.until, Goal::Cut { .. }) {
            return Err(LessonFault::NoActs);
        }
        at_most("within", self.within.unwrap_or(0) as usize, MAX_LOOKAHEAD_EVENTS as usize)
    }
}

impl Challenge {
    pub(super) fn check(&self) -> Result<(), LessonFault> {
        text("id", &self.id, LONGEST_LABEL)?;
        self.task.check()?;
        at_most("solution", self.solution.len(), MOST_ACTS)?;
        self.impossible.iter().try_for_each(|impossible| text("because", &impossible.because, LONGEST_TEXT))
    }
}

impl Setup {
    fn check(&self) -> Result<(), LessonFault> {
        self.begin().map(|_| ()).map_err(|problem| LessonFault::Run { problem })
    }
}

fn check_sentences([situation, ask, hint, told]: [&str; 4]) -> Result<(), LessonFault> {
    text("situation", situation, LONGEST_TEXT)?;
    text("ask", ask, LONGEST_TEXT)?;
    text("hint", hint, LONGEST_TEXT)?;
    text("told", told, LONGEST_TEXT)
}

fn at_most(place: &'static str, given: usize, limit: usize) -> Result<(), LessonFault> {
    Ok(question::at_most(place, given, limit)?)
}

fn text(place: &'static str, text: &str, limit: usize) -> Result<(), LessonFault> {
    Ok(question::text(place, text, limit)?)
}
