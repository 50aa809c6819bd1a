//! The editor's text area. It holds the text and the selection, so input methods and screen readers are native.

use gloo_events::EventListenerPhase;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Event, HtmlTextAreaElement};
use yew::NodeRef;

use crate::session::write::editing::{Edit, Selection, from_utf16, to_utf16};
use crate::ui::browser::browser;

/// The most line breaks that a typed edit removes and inserts. Chromium lays out the page again for each one.
const MAX_TYPED_BREAKS: usize = 4;

#[derive(Default)]
pub struct Field {
    pub node: NodeRef,
}

impl Field {
    pub fn area(&self) -> Option<HtmlTextAreaElement> {
        self.node.cast()
    }

    pub fn is_read_only(&self) -> bool {
        self.area().is_some_and(|area| area.read_only())
    }

    pub fn has_focus(&self) -> bool {
        browser::focused_element().is_some_and(|focused| self.node.get().as_ref() == Some(&*focused))
    }

    /// Takes the focus without scrolling, because the text area is as large as the whole text.
    pub fn focus(&self) {
        if let Some(area) = self.area() {
            browser::focus_in_place(&area.id());
        }
    }

    pub fn text(&self) -> String {
        self.area().map(|area| area.value()).unwrap_or_default()
    }

    pub fn set_text(&self, text: &str) {
        if let Some(area) = self.area() {
            area.set_value(text);
        }
    }

    /// The selection in `text`, which must be the current one.
    pub fn selection(&self, text: &str) -> Selection {
        let Some(area) = self.area() else { return Selection::default() };
        let offset = |units: Result<Option<u32>, _>| from_utf16(text, units.ok().flatten().unwrap_or_default());
        let start = offset(area.selection_start());
        let end = offset(area.selection_end());
        match area.selection_direction().ok().flatten().as_deref() {
            Some("backward") => Selection { anchor: end, head: start },
            _ => Selection { anchor: start, head: end },
        }
    }

    pub fn select(&self, text: &str, selection: Selection) {
        let Some(area) = self.area() else { return };
        let range = selection.range();
        let direction = if selection.head < selection.anchor { "backward" } else { "forward" };
        // This only fails for kinds of fields that have no selection.
        let _ =
            area.set_selection_range_with_direction(to_utf16(text, range.start), to_utf16(text, range.end), direction);
    }

    /// Makes an edit to the current text, `old`, and takes the focus. Returns the new text.
    pub fn apply(&self, old: &str, edit: &Edit) -> String {
        self.focus();
        if let Some(area) = self.area()
            && edit.changes_text()
        {
            // If the edit is long, or the browser refuses it or does something else, the whole text is replaced.
            self.type_if_short(old, edit);
            let expected = edit.applied_to(old);
            if area.value() != expected {
                area.set_value(&expected);
            }
        }
        let new = self.text();
        self.select(&new, edit.selection);
        new
    }

    /// Makes a short edit as if the user had typed it. After any other change, Chromium lays out every line again.
    fn type_if_short(&self, old: &str, edit: &Edit) -> Option<JsValue> {
        let Edit { range, text, .. } = edit;
        let breaks = old.get(range.clone())?.matches('\n').count() + text.matches('\n').count();
        // The command goes to whatever has the focus, and a hidden editor can't take it.
        if breaks > MAX_TYPED_BREAKS || !self.has_focus() {
            return None;
        }

        // The command fires the same events as a key, which the editor must not see.
        let page = browser::document()?;
        let stop = |event: JsValue| event.unchecked_ref::<Event>().stop_propagation();
        let _listeners = ["beforeinput", "input"]
            .map(|name| browser::listen_in_phase(EventListenerPhase::Capture, &page, name, stop));
        self.select(old, Selection { anchor: range.start, head: range.end });
        let command = if text.is_empty() { "delete" } else { "insertText" };
        browser::call_method(&page, "execCommand", &[&command.into(), &false.into(), &text.into()]).ok()
    }
}
