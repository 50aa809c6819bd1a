//! The steps that every message goes through.

use crate::document::Density;
use crate::scene::input::time_scale::TimeAxis;
use crate::session::message::{Handling, Input, PlaybackMessage, SessionMessage};
use crate::session::questions::asked::{interpret_as_answer, refresh_question};
use crate::session::response::Notice;
use crate::session::session::Session;
use crate::session::shown::DEFAULT_SPEED_INDEX;
use crate::session::tools;
use crate::session::view::drawer::refuse_if_withheld;
use crate::session::view::inspector::selection_sentence;
use crate::session::view::pins::update_pins;
use crate::session::watch::marks::record_to_outcome;
use crate::session::watch::playground::clock::run_clock;
use crate::session::watch::summary::record_seen;

impl Session {
    /// Does what the person asks. Every refusal becomes a notice, and nothing else changes.
    pub fn update(&mut self, message: impl Into<SessionMessage>) {
        let message = message.into();
        let (selection, spoken) = (self.selection.selection, self.feedback.spoken.clone());
        let event = self.playback.event;
        self.apply_and_refresh(message);
        self.follow_with_route();
        if self.selection.selection != selection && self.feedback.spoken == spoken {
            self.feedback.spoken = selection_sentence(self.visible());
        }
        if self.playback.event != event || self.playback.playing {
            self.speaks_aside = false;
        } else if self.feedback.spoken != spoken {
            self.speaks_aside = self.feedback.spoken != self.visible().playhead_sentence();
        }
    }

    fn apply_and_refresh(&mut self, message: SessionMessage) {
        let message = self.calm_run().scrolling_as_playback(message);
        let (old_position, old_lens) = ((self.playback.event, self.run.branch), self.lens.process);
        let is_manual = !matches!(message, SessionMessage::Playback(PlaybackMessage::Tick(_)));
        let Handling { is_act, is_ignored_while_blank, .. } = message.handling();
        if is_ignored_while_blank && self.view.presenting.is_some_and(|presenting| presenting.curtain) {
            return;
        }
        if refuse_if_withheld(&mut self.stage(), &message) {
            return;
        }
        let message = interpret_as_answer(self, message);
        match (old_lens, self.reveal_limit()) {
            (None, _) if self.apply_to_past(&message) => return,
            (None, None) => self.apply(message.clone()),
            (None, Some(limit)) => self.apply_within_limit(limit, message.clone()),
            (Some(process), _) => self.apply_through_lens(process, message.clone()),
        }
        refresh_question(&mut self.stage(), &message);
        record_to_outcome(&mut self.stage());
        tools::after_message(self, &message);
        record_seen(&mut self.stage());
        let Some(process) = self.lens.process else {
            self.lens_view = None;
            self.refresh_past();
            if self.visible_past.is_some() && old_position != (self.playback.event, self.run.branch) {
                self.feedback.spoken = self.visible().playhead_sentence();
            }
            return;
        };
        self.visible_past = None;
        if is_act && old_lens.is_some() {
            let bad = self.feedback.notice.as_ref().is_some_and(|notice| notice.bad);
            let text = match bad {
                true => format!("You can't do that now, for a reason that {process} can't see."),
                false => {
                    format!("Done. You acted from outside the system, so {process} can only find out through messages.")
                }
            };
            self.feedback.notice = Some(Notice { text, bad });
        }
        self.refresh_lens(process, is_manual);
        if old_lens != self.lens.process || old_position != (self.playback.event, self.run.branch) {
            self.feedback.spoken = format!("In {process}'s view: {}", self.visible().playhead_sentence());
        }
    }

    /// Applies a message to the whole run, regardless of a lens or a question's limit.
    pub(in crate::session) fn apply(&mut self, message: SessionMessage) {
        let (old_event, old_branch) = (self.playback.event, self.run.branch);
        self.caches.causal_overlay.clear();
        self.caches.cone_overlay.clear();
        if !message.handling().keeps_notice {
            self.feedback.notice = None;
        }
        let (playground, was_playing) = (tools::playground(), self.playback.playing && self.is_live());
        let (is_step, changes_run) = (matches!(message, SessionMessage::Playback(_)), message.handling().changes_run);
        if !playground.filter(|_| self.is_live()).is_some_and(|playground| (playground.intercept)(self, &message)) {
            self.route(message);
        }
        if let Some(playground) = playground.filter(|_| self.live.is_some()) {
            // Undoing a move or changing a setting doesn't pause a playground.
            self.playback.playing |= was_playing && changes_run;
            let tells_step = is_step && !self.playback.playing;
            (playground.follow)(&mut self.stage(), tells_step);
        }
        self.stage().follow_branch_change(old_branch);
        if self.run.branch != old_branch {
            // A new fork can get the index of one that was removed.
            self.caches.incident.clear();
            (self.causality.pinned, self.causality.cut) = (None, None);
        }
        if self.playback.playing
            || (self.playback.event, self.run.branch) != (old_event, old_branch)
            || self.view.looks.axis != TimeAxis::Step
        {
            self.causality.slide = None;
        }
        if (self.playback.event, self.run.branch) != (old_event, old_branch) {
            if self.playback.event != old_event + 1 || self.run.branch != old_branch {
                self.playback.jumps += 1;
            }
            self.diagram.scroll = None;
            if !self.playback.playing || self.view.speed <= DEFAULT_SPEED_INDEX + 1 {
                self.stage().announce_playhead();
            }
        }
    }

    /// Like [`Session::update`], for any message.
    pub(crate) fn handle(&mut self, input: Input) {
        match input {
            Input::Released(message) => self.update(message),
            Input::Pin(message) => update_pins(&mut self.stage(), message),
            Input::Play(message) if let Some(playground) = tools::playground() => {
                let handling = Input::Play(message.clone()).handling();
                if handling.is_ignored_while_blank && self.view.presenting.is_some_and(|presenting| presenting.curtain)
                {
                    return;
                }
                self.feedback.notice.take_if(|_| !handling.keeps_notice);
                (playground.update)(&mut self.stage(), message);
                self.pass_on_run_changes();
            }
            input => tools::handle(self, input),
        }
        self.follow_with_route();
    }

    /// Lets a script change the run as a program that uses the library would: nothing is recorded for the narration's
    /// sake, so its results don't depend on the page. The drawer stays as it is, unless the script opens a question.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    pub(crate) fn without_narration<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        if self.is_live() {
            return change(self);
        }
        let (drawer, density) = (self.drawer.take(), std::mem::replace(&mut self.view.density, Density::Tools));
        let result = change(self);
        self.drawer = drawer;
        if self.view.density == Density::Tools {
            self.view.density = density;
        }
        if let Some(playground) = tools::playground().filter(|_| self.live.is_some()) {
            (playground.follow)(&mut self.stage(), false);
        }
        match self.lens.process {
            Some(process) => self.refresh_lens(process, true),
            None => self.refresh_past(),
        }
        result
    }

    /// Lets this much real time pass in a playground. Returns whether its headline has changed or it has paused.
    #[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
    pub(crate) fn run_clock(&mut self, real_micros: u64) -> bool {
        run_clock(&mut self.stage(), real_micros)
    }
}
