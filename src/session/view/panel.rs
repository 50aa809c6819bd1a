//! Panels and notices over the run.

use crate::session::session::Session;

/// Messages that open and close panels.
#[derive(Clone, Debug, PartialEq)]
pub enum PanelMessage {
    Show(Panel),
    /// Closes what lies uppermost, or clears the selection.
    Close,
    /// Takes the notice away.
    Dismiss,
    /// Says something in the notice line.
    Say(String),
}

/// Panel that is open over the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Panel {
    #[default]
    None,
    /// Runs by chapter, and one search over everything.
    Explore,
    /// Explore, with the search ready for typing.
    Search,
    /// Every fork, with what can be done with it.
    Forks,
    Setup,
    /// Faults that need numbers.
    Interfere,
    /// The algorithm's card: sources, assumptions, pseudocode.
    Card,
    Keys,
    Share,
    /// Editor for the person's own questions and notes.
    Exercise,
    /// Pictures, paper and films of this run.
    Picture,
    /// Meaning of every mark.
    Legend,
    Events,
    /// The global states that the run could have gone through.
    States,
    /// Causes of a violation.
    Why,
    Sweep,
    /// Searches all that could happen.
    Check,
    /// Checks the history of client operations.
    History,
    /// Guided lessons.
    Learn,
    /// A run that the person draws.
    Draw,
    /// Files with a recorded run.
    Open,
    /// The laboratory that is open.
    Lab,
}

impl Session {
    pub(in crate::session) fn update_panel(&mut self, message: PanelMessage) {
        match message {
            PanelMessage::Show(panel) => {
                self.view.panel = panel;
                self.playback.playing = false;
                self.workspace.explore.open();
            }
            PanelMessage::Close => self.close_topmost(),
            PanelMessage::Dismiss => self.feedback.notice = None,
            PanelMessage::Say(text) => self.notify(text),
        }
    }
}
