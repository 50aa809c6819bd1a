//! Hands a message to its feature.

use crate::player::PlayerInput;
use crate::player::message::{PanelMessage, PlaybackMessage, QuestionMessage};
use crate::player::run_page::story::is_over;
use crate::session::message::route::Page;
use crate::session::message::{ChallengeMessage, Input, LessonMessage, PresentMessage};
use crate::session::session::Session;
use crate::session::tools;

/// Whether a feature may have to handle this message instead of the player, or along with it.
pub(super) fn concerns_features(message: &PlayerInput) -> bool {
    matches!(
        message,
        PlayerInput::Question(_)
            | PlayerInput::Panel(_)
            | PlayerInput::Run(_)
            | PlayerInput::Exercise(_)
            | PlayerInput::AskWhenTooLate
    )
}

impl Session {
    /// Hands a message to the player or to its feature. Only those of a first visit don't go through [`tools`].
    pub(super) fn route(&mut self, message: Input) {
        match message {
            Input::Player(PlayerInput::Question(message)) => self.route_question(message),
            Input::Player(PlayerInput::Panel(PanelMessage::Show(panel))) => self.open_panel(panel),
            Input::Player(PlayerInput::Run(_) | PlayerInput::Exercise(_) | PlayerInput::AskWhenTooLate)
                if tools::are_loaded() =>
            {
                tools::handle(self, message)
            }
            Input::Player(message) => self.player.deliver(message),
            Input::Close => self.close_topmost(),
            Input::Go(route) if route.page == Page::Home && !tools::are_loaded() => self.go_home(),
            message => tools::handle(self, message),
        }
        self.pass_on_run_changes();
    }

    /// Lessons and challenges share their keys with questions, and wait for the same files.
    fn route_question(&mut self, message: QuestionMessage) {
        match message {
            QuestionMessage::Arrive
                if self.reveal_limit().is_none()
                    && let Some(outcome) = self.workspace.learning.task_outcome_event(self) =>
            {
                self.player.seek(outcome)
            }
            QuestionMessage::Again if self.has_goal() => tools::handle(self, ChallengeMessage::Restart.into()),
            QuestionMessage::Next if self.is_guided() => tools::handle(self, LessonMessage::Next.into()),
            QuestionMessage::Next if self.has_goal() => tools::handle(self, ChallengeMessage::Next.into()),
            QuestionMessage::Loaded(..) => self.receive_file(|session| session.player.deliver(message.into())),
            message => self.player.deliver(message.into()),
        }
    }

    /// A presenter's remote moves between the key events of a playground, unless that is an untouched step of a lecture.
    /// Returns whether it did.
    pub(in crate::session) fn steer_playground(&mut self, input: &Input) -> bool {
        let message = match input {
            Input::Present(PresentMessage::On) => PlaybackMessage::NextInteresting,
            Input::Present(PresentMessage::Back) => PlaybackMessage::PreviousInteresting,
            _ => return false,
        };
        let lectures = &self.workspace.lectures;
        let leaves_slide = message == PlaybackMessage::NextInteresting && is_over(self);
        let is_in_lecture = lectures.lecture_progress().is_some() && (!lectures.is_improvising(self) || leaves_slide);
        let steers = self.is_live() && !is_in_lecture;
        if steers {
            self.player.deliver(message.into());
        }
        steers
    }

    /// Tells the features what has happened to the run, which can't tell them itself.
    pub(in crate::session) fn pass_on_run_changes(&mut self) {
        self.follow_opened_run();
        let Session { player, workspace: features, .. } = self;
        if std::mem::take(&mut player.run_changes.has_other_algorithm) {
            // The checker's settings are specific to an algorithm.
            features.checks = features.checks.with_defaults();
        }
        if std::mem::take(&mut player.run_changes.has_opened_document) {
            features.writing.forget_open_program();
        }
    }
}
