//! The question that is asked in the run: from the event at which the run stops to ask it, to the event that decides
//! the answer.

use std::rc::Rc;

use crate::catalog::{self, CatalogEntry};
use crate::causality::Frontier;
pub use crate::document::Density;
use crate::document::Exercise;
use crate::model::ProcessId;
use crate::question::{
    AnswerTarget, GivenAnswer, GradedAnswer, MAX_ANSWERS, Question, QuestionRef, Questions, notes_in,
};
use crate::session::message::SessionMessage;
use crate::session::questions::draft::QuestionDraft;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::tools;
use crate::session::{ChallengeMessage, LessonMessage};
use crate::sim::BuiltinScenario;

/// Messages to questions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum QuestionMessage {
    /// Opens the scenario of a shipped question, and asks it there. A scenario without questions is just opened.
    Open(QuestionRef),
    /// Asks the first question of the scenario that is shown.
    Ask,
    Answer(GivenAnswer),
    /// Votes for the answer with this index without revealing the outcome. `None` takes the vote back.
    Vote(Option<u16>),
    /// Sets the number of this process's events that lie inside the drawn cut, its start included.
    MoveCut(ProcessId, u32),
    /// Skips the playback to the question's stop, or to the deciding event.
    Arrive,
    /// Asks the same question once more.
    Again,
    /// Applies the question's turn: the change of the run that gives another answer.
    Turn,
    /// Goes to the next question.
    Next,
    /// Shows the summary of the algorithm.
    ShowSummary,
    /// Shows the run without its question.
    Leave,
    /// Fetches the files again that failed to load.
    RetryLoading,
    /// Stops waiting for the files that failed to load.
    SkipLoading,
    /// Hides what comes after the playhead, in every run, or shows it again.
    HideFuture,
    SetDensity(Density),
    /// From the calm view to all tools, or back.
    ToggleDensity,
    /// The questions of an algorithm have arrived: its id, and the text of their file. Without a text there are none.
    Loaded(String, Option<String>),
}

/// Phase of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// The run plays on to the event at which it asks.
    Coming,
    /// Waits for an answer.
    Open,
    /// Answered: the run plays on to the event that decides.
    Running,
    /// The run has decided the answer, and the consequence is shown.
    Told,
}

/// Questions of the shown run.
#[derive(Clone, Default)]
pub struct QuestionState {
    pub(in crate::session) active: Option<ActiveQuestion>,
    /// Questions and notes that are shared with this run.
    pub(in crate::session) exercise: Exercise,
    /// The question that somebody is writing.
    pub(in crate::session) draft: Option<QuestionDraft>,
    /// The person's own notes, by event.
    pub(in crate::session) notes: Vec<(u32, String)>,
    /// Whether only the past is shown.
    pub(in crate::session) is_past_only: bool,
}

/// The question that is being asked in a run, with its answer and judgement so far.
#[derive(Clone, Debug)]
pub(in crate::session) struct ActiveQuestion {
    pub question: Rc<Question>,
    /// Index of the question in its scenario.
    pub index: u16,
    /// The event after which the run stops to ask the question.
    pub stop_event: u32,
    pub phase: Phase,
    pub given_answer: Option<GivenAnswer>,
    /// Index of the answer that was voted for.
    pub vote: Option<u16>,
    pub judgement: Option<GradedAnswer>,
    /// Sentence about the outcome after the question's turn was applied; `None` before that.
    pub turn_consequence: Option<String>,
    /// Notes beside events, by event.
    pub notes: Vec<(u32, String)>,
    /// For each answer, the object in the picture that it stands for.
    pub answer_targets: Vec<Option<AnswerTarget>>,
    /// The cut that the person draws as an answer; `None` until it is first moved.
    pub cut: Option<Frontier>,
}

