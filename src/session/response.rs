//! Responses: what a tool asks the session to do after handling a message.
//!
//! A tool, such as the search for bugs or the drawing of a run, sees what is shown and changes nothing but itself.
//! Whatever else is to happen it returns.

use crate::document::Density;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::timestamps::TimestampKind;
use crate::session::Panel;
use crate::session::run::playback::PlaybackMessage;
use crate::session::session::{Notice, Session, Workspace};
use crate::session::shown::Shown;

/// Response of a tool to a message: changes that the session makes in their order, then a notice.
#[derive(Default)]
pub(super) struct Response {
    pub changes: Vec<SessionChange>,
    pub notice: Option<Notice>,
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
    SetDensity(Density),
}

impl Response {
    pub fn with_changes(changes: impl Into<Vec<SessionChange>>) -> Response {
        Response { changes: changes.into(), notice: None }
    }

    /// Tells the person something.
    pub fn notify(text: String) -> Response {
        Response { changes: Vec::new(), notice: Some(Notice { text, bad: false }) }
    }

    /// Tells the person why something was not done.
    pub fn refuse(text: String) -> Response {
        Response { changes: Vec::new(), notice: Some(Notice { text, bad: true }) }
    }
}

impl Session {
    /// Updates a tool, and applies its response.
    pub(super) fn update_tool(&mut self, tool: impl FnOnce(&mut Workspace) -> Response) {
        let response = tool(&mut self.workspace);
        self.apply_response(response);
    }

    pub(super) fn apply_response(&mut self, Response { changes, notice }: Response) {
        changes.into_iter().for_each(|change| self.apply_change(change));
        if notice.is_some() {
            self.feedback.notice = notice;
        }
    }

    fn apply_change(&mut self, change: SessionChange) {
        match change {
            SessionChange::ShowPanel(panel) => {
                self.view.panel = panel;
                self.playback.playing &= panel == Panel::None;
            }
            SessionChange::Seek(event) => self.update_playback(PlaybackMessage::Seek(event)),
            SessionChange::ShowCauses => {
                self.selection.selection = Selection::Event(self.playback.event);
                self.view.looks.cone = true;
            }
            SessionChange::Select(selection) => self.selection.selection = selection,
            SessionChange::OpenRun(run) => self.open_run(*run),
            SessionChange::OpenDocument(text) => {
                self.open_text(&text);
                self.record_ahead();
                self.view.panel = Panel::None;
            }
            SessionChange::SetTimestamps(stamp) => {
                if self.run.opening.is_none() && self.recording().plan().recorded.is_some() {
                    self.view.looks.stamp = stamp;
                }
            }
            SessionChange::SetDensity(density) => self.view.density = density,
        }
    }
}
