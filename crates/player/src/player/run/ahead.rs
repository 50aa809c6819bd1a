//! Commands that run ahead: they end where nothing more happens by itself, and say so.

use crate::player::Player;
use crate::sim::budget::Limit;
use crate::sim::verdict::RunVerdict;

use crate::player::lookup::first_interesting_event;
use crate::player::shown::{RECORDED_AHEAD, Shown};
use crate::trace::{MAX_EVENTS, Recording};

/// Most events that are recorded in search of the next one of some kind.
const MAX_LOOKAHEAD_EVENTS: u32 = 10_000;

/// Result of a search ahead.
pub(crate) enum Lookahead {
    /// The event; the run is recorded up to it.
    Found(u32),
    /// The run ends without a match, and is recorded up to its end.
    RunEnded,
    /// There is no match within the limit, for example because only heartbeats follow. Nothing was recorded.
    LimitReached,
}

impl Shown {
    /// Would anything still happen by itself after the newest event?
    fn has_more_events(&self) -> bool {
        self.recording().clone().record()
    }
}

impl Player {
    /// Records ahead until `find` returns an event. `find` looks for the first match from a given event on.
    pub(crate) fn search_ahead(&mut self, from: u32, find: impl Fn(&Recording, u32) -> Option<u32>) -> Lookahead {
        if let Some(event) = find(self.recording(), from) {
            return Lookahead::Found(event);
        }
        let mut extended = self.recording().clone();
        let max_len = extended.len().saturating_add(MAX_LOOKAHEAD_EVENTS);
        let found = loop {
            if !extended.record() {
                break Lookahead::RunEnded;
            }
            match find(&extended, extended.last()) {
                Some(event) => break Lookahead::Found(event),
                None if extended.len() >= max_len => return Lookahead::LimitReached,
                None => {}
            }
        };
        *self.recording_mut() = extended;
        found
    }

    pub(crate) fn seek_next_interesting(&mut self) {
        self.playback.playing = false;
        match self.search_ahead(self.playback.event + 1, first_interesting_event) {
            Lookahead::Found(event) => self.seek(event),
            Lookahead::RunEnded => self.seek_newest(),
            Lookahead::LimitReached => self.notify_steady_state(),
        }
    }

    pub(crate) fn notify_steady_state(&mut self) {
        self.notify(format!(
            "Nothing new happens in the next {MAX_LOOKAHEAD_EVENTS} events (no decisions, role changes, faults, or \
             violations). Send a request or inject a fault."
        ));
    }

    /// Seeks to the newest event. If the playhead is there already, or the run ends there, a notice says whether more
    /// will come.
    pub(crate) fn seek_newest(&mut self) {
        let last = self.recording().last();
        if self.playback.event == last || !self.has_more_events() {
            self.notify_end();
        }
        self.seek(last);
    }

    /// Seeks to this event. If it is beyond the recording, a notice says why the playhead stops earlier.
    pub fn seek_or_notify_end(&mut self, event: u32) {
        if event > self.recording().last() {
            self.notify_end();
        }
        self.seek(event);
    }

    /// Says why there is no later event than the newest one.
    pub(crate) fn notify_end(&mut self) {
        let text = if self.recording().len() >= MAX_EVENTS {
            format!("The recording has reached its limit of {MAX_EVENTS} events.")
        } else if let Some(limit) = self.recording().head().cutoff(u32::MAX).filter(|limit| *limit != Limit::Pending) {
            format!("The run ends here because {limit}. Any property not yet violated is undecided.")
        } else if self.has_more_events() {
            "You're at the latest step, but the run isn't over. Step forward to continue.".to_owned()
        } else if self.recording().head().pending().is_empty() {
            "Nothing else will happen on its own. Send a request, recover a process, or step back.".to_owned()
        } else {
            "Nothing else will happen until you act. Release a message, resume a process, or step back.".to_owned()
        };
        self.notify(text);
    }

    /// Records the shown branch until it has `events` events, or nothing more can happen.
    pub fn record_to(&mut self, events: u32) {
        self.recording_mut().record_to(events);
    }

    /// Records ahead of the playhead, far enough to show the future as a preview.
    pub fn record_ahead(&mut self) {
        let scenario_len = self.run.shipped.as_ref().map_or(0, |scenario_len| scenario_len.events);
        let target_len = scenario_len.max(self.playback.event + RECORDED_AHEAD);
        self.recording_mut().record_to(target_len);
    }
}
