//! Messages to the root component: those for the session, and events of the browser.

use web_sys::KeyboardEvent;

use super::canvas::export::ExportCommand;
use super::input::pointer::PointerMessage;
use crate::session::Input;

/// Messages to the root component.
pub enum AppMessage {
    Session(Input),
    /// A script has changed the session.
    ChangedByScript,
    /// The clock of a playground has run far enough for the page to be rendered again.
    ClockRan,
    Key(KeyboardEvent),
    Pointer(PointerMessage),
    Resize,
    /// A canvas has lost its contents, or the fonts have arrived.
    RepaintAll,
    /// The system has become dark or light.
    ColourSchemeChanged,
    /// A pixel of the page has another size on the screen.
    PixelRatioChanged,
    /// The browser went to another address: back, forward, or as somebody typed it.
    Navigated,
    /// The browser closes the page, or loads it again.
    LeavePage,
    /// The page fills the screen, or does no longer.
    FullScreenChanged,
    SetSingleKeys(bool),
    /// The sheet of keys shows all commands.
    ShowAllKeys(bool),
    Export(ExportCommand),
    CopyToClipboard(String),
    OpenFile(Option<web_sys::File>),
    /// Files of one recorded run.
    OpenFiles(Vec<web_sys::File>),
    SaveRun,
    WriteAddress,
    /// The separately downloaded part of the program has loaded, or failed to.
    ToolsLoaded(Result<(), String>),
}
