//! The home page. It covers the opening question, which is the run that a script finds at the site's own address.

use crate::question::QuestionRef;
use crate::session::message::{Panel, QuestionMessage};
use crate::session::session::Session;

impl Session {
    pub(crate) fn ask_opening_question(&mut self) {
        let (algorithm, scenario) = (Some("two-phase-commit".to_owned()), "both-voted-yes".to_owned());
        self.update(QuestionMessage::Open(QuestionRef { algorithm, scenario, index: 0 }));
    }

    pub(crate) fn go_home(&mut self) {
        self.ask_opening_question();
        self.view.panel = Panel::None;
        self.feedback.spoken.clear();
        self.under_home = Some((self.run.opened, self.playback.event));
    }

    /// Whether the home page still covers the run. It gives way to another run, another step, or a presentation.
    pub(super) fn is_home(&self) -> bool {
        self.under_home == Some((self.run.opened, self.playback.event)) && self.view.presenting.is_none()
    }
}
