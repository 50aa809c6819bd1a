//! Everything that the page can ask of a session.
//!
//! [`SessionMessage`] and the enums inside it are released, so they can't gain variants. A new message gets a variant
//! of the private [`Input`] instead.

use crate::explore::GuideFiles;
use crate::session::message::{
    PinMessage, ScenarioMessage, SessionMessage, SideBySideCommand, SpeakerMessage, Tool, WorkMessage,
};

/// A message to the session, released or not.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    Released(SessionMessage),
    Work(WorkMessage),
    Assignment(super::AssignmentMessage),
    Speaker(SpeakerMessage),
    Pin(PinMessage),
    Problem(super::ProblemMessage),
    Sheet(super::SheetMessage),
    Play(super::PlayMessage),
    /// Shows the steps that violated the property with this index, in the Timeline and under Check.
    ShowWhy(u8),
    Scenario(ScenarioMessage),
    SideBySide(SideBySideCommand),
    /// Opens the drawer with this tool.
    Tool(Tool),
    /// Opens a tool with this in it, on the run that is on screen or else on an example.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    Show {
        sight: super::Sight,
        is_run_on_screen: bool,
    },
    /// Restores the cut of an address, which has this many events of each process inside it.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    RestoreCut(Vec<u32>),
    /// Sets the step up to which the run plays after the question that is being written. Empty text means automatic.
    PlayOnTo(String),
    /// A file has been fetched or has failed to load, so whatever was waiting for it can go on.
    FileArrived,
    /// The files that describe the guides and the comparisons have been fetched.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    GuidesArrived(Box<GuideFiles>),
    Charts(super::ChartsCommand),
    /// Shows the idea that the open lesson started with.
    ShowLessonIdea,
    /// Shows a page in place of the run, which stays as it is but pauses.
    Go(super::route::Route),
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
