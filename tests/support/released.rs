//! The released diagram, which only the library still draws.

use orrery::scene::draw::display_list::DisplayList;
use orrery::session::Shown;

/// The diagram of the current step at the session's zoom, with its charts if they are turned on.
pub fn diagram(shown: &Shown, (width, height): (f32, f32)) -> DisplayList {
    let input = shown.scene_input(shown.playback.event as f32, None, 1.0);
    shown.diagram(&input, shown.viewport(&input, width, height), width, height)
}
