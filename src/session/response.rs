//! Responses: what a feature asks the session to do after handling a message.
//!
//! A feature, such as the search for bugs or the drawing of a run, sees what is shown and changes itself. Whatever else
//! is to happen it returns.

use crate::document::{Density, Exercise, OpenedDocument};
use crate::explore::Glossary;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::timestamps::TimestampKind;
use crate::session::message::{Input, Panel, SessionMessage};
use crate::session::shown::Shown;
use crate::sim::Plan;

/// Response of a tool to a message: changes that the session makes in their order, then a notice.
#[derive(Default)]
pub(super) struct Response {
    pub changes: Vec<SessionChange>,
    pub notice: Option<Notice>,
    /// Messages that are handled last, in their order.
    pub follow_ups: Vec<FollowUp>,
}

/// Change of the session that a tool asks for, because it changes only itself.
pub(super) enum SessionChange {
    /// Shows a panel over the run, and pauses playback.
    ShowPanel(Panel),
    /// Goes to this event.
    Seek(u32),
    /// Selects the event at the playhead, and shows what could have caused it.
    ShowCauses,
    Select(Selection),
    /// Opens a run that the tool has built.
    OpenRun(Box<Shown>),
    /// Opens the text of a file or a drawing.
    OpenDocument(String),
    /// Shows these timestamps at the events of the recorded run that was opened.
    SetTimestamps(TimestampKind),
    /// Shows a panel over the run, which goes on playing.
    SetPanel(Panel),
    /// Begins to replay a document that has been read already.
    BeginDocument(Box<(OpenedDocument, Exercise)>),
    /// Runs this plan in place of the shown one.
    Restart(Box<Plan>),
    LeaveQuestion,
    SetGlossary(Glossary),
    SetDensity(Density),
}

impl Response {
    pub fn with_changes(changes: impl Into<Vec<SessionChange>>) -> Response {
        Response { changes: changes.into(), ..Response::default() }
    }

    /// Tells the person something.
    pub fn notify(text: String) -> Response {
        Response { notice: Some(Notice { text, bad: false }), ..Response::default() }
    }

    /// Tells the person why something was not done.
    pub fn refuse(text: String) -> Response {
        Response { notice: Some(Notice { text, bad: true }), ..Response::default() }
    }

    /// Adds a message that is forwarded after the changes.
    pub fn then(mut self, message: impl Into<SessionMessage>) -> Response {
        self.follow_ups.push(FollowUp::Forward(message.into()));
        self
    }

    pub fn apply(message: SessionMessage) -> Response {
        Response { follow_ups: vec![FollowUp::Apply(message)], ..Response::default() }
    }

    pub fn send(input: impl Into<Input>) -> Response {
        Response { follow_ups: vec![FollowUp::Send(input.into())], ..Response::default() }
    }
}

/// A sentence for the person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    pub text: String,
    /// Whether something was refused or went wrong, rather than merely being told.
    pub bad: bool,
}

/// A message that a feature sends in response to another one. This is how it reaches a feature that it may not use.
pub(super) enum FollowUp {
    /// Goes straight to its feature, as part of the message that caused it.
    Forward(SessionMessage),
    /// Also clears the notice, and announces where the playhead has moved.
    Apply(SessionMessage),
    /// Goes through every step, as if the user had sent it.
    Send(Input),
}
