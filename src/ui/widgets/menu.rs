//! Menus made of a `details` element, which a browser would leave open.

use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent};

use crate::ui::browser::browser;

/// Closes the menu that contains the event's target, and returns the focus to the menu's button.
pub fn close_enclosing(event: &Event) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let Some(menu) = target.and_then(|target| target.closest("details").ok().flatten()) else { return };
    // Fails only for a name that no attribute can have.
    let _ = menu.remove_attribute("open");
    if let Some(button) = menu.first_element_child().and_then(|button| button.dyn_into::<HtmlElement>().ok()) {
        // Has no effect on a hidden button, which needs no focus.
        let _ = button.focus();
    }
}

/// Closes the menu that is open, so that it can't cover what has just taken the focus.
pub fn close_open() -> Option<()> {
    browser::elements(".foot-menu[open]")?.item(0)?.dyn_into::<Element>().ok()?.remove_attribute("open").ok()
}

/// Handles a key in a menu: Escape closes it.
pub fn close_on_escape(event: KeyboardEvent) {
    if event.key() == "Escape" {
        close_enclosing(&event);
    }
}
