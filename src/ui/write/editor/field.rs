//! The editor's text area. It holds the text and the selection, so undo, input methods, and screen readers are native.

use std::cell::Cell;
use std::rc::Rc;

use web_sys::HtmlTextAreaElement;
use yew::NodeRef;

use crate::session::write::editing::{Edit, Selection, from_utf16, to_utf16};
use crate::ui::browser::browser;

/// The most lines that are inserted as plain text.
const MAX_SLOW_LINES: usize = 3;

#[derive(Clone, Default)]
pub struct Field {
    pub node: NodeRef,
    /// Whether the editor itself is changing the text, which fires the same events as typing does.
    is_applying: Rc<Cell<bool>>,
}

impl Field {
    pub fn area(&self) -> Option<HtmlTextAreaElement> {
        self.node.cast()
    }

    pub fn is_applying(&self) -> bool {
        self.is_applying.get()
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

    /// Replaces the text, which can't be undone.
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

    /// Makes an edit to the current text, `old`, so that the browser can undo it. Returns the new text.
    pub fn apply(&self, old: &str, edit: &Edit) -> String {
        self.focus();
        if let Some(area) = self.area()
            && edit.changes_text()
        {
            self.is_applying.set(true);
            let is_done = self.replace(old, edit);
            if !is_done {
                // A browser without these commands still gets the edit, but can't undo it.
                let _ = area.set_range_text(&edit.text);
            }
            self.is_applying.set(false);
        }
        let new = self.text();
        self.select(&new, edit.selection);
        new
    }

    /// Replaces the edit's range with an editing command. Returns whether the browser could do that.
    fn replace(&self, old: &str, edit: &Edit) -> bool {
        let Edit { range, text, .. } = edit;
        let select = || self.select(old, Selection { anchor: range.start, head: range.end });
        select();

        // Chromium lays out the page again for each line of inserted text, which takes a second for 500 lines. It
        // inserts the same text as HTML at once, but other browsers may refuse that or change the blanks.
        let as_html = || text.replace('&', "&amp;").replace('<', "&lt;");
        if text.lines().count() > MAX_SLOW_LINES && execute("insertHTML", &as_html()) {
            let new = self.text();
            if new == [&old[..range.start], text, &old[range.end..]].concat() {
                return true;
            }
            if new != old {
                execute("undo", "");
            }
            select();
        }
        if text.is_empty() { execute("delete", "") } else { execute("insertText", text) }
    }
}

/// Runs one of the browser's editing commands, which are the only way to add a step to its undo history.
fn execute(command: &str, text: &str) -> bool {
    let Some(page) = browser::document() else { return false };
    let result = browser::call_method(&page, "execCommand", &[&command.into(), &false.into(), &text.into()]);
    result.is_ok_and(|is_done| is_done.is_truthy())
}
