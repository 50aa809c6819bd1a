//! Hands a message to its feature.

use crate::session::interfere::act::update_act;
use crate::session::interfere::selection::update_selection;
use crate::session::message::route::Page;
use crate::session::message::{ChallengeMessage, Input, LessonMessage, QuestionMessage};
use crate::session::questions::asked::{skip_playback, update_question};
use crate::session::run_page::footer::stops::next_milestone;
use crate::session::run_page::picture::pins::update_pins;
use crate::session::session::Session;
use crate::session::tools;

impl Session {
    /// Hands a message to its feature. Those of a first visit are called here, and all others through [`tools`].
    pub(super) fn route(&mut self, message: Input) {
        let (stage, features) = &mut self.parts();
        match message {
            Input::Playback(message) => stage.update_playback(message, next_milestone),
            Input::Select(message) => update_selection(stage, message),
            Input::Act(message) => update_act(stage, message),
            Input::Branch(message) => stage.update_branches(message),
            Input::Question(QuestionMessage::Arrive) => {
                match features.learning.task_outcome_event(stage).filter(|_| stage.reveal_limit().is_none()) {
                    Some(outcome) => stage.seek(outcome),
                    None => skip_playback(stage),
                }
            }
            Input::Question(message) => self.route_question(message),
            Input::Panel(message) => self.update_panel(message),
            Input::Pin(message) => update_pins(stage, message),
            Input::Play(message) if let Some(playground) = tools::playground() => (playground.update)(stage, message),
            Input::Go(route) if route.page == Page::Home && !tools::are_loaded() => self.go_home(),
            message => tools::handle(self, message),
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
        self.follow_opened_run();
        let (stage, features) = &mut self.parts();
        if std::mem::take(&mut stage.run_changes.has_other_algorithm) {
            // The checker's settings are specific to an algorithm.
            *features.checks = features.checks.with_defaults();
        }
        if std::mem::take(&mut stage.run_changes.has_opened_document) {
            features.writing.forget_open_program();
        }
        if std::mem::take(&mut stage.run_changes.is_replaced) {
            (self.lens_view, self.visible_past) = (None, None);
        }
    }
}
