//! Limits on what the user may see: a lens, an open question, or a hidden future.
//!
//! Each narrows the messages that move the playhead, and gives the page a shorter run to draw.

use crate::model::ProcessId;
use crate::player::events::causality::CausalityState;
use crate::player::interfere::selection::SelectionState;
use crate::player::lookup::first_interesting_event;
use crate::player::message::{CausalityMessage, PlaybackMessage, SelectionMessage};
use crate::player::questions::asked::questions_so_far;
use crate::player::run::ahead::Lookahead;
use crate::player::run::other_fork::ComparisonState;
use crate::player::run::playback::Playback;
use crate::player::run::policy::Waiting;
use crate::player::run::run::Run;
use crate::player::shown::{Caches, Shown};
use crate::player::state::lens::{Lens, LensView};
use crate::player::{Player, PlayerInput};
use crate::scene::input::scene_input::Selection;
use crate::scene::input::time_scale::TimeAxis;
use crate::sim::EventRow;
use crate::trace::{BranchTree, KnownRun, Recording};

impl Player {
    pub fn apply_within_limits(&mut self, input: PlayerInput) {
        let lens = self.lens.process;
        match lens {
            Some(process) => self.apply_through_lens(process, input),
            None if self.apply_to_past(&input) => {}
            None => self.apply_up_to_question(input),
        }
    }

    /// Rebuilds the shorter copy of the run that the page draws, if it needs one.
    pub fn refresh_visible(&mut self, is_manual: bool) {
        if let Some(process) = self.lens.process {
            self.visible_past = None;
            self.refresh_lens(process, is_manual);
        } else {
            self.lens_view = None;
            self.refresh_past();
        }
    }

    /// Applies a message while a lens is on. Messages that would reveal more than the process knows are changed.
    fn apply_through_lens(&mut self, process: ProcessId, message: PlayerInput) {
        let any_event = |_: &EventRow| true;
        match message {
            PlayerInput::Playback(PlaybackMessage::Step(by)) => {
                self.feedback.notice = None;
                for _ in 0..by.unsigned_abs() {
                    self.seek_event_of_process(process, by > 0, any_event);
                }
            }
            PlayerInput::Playback(PlaybackMessage::NextInteresting) => {
                self.seek_event_of_process(process, true, EventRow::is_interesting)
            }
            PlayerInput::Playback(PlaybackMessage::PreviousInteresting) => {
                self.seek_event_of_process(process, false, EventRow::is_interesting)
            }
            PlayerInput::Playback(PlaybackMessage::Newest) => {
                let last = self.recording().causal_order().events_of(process).last().copied();
                self.apply_up_to_question(PlayerInput::Playback(PlaybackMessage::Seek(last.unwrap_or(0))));
            }
            PlayerInput::Playback(PlaybackMessage::Tick(_)) => {
                self.apply_up_to_question(message);
                // Playing also stops at a key event, without a notice, and there the run does go on.
                if !self.playback.playing && self.feedback.notice.is_some() {
                    self.notify_process_idle(process);
                }
            }
            PlayerInput::Select(SelectionMessage::Next(_))
                if matches!(self.selection.selection, Selection::Message(_)) =>
            {
                self.selection.selection = Selection::Process(process);
                self.apply(message);
            }
            PlayerInput::Causality(CausalityMessage::Pin) => {
                let last_known =
                    self.lens_view.as_ref().and_then(|lens_view| lens_view.known_run.events.last().copied());
                let event = match self.selection.selection {
                    Selection::Event(event) => Some(event),
                    _ => last_known,
                };
                self.causality.pinned = if self.causality.pinned == event { None } else { event };
            }
            PlayerInput::Causality(CausalityMessage::Cone) => self.view.looks.cone = !self.view.looks.cone,
            PlayerInput::Causality(CausalityMessage::Show(_)) => self.apply(message),
            PlayerInput::Causality(_) => {
                let text = "You can only make a cut or slide an event when the whole run is visible, so click \
                            “See everything” first."
                    .to_owned();
                self.refuse(text);
            }
            message if message.handling().moves_diagram => {
                if let (PlayerInput::Diagram(message), Some(lens_view)) = (message, &mut self.lens_view) {
                    lens_view.shown.update_diagram(message);
                    let diagram = lens_view.shown.diagram.clone();
                    self.diagram = diagram;
                }
            }
            other => self.apply_up_to_question(other),
        }
    }

    fn apply_up_to_question(&mut self, message: PlayerInput) {
        match self.reveal_limit() {
            Some(limit) => self.apply_up_to(limit, message),
            None => self.apply(message),
        }
    }

