//! The one way into the session: the steps that every input goes through.

use crate::model::ProcessId;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::time_scale::TimeAxis;
use crate::session::message::route::Page;
use crate::session::message::{Input, PlaybackMessage};
use crate::session::questions::asked::{interpret_as_answer, refresh_question};
use crate::session::response::Notice;
use crate::session::run_page::drawer::refuse_if_withheld;
use crate::session::run_page::footer::stops::record_to_outcome;
use crate::session::run_page::menus::inspector::selection_sentence;
use crate::session::run_page::overlay::summary::record_seen;
use crate::session::run_page::playground::clock::run_clock;
use crate::session::run_page::playground::experiment::{COUNTDOWN_MICROS, next_index};
use crate::session::session::Session;
use crate::session::shown::DEFAULT_SPEED_INDEX;
use crate::session::tools;

/// What the user saw and heard before an input.
struct Before {
    /// The event and the branch.
    position: (u32, usize),
    lens: Option<ProcessId>,
    selection: Selection,
    spoken: String,
}

impl Session {
    /// Does what the person asks. Every refusal becomes a notice, and nothing else changes.
    pub fn handle(&mut self, input: impl Into<Input>) {
        self.take_through_steps(input.into());
    }

    /// Takes an input through all the steps. They never nest: what a feature sends meanwhile goes to [`Session::route`].
    fn take_through_steps(&mut self, input: Input) {
        debug_assert!(!self.is_handling, "{input:?} comes from inside the session, so send it with a `Response`");
        let Some(input) = self.admit_input(input) else { return };
        self.is_handling = true;
        let before = Before {
            position: (self.playback.event, self.run.branch),
            lens: self.lens.process,
            selection: self.selection.selection,
            spoken: self.feedback.spoken.clone(),
        };
        self.apply_within_limits(input.clone());
        self.follow_input(&input);
        self.refresh_visible(!matches!(input, Input::Playback(PlaybackMessage::Tick(_))));
        self.announce_changes(&before, input.handling().is_act);
        self.is_handling = false;
    }

    /// What the input means right now, unless a blank screen or an open question rules it out.
    fn admit_input(&mut self, input: Input) -> Option<Input> {
        let input = self.calm_run().scrolling_as_playback(input);
        let is_blank = self.view.presenting.is_some_and(|presenting| presenting.curtain);
        if is_blank && input.handling().is_ignored_while_blank || refuse_if_withheld(&mut self.stage(), &input) {
            return None;
        }
        Some(interpret_as_answer(self, input))
    }

    /// Lets the question, the features, and the page catch up with what the input has done.
    fn follow_input(&mut self, input: &Input) {
        refresh_question(&mut self.stage(), input);
        record_to_outcome(&mut self.stage());
        tools::after_message(self, input);
        record_seen(&mut self.stage());
        self.settle_page();
    }

    /// Says what has changed, without revealing more than is visible.
    fn announce_changes(&mut self, before: &Before, is_act: bool) {
        let has_moved = before.position != (self.playback.event, self.run.branch);
        if let Some(process) = self.lens.process {
            if is_act && before.lens.is_some() {
                let bad = self.feedback.notice.as_ref().is_some_and(|notice| notice.bad);
                let text = match bad {
                    true => format!(
                        "You can't do that now. To see why, leave {}'s view and try again.",
                        self.names().of(process)
                    ),
                    false => format!(
                        "Done. You acted from outside the system, so {} can only find out through messages.",
                        self.names().of(process)
                    ),
                };
                self.feedback.notice = Some(Notice { text, bad });
            }
            if has_moved || before.lens != Some(process) {
                self.feedback.spoken =
                    format!("In {}'s view: {}", self.names().of(process), self.visible().playhead_sentence());
            }
        } else if has_moved && self.visible_past.is_some() {
            self.feedback.spoken = self.visible().playhead_sentence();
        }
        if self.selection.selection != before.selection && self.feedback.spoken == before.spoken {
            self.feedback.spoken = selection_sentence(self.visible());
        }
        if self.playback.event != before.position.0 || self.playback.playing {
            self.speaks_aside = false;
        } else if self.feedback.spoken != before.spoken {
            self.speaks_aside = self.feedback.spoken != self.visible().playhead_sentence();
        }
        if self.navigation.route.page == Page::Home {
            self.feedback.spoken.clear();
        }
    }

    /// Applies a message to the whole run, regardless of a lens or a question's limit.
    pub(super) fn apply(&mut self, message: Input) {
        let (old_event, old_branch, old_serial) = (self.playback.event, self.run.branch, self.run.opened);
        self.caches.causal_overlay.clear();
        self.caches.cone_overlay.clear();
        if !message.handling().keeps_notice {
            self.feedback.notice = None;
        }
        let (playground, was_playing) = (tools::playground(), self.playback.playing && self.is_live());
        let is_step = matches!(message, Input::Playback(_) | Input::ShowWhy(_));
        let changes_run = message.handling().changes_run;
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
        if self.run.branch != old_branch && self.run.opened == old_serial {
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

    /// Lets a script change the run as a program that uses the library would: nothing is recorded for the narration's
    /// sake, so its results don't depend on the page. The drawer stays as it is, unless the script opens a question.
    pub fn without_narration<T>(&mut self, change: impl FnOnce(&mut Session) -> T) -> T {
        if self.is_live() {
            return change(self);
        }
        let drawer = self.drawer.take();
        let wanted_narration = self.view.wants_narration;
        self.view.wants_narration = false;
        let result = change(self);

        // Whatever has turned the narration on, such as a link to a question, also closes the drawer.
        let shows_run_alone = self.is_run_alone();
        self.drawer = drawer;
        self.view.wants_narration = wanted_narration;
        if shows_run_alone {
            self.show_run_alone();
        }
        if let Some(playground) = tools::playground().filter(|_| self.live.is_some()) {
            (playground.follow)(&mut self.stage(), false);
        }
        self.refresh_visible(true);
        result
    }

    /// Lets this much real time pass in a playground. Returns whether its headline has changed or it has paused.
    pub fn run_clock(&mut self, real_micros: u64) -> bool {
        run_clock(&mut self.stage(), real_micros)
    }

    /// Starts the countdown to a playground's first experiment, unless the run is paused or presented.
    pub fn count_down_to_experiment(&mut self) {
        if self.is_live() && self.playback.playing && self.view.presenting.is_none() && next_index(self).is_some() {
            self.live.iter_mut().for_each(|live| live.countdown = Some(COUNTDOWN_MICROS));
        }
    }

    /// Ends that countdown, and returns whether there was one.
    pub fn cancel_countdown(&mut self) -> bool {
        self.live.as_mut().is_some_and(|live| live.countdown.take().is_some())
    }
}
