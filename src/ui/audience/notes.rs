//! The speaker's notes in a window of their own, for a second screen that the room does not see.

use std::cell::RefCell;

use wasm_bindgen::JsCast;
use web_sys::{Document, HtmlElement, Window};

use crate::session::{Session, SpeakerView};

/// Name of the window, so that opening it again reuses it.
const WINDOW_NAME: &str = "orrery-notes";
const WINDOW_FEATURES: &str = "popup,width=640,height=480";

thread_local! {
    /// The window, with what was written there last.
    static NOTES_WINDOW: RefCell<Option<(Window, Option<SpeakerView>)>> = const { RefCell::new(None) };
}

/// Opens, fills and closes the window, as the session wants. A browser may refuse to open one.
pub fn sync_window(session: &Session) {
    let shows_notes = session.view.presenting.is_some_and(|presenting| presenting.shows_notes);
    let open_window = NOTES_WINDOW.take();
    if !shows_notes {
        // Fails only if the window is closed already.
        _ = open_window.map(|(window, _)| window.close());
        return;
    }
    let view = session.speaker_view();
    let is_new = open_window.is_none();
    let Some((window, written_view)) = open_window.or_else(|| Some((new_window()?, None))) else { return };
    // Write only on a change: this is called many times a second while a run plays.
    if (is_new || written_view != view)
        && let Some(page) = window.document()
    {
        // A failure affects only the notes window.
        _ = write_notes(&page, view.clone());
    }
    NOTES_WINDOW.set(Some((window, view)));
}

fn new_window() -> Option<Window> {
    web_sys::window()?.open_with_url_and_target_and_features("", WINDOW_NAME, WINDOW_FEATURES).ok()?
}

fn write_notes(page: &Document, view: Option<SpeakerView>) -> Option<()> {
    let body = page.body()?;
    body.set_text_content(None);
    page.set_title("Notes for the speaker");
    let set_style = |element: &HtmlElement, properties: &[(&str, &str)]| {
        properties.iter().for_each(|(name, value)| _ = element.style().set_property(name, value));
    };
    set_style(
        &body,
        &[("font", "22px/32px system-ui, sans-serif"), ("margin", "24px"), ("color", "#111"), ("background", "#fff")],
    );
    let append_line = |text: &str, properties: &[(&str, &str)]| -> Option<()> {
        let element: HtmlElement = page.create_element("p").ok()?.dyn_into().ok()?;
        element.set_text_content(Some(text));
        set_style(&element, &[("margin", "0 0 16px")]);
        set_style(&element, properties);
        body.append_child(&element).ok().map(drop)
    };
    let Some(view) = view else {
        return append_line("Notes stand here while a lecture is given. Learn has lectures.", &[]);
    };
    append_line(&view.progress, &[("color", "#555"), ("font-size", "18px")])?;
    append_line(&view.title, &[("font-weight", "650"), ("font-size", "26px")])?;
    append_line(&view.note, &[])?;
    if view.next_title.is_empty() {
        Some(())
    } else {
        append_line(&format!("Next: {}", view.next_title), &[("color", "#555")])
    }
}
