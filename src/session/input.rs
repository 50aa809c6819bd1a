//! Everything that the page can ask of a session.
//!
//! [`SessionMessage`] and the enums inside it are released, so they can't gain variants. A new message gets a variant
//! of the private [`Input`] instead.

use super::message::SessionMessage;
use super::session::Session;
use super::tools;
use super::work::message::WorkMessage;

/// A message to the session, released or not.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    Released(SessionMessage),
    Work(WorkMessage),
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

impl Session {
    /// Like [`Session::update`], for any message.
    pub(crate) fn handle(&mut self, input: Input) {
        match input {
            Input::Released(message) => self.update(message),
            Input::Work(message) => tools::apply_to_work(self, message),
        }
    }
}
