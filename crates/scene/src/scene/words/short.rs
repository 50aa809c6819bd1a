//! Short forms of numbers, for where there is little space.

use crate::model::Time;
use crate::scene::input::scene_input::SceneInput;

#[doc(hidden)]
pub use crate::former::items::words_short::*;

/// Speed of a slow or a hurried process: "½×".
pub fn speed(percent: u32) -> String {
    match percent {
        200 => "½×".to_owned(),
        percent => {
            let hundredths = 10_000 / percent.max(1);
            match (hundredths / 100, hundredths % 100) {
                (whole, 0) => format!("{whole}×"),
                (whole, part) => format!("{whole}.{part:02}×"),
            }
        }
    }
}

/// The letter that the algorithm writes before the number of a term, ballot or view.
pub(crate) fn badge_letter(input: &SceneInput<'_>) -> char {
    let states = input.world.hosts().iter().filter_map(|host| host.state.as_ref());
    let mut badges = states.filter_map(|state| input.world.algorithm().badge(&**state));
    badges.next().map_or('T', |badge| badge.letter)
}

/// Duration in a few characters.
pub fn short_duration(micros: u64) -> String {
    if micros < 10_000_000 { Time(micros).to_string() } else { format!("{} s", micros / 1_000_000) }
}
