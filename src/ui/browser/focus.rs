//! Keyboard focus: it moves into a part of the page that opens, and returns when that part closes.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::browser;
use crate::session::{Panel, SessionMessage, Shown, ViewMessage};

/// Number of regions that take the focus when they open: one for all panels, and those in `INLINE_REGIONS`.
const REGION_COUNT: usize = 3;
/// Regions that open inside the page: the class of each, and the message that closes it.
const INLINE_REGIONS: [(&str, SessionMessage); REGION_COUNT - 1] = [
    ("looks", SessionMessage::View(ViewMessage::ToggleOptions)),
    ("tracks", SessionMessage::View(ViewMessage::ToggleTracks)),
];

#[derive(Default)]
pub struct FocusTracker {
    panel: Panel,
    is_region_open: [bool; REGION_COUNT],
    /// Element that had the focus before the last message. An element under a panel has lost the focus by the time that
    /// the page is drawn.
    last_focused: Option<HtmlElement>,
    /// Element that had the focus before each region was opened.
    return_to: [Option<HtmlElement>; REGION_COUNT],
}

impl FocusTracker {
    /// Notes which element has the focus, before a message is applied.
    pub fn remember_focused(&mut self) {
        self.last_focused = browser::focused_element().and_then(|element| element.dyn_into().ok());
    }

    /// Moves the focus into what has opened, or back from what has closed, after the page was drawn.
    pub fn follow(&mut self, shown: &Shown) {
        let is_open = [shown.view.panel != Panel::None, shown.view.looks.shown, shown.view.looks.tracks];
        let panel_changed = std::mem::replace(&mut self.panel, shown.view.panel) != shown.view.panel;
        let was_open = std::mem::replace(&mut self.is_region_open, is_open);
        for region in 0..REGION_COUNT {
            if is_open[region] && !was_open[region] {
                self.return_to[region] = self.last_focused.clone();
            }
            match region {
                // Where there is something to type, typing is why the panel was opened.
                0 if is_open[0] && panel_changed => _ = browser::focus("panel-field") || browser::focus("panel-first"),
                0 => {}
                _ if is_open[region] && !was_open[region] => _ = browser::focus(INLINE_REGIONS[region - 1].0),
                _ => {}
            }
            // Restore the focus only if it was inside the region that closed.
            if let Some(previous_element) =
                self.return_to[region].take_if(|_| !is_open[region]).filter(|_| browser::has_lost_focus())
            {
                // It may be gone; then the focus stays where the browser puts it.
                let _ = previous_element.focus();
            }
        }
    }
}

/// Handles Escape in the region around `target`. `Some(None)`: a drop-down list was closed here. `Some(Some(_))`: the
/// message that closes the region. `None`: `target` is in no such region.
pub fn handle_escape(target: &Element) -> Option<Option<SessionMessage>> {
    let ancestor_with_class = |class: &str| target.closest(&format!(".{class}")).ok().flatten();
    if let Some(list) = ancestor_with_class("lacks").filter(|list| list.has_attribute("open")) {
        // Fails only for a name that no attribute can have.
        let _ = list.remove_attribute("open");
        return Some(None);
    }
    INLINE_REGIONS.into_iter().find(|(class, _)| ancestor_with_class(class).is_some()).map(|(_, message)| Some(message))
}