impl ActiveQuestion {
    pub fn new(question: Rc<Question>, index: u16, stop_event: u32) -> ActiveQuestion {
        let (given_answer, vote, judgement, turn_consequence, notes, answer_targets, cut) =
            (None, None, None, None, Vec::new(), Vec::new(), None);
        ActiveQuestion {
            question,
            index,
            stop_event,
            phase: Phase::Open,
            given_answer,
            vote,
            judgement,
            turn_consequence,
            notes,
            answer_targets,
            cut,
        }
    }

    /// Renumbers the events for another view of the run, in which `last` is the newest.
    pub fn renumber_events(&mut self, new_number: impl Fn(u32) -> Option<u32>, last: u32) {
        self.stop_event = new_number(self.stop_event).unwrap_or(last);
        self.answer_targets.clear();
        self.notes = self.notes.drain(..).filter_map(|(event, text)| Some((new_number(event)?, text))).collect();
        if let Some(judgement) = &mut self.judgement {
            judgement.decides = new_number(judgement.decides).unwrap_or(last);
            judgement.lit = judgement.lit.iter().copied().filter_map(&new_number).collect();
        }
    }

    /// The last event that may be shown by now.
    pub fn reveal_limit(&self) -> Option<u32> {
        match (self.phase, &self.judgement) {
            (Phase::Coming | Phase::Open, _) => Some(self.stop_event),
            (Phase::Running, Some(judgement)) => Some(judgement.decides),
            (Phase::Running | Phase::Told, _) => None,
        }
    }
}

thread_local! {
    /// The built-in questions, parsed once and shared by all runs.
    static SHIPPED: Rc<Questions> = Rc::new(Questions::shipped());
}

pub(in crate::session) fn shipped_questions() -> Rc<Questions> {
    SHIPPED.with(Rc::clone)
}

impl Shown {
    /// The question that follows the active one: the one that it names, else the next unanswered one of its algorithm.
    pub(in crate::session) fn next_question(&self) -> Option<QuestionRef> {
        let active = self.questions.active.as_ref()?;
        let id = self.run.entry.card.id;
        // Only questions of the same algorithm follow.
        let is_new = |next: &QuestionRef| {
            next.algorithm.as_deref().is_none_or(|algorithm| algorithm == id)
                && !self.view.viewing_history.has_answered(id, next)
        };
        if let Some(next) = active.question.next.as_ref().filter(|next| is_new(next)) {
            return Some(next.clone());
        }
        if active.question.scenario.is_empty() {
            let next = active.index + 1;
            let exists = usize::from(next) < self.questions.exercise.questions.len();
            return exists.then(|| QuestionRef { algorithm: None, scenario: String::new(), index: next });
        }
        let all = self.view.questions.of_algorithm(id);
        let current = all.iter().position(|question| *question == *active.question)?;
        let others = (current + 1..all.len()).chain(0..current).map(|list_index| {
            let scenario = all[list_index].scenario.clone();
            let index = all[..list_index].iter().filter(|question| question.scenario == scenario).count();
            QuestionRef { algorithm: None, scenario, index: index as u16 }
        });
        others.into_iter().find(is_new)
    }
}

