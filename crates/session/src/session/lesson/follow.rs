//! Grading a beat (a step of a lesson): after every act, or when the person asks for it.

use crate::causality::Frontier;
use crate::lesson::practice::Outcome;
use crate::lesson::{Exercise, Goal, TaskStatus, Work};
use crate::player::message::PanelMessage;
use crate::player::state::question::Phase;
use crate::player::{PlayerInput, Shown};
use crate::question::notes_in;
use crate::session::lesson::learning::{Learning, OpenBeat};
use crate::session::lesson::reach::is_out_of_reach;
use crate::session::message::route::Page;
use crate::session::message::{Input, LessonContinuation};
use crate::session::response::{PlaybackChange, Response, ViewChange};

impl Learning {
    /// Grades the open beat again after a message.
    pub(in crate::session) fn regrade_lesson(&mut self, message: &Input, page: Page, shown: &Shown) -> Response {
        if !page.needs_lessons() {
            // Once the summary of a lesson is closed, Practice shows its lists again.
            self.finished_lesson = None;
            self.idea.take_if(|_| shown.waiting.pending_item.is_none());
        }
        if matches!(message, Input::Lesson(_)) || self.open.is_none() {
            return Response::default();
        }
        let Some(mut open) = self.take_beat(shown) else { return Response::default() };
        self.record_answer(&mut open, shown);
        let is_judged = message.changes_run() && open.phase == Phase::Open;
        let outcome = if is_judged { self.judge_task(&mut open, shown) } else { None };
        if message.changes_run() || matches!(message, Input::Player(PlayerInput::Playback(_))) {
            self.refresh_reach(&mut open, shown);
        }
        let response = match outcome {
            Some(event) => Response::of(PlaybackChange::RecordThrough(event))
                // The notice about the move would compete with the outcome.
                .then(PanelMessage::Dismiss)
                .and(LessonContinuation::PlayToOutcome),
            None => stop_at_outcome(shown, &mut open).and(self.beat_notes(&open, shown)),
        };
        self.open = Some(open);
        response
    }

    /// Plays on to the event that shows that the task is done, or to the end of the run if that comes first.
    pub(super) fn play_to_outcome(&mut self, shown: &Shown) -> Response {
        let Some(mut open) = self.take_beat(shown) else { return Response::default() };
        let mut response = Response::default();
        if let Some(event) = open.evidence.as_mut().and_then(|evidence| evidence.event.as_mut()) {
            *event = (*event).min(shown.recording().last()).max(shown.playback.event);
            response = PlaybackChange::PlayUntil(*event).into();
        }
        let response = response.and(stop_at_outcome(shown, &mut open)).and(self.beat_notes(&open, shown));
        self.open = Some(open);
        response
    }

    /// Annotates events with the beat's notes and with the timestamps that it mentions, unless those are its answers.
    pub(super) fn beat_notes(&self, open: &OpenBeat, shown: &Shown) -> Response {
        let (run, beat) = (shown.recording(), &open.beat);
        let mut notes = match beat.exercise() {
            Some(Exercise::Fill(_, blanks)) => blanks.notes(run, open.phase == Phase::Told),
            Some(Exercise::Do(_, task)) if matches!(task.until, Goal::Apart(_)) => {
                let row = |event: u32| run.row(event).filter(|row| row.at_process().is_some());
                let events = 1..=run.last().min(task.horizon(open.start_event));
                events.filter_map(|event| Some((event, row(event)?.lamport.to_string()))).collect()
            }
            _ => Vec::new(),
        };
        let mut text_notes = notes_in(&beat.notes, run);
        text_notes.retain(|(event, _)| notes.iter().all(|(stamped, _)| stamped != event));
        notes.append(&mut text_notes);
        shown.questions.exercise.notes.is_empty().then_some(ViewChange::SetNotes(notes)).into()
    }

    /// The last event up to which the run plays, once a task is done.
    pub(in crate::session) fn task_outcome_event(&self, shown: &Shown) -> Option<u32> {
        let open = self.open.as_ref()?;
        let is_running = open.phase == Phase::Running && open.run_serial == shown.run.opened;
        open.evidence.as_ref().filter(|_| is_running)?.event
    }

    /// Finds out whether the goal of the task can still be reached. The search waits until the run stands still.
    fn refresh_reach(&self, open: &mut OpenBeat, shown: &Shown) {
        let task = open.beat.task.as_ref().filter(|task| !matches!(task.until, Goal::Cut { .. }));
        let event = shown.playback.event;
        open.is_out_of_reach = match task.filter(|_| open.phase == Phase::Open && open.remark.is_none()) {
            None => false,
            Some(task) if shown.playback.playing => open.is_out_of_reach || event >= task.horizon(open.start_event),
            Some(task) => is_out_of_reach(task, open, shown.recording(), event),
        };
    }

