//! Exercise: material that a person shares along with the run. It holds questions, notes on steps, and how much of the
//! page is shown.

use std::rc::Rc;

use crate::document::{Density, Exercise, MAX_NAME, MAX_NOTE_CHARS, MAX_NOTES, MAX_TITLE};
use crate::question::{Event, Note, Question, QuestionRef, notes_in};
use crate::session::Panel;
use crate::session::questions::asked::{ActiveQuestion, Phase};
use crate::session::questions::draft::{AnswerDraft, MAX_DRAFT_ANSWERS};
use crate::session::session::Session;
use crate::session::shown::Shown;

/// Longest sentence of a question, in characters.
pub const MAX_SENTENCE_CHARS: usize = 300;

/// Messages that edit the exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExerciseMessage {
    /// Whether undone forks are shared with the run.
    ShareUndone(bool),
    Title(String),
    /// Sets the note of the event at the playhead. Empty text removes it.
    Note(String),
    /// The view that others see first. `None`: their own choice.
    Density(Option<Density>),
    /// A new question at the playhead.
    Begin,
    Write(DraftField, String),
    AddAnswer,
    RemoveAnswer(u8),
    /// Puts the question into the run, and asks it.
    Keep,
    /// Discards the question that is being written.
    Drop,
    /// Removes the question with this index from the run.
    Remove(u16),
}

/// A part of the question that is being written. Answers are counted from 0.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DraftField {
    Situation,
    Ask,
    Consequence,
    Answer(u8),
    /// Condition of the answer, by its index in [`DraftView::claims`](crate::session::DraftView).
    Claim(u8),
    /// Expected word, or the value.
    Word(u8),
}

impl Shown {
    /// The person's own questions: the event at which each is asked, if the run gets there, and its sentence.
    pub fn own_questions(&self) -> Vec<(Option<u32>, String)> {
        let questions = self.questions.exercise.questions.iter();
        questions.map(|question| (question.stop_in(self.recording()), question.ask.clone())).collect()
    }

    /// The person's note on the event at the playhead.
    pub fn own_note(&self) -> String {
        let event = self.playback.event;
        let note = self.questions.notes.iter().find(|(at, _)| *at == event);
        note.map_or_else(String::new, |(_, text)| text.clone())
    }

    /// Exercise of the run, for its link and its file.
    pub fn exercise(&self) -> Exercise {
        let exercise = self.questions.exercise.clone();
        let open = self.questions.active.as_ref().filter(|active| active.phase != Phase::Told);
        let shipped = open.filter(|active| !active.question.scenario.is_empty());
        let asks = shipped.map(|active| QuestionRef {
            algorithm: None,
            scenario: active.question.scenario.clone(),
            index: active.index,
        });
        Exercise { asks: asks.or(exercise.asks), ..exercise }
    }

    /// Notes on the events up to the playhead.
    pub fn notes(&self) -> Vec<(u32, String)> {
        let event = self.playback.event;
        self.all_notes().iter().filter(|(at, _)| *at <= event).cloned().collect()
    }

    /// Notes on all recorded events.
    pub(in crate::session) fn all_notes(&self) -> &[(u32, String)] {
        self.questions.active.as_ref().map_or(&self.questions.notes, |active| &active.notes)
    }

    /// Whether the question that was shared with this run is still being loaded.
    pub(in crate::session) fn awaits_question(&self) -> bool {
        self.questions.exercise.asks.is_some()
    }
}

impl Session {
    pub(in crate::session) fn update_exercise(&mut self, message: ExerciseMessage) {
        match message {
            ExerciseMessage::ShareUndone(wanted) => self.workspace.shares_undone = wanted,
            ExerciseMessage::Title(title) => {
                let title = one_line(&title, MAX_TITLE);
                if !title.is_empty() {
                    self.run.title = title;
                }
            }
            ExerciseMessage::Note(text) => self.write_note(&text),
            ExerciseMessage::Density(density) => self.questions.exercise.density = density,
            ExerciseMessage::Begin => {
                self.questions.active = None;
                self.questions.draft = Some(self.new_draft());
            }
            ExerciseMessage::Write(field, text) => self.write_draft(field, &text),
            ExerciseMessage::AddAnswer => {
                let answers = self.questions.draft.as_mut().map(|draft| &mut draft.answers);
                if let Some(answers) = answers.filter(|answers| answers.len() < MAX_DRAFT_ANSWERS) {
                    answers.push(AnswerDraft::default());
                }
            }
            ExerciseMessage::RemoveAnswer(index) => {
                let answers = self.questions.draft.as_mut().map(|draft| &mut draft.answers);
                if let Some(answers) = answers.filter(|answers| answers.len() > 2 && usize::from(index) < answers.len())
                {
                    answers.remove(usize::from(index));
                }
            }
            ExerciseMessage::Keep => return self.save_draft(),
            ExerciseMessage::Drop => self.questions.draft = None,
            ExerciseMessage::Remove(index) => {
                if usize::from(index) < self.questions.exercise.questions.len() {
                    self.questions.exercise.questions.remove(usize::from(index));
                    self.questions.active = None;
                }
            }
        }
        self.grade_draft();
    }

