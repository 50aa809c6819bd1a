//! Hands a message to its feature.

use crate::session::interfere::act::update_act;
use crate::session::interfere::selection::update_selection;
use crate::session::message::{ChallengeMessage, LessonMessage, QuestionMessage, SessionMessage};
use crate::session::questions::asked::{skip_playback, update_question};
use crate::session::session::Session;
use crate::session::tools;
use crate::session::watch::marks::next_milestone;

impl Session {
    /// Hands a message to its feature. Those of a first visit are called here, and all others through [`tools`].
    pub(super) fn route(&mut self, message: SessionMessage) {
        let (stage, features) = &mut self.parts();
        match message {
            SessionMessage::Playback(message) => stage.update_playback(message, next_milestone),
            SessionMessage::Select(message) => update_selection(stage, message),
            SessionMessage::Act(message) => update_act(stage, message),
            SessionMessage::Branch(message) => stage.update_branches(message),
            SessionMessage::Question(QuestionMessage::Arrive) => {
                match features.learning.task_outcome_event(stage).filter(|_| stage.reveal_limit().is_none()) {
                    Some(outcome) => stage.seek(outcome),
                    None => skip_playback(stage),
                }
            }
            SessionMessage::Question(message) => self.route_question(message),
            SessionMessage::Panel(message) => self.update_panel(message),
            message => tools::handle(self, message.into()),
        }
        self.pass_on_run_changes();
    }

    /// Lessons and challenges share their keys with questions, and wait for the same files.
    fn route_question(&mut self, message: QuestionMessage) {
        match message {
            QuestionMessage::Again if self.is_in_challenge() => tools::handle(self, ChallengeMessage::Restart.into()),
            QuestionMessage::Next if self.is_in_lesson() => tools::handle(self, LessonMessage::Next.into()),
            QuestionMessage::Next if self.is_in_challenge() => tools::handle(self, ChallengeMessage::Next.into()),
            QuestionMessage::Loaded(..) => self.receive_file(|session| update_question(&mut session.stage(), message)),
            message => update_question(&mut self.stage(), message),
        }
    }

    /// Tells the features what has happened to the run, which can't tell them itself.
    pub(in crate::session) fn pass_on_run_changes(&mut self) {
        let (stage, features) = &mut self.parts();
        if std::mem::take(&mut stage.run_changes.has_other_algorithm) {
            // The checker's settings are specific to an algorithm.
            *features.checks = features.checks.with_defaults();
        }
        if std::mem::take(&mut stage.run_changes.has_opened_document) {
            features.writing.forget_open_program();
        }
    }
}
