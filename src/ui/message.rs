//! Messages to the root component: those for the session, and events of the browser.

use web_sys::{KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};

use super::canvas::canvases::CanvasId;
use super::canvas::export::ExportCommand;
use crate::session::SessionMessage;

/// Messages to the root component.
pub enum AppMessage {
    Do(SessionMessage),
    /// A script has changed the session.
    Changed,
    Key(KeyboardEvent),
    Pointer(CanvasId, PointerEvent),
    Leave,
    /// On the picture of the simple view.
    Over(PointerEvent),
    Choose(MouseEvent),
    /// The pointer takes hold of the picture of the simple view.
    Hold(PointerEvent),
    /// The wheel over it.
    Roll(WheelEvent),
    Press(CanvasId, PointerEvent),
    Release(PointerEvent),
    DoubleClick(CanvasId, MouseEvent),
    Wheel(WheelEvent),
    Resize,
    /// The memory of a canvas is new.
    Restored,
    /// The system has become dark or light.
    Scheme,
    /// A pixel of the page has another size on the screen.
    Sharpness,
    /// The browser went to another address: back, forward, or as somebody typed it.
    Visit,
    /// The browser closes the page, or loads it again.
    LeavePage,
    /// The page fills the screen, or does no longer.
    Screen,
    SingleKeys(bool),
    /// The sheet of keys shows all commands.
    AllKeys(bool),
    Output(ExportCommand),
    Copy(String),
    File(Option<web_sys::File>),
    /// Files of one recorded run.
    Files(Vec<web_sys::File>),
    Save,
    Fragment,
    /// The tools have arrived, or not.
    Tools(Result<(), String>),
}

impl AppMessage {
    /// Whether it can change the words beside the pictures other than by a message to the session.
    pub fn may_change_words(&self) -> bool {
        !matches!(
            self,
            AppMessage::Do(_)
                | AppMessage::Key(_)
                | AppMessage::Wheel(_)
                | AppMessage::Pointer(..)
                | AppMessage::Over(_)
                | AppMessage::Leave
                | AppMessage::Output(ExportCommand::Frame)
        )
    }
}
