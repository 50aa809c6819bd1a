//! Remembers what this tab was working on, so that a reload returns to it even if another tab has worked since.

use crate::session::Session;
use crate::ui::browser::browser;

/// The name of the saved program that was open.
const PROGRAM_KEY: &str = "orrery.open-program";

/// Notes what is open. Without a storage for the tab, a reload still finds the work under *Create*.
pub fn remember(session: &Session) {
    let Some(storage) = browser::tab_storage() else { return };
    let _ = match &session.workspace.writing.saved.open_name {
        Some(name) => storage.set_item(PROGRAM_KEY, name),
        None => storage.remove_item(PROGRAM_KEY),
    };
}

/// The name of the program that was open before the reload.
pub fn program() -> Option<String> {
    browser::tab_storage()?.get_item(PROGRAM_KEY).ok()?
}