    fn write_note(&mut self, text: &str) {
        let event = self.playback.event;
        let text = one_line(text, MAX_NOTE_CHARS);
        let mut notes = std::mem::take(&mut self.questions.exercise.notes);
        // The run may have changed since a note was written, so find its event again.
        notes.retain(|note| notes_in(std::slice::from_ref(note), self.recording()).iter().all(|(at, _)| *at != event));
        if !text.is_empty() && notes.len() < MAX_NOTES {
            notes.push(Note { at: Event::named(self.recording(), event), text });
        }
        self.questions.exercise.notes = notes;
        self.refresh_notes();
    }

    fn write_draft(&mut self, field: DraftField, text: &str) {
        let claims = self.available_claims();
        let Some(draft) = &mut self.questions.draft else { return };
        let line = |limit: usize| one_line(text, limit);
        match field {
            DraftField::Situation => draft.situation = line(MAX_SENTENCE_CHARS),
            DraftField::Ask => draft.ask = line(MAX_SENTENCE_CHARS),
            DraftField::Consequence => draft.consequence = line(MAX_SENTENCE_CHARS),
            DraftField::Answer(index) | DraftField::Claim(index) | DraftField::Word(index) => {
                let Some(answer) = draft.answers.get_mut(usize::from(index)) else { return };
                match field {
                    DraftField::Answer(_) => answer.text = line(MAX_NAME),
                    DraftField::Word(_) => answer.word = line(MAX_NAME),
                    _ => {
                        if let Some(claim) = text.parse().ok().and_then(|index: usize| claims.get(index)) {
                            answer.claim = claim.clone();
                        }
                    }
                }
            }
        }
    }

    fn save_draft(&mut self) {
        self.grade_draft();
        let Some(draft) = self.questions.draft.clone() else { return };
        let question = match self.validate_draft(&draft) {
            Ok(question) => question,
            Err(why) => return self.refuse(why),
        };
        let run = self.recording();
        let is_earlier = |other: &Question| other.stop_in(run).is_some_and(|stop| stop <= draft.stop);
        let index = self.questions.exercise.questions.iter().take_while(|other| is_earlier(other)).count();
        let mut exercise = self.questions.exercise.clone();
        exercise.questions.insert(index, question);
        if let Err(error) = exercise.validate() {
            return self.refuse(format!("Not kept: {error}."));
        }
        (self.questions.exercise, self.questions.draft) = (exercise, None);
        self.view.panel = Panel::None;
        self.go_to_own_question(index as u16);
        self.notify("This is what others will see. Share gives them the link.".to_owned());
    }

    /// Applies the exercise that was shared with the run, and asks the question at which it was shared, or else the
    /// next one.
    pub(in crate::session) fn begin_exercise(&mut self, mut exercise: Exercise) {
        if let Some(density) = exercise.density {
            self.view.density = density;
        }
        let (asks, event) = (exercise.asks.take(), self.playback.event);
        self.questions.exercise = exercise;
        self.refresh_notes();
        self.workspace.awaited = None;
        if let Some(question_id) = asks {
            return self.ask_in_current_run(question_id);
        }
        let questions = self.questions.exercise.questions.clone();
        for (index, question) in (0..).zip(questions) {
            if let Some(stop) = question.reach(self.recording_mut())
                && stop >= event
            {
                return self.ask_without_playing(question, index, stop);
            }
        }
    }

    /// Asks a shipped question in the current run, once its file is loaded.
    fn ask_in_current_run(&mut self, question_id: QuestionRef) {
        let id = self.run.entry.card.id;
        if !self.view.questions.has(id) {
            self.workspace.failed_question_files.remove(&id.to_owned());
            self.questions.exercise.asks = Some(question_id.clone());
            self.workspace.awaited = Some(QuestionRef { algorithm: Some(id.to_owned()), ..question_id });
            return;
        }
        let question =
            self.view.questions.by_reference(id, &QuestionRef { algorithm: None, ..question_id.clone() }).cloned();
        if let Some(question) = question
            && let Some(stop) = question.reach(self.recording_mut())
        {
            self.ask_without_playing(question, question_id.index, stop);
        }
    }

    /// Asks the pending question, now that its file is loaded.
    pub(in crate::session) fn open_pending_question(&mut self, question_id: QuestionRef) {
        match self.questions.exercise.asks.take() {
            Some(asks) => self.ask_in_current_run(asks),
            None => self.open_question(question_id),
        }
    }

    /// Opens the question and leaves the playhead where it is, unless that is beyond the stop.
    fn ask_without_playing(&mut self, question: Question, index: u16, stop: u32) {
        let event = self.playback.event.min(stop);
        self.play_to_question(ActiveQuestion::new(Rc::new(question), index, stop));
        (self.playback.event, self.playback.playing) = (event, false);
        if let Some(active) = &mut self.questions.active {
            active.phase = Phase::Open;
        }
    }

    /// Plays on to a question of the person's own, or goes back to it.
    pub(in crate::session) fn go_to_own_question(&mut self, index: u16) {
        let Some(question) = self.questions.exercise.questions.get(usize::from(index)).cloned() else {
            return self.refuse("There is no such question in this run.".to_owned());
        };
        match question.reach(self.recording_mut()) {
            Some(stop) if stop >= self.playback.event => {
                self.play_to_question(ActiveQuestion::new(Rc::new(question), index, stop))
            }
            _ => self.ask_question(Rc::new(question), index),
        }
    }
}

/// Typed text on one line, cut to `limit` characters.
fn one_line(text: &str, limit: usize) -> String {
    let letters = text.chars().map(|letter| if letter.is_control() { ' ' } else { letter });
    letters.take(limit).collect::<String>().trim().to_owned()
}