    /// Records an answer as soon as it is given, without waiting for the deciding event, provided that the run is
    /// unchanged.
    fn record_answer(&mut self, open: &mut OpenBeat, shown: &Shown) {
        let Some(asked) = shown.questions.active.as_ref().filter(|asked| asked.turn_consequence.is_none()) else {
            return;
        };
        let (phase, answer) = (asked.phase, asked.given_answer.clone());
        if phase == Phase::Open && open.beat.task.is_none() {
            // The question is being asked again, so the next answer is a new try.
            (open.phase, open.last_try) = (Phase::Open, None);
        }
        let Some(answer) = answer.filter(|_| matches!(phase, Phase::Running | Phase::Told)) else { return };
        if open.phase == Phase::Open
            && shown.recording().decisions() == open.given_moves
            && **shown.recording().plan() == *open.plan
        {
            self.record_try(open, Work::Answer(answer.clone()));
            self.record_work(open, Work::Answer(answer));
        }
        open.phase = phase;
    }

    /// Judges the moves so far. If they complete the task, returns the event that shows it.
    fn judge_task(&mut self, open: &mut OpenBeat, shown: &Shown) -> Option<u32> {
        let beat = open.beat.clone();
        let task = beat.task.as_ref()?;
        let moves = shown.recording().decisions().to_vec();
        if !moves.is_empty() && !matches!(task.until, Goal::Cut { .. }) {
            self.record_try(open, Work::Acts(moves.clone()));
        }
        open.remark = None;
        match task.judge(shown.recording(), &open.plan, open.start_event) {
            TaskStatus::Open if task.is_out_of_actions(moves.len()) => self.check_problem(open, shown),
            TaskStatus::Open => {}
            TaskStatus::Beside(why) => open.remark = Some(why),
            TaskStatus::Done(mut evidence) => {
                let event = *evidence.event.get_or_insert(task.horizon(open.start_event));
                (open.evidence, open.phase) = (Some(evidence), Phase::Running);
                self.record_work(open, Work::Acts(moves));
                self.note_first_try(open, Outcome::Correct, None, shown);
                return Some(event);
            }
        }
        None
    }

    /// Grades blanks or a cut. These are graded only on request.
    pub(in crate::session) fn check_beat(&mut self, open: &mut OpenBeat, shown: &Shown) -> Response {
        let beat = open.beat.clone();
        match beat.exercise() {
            _ if open.problem.is_some() => {
                self.check_problem(open, shown);
                return self.beat_notes(open, shown);
            }
            Some(Exercise::Fill(_, blanks)) => {
                let grades = blanks.grade(&shown.run.branches.get(0).recording, &open.blank_texts);
                let filled = Work::Filled(open.blank_texts.clone());
                if open.blank_texts.iter().any(|text| !text.trim().is_empty()) {
                    self.record_try(open, filled.clone());
                }
                if grades.iter().all(|right| *right) {
                    open.phase = Phase::Told;
                    self.record_work(open, filled);
                }
                open.blank_grades = Some(grades);
                return self.beat_notes(open, shown);
            }
            Some(Exercise::Do(_, task)) => {
                let Goal::Cut { is, .. } = &task.until else { return Response::default() };
                let cut = shown
                    .causality
                    .cut
                    .clone()
                    .unwrap_or_else(|| shown.recording().causal_order().frontier_at(open.start_event));
                self.record_try(open, Work::Cut(cut.0.clone()));
                if is.is_met_by(shown.recording(), open.start_event, &cut.0) {
                    (open.phase, open.remark) = (Phase::Told, None);
                    self.record_work(open, Work::Cut(cut.0));
                } else {
                    open.remark = Some(wrong_cut_reason(shown, &cut));
                }
            }
            _ => {}
        }
        Response::default()
    }
}

/// Reason why a cut is not the requested one.
fn wrong_cut_reason(shown: &Shown, cut: &Frontier) -> String {
    let orphan_message = shown.recording().causal_order().inconsistency(cut);
    match orphan_message {
        Some((sent, received)) => format!(
            "Your cut is inconsistent. {} receives a message at step {}, but {} doesn't send it until step {}, \
             which is outside the cut.",
            shown.names().of(received.process),
            received.event,
            shown.names().of(sent.process),
            sent.event
        ),
        None => "Your cut is consistent, but it isn't the one that the task asks for.".to_owned(),
    }
}

/// Stops playback once it reaches the event that shows that the task is done.
fn stop_at_outcome(shown: &Shown, open: &mut OpenBeat) -> Response {
    match open.evidence.as_ref().and_then(|evidence| evidence.event) {
        Some(outcome) if open.phase == Phase::Running && shown.playback.event >= outcome => {
            open.phase = Phase::Told;
            PlaybackChange::StopAt(outcome).into()
        }
        _ => Response::default(),
    }
}
