//! Remembers what this tab was working on, so that a reload returns to it even if another tab has worked since.

use crate::session::{Panel, Session};
use crate::ui::browser::browser;

/// The name of the saved program that was open.
const PROGRAM_KEY: &str = "orrery.open-program";
/// The fragment of the address over which the drawing was open.
const DRAWING_KEY: &str = "orrery.open-drawing";

/// Notes what is open. Without a storage for the tab, a reload still finds the work under *Open*.
pub fn remember(session: &Session) {
    let Some(storage) = browser::tab_storage() else { return };
    let drawing = (session.view.panel == Panel::Draw).then(browser::fragment);
    for (key, value) in [(PROGRAM_KEY, &session.workspace.writing.saved.open_name), (DRAWING_KEY, &drawing)] {
        let _ = match value {
            Some(value) => storage.set_item(key, value),
            None => storage.remove_item(key),
        };
    }
}

/// The name of the program that was open before the reload.
pub fn program() -> Option<String> {
    browser::tab_storage()?.get_item(PROGRAM_KEY).ok()?
}

/// Whether the drawing was open when this same address was left.
pub fn was_drawing() -> bool {
    let left = browser::tab_storage().and_then(|storage| storage.get_item(DRAWING_KEY).ok()?);
    left.is_some_and(|fragment| fragment == browser::fragment())
}