    fn notify_process_idle(&mut self, process: ProcessId) {
        let text = format!("Orrery looked ahead and found no more steps to show for {}.", self.names().of(process));
        self.notify(text);
    }

    /// Seeks to the next or previous event of the process that `filter` accepts.
    fn seek_event_of_process(&mut self, process: ProcessId, forward: bool, filter: impl Fn(&EventRow) -> bool) {
        let own_event = |recording: &Recording, from: u32| {
            let order = recording.causal_order();
            let lane = order.events_of(process);
            let is_wanted = |own_event: &&u32| recording.row(**own_event).is_some_and(&filter);
            lane[lane.partition_point(|own_event| *own_event < from)..].iter().find(is_wanted).copied()
        };
        if !forward {
            let (recording, order) = (self.recording(), self.recording().causal_order());
            let lane = order.events_of(process);
            let current_index = lane.partition_point(|own_event| *own_event <= self.playback.event).saturating_sub(1);
            let is_wanted = |own_event: &&u32| recording.row(**own_event).is_some_and(&filter);
            let event = lane[..current_index].iter().rfind(is_wanted).copied().unwrap_or(0);
            drop(order);
            return self.apply(PlayerInput::Playback(PlaybackMessage::Seek(event)));
        }
        let from = self.playback.event + 1;
        match self.search_ahead(from, own_event) {
            Lookahead::Found(event) => self.apply_up_to_question(PlayerInput::Playback(PlaybackMessage::Seek(event))),
            Lookahead::RunEnded | Lookahead::LimitReached => {
                self.playback.playing = false;
                self.notify_process_idle(process);
            }
        }
    }

    /// Recomputes what the process can know. Unless `is_manual`, the last result is reused if the process has no new
    /// event.
    fn refresh_lens(&mut self, process: ProcessId, is_manual: bool) {
        let previous = self.lens_view.take();
        let own_event = |recording: &Recording| {
            let order = recording.causal_order();
            let lane = order.events_of(process);
            lane[..lane.partition_point(|own_event| *own_event <= self.playback.event)].last().copied()
        };
        if let Some(lens_view) = previous
            .as_ref()
            .filter(|lens_view| !is_manual && lens_view.known_run.events.last().copied() == own_event(self.recording()))
        {
            let is_same_playback = (lens_view.shown.playback.playing, lens_view.shown.view.speed)
                == (self.playback.playing, self.view.speed);
            if is_same_playback && lens_view.known_run.viewpoint().process == process {
                self.lens_view = previous;
                return;
            }
        }
        let known = self.recording().knowledge_of(
            process,
            self.playback.event,
            previous.as_ref().map(|lens_view| &lens_view.known_run),
        );
        let Some(known) = known else {
            self.lens.process = None;
            return;
        };
        let shown = self.known_to(process, &known);
        if let Some(previous) = previous {
            shown.diagram.last_extent.set(previous.shown.diagram.last_extent.get());
        }
        self.lens_view = Some(LensView { known_run: known, shown });
    }

    /// Translates a message about the visible run into one about the whole run.
    pub fn to_whole_run(&self, message: PlayerInput) -> PlayerInput {
        let Some(LensView { known_run: known, .. }) = &self.lens_view else { return message };
        let event = |known_event: u32| known.events.get(known_event as usize).copied().unwrap_or(self.playback.event);
        match message {
            PlayerInput::Playback(PlaybackMessage::Seek(known_event) | PlaybackMessage::PlayStep(known_event)) => {
                PlayerInput::Playback(PlaybackMessage::Seek(event(known_event)))
            }
            PlayerInput::Select(SelectionMessage::Select(Selection::Event(known_event))) => {
                PlayerInput::Select(SelectionMessage::Select(Selection::Event(event(known_event))))
            }
            PlayerInput::Select(SelectionMessage::Select(Selection::Message(serial))) => {
                let serial = known.serial_in(self.recording(), serial);
                PlayerInput::Select(SelectionMessage::Select(serial.map_or(Selection::Nothing, Selection::Message)))
            }
            other => other,
        }
    }

    /// Applies a message, but keeps the playhead at or before `limit`.
    fn apply_up_to(&mut self, limit: u32, message: PlayerInput) {
        let PlayerInput::Playback(playback) = message else { return self.apply(message) };
        let event = self.playback.event;
        let events_left = limit.saturating_sub(event);
        let seek = |event: u32| PlaybackMessage::Seek(event.min(limit));
        let allowed = match playback {
            PlaybackMessage::Step(steps) if steps > 0 && events_left == 0 => return,
            PlaybackMessage::Step(steps) if steps > 0 => PlaybackMessage::Step(steps.min(events_left as i32)),
            PlaybackMessage::Tick(_) | PlaybackMessage::TogglePlay if events_left == 0 => {
                self.playback.playing = false;
                return;
            }
            PlaybackMessage::Tick(events) => PlaybackMessage::Tick(events.min(events_left)),
            PlaybackMessage::Seek(wanted) => seek(wanted),
            PlaybackMessage::PlayStep(step) => PlaybackMessage::PlayStep(step.min(limit)),
            PlaybackMessage::Newest => seek(limit),
            PlaybackMessage::NextInteresting => {
                seek(first_interesting_event(self.recording(), event + 1).unwrap_or(limit))
            }
            other => other,
        };
        self.apply(PlayerInput::Playback(allowed));
    }

