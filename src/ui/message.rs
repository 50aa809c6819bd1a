//! Messages to the root component: those for the session, and events of the browser.

use web_sys::{KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};

use super::canvas::canvases::CanvasId;
use super::canvas::export::ExportCommand;
use crate::session::SessionMessage;

/// Messages to the root component.
pub enum AppMessage {
    Do(SessionMessage),
    /// A script has changed the session.
    ChangedByScript,
    Key(KeyboardEvent),
    PointerMove(CanvasId, PointerEvent),
    PointerLeave,
    /// The pointer moves over the sheet, which is the picture of the simple view.
    SheetMove(PointerEvent),
    SheetClick(MouseEvent),
    SheetPress(PointerEvent),
    SheetWheel(WheelEvent),
    Press(CanvasId, PointerEvent),
    Release(PointerEvent),
    DoubleClick(CanvasId, MouseEvent),
    Wheel(WheelEvent),
    Resize,
    /// A canvas has lost its contents, or the fonts have arrived.
    RepaintAll,
    /// The system has become dark or light.
    ColourScheme,
    /// A pixel of the page has another size on the screen.
    PixelRatio,
    /// The browser went to another address: back, forward, or as somebody typed it.
    Navigated,
    /// The browser closes the page, or loads it again.
    LeavePage,
    /// The page fills the screen, or does no longer.
    FullScreen,
    SingleKeys(bool),
    /// The sheet of keys shows all commands.
    AllKeys(bool),
    Export(ExportCommand),
    Copy(String),
    File(Option<web_sys::File>),
    /// Files of one recorded run.
    Files(Vec<web_sys::File>),
    Save,
    WriteAddress,
    /// The tools have arrived, or not.
    ToolsLoaded(Result<(), String>),
}

impl AppMessage {
    /// Whether it can change the words beside the pictures other than by a message to the session.
    pub fn may_change_words(&self) -> bool {
        !matches!(
            self,
            AppMessage::Do(_)
                | AppMessage::Key(_)
                | AppMessage::Wheel(_)
                | AppMessage::PointerMove(..)
                | AppMessage::SheetMove(_)
                | AppMessage::PointerLeave
                | AppMessage::Export(ExportCommand::Frame)
        )
    }
}
