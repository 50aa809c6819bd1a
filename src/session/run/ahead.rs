//! Commands that run ahead: they end where nothing more happens by itself, and say so.

use crate::session::lookup::first_interesting;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::trace::{MAX_EVENTS, Recording};

/// Most events that are recorded in search of the next one of some kind.
const MOST_SEARCHED: u32 = 10_000;

/// Result of a search ahead.
pub(in crate::session) enum Ahead {
    /// The event; the run is recorded up to it.
    Found(u32),
    /// The run ends before, and is recorded up to its end.
    Ends,
    /// The run goes on and on without it, for example with heartbeats. Nothing was recorded.
    GoesOn,
}

impl Shown {
    /// Would anything still happen by itself after the newest event?
    fn goes_on(&self) -> bool {
        self.recording().clone().record()
    }
}

impl Session {
    /// Lets the run go on by itself until `find` finds its event in it, which is asked for the first one from some event on.
    pub(in crate::session) fn search_ahead(
        &mut self,
        from: u32,
        find: impl Fn(&Recording, u32) -> Option<u32>,
    ) -> Ahead {
        if let Some(event) = find(self.recording(), from) {
            return Ahead::Found(event);
        }
        let mut further = self.recording().clone();
        let most = further.len().saturating_add(MOST_SEARCHED);
        let found = loop {
            if !further.record() {
                break Ahead::Ends;
            }
            match find(&further, further.last()) {
                Some(event) => break Ahead::Found(event),
                None if further.len() >= most => return Ahead::GoesOn,
                None => {}
            }
        };
        *self.recording_mut() = further;
        found
    }

    pub(in crate::session) fn next_interesting(&mut self) {
        self.playback.playing = false;
        match self.search_ahead(self.playback.event + 1, first_interesting) {
            Ahead::Found(event) => self.seek(event),
            Ahead::Ends => self.newest(),
            Ahead::GoesOn => self.notify(quiet("")),
        }
    }

    /// To the newest event; whoever is there already hears whether more will come.
    pub(in crate::session) fn newest(&mut self) {
        let last = self.recording().last();
        if self.playback.event == last || !self.goes_on() {
            self.say_end();
        }
        self.seek(last);
    }

    /// To this event. Whoever asks for a later one than there is hears why the playhead stops before.
    pub(in crate::session) fn seek_or_tell(&mut self, event: u32) {
        if event > self.recording().last() {
            self.say_end();
        }
        self.seek(event);
    }

    pub(in crate::session) fn toggle_play(&mut self) {
        self.playback.playing = !self.playback.playing;
        let is_watched = self.playback.playing && self.is_watched();
        self.playback.stretch = is_watched.then(|| (self.playback.event, self.next_mark()));
        // Whoever was told that only heartbeats follow, and plays on, wants to see them.
        self.playback.played_out =
            self.playback.played_out.filter(|place| *place == (self.run.branch, self.playback.event));
    }

    /// Plays `events` further events. Playing ends with the run, and where the run only repeats itself.
    pub(in crate::session) fn play_on(&mut self, events: u32) {
        let stretch = self.playback.stretch.filter(|_| self.is_watched());
        let events = stretch.map_or(events, |(_, mark)| events.min(mark.saturating_sub(self.playback.event)));
        let (wanted, last) = (self.playback.event.saturating_add(events), self.recording().last());
        if wanted > last
            && self.playback.played_out.is_none()
            && let Ahead::GoesOn = self.search_ahead(last + 1, first_interesting)
        {
            (self.playback.playing, self.playback.event) = (false, last);
            self.playback.played_out = Some((self.run.branch, last));
            return self.notify(quiet(" Play goes on all the same."));
        }
        self.record_to(wanted.saturating_add(1));
        self.playback.event = wanted.min(self.recording().last());
        if self.playback.event < wanted {
            self.playback.playing = false;
            self.say_end();
        }
        if stretch.is_some_and(|(_, mark)| self.playback.event >= mark) {
            (self.playback.playing, self.playback.stretch) = (false, None);
        }
    }

    /// Says why there is no later event than the newest one.
    pub(in crate::session) fn say_end(&mut self) {
        let text = if self.recording().len() >= MAX_EVENTS {
            format!("The recording has reached its limit of {MAX_EVENTS} events.")
        } else if self.recording().is_out_of_fuel() {
            "The program has worked for so long that its run ends here. Look for lines that go on and on.".to_owned()
        } else if self.goes_on() {
            "This is the newest event so far. Step on, and the run goes on.".to_owned()
        } else if self.recording().head().pending().is_empty() {
            "Nothing more happens by itself. Send a request, recover a process, or step back.".to_owned()
        } else {
            "Nothing more happens by itself: all that could waits for you. Release, resume, or step back.".to_owned()
        };
        self.notify(text);
    }
}

/// Notice for a run that only repeats itself.
fn quiet(then: &str) -> String {
    format!(
        "Nothing more happens by itself: {MOST_SEARCHED} events on there is still no decision, change of role, fault or violation. \
        Hand in a request, or let something fail.{then}"
    )
}
