//! Scrolls the editor to the caret, to a match, or to the lines that a step ran.

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::Editor;
use crate::session::LineTone;
use crate::ui::browser::browser;

/// On a page that scrolls, the playback buttons cover this many pixels at the bottom of the window.
const FOOTER_HEIGHT: f64 = 64.0;
/// The distance that the caret keeps from the edges of the editor, in px.
const CARET_MARGIN: f64 = 9.0;

impl Editor {
    /// Scrolls just far enough to show the text that an edit or a search has asked for.
    pub(super) fn reveal_wanted_text(&mut self) -> Option<()> {
        let wanted = self.wanted_in_sight.take()?;
        let (line, column) = self.buffer.locate(wanted.start);
        let area = self.layer.area_of(line, &(column..column + wanted.len()))?;
        let viewport = self.viewport.cast::<Element>()?;
        let view = viewport.get_bounding_client_rect();
        let distance = |start: f64, end: f64, length: i32| {
            let past_end = (end + CARET_MARGIN - f64::from(length)).max(0.0);
            past_end.min(start - CARET_MARGIN)
        };

        // If the start of the line fits too, the line numbers come back into sight.
        let left = view.left() - f64::from(viewport.scroll_left());
        let fits_unscrolled = area.right - left + CARET_MARGIN < f64::from(viewport.client_width()) / 2.0;
        let x = match fits_unscrolled {
            true => -f64::from(viewport.scroll_left()),
            false => distance(area.left - view.left(), area.right - view.left(), viewport.client_width()),
        };
        let y = distance(area.top - view.top(), area.bottom - view.top(), viewport.client_height());
        if x != 0.0 || y != 0.0 {
            viewport.scroll_by_with_x_and_y(x, y);
        }
        Some(())
    }

    /// Keeps the caret in sight when a problem appears under the text and takes the place of its line.
    pub(super) fn uncover_caret(&mut self) -> Option<()> {
        let view = self.viewport.cast::<Element>()?.get_bounding_client_rect();
        let lost_height = std::mem::replace(&mut self.height, view.height()) - view.height();
        if lost_height > 0.0 && self.field.has_focus() {
            let caret = self.selection.head;
            let line = self.layer.area_of(self.buffer.locate(caret).0, &(0..0))?;
            self.wanted_in_sight =
                (view.top()..view.bottom() + lost_height).contains(&line.top).then_some(caret..caret);
        }
        self.reveal_wanted_text()
    }

    /// Scrolls to newly highlighted lines, but not while the user is typing or the editor is hidden.
    pub(super) fn reveal_highlighted_lines(&mut self, ctx: &Context<Self>) {
        let highlighted = ctx.props().view.lines.iter().filter(|view| view.tone == LineTone::Highlighted);
        let lines: Vec<u16> = highlighted.map(|view| view.line).collect();
        if lines == self.revealed_lines {
            return;
        }
        // A search must not lose its match, and an edit inside the highlighted handler must not make the editor jump
        // once it loses the focus.
        let is_searching =
            browser::focused_element().is_some_and(|it| matches!(it.closest(".script-find"), Ok(Some(_))));
        if is_searching || self.field.has_focus() && lines.first() == self.revealed_lines.first() {
            self.revealed_lines = lines;
        } else if !self.field.has_focus()
            && let Some(viewport) = self.viewport.cast::<Element>().filter(|viewport| viewport.client_height() > 0)
        {
            self.revealed_lines = lines;
            if let Some(distance) = distance_to_highlighted_lines(&viewport) {
                viewport.set_scroll_top(viewport.scroll_top() + distance as i32);
            }
        }
    }
}

/// How far to scroll to center the highlighted lines, or to put the first one at the top if they don't all fit.
/// Returns `None` if they are in sight.
fn distance_to_highlighted_lines(viewport: &Element) -> Option<f64> {
    let lines = viewport.query_selector_all(".is-lit").ok()?;
    let area = |index: u32| Some(lines.get(index)?.dyn_ref::<Element>()?.get_bounding_client_rect());
    let top = area(0)?.top();
    let bottom = area(lines.length() - 1)?.bottom();

    // On a phone, the editor reaches below the window.
    let view = viewport.get_bounding_client_rect();
    let window_height = web_sys::window()?.inner_height().ok()?.as_f64()?;
    let view_bottom = view.bottom().min(window_height - FOOTER_HEIGHT);

    let spare = (view_bottom - view.top() - (bottom - top)).max(0.0);
    (top < view.top() || bottom > view_bottom).then_some(top - view.top() - 0.5 * spare)
}