impl Session {
    pub(in crate::session) fn update_question(&mut self, message: QuestionMessage) {
        match message {
            QuestionMessage::Open(next) => self.open_question(next),
            QuestionMessage::Ask => self.ask_first_question(),
            QuestionMessage::Answer(given) => {
                // Once an answer is revealed, voting ends.
                self.view.is_voting = false;
                self.submit_answer(given);
            }
            QuestionMessage::Vote(answer) => {
                if let Some(active) = self.questions.active.as_mut().filter(|active| active.phase == Phase::Open) {
                    active.vote = answer;
                }
            }
            QuestionMessage::MoveCut(process, event_count) => self.move_answer_cut(process, event_count),
            QuestionMessage::Arrive => self.skip_playback(),
            QuestionMessage::Again if self.is_in_challenge() => tools::apply(self, ChallengeMessage::Restart.into()),
            QuestionMessage::Again => self.ask_again(),
            QuestionMessage::Turn => self.play_turn(true),
            // Lessons and challenges are in the second download, so they are reached through `tools`.
            QuestionMessage::Next if self.is_in_lesson() => tools::apply(self, LessonMessage::Next.into()),
            QuestionMessage::Next if self.is_in_challenge() => tools::apply(self, ChallengeMessage::Next.into()),
            QuestionMessage::Next => match self.next_question() {
                Some(next) => self.go_to_question(next),
                None if self.run.shipped.is_some() && self.questions.exercise.questions.is_empty() => {
                    self.show_summary()
                }
                None => self.notify("That was the last question here. Explore has more.".to_owned()),
            },
            QuestionMessage::ShowSummary => self.show_summary(),
            QuestionMessage::Leave => self.questions.active = None,
            QuestionMessage::RetryLoading => self.retry_loading(),
            QuestionMessage::SkipLoading => self.skip_loading(),
            QuestionMessage::HideFuture => {
                self.view.hides_future = !self.view.hides_future;
                let text = match self.view.hides_future {
                    true => "What comes next is hidden, in this run and in others.",
                    false => "What comes next is shown again.",
                };
                self.notify(text.to_owned());
            }
            QuestionMessage::SetDensity(density) => self.view.density = density,
            QuestionMessage::ToggleDensity => {
                self.view.density = match self.view.density {
                    Density::Simple => Density::Tools,
                    Density::Tools => Density::Simple,
                };
            }
            QuestionMessage::Loaded(algorithm, text) => self.on_questions_loaded(&algorithm, text.as_deref()),
        }
    }

    /// The algorithms whose questions the page is to fetch now, by id.
    pub fn wanted_questions(&self) -> Vec<String> {
        let awaited = self.workspace.awaited.as_ref().and_then(|next| next.algorithm.clone());
        let shown = self.run.shipped.as_ref().map(|_| self.run.entry.card.id.to_owned());
        let others = self.algorithms_in_explore().into_iter().chain(self.algorithms_of_lessons());
        let mut wanted: Vec<String> = awaited.into_iter().chain(shown).chain(others).collect();
        let (questions, failed) = (&self.view.questions, &self.workspace.failed_question_files);
        wanted.retain(|algorithm| !questions.has(algorithm) && !failed.contains(algorithm));
        wanted.sort_unstable();
        wanted.dedup();
        wanted
    }

    fn on_questions_loaded(&mut self, algorithm: &str, text: Option<&str>) {
        let had_failed = self.has_load_failed();
        let questions = Rc::make_mut(&mut self.view.questions);
        if text.is_none_or(|text| questions.add(algorithm, text).is_err()) {
            self.workspace.failed_question_files.insert(algorithm.to_owned());
        } else if let Some(question_id) =
            self.workspace.awaited.take_if(|question_id| question_id.algorithm.as_deref() == Some(algorithm))
        {
            self.open_pending_question(question_id);
        }
        crate::session::tools::resume_lesson(self);
        self.reveal_load_failure(had_failed);
    }

    /// Opens the scenario of a question anew.
    pub(in crate::session) fn open_question(&mut self, question_id: QuestionRef) {
        let id = question_id.algorithm.clone().unwrap_or_else(|| self.run.entry.card.id.to_owned());
        let Some(entry) = catalog::find(&id) else {
            return self.refuse(format!("There is no algorithm “{id}”."));
        };
        let Some(shipped) = entry.scenario(&question_id.scenario) else {
            return self.refuse(format!("{} has no such scenario.", entry.card.name));
        };
        if !self.view.questions.has(&id) {
            self.workspace.failed_question_files.remove(&id);
            self.workspace.awaited = Some(QuestionRef { algorithm: Some(id), ..question_id });
            return;
        }
        self.begin_question(entry, shipped, &question_id);
    }