    /// Applies zooming and scrolling to the truncated run while the future is hidden. Returns whether the message was
    /// handled.
    fn apply_to_past(&mut self, message: &PlayerInput) -> bool {
        // The page draws the whole run up to the current step, and not the truncated one.
        let moves_past = message.handling().moves_diagram && self.drawer.is_none();
        let (PlayerInput::Diagram(message), Some(past), true) = (message, &mut self.visible_past, moves_past) else {
            return false;
        };
        past.update_diagram(message.clone());
        let diagram = past.diagram.clone();
        self.diagram = diagram;
        true
    }

    /// Recomputes the truncated run that is shown while the future is hidden.
    fn refresh_past(&mut self) {
        let old_past = self.visible_past.take();
        if !self.hides_future() {
            return;
        }
        let past = self.up_to(self.playback.event);
        if let Some(old_past) = old_past {
            past.diagram.last_extent.set(old_past.diagram.last_extent.get());
        }
        self.visible_past = Some(Box::new(past));
    }
}

impl Shown {
    /// The same run as it was after this event, without anything that came later.
    pub(crate) fn up_to(&self, event: u32) -> Shown {
        let mut shown = self.with_recording(self.recording().past(event), event);
        shown.questions.is_past_only = true;
        shown.selection.selection = self.selection.selection;
        shown.causality.pinned = self.causality.pinned.filter(|pinned| *pinned <= event);
        shown.causality.explained = self.causality.explained;
        shown
    }

    /// The same run as far as a process can know it.
    pub(crate) fn known_to(&self, process: ProcessId, known: &KnownRun) -> Shown {
        let last = known.recording.last();
        let mut shown = self.with_recording(known.recording.clone(), last);
        shown.run.title = format!("{}'s view", self.names().of(process));
        shown.view.looks.tracks = false;
        if let Some(active) = &mut shown.questions.active {
            active.renumber_events(|event| known.known_event_number(event), last);
        }
        // A process has no clock but its own.
        if shown.view.looks.axis == TimeAxis::Real {
            shown.view.looks.axis = TimeAxis::Local;
        }
        shown.selection.selection = match self.selection.selection {
            Selection::Event(event) => known.known_event_number(event).map_or(Selection::Nothing, Selection::Event),
            Selection::Message(serial) => {
                known.serial_of(self.recording(), serial).map_or(Selection::Nothing, Selection::Message)
            }
            other => other,
        };
        shown.causality.pinned = self.causality.pinned.and_then(|pinned| known.known_event_number(pinned));
        // Several events may become known at once, so the step counts as a jump and is not animated.
        shown.playback.jumps = self.playback.jumps.wrapping_add(self.playback.event);
        shown.lens = Lens { process: Some(process), eyes: Some(known.viewpoint().clone()) };
        shown
    }

    /// The same view on a shorter recording derived from this one. State that names events or messages is left out:
    /// they have other numbers there, or do not exist.
    fn with_recording(&self, recording: Recording, event: u32) -> Shown {
        let mut run = Run::new(self.run.entry, BranchTree::new(recording), 0);
        run.title.clone_from(&self.run.title);
        run.opened = self.run.opened;
        Shown {
            run,
            playback: Playback {
                event,
                playing: self.playback.playing,
                jumps: self.playback.jumps,
                ..Playback::default()
            },
            selection: SelectionState { selection: Selection::Nothing, ..self.selection.clone() },
            diagram: self.diagram.clone(),
            causality: CausalityState::default(),
            comparison: ComparisonState::default(),
            lens: Lens::default(),
            questions: questions_so_far(self),
            view: self.view.clone(),
            pins: self.pins.clone(),
            typed_texts: Default::default(),
            earlier_values: self.earlier_values.clone(),
            drawer: self.drawer,
            speaks_aside: self.speaks_aside,
            live: None,
            original_scenario: self.run.shipped.as_ref().map(|shipped| shipped.id),
            guide: self.guide,
            waiting: Waiting::default(),
            caches: Caches::default(),
        }
    }
}
