//! The playhead, and the messages that move it.

use crate::player::Player;
use crate::player::lookup::first_interesting_event;
use crate::player::message::PlaybackMessage;
use crate::player::run::ahead::Lookahead;
use crate::player::run_page::footer::stops::shown_story;
use crate::player::run_page::heading::why::explain;
use crate::player::run_page::playground::clock::{end_hold, hold_at_start, play_events};
use crate::player::run_page::playground::headline::latest_news;
use crate::player::run_page::playground::pace::SPEEDS;
use crate::player::run_page::story::story;
use crate::player::state::live::Holds;
use crate::scene::words::moves::is_wait;

/// A step passes over at most this many routine events. If more follow, nothing else is going on, so it shows them.
const MAX_SKIPPED_EVENTS: u32 = 200;

/// Playhead: the newest event that has happened, and whether it moves by itself.
#[derive(Clone, Default)]
pub struct Playback {
    /// The playhead: the newest event that has happened.
    pub event: u32,
    pub playing: bool,
    /// Where the clock is to pause.
    pub stop: Option<Stop>,
    /// Simulated time that the clock has counted since the current event, µs.
    pub(crate) waited: u64,
    pub holds: Holds,
    /// Counts jumps: a step forward by one is animated, a jump is not.
    pub jumps: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stop {
    Event(u32),
    /// A free run doesn't know its next key step in advance.
    NextKeyStep,
}

impl Player {
    pub(crate) fn update_playback(&mut self, message: PlaybackMessage) {
        match message {
            PlaybackMessage::Step(steps @ (-1 | 1)) if self.skips_routine() => self.step_over_routine(steps),
            PlaybackMessage::Step(steps) => self.step(steps),
            PlaybackMessage::Seek(event) => self.seek_or_notify_end(event),
            PlaybackMessage::Start => self.seek(0),
            PlaybackMessage::Newest => self.seek_newest(),
            PlaybackMessage::NextInteresting => self.go_to_next_key_step(),
            PlaybackMessage::PreviousInteresting => self.seek(self.previous_key_step()),
            PlaybackMessage::PlayStep(event) => self.play_step(event),
            PlaybackMessage::Replay => self.replay(),
            PlaybackMessage::TogglePlay => {
                self.playback.playing = !self.playback.playing;
                self.playback.stop = None;
                end_hold(self);
            }
            PlaybackMessage::Tick(events) => play_events(self, events),
            PlaybackMessage::Faster => self.set_speed(self.view.speed + 1),
            PlaybackMessage::Slower => self.set_speed(self.view.speed.saturating_sub(1)),
            PlaybackMessage::SetSpeed(speed) => self.set_speed(speed),
            PlaybackMessage::SkipRoutine(skips) => self.view.skips_routine = skips,
            PlaybackMessage::Explain(event) => explain(self, event),
        }
    }

    fn set_speed(&mut self, speed: usize) {
        self.view.speed = speed.min(SPEEDS.len() - 1);
        end_hold(self);
    }

    pub(crate) fn step(&mut self, steps: i32) {
        self.playback.playing = false;
        if steps < 0 {
            self.playback.event = self.playback.event.saturating_sub(steps.unsigned_abs());
            return;
        }
        let target_event = self.playback.event.saturating_add(steps.unsigned_abs());
        self.recording_mut().record_to(target_event.saturating_add(1));
        self.playback.event = target_event.min(self.recording().last());
        if self.playback.event < target_event {
            self.notify_end();
        }
    }

    /// Steps to the nearest event in this direction that isn't routine.
    fn step_over_routine(&mut self, direction: i32) {
        let story = story(self);
        let limit = self.reveal_limit().unwrap_or(u32::MAX);
        let before = self.recording().clone();
        let mut event = self.playback.event;
        for _ in 0..MAX_SKIPPED_EVENTS {
            event = event.saturating_add_signed(direction);
            if !self.recording_mut().record_to(event + 1) {
                break;
            }
            let is_key_step = story.as_ref().is_some_and(|story| story.start == event || story.has_step(event));
            let is_routine = is_wait(self.recording(), event) || self.narration(event).is_routine;
            if event == 0 || event >= limit || is_key_step || !is_routine {
                self.playback.playing = false;
                self.playback.event = event;
                return;
            }
        }
        *self.recording_mut() = before;
        self.step(direction);
    }

    pub fn seek(&mut self, event: u32) {
        self.playback.playing = false;
        self.playback.event = event.min(self.recording().last());
        self.playback.waited = 0;
        self.playback.jumps += 1;
    }

    /// Plays to the next key step and pauses there. If the clock is on its way already, it jumps.
    fn go_to_next_key_step(&mut self) {
        if !self.is_narrated() {
            return self.seek_next_interesting();
        }
        let event = self.playback.event;
        let stop = match story(self).and_then(|story| story.step_after(event)) {
            Some(step) => Stop::Event(step),
            None if self.is_live() => Stop::NextKeyStep,
            None => match self.search_ahead(event + 1, first_interesting_event) {
                Lookahead::Found(next) => Stop::Event(next),
                Lookahead::RunEnded | Lookahead::LimitReached => return self.seek_next_interesting(),
            },
        };
        let jumps = self.view.reduces_motion || self.playback.playing && self.playback.stop == Some(stop);
        match stop {
            Stop::Event(step) if jumps => self.jump_ahead(step),
            Stop::NextKeyStep if jumps => self.seek_next_interesting(),
            _ => self.play_until(stop),
        }
    }

    fn previous_key_step(&self) -> u32 {
        let event = self.playback.event;
        if let Some(story) = story(self).filter(|story| self.is_watched() && event <= story.end()) {
            return story.step_before(event);
        }
        let news = if self.is_live() { latest_news(self, event.saturating_sub(1)) } else { None };
        news.or_else(|| self.recording().interesting().iter().copied().rfind(|other| *other < event)).unwrap_or(0)
    }

    /// Plays from the previous key step to this one, and pauses there.
    fn play_step(&mut self, step: u32) {
        if self.view.reduces_motion {
            return self.jump_ahead(step);
        }
        self.jump_ahead(story(self).map_or(step, |story| story.step_before(step)));
        if self.playback.event < step {
            self.play_until(Stop::Event(step));
        }
    }

    /// Goes back to the start, with the user's moves, and plays from there.
    pub(crate) fn replay(&mut self) {
        // A scenario that invites a move is recorded only up to that point. One that opens as charts has no last step.
        if let Some(length) = shown_story(self).and_then(|written| written.ends_at.checked_add(1)) {
            self.record_to(length);
        }
        // A story that has been played past its ending is a story again at its first event.
        self.seek(0);
        self.seek(story(self).map_or(0, |story| story.start));
        self.playback.playing = !self.view.reduces_motion;
        self.playback.stop = None;
        hold_at_start(self);
    }

    fn play_until(&mut self, stop: Stop) {
        self.playback.playing = true;
        self.playback.stop = Some(stop);
        end_hold(self);
    }

    /// Seeks to an event that a playground may not have recorded yet.
    fn jump_ahead(&mut self, event: u32) {
        self.record_to(event + 1);
        self.seek(event);
    }
}