    /// Opens a scenario, and asks its question there if that is known.
    pub(in crate::session) fn begin_question(
        &mut self,
        entry: &'static CatalogEntry,
        shipped: BuiltinScenario,
        question_id: &QuestionRef,
    ) {
        let id = entry.card.id;
        let questions = self.view.questions.clone();
        let mut all = questions.of_scenario(id, &question_id.scenario);
        let mut shown = Shown::shipped(entry, shipped);
        let earlier: Vec<&Question> = all.by_ref().take(usize::from(question_id.index)).collect();
        let question = all.next();
        let is_reached = question.is_none_or(|question| question.reach(shown.recording_mut()).is_some());
        if question.is_none() && self.view.density == Density::Simple {
            // The calm view shows a run from its start.
            shown.playback.event = 0;
        }
        self.open_run(shown);
        if let Some(question) = question {
            if !is_reached {
                // The question comes up only after the turn of an earlier question.
                self.apply_turn_reaching(earlier.iter().rev().filter_map(|earlier| earlier.turn.as_ref()), question);
            }
            let question = Rc::new(question.clone());
            self.ask_question(question, question_id.index);
        }
    }

    /// Goes to a question: in the current run if it can be asked there, else in its own scenario.
    pub(in crate::session) fn go_to_question(&mut self, question_id: QuestionRef) {
        if question_id.scenario.is_empty() {
            return self.go_to_own_question(question_id.index);
        }
        match self.question_ahead(&question_id) {
            Some(active) => self.play_to_question(active),
            None => self.open_question(question_id),
        }
    }

    /// The question, if it can still be asked in the shown run: it belongs to this scenario, its stop is not past, and
    /// the run decides it.
    pub(in crate::session) fn question_ahead(&mut self, question_id: &QuestionRef) -> Option<ActiveQuestion> {
        if !self.is_in_shown_scenario(question_id) {
            return None;
        }
        let question = self.view.questions.by_reference(self.run.entry.card.id, question_id)?.clone();
        let stop = question.reach(self.recording_mut()).filter(|stop| *stop >= self.playback.event)?;
        let is_gradable = question.judge(self.recording(), stop, &GivenAnswer::Choice(0)).is_right.is_some();
        is_gradable.then(|| ActiveQuestion::new(Rc::new(question), question_id.index, stop))
    }

    /// Plays on to a question.
    pub(in crate::session) fn play_to_question(&mut self, active: ActiveQuestion) {
        self.playback.playing = self.playback.event < active.stop_event;
        let phase = if self.playback.playing { Phase::Coming } else { Phase::Open };
        self.questions.active = Some(ActiveQuestion { phase, ..active });
        self.refresh_notes();
    }

    fn ask_first_question(&mut self) {
        if let Some(question) = self.questions.exercise.questions.first().cloned() {
            return self.ask_question(Rc::new(question), 0);
        }
        let (id, scenario) = (self.run.entry.card.id, self.run.shipped.as_ref().map_or("", |shipped| shipped.id));
        let question = self.view.questions.of_scenario(id, scenario).next().cloned();
        match question {
            Some(question) => self.ask_question(Rc::new(question), 0),
            None => self.refuse("This run has no question. Explore has scenarios that ask.".to_owned()),
        }
    }

    /// Goes to where the run stops for this question, and asks it.
    pub(in crate::session) fn ask_question(&mut self, question: Rc<Question>, index: u16) {
        let Some(stop) = question.reach(self.recording_mut()) else {
            return self.refuse("In this run the question does not come up.".to_owned());
        };
        self.seek(stop);
        if question.eyes.is_some() {
            self.set_lens(question.eyes);
            self.feedback.notice = None;
        }
        self.questions.active = Some(ActiveQuestion::new(question, index, stop));
        self.frame_answers(false);
        self.refresh_notes();
    }

    fn ask_again(&mut self) {
        let Some(active) = &self.questions.active else { return self.ask_first_question() };
        let (question, index) = (active.question.clone(), active.index);
        self.ask_question(question, index);
    }

