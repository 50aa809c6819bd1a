//! Hiding the future: the page reads a `Shown` whose recording ends at the playhead.
//!
//! So nothing on the page, be it a picture, a sentence or an exported file, has anything else to draw upon.

use crate::question::GivenAnswer;
use crate::session::lookup::first_interesting;
use crate::session::message::SessionMessage;
use crate::session::questions::asked::{Phase, QuestionMessage, QuestionState};
use crate::session::session::{SPEEDS, Session, USUAL_SPEED};
use crate::session::shown::Shown;
use crate::session::{ActMessage, Density, PlaybackMessage};

/// Seconds from one event to the next while the run plays on to an answer.
const STEP_S: f32 = 0.6;
/// Time constant of a long playback, in seconds: after this time about two thirds of the way are played.
const FAR_S: f32 = 1.5;

impl Shown {
    /// The last event that the question allows to be shown.
    pub(in crate::session) fn limit(&self) -> Option<u32> {
        self.questions.asked.as_ref().and_then(|asked| asked.limit())
    }

    /// Is what comes after the playhead hidden?
    pub fn hides_future(&self) -> bool {
        // The calm picture draws none of it anyway, and forks are compared by what comes of them.
        let is_on_wall =
            self.view.presenting.is_some() && self.view.density == Density::Tools && self.comparison.compare.is_none();
        is_on_wall
            || self.questions.is_past
            || self.view.hides_future
            || self.awaits_question()
            || self.limit().is_some()
    }

    /// A digit answers the open question. Where a room votes, an answer is first held up, however it was given.
    pub(in crate::session) fn as_answer(&self, message: SessionMessage) -> SessionMessage {
        let Some(asked) = self.questions.asked.as_ref().filter(|asked| asked.phase == Phase::Open) else {
            return message;
        };
        let place = match message {
            SessionMessage::Act(ActMessage::Choose(number)) if number > 0 => u16::from(number - 1),
            SessionMessage::Question(QuestionMessage::Answer(GivenAnswer::Choice(place))) => place,
            other => return other,
        };
        match self.view.votes && asked.vote != Some(place) {
            true => QuestionMessage::Vote(Some(place)).into(),
            false => QuestionMessage::Answer(GivenAnswer::Choice(place)).into(),
        }
    }
}

impl Session {
    /// Events a second while the run plays.
    pub fn pace(&self) -> f32 {
        let chosen = SPEEDS[self.view.speed.min(SPEEDS.len() - 1)];
        match self.limit().or_else(|| self.outcome()) {
            Some(limit) => {
                let left = limit.saturating_sub(self.playback.event) as f32;
                chosen.max(1.0 / STEP_S).max(left / FAR_S)
            }
            None => match self.pace_to_mark().filter(|_| self.is_watched()) {
                Some(pace) => chosen / SPEEDS[USUAL_SPEED] * pace.max(1.0 / STEP_S),
                None => chosen,
            },
        }
    }

    /// Moves the playhead no further than the question allows. Everything else is done as ever.
    pub(in crate::session) fn apply_within(&mut self, limit: u32, message: SessionMessage) {
        let SessionMessage::Playback(playback) = message else { return self.apply(message) };
        let event = self.playback.event;
        let left = limit.saturating_sub(event);
        let seek = |event: u32| PlaybackMessage::Seek(event.min(limit));
        let allowed = match playback {
            PlaybackMessage::Step(steps) if steps > 0 && left == 0 => return,
            PlaybackMessage::Step(steps) if steps > 0 => PlaybackMessage::Step(steps.min(left as i32)),
            PlaybackMessage::Tick(_) | PlaybackMessage::TogglePlay if left == 0 => {
                self.playback.playing = false;
                return;
            }
            PlaybackMessage::Tick(events) => PlaybackMessage::Tick(events.min(left)),
            PlaybackMessage::Seek(wanted) => seek(wanted),
            PlaybackMessage::Newest => seek(limit),
            PlaybackMessage::NextInteresting => seek(first_interesting(self.recording(), event + 1).unwrap_or(limit)),
            other => other,
        };
        self.apply(SessionMessage::Playback(allowed));
    }

    /// Moves the diagram that is shown, because it is shorter than that of the run.
    pub(in crate::session) fn apply_to_past(&mut self, message: &SessionMessage) -> bool {
        let (SessionMessage::Diagram(message), Some(past), true) = (message, &mut self.past, message.moves_diagram())
        else {
            return false;
        };
        past.update_diagram(message.clone());
        let diagram = past.diagram.clone();
        self.diagram = diagram;
        true
    }

    /// Works out what is shown while the future is hidden.
    pub(in crate::session) fn refresh_past(&mut self) {
        let earlier = self.past.take();
        if !self.hides_future() {
            return;
        }
        let past = self.up_to(self.playback.event);
        if let Some(earlier) = earlier {
            past.diagram.shown.set(earlier.diagram.shown.get());
        }
        self.past = Some(Box::new(past));
    }
}

impl Shown {
    /// Questions and notes that go with what has happened by now.
    pub(in crate::session) fn questions_so_far(&self) -> QuestionState {
        let QuestionState { asked, exercise, .. } = &self.questions;
        QuestionState {
            asked: asked.clone(),
            exercise: exercise.clone(),
            draft: None,
            notes: self.notes(),
            is_past: false,
        }
    }
}
