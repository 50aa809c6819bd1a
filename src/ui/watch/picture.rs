//! Picture of a run that is watched, and the places of the buttons in it.

use crate::model::ProcessId;
use crate::scene::draw::path::Rect;
use crate::scene::simple::{Layout, Options, Screen};
use crate::session::Shown;
use crate::ui::browser::browser;

/// The choices for what is touched.
pub const TOUCHED_ID: &str = "touched";

/// Width that the buttons right of now need, px.
const ACTS: f32 = 296.0;
/// Media query for windows without room for buttons in the picture. `static/entrance.css` has the same.
const SMALL: &str = "(max-width: 900px)";
/// Height of the buttons under now on a phone, px.
const ACTS_ON_A_PHONE: f32 = 84.0;

/// The element of a way on, by its place from 0.
pub fn way_id(place: usize) -> String {
    format!("way-{}", place + 1)
}

/// Makes the picture one that is watched, with room for its buttons.
pub fn picture(session: &Shown, options: &mut Options) {
    session.add_watch_options(options);
    let acts = match options.screen {
        Screen::Phone => ACTS_ON_A_PHONE,
        Screen::Room => 0.0,
        Screen::Laptop if browser::matches(SMALL) => 0.0,
        Screen::Laptop | Screen::Card => ACTS,
    };
    options.now_panel.iter_mut().for_each(|now| now.buttons_width = acts);
}

/// Places of the ways on.
pub fn places(session: &Shown, layout: &Layout, (width, height): (f32, f32)) -> Vec<(String, Rect)> {
    let ways = session.suggestions();
    if ways.is_empty() {
        return Vec::new();
    }
    if layout.is_vertical() {
        let share = (width - 32.0 + 8.0) / ways.len() as f32;
        let place = |n: usize| Rect::new(16.0 + n as f32 * share, height - ACTS_ON_A_PHONE + 8.0, share - 8.0, 60.0);
        return (0..ways.len()).map(|n| (way_id(n), place(n))).collect();
    }
    let lane = ways.iter().find_map(|way| way.process).unwrap_or(ProcessId(0));
    let buttons = layout.buttons(lane, ways.len());
    // Several of them say in a line more what they do.
    let more = if ways.len() > 1 { 14.0 } else { 0.0 };
    let taller = |button: Rect| Rect::centred(button.centre(), button.w, button.h + more);
    buttons.into_iter().enumerate().map(|(n, button)| (way_id(n), taller(button))).collect()
}