    fn submit_answer(&mut self, given: GivenAnswer) {
        let Some(active) = self.questions.active.as_ref().filter(|active| active.phase == Phase::Open) else {
            return self.refuse("There is no open question.".to_owned());
        };
        if matches!(given, GivenAnswer::Choice(index) if usize::from(index) >= active.question.answers.len().min(MAX_ANSWERS))
        {
            return self.refuse(format!("There are {} answers.", active.question.answers.len()));
        }
        let mut active = active.clone();
        let judgement = active.question.judge(self.recording(), active.stop_event, &given);
        (active.given_answer, active.vote, active.phase) = (Some(given), None, Phase::Running);
        self.play_to_deciding_event(ActiveQuestion { judgement: Some(judgement), ..active });
    }

    /// Plays on to the event that decides, though nobody has answered.
    pub(in crate::session) fn play_on_without_answer(&mut self) {
        let open = self.questions.active.clone().filter(|active| active.phase == Phase::Open);
        let Some(active) = open else { return };
        let no_answer = GivenAnswer::Choice(u16::MAX);
        let judgement =
            GradedAnswer { is_right: None, ..active.question.judge(self.recording(), active.stop_event, &no_answer) };
        self.play_to_deciding_event(ActiveQuestion { phase: Phase::Running, judgement: Some(judgement), ..active });
    }

    /// Skips the playback to the question's stop, its deciding event, or the outcome of a task.
    pub(in crate::session) fn skip_playback(&mut self) {
        if let Some(limit) = self.reveal_limit() {
            self.recording_mut().record_to(limit + 1);
            self.seek(limit);
        } else if let Some(outcome) = self.task_outcome_event() {
            self.seek(outcome);
        }
    }

    /// Plays on to the event that decides.
    pub(in crate::session) fn play_to_deciding_event(&mut self, active: ActiveQuestion) {
        let deciding_event = active.judgement.as_ref().map_or(active.stop_event, |judgement| judgement.decides);
        self.recording_mut().record_to(deciding_event + 1);
        self.playback.event = self.playback.event.max(active.stop_event.min(deciding_event));
        self.playback.playing = self.playback.event < deciding_event;
        self.questions.active = Some(active);
        self.frame_answers(false);
        self.refresh_notes();
    }

    /// Finds the events of all notes again, the person's and the question's, and the targets of the answers.
    pub(in crate::session) fn refresh_notes(&mut self) {
        self.questions.notes = notes_in(&self.questions.exercise.notes, self.recording());
        let Some(mut active) = self.questions.active.take() else { return };
        let notes = active.question.notes_in(self.recording());
        active.notes = notes.into_iter().chain(self.questions.notes.iter().cloned()).collect();
        active.answer_targets = active.question.answer_targets(self.recording(), active.stop_event);
        self.questions.active = Some(active);
    }

    /// Updates the question's stop and phase after a message that may have changed the run or moved the playhead.
    pub(in crate::session) fn refresh_question(&mut self, message: &SessionMessage) {
        let is_act = matches!(message, SessionMessage::Act(_));
        let changes_run = message.changes_run();
        let Some(mut active) = self.questions.active.take() else {
            if changes_run && !self.questions.exercise.notes.is_empty() {
                self.refresh_notes();
            }
            return;
        };
        if changes_run && matches!(active.phase, Phase::Coming | Phase::Open) {
            let Some(stop) = active.question.reach(self.recording_mut()) else {
                return self.notify("In the run as it is now, the question does not come up.".to_owned());
            };
            // An act after the stop moves the stop, so that the answer takes the act into account.
            active.stop_event = if is_act { stop.max(self.playback.event) } else { stop };
            self.playback.event = self.playback.event.min(active.stop_event);
        }
        if active.reveal_limit().is_some_and(|limit| self.playback.event >= limit) {
            self.playback.playing = false;
            active.phase = match active.phase {
                Phase::Coming | Phase::Open => Phase::Open,
                Phase::Running | Phase::Told => Phase::Told,
            };
        }
        self.questions.active = Some(active);
        if changes_run {
            self.refresh_notes();
        }
    }
}
