//! Picture of a run that is watched, and the positions of the buttons in it.

use crate::model::ProcessId;
use crate::scene::draw::path::Rect;
use crate::scene::simple::{Layout, Options, Screen};
use crate::session::Shown;
use crate::session::page::calm_picture::add_watch_options;
use crate::ui::browser::browser;

/// Id of the menu with the choices for what is touched.
pub const TOUCH_MENU_ID: &str = "touched";

/// Width of the buttons to the right of the playhead, px.
const BUTTONS_WIDTH: f32 = 296.0;
/// Media query for windows without space for buttons in the picture. `static/calm.css` has the same.
const SMALL_WINDOW_QUERY: &str = "(max-width: 900px)";
/// Height of the buttons under the playhead on a phone, px.
const PHONE_BUTTONS_HEIGHT: f32 = 84.0;

/// Id of a button that continues the run, by its index.
pub fn continue_button_id(index: usize) -> String {
    format!("way-{}", index + 1)
}

/// Sets the picture options for a watched run, with space for its buttons.
pub fn set_picture_options(shown: &Shown, options: &mut Options) {
    add_watch_options(shown, options);
    let button_space = match options.screen {
        Screen::Phone => PHONE_BUTTONS_HEIGHT,
        Screen::Room => 0.0,
        Screen::Laptop if browser::matches_media(SMALL_WINDOW_QUERY) => 0.0,
        Screen::Laptop | Screen::Card => BUTTONS_WIDTH,
    };
    options.now_panel.iter_mut().for_each(|panel| panel.buttons_width = button_space);
}

/// Boxes of the buttons that continue the run, by element id.
pub fn button_rects(shown: &Shown, layout: &Layout, (width, height): (f32, f32)) -> Vec<(String, Rect)> {
    let suggestions = crate::session::watch::view::suggestions(shown);
    if suggestions.is_empty() {
        return Vec::new();
    }
    if layout.is_vertical() {
        let slot_width = (width - 32.0 + 8.0) / suggestions.len() as f32;
        let rect = |n: usize| {
            Rect::new(16.0 + n as f32 * slot_width, height - PHONE_BUTTONS_HEIGHT + 8.0, slot_width - 8.0, 60.0)
        };
        return (0..suggestions.len()).map(|n| (continue_button_id(n), rect(n))).collect();
    }
    let lane = suggestions.iter().find_map(|suggestion| suggestion.process).unwrap_or(ProcessId(0));
    let buttons = layout.buttons(lane, suggestions.len());
    // Where there are several, each has a second line that explains it.
    let extra_height = if suggestions.len() > 1 { 14.0 } else { 0.0 };
    let taller = |button: Rect| Rect::centred(button.centre(), button.w, button.h + extra_height);
    buttons.into_iter().enumerate().map(|(n, button)| (continue_button_id(n), taller(button))).collect()
}
