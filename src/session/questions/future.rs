//! Hiding the future: the page reads a `Shown` whose recording ends at the playhead.
//!
//! So no picture, sentence or exported file can depend on later events.

use crate::question::GivenAnswer;
use crate::session::lookup::first_interesting_event;
use crate::session::message::SessionMessage;
use crate::session::questions::asked::{Phase, QuestionMessage, QuestionState};
use crate::session::session::{DEFAULT_SPEED_INDEX, SPEEDS, Session};
use crate::session::shown::Shown;
use crate::session::{ActMessage, Density, PlaybackMessage};

/// Seconds from one event to the next while the run plays on to an answer.
const SECONDS_PER_EVENT: f32 = 0.6;
/// Time constant of a long playback, in seconds: after this time about two thirds of its events are played.
const CATCH_UP_SECONDS: f32 = 1.5;

impl Shown {
    /// The last event that the question allows to be shown.
    pub(in crate::session) fn reveal_limit(&self) -> Option<u32> {
        self.questions.active.as_ref().and_then(|active| active.reveal_limit())
    }

    /// Is what comes after the playhead hidden?
    pub fn hides_future(&self) -> bool {
        // The calm view never draws the future anyway, and a comparison of forks needs it.
        let is_presenting_tools =
            self.view.presenting.is_some() && self.view.density == Density::Tools && self.comparison.compare.is_none();
        is_presenting_tools
            || self.questions.is_past_only
            || self.view.hides_future
            || self.awaits_question()
            || self.reveal_limit().is_some()
    }

    /// Turns a digit into an answer to the open question. While voting, an answer first becomes a vote; repeating it
    /// reveals the outcome.
    pub(in crate::session) fn interpret_as_answer(&self, message: SessionMessage) -> SessionMessage {
        let Some(active) = self.questions.active.as_ref().filter(|active| active.phase == Phase::Open) else {
            return message;
        };
        let index = match message {
            SessionMessage::Act(ActMessage::Choose(number)) if number > 0 => u16::from(number - 1),
            SessionMessage::Question(QuestionMessage::Answer(GivenAnswer::Choice(index))) => index,
            other => return other,
        };
        match self.view.is_voting && active.vote != Some(index) {
            true => QuestionMessage::Vote(Some(index)).into(),
            false => QuestionMessage::Answer(GivenAnswer::Choice(index)).into(),
        }
    }
}

impl Session {
    /// Events a second while the run plays.
    pub fn pace(&self) -> f32 {
        let chosen_speed = SPEEDS[self.view.speed.min(SPEEDS.len() - 1)];
        match self.reveal_limit().or_else(|| self.task_outcome_event()) {
            Some(limit) => {
                let events_left = limit.saturating_sub(self.playback.event) as f32;
                chosen_speed.max(1.0 / SECONDS_PER_EVENT).max(events_left / CATCH_UP_SECONDS)
            }
            None => match self.pace_to_milestone().filter(|_| self.is_watched()) {
                Some(pace) => chosen_speed / SPEEDS[DEFAULT_SPEED_INDEX] * pace.max(1.0 / SECONDS_PER_EVENT),
                None => chosen_speed,
            },
        }
    }

    /// Applies a message, but keeps the playhead at or before `limit`.
    pub(in crate::session) fn apply_within_limit(&mut self, limit: u32, message: SessionMessage) {
        let SessionMessage::Playback(playback) = message else { return self.apply(message) };
        let event = self.playback.event;
        let events_left = limit.saturating_sub(event);
        let seek = |event: u32| PlaybackMessage::Seek(event.min(limit));
        let allowed = match playback {
            PlaybackMessage::Step(steps) if steps > 0 && events_left == 0 => return,
            PlaybackMessage::Step(steps) if steps > 0 => PlaybackMessage::Step(steps.min(events_left as i32)),
            PlaybackMessage::Tick(_) | PlaybackMessage::TogglePlay if events_left == 0 => {
                self.playback.playing = false;
                return;
            }
            PlaybackMessage::Tick(events) => PlaybackMessage::Tick(events.min(events_left)),
            PlaybackMessage::Seek(wanted) => seek(wanted),
            PlaybackMessage::Newest => seek(limit),
            PlaybackMessage::NextInteresting => {
                seek(first_interesting_event(self.recording(), event + 1).unwrap_or(limit))
            }
            other => other,
        };
        self.apply(SessionMessage::Playback(allowed));
    }

    /// Applies zooming and scrolling to the truncated run while the future is hidden. Returns whether the message was
    /// handled.
    pub(in crate::session) fn apply_to_past(&mut self, message: &SessionMessage) -> bool {
        let (SessionMessage::Diagram(message), Some(past), true) =
            (message, &mut self.visible_past, message.moves_diagram())
        else {
            return false;
        };
        past.update_diagram(message.clone());
        let diagram = past.diagram.clone();
        self.diagram = diagram;
        true
    }

    /// Recomputes the truncated run that is shown while the future is hidden.
    pub(in crate::session) fn refresh_past(&mut self) {
        let old_past = self.visible_past.take();
        if !self.hides_future() {
            return;
        }
        let past = self.up_to(self.playback.event);
        if let Some(old_past) = old_past {
            past.diagram.last_extent.set(old_past.diagram.last_extent.get());
        }
        self.visible_past = Some(Box::new(past));
    }
}

impl Shown {
    /// Questions and notes that go with what has happened by now.
    pub(in crate::session) fn questions_so_far(&self) -> QuestionState {
        let QuestionState { active, exercise, .. } = &self.questions;
        QuestionState {
            active: active.clone(),
            exercise: exercise.clone(),
            draft: None,
            notes: self.notes(),
            is_past_only: false,
        }
    }
}
