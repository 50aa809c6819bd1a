//! Everything that the page can ask of a session.
//!
//! [`SessionMessage`] and the enums inside it are released, so they can't gain variants. A new message gets a variant
//! of the private [`Input`] instead.

use crate::session::message::{Pane, PinMessage, SessionMessage, SpeakerMessage, WorkMessage};

/// A message to the session, released or not.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    Released(SessionMessage),
    Work(WorkMessage),
    Speaker(SpeakerMessage),
    Pin(PinMessage),
    /// Folds a pane of *All tools* away, or unfolds it.
    TogglePane(Pane),
    /// Sets the step up to which the run plays after the question that is being written. Empty text means automatic.
    PlayOnTo(String),
    /// A file has been fetched or has failed to load, so whatever was waiting for it can go on.
    FileArrived,
}

impl<Message: Into<SessionMessage>> From<Message> for Input {
    fn from(message: Message) -> Input {
        Input::Released(message.into())
    }
}

impl Input {
    /// The released message that this is, if it is one.
    pub fn released(&self) -> Option<&SessionMessage> {
        match self {
            Input::Released(message) => Some(message),
            _ => None,
        }
    }
}
