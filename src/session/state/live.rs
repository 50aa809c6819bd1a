//! What a playground has besides its run: a clock that runs between events, and the news in its headline.

use crate::model::ProcessId;

#[derive(Clone, Debug, Default)]
pub(crate) struct Live {
    /// The branch and the event that the rest refers to. If the playhead is elsewhere, something has moved it.
    pub position: Option<(usize, u32)>,
    /// Simulated time that has passed since the current event, µs.
    pub waited: u64,
    /// Simulated microseconds in a second, once the user has chosen a speed.
    pub chosen_speed: Option<u64>,
    /// The headline and the second line.
    pub text: (String, String),
    /// The event that the text is about.
    pub told_event: u32,
    /// Whether that text is about the start or a move of the user's.
    pub tells_move: bool,
    /// How long that text has been on screen, in real microseconds.
    pub text_age: u64,
    /// The key events that wait for their turn in the headline: the first one after a move, and the newest one.
    pub waiting_news: Vec<u32>,
    /// Whether the run pauses at the next key event.
    pub stops_at_news: bool,
    /// Whether the main request goes out as soon as a process accepts it.
    pub awaits_request: bool,
    /// The process that the buttons keep aiming at while the pointer is on them.
    pub held_target: Option<ProcessId>,
    /// Whether the recording ends at the live edge, the furthest moment that was shown. Other views record ahead.
    pub ends_at_edge: bool,
}

impl Live {
    /// The state for the same playground under other settings. It has the clock of `next`, and the user's choices.
    pub fn carried_over_to(&self, next: Live) -> Live {
        Live { position: next.position, waited: next.waited, chosen_speed: self.chosen_speed, ..Live::default() }
    }
}
