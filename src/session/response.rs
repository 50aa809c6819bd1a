//! What a tool of the session wants to be done after a message to it.
//!
//! A tool, such as the search for bugs or the drawing of a run, sees what is shown and changes nothing but itself. Whatever
//! else is to happen it returns.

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
    pub wishes: Vec<Wish>,
    pub notice: Option<Notice>,
}

/// Something that a tool cannot do itself.
pub(super) enum Wish {
    /// Shows a panel over the run, which rests meanwhile.
    Panel(Panel),
    /// Goes to this event.
    Go(u32),
    /// Selects the event at the playhead, and shows what could have caused it.
    Explain,
    Select(Selection),
    /// Opens a run that was made.
    Run(Box<Shown>),
    /// Opens the text of a file or a drawing.
    Document(String),
    /// Shows these timestamps at the events of the recorded run that was opened.
    Timestamps(TimestampKind),
    Density(Density),
}

impl Response {
    pub fn of(wishes: impl Into<Vec<Wish>>) -> Response {
        Response { wishes: wishes.into(), notice: None }
    }

    /// Tells the person something.
    pub fn notify(text: String) -> Response {
        Response { wishes: Vec::new(), notice: Some(Notice { text, bad: false }) }
    }

    /// Tells the person why something was not done.
    pub fn refuse(text: String) -> Response {
        Response { wishes: Vec::new(), notice: Some(Notice { text, bad: true }) }
    }
}

impl Session {
    /// Gives a message to a tool, and does what it wants to be done.
    pub(super) fn ask_tool(&mut self, tool: impl FnOnce(&mut Workspace) -> Response) {
        let response = tool(&mut self.workspace);
        self.respond(response);
    }

    pub(super) fn respond(&mut self, Response { wishes, notice }: Response) {
        wishes.into_iter().for_each(|wish| self.fulfil(wish));
        if notice.is_some() {
            self.feedback.notice = notice;
        }
    }

    fn fulfil(&mut self, wish: Wish) {
        match wish {
            Wish::Panel(panel) => {
                self.view.panel = panel;
                self.playback.playing &= panel == Panel::None;
            }
            Wish::Go(event) => self.update_playback(PlaybackMessage::Seek(event)),
            Wish::Explain => {
                self.selection.selection = Selection::Event(self.playback.event);
                self.view.looks.cone = true;
            }
            Wish::Select(selection) => self.selection.selection = selection,
            Wish::Run(run) => self.open_run(*run),
            Wish::Document(text) => {
                self.open(&text);
                self.record_ahead();
                self.view.panel = Panel::None;
            }
            Wish::Timestamps(stamp) => {
                if self.run.opening.is_none() && self.recording().plan().recorded.is_some() {
                    self.view.looks.stamp = stamp;
                }
            }
            Wish::Density(density) => self.view.density = density,
        }
    }
}
