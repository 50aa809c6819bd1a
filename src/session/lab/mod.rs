//! The laboratory that is open over the run.

mod late;

pub use late::{TooLateMessage, TooLateView};

use crate::lab::{Badges, Lab, LabKind, Move, TOO_LATE_LINK};
use crate::session::session::Session;
use crate::session::{Panel, PresentMessage, SessionMessage};

/// Messages to the laboratories.
#[derive(Clone, Debug, PartialEq)]
pub enum LabMessage {
    /// Shows a laboratory. The one that was open last keeps its state.
    Show(LabKind),
    /// Opens the laboratory that a URL fragment names.
    Open(String),
    Play(Move),
    Undo,
    /// Begins or ends a presentation, and stays in the laboratory.
    TogglePresentation,
    /// Opens the search, which finds these moves by their names as long as it is open.
    Search(Vec<(String, SessionMessage)>),
    /// Message to “When was it too late?”, which is shown below a run instead of covering it.
    TooLate(TooLateMessage),
}

/// Laboratories of a session.
#[derive(Default)]
pub struct Labs {
    pub open: Option<Lab>,
    /// Badges that were earned in this session.
    pub badges: Badges,
    /// URL fragment of the open laboratory. It is cached so that the code which writes it stays out of the first
    /// download.
    link: String,
    pub(in crate::session) too_late: Option<late::TooLateQuestion>,
}

impl Session {
    pub(in crate::session) fn update_lab(&mut self, message: LabMessage) {
        let labs = &mut self.workspace.labs;
        match (message, &mut labs.open) {
            (LabMessage::TooLate(message), _) => return self.update_too_late(message),
            (LabMessage::Open(link), _) if link == TOO_LATE_LINK => {
                return self.update_too_late(TooLateMessage::OpenExample);
            }
            (LabMessage::Search(moves), _) => return self.open_lab_search(moves),
            (LabMessage::Show(kind), Some(lab)) if lab.kind == kind => {}
            (LabMessage::Show(kind), open) => *open = Some(Lab::new(kind)),
            (LabMessage::Open(link), open) => match Lab::from_link(&link) {
                Some(lab) => *open = Some(lab),
                None => return self.refuse("This link to a laboratory is damaged: choose one under Learn.".to_owned()),
            },
            (_, None) => return,
            (LabMessage::Play(lab_move), Some(lab)) => labs.badges |= lab.play(lab_move),
            (LabMessage::Undo, Some(lab)) => lab.undo(),
            (LabMessage::TogglePresentation, _) => self.update_presentation(PresentMessage::Toggle),
        }
        self.workspace.labs.link = self.workspace.labs.open.as_ref().map(Lab::link).unwrap_or_default();
        (self.view.panel, self.playback.playing) = (Panel::Lab, false);
    }

    /// Fragment of the address, while a laboratory is shown.
    pub fn lab_link(&self) -> Option<&str> {
        (self.view.panel == Panel::Lab).then_some(&self.workspace.labs.link)
    }
}
