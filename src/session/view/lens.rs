//! Lens: the run as one process can know it.
//!
//! While a lens is on, `Session::visible` is the part of the run that the process knows (`trace/knowledge.rs`), and the
//! interface shows nothing else. Selections are translated back to the whole run, in which all acts happen.
//! `window.orrery` is for scripts and sees everything.

use std::rc::Rc;

use crate::model::ProcessId;
use crate::scene::input::scene_input::Selection;
use crate::session::message::SessionMessage;
use crate::session::run::ahead::Lookahead;
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::session::view::options::{OptionGroupView, OptionView};
use crate::session::{CausalityMessage, Panel, PlaybackMessage, SelectionMessage};
use crate::sim::EventRow;
use crate::trace::{KnownRun, Recording, Viewpoint};

/// Messages that turn the lens on and off.
#[derive(Clone, Debug, PartialEq)]
pub enum LensMessage {
    /// Shows only what the selected process can know, or everything again.
    Toggle,
    /// Shows only what this process can know; `None`: everything.
    SeeAs(Option<ProcessId>),
}

/// Lens: limits what is shown to the knowledge of one process.
#[derive(Clone, Default)]
pub struct Lens {
    /// The process; `None`: everything is seen.
    pub process: Option<ProcessId>,
    /// See [`Lens::viewpoint`].
    #[doc(hidden)]
    pub eyes: Option<Rc<Viewpoint>>,
}

impl Lens {
    /// Knowledge of the process. Only the `Shown` that is limited to that knowledge has it.
    pub fn viewpoint(&self) -> Option<&Viewpoint> {
        self.eyes.as_deref()
    }
}

/// View through the lens: what one process can know at the playhead.
pub(in crate::session) struct LensView {
    known_run: KnownRun,
    pub(in crate::session) shown: Shown,
}

impl Shown {
    /// Lenses that can be chosen, one for each process.
    pub fn lenses(&self) -> OptionGroupView {
        let option = |process: Option<ProcessId>| OptionView {
            name: process.map_or("All".to_owned(), |process| process.to_string()),
            chosen: self.lens.process == process,
            message: SessionMessage::Lens(LensMessage::SeeAs(process)),
        };
        let all = ProcessId::all(self.recording().plan().processes);
        OptionGroupView { name: "See as", options: [None].into_iter().chain(all.map(Some)).map(option).collect() }
    }

    /// The sentence about the whole picture: whose knowledge it is, and how far that reaches.
    pub fn lens_sentence(&self) -> Option<String> {
        let viewpoint = self.lens.viewpoint()?;
        let process = viewpoint.process;
        if !viewpoint.has_heard() {
            return Some(format!("{process} has heard nothing yet."));
        }
        Some(format!("You see what {process} can know: the causal past of its last event. All else is fogged."))
    }

    /// Last known state of each other process, and since when it is known.
    pub fn last_heard(&self) -> Vec<(ProcessId, String)> {
        let Some(viewpoint) = self.lens.viewpoint() else { return Vec::new() };
        let others = ProcessId::all(self.recording().plan().processes).filter(|other| *other != viewpoint.process);
        others
            .take(24)
            .map(|other| (other, crate::scene::words::knowledge::last_heard_sentence(viewpoint, other)))
            .collect()
    }

    /// Time at the playhead: simulated time, or under a lens the clock of its process.
    pub fn clock_text(&self) -> String {
        match self.lens.viewpoint() {
            Some(viewpoint) => self.recording().clock(self.playback.event, viewpoint.process).to_string(),
            None => self.world().now().to_string(),
        }
    }

    /// Does this panel tell more than one process can know, or more than an open question allows?
    pub fn is_hidden_by_lens(&self, panel: Panel) -> bool {
        let explores_future = matches!(panel, Panel::Sweep | Panel::Check);
        self.reveal_limit().is_some() && explores_future
            || self.lens.viewpoint().is_some()
                && (explores_future || matches!(panel, Panel::Why | Panel::States | Panel::History | Panel::Forks))
    }
}

impl Session {
    /// What the page shows: the whole run, what one process knows of it, or the past alone.
    pub fn visible(&self) -> &Shown {
        match (&self.lens_view, &self.visible_past) {
            (Some(lens_view), _) => &lens_view.shown,
            (None, Some(past)) => past,
            (None, None) => self,
        }
    }

    /// Turns the lens on for the selected process, or turns it off.
    pub(in crate::session) fn toggle_lens(&mut self) {
        let process_at = |event: u32| self.recording().row(event).and_then(EventRow::at_process);
        let chosen = match self.selection.selection {
            _ if self.lens.process.is_some() => None,
            Selection::Process(process) => Some(process),
            Selection::Event(event) => process_at(event),
            _ => process_at(self.playback.event),
        };
        self.set_lens(chosen.or((self.lens.process.is_none()).then_some(ProcessId(0))));
    }

    pub(in crate::session) fn set_lens(&mut self, process: Option<ProcessId>) {
        let exists = |process: &ProcessId| process.0 < self.recording().plan().processes;
        self.lens.process = process.filter(exists).filter(|_| self.recording().first() == 0);
        self.diagram.scroll = None;
        self.playback.jumps += 1;
        let text = match self.lens.process {
            Some(process) => {
                format!("You see what {process} can know by now, and nothing else. Your hand still reaches everything.")
            }
            None => "You see everything again.".to_owned(),
        };
        self.notify(text);
    }

    /// Applies a message while a lens is on. Messages that would reveal more than the process knows are changed.
    pub(in crate::session) fn apply_through_lens(&mut self, process: ProcessId, message: SessionMessage) {
        let any_event = |_: &EventRow| true;
        match message {
            SessionMessage::Playback(PlaybackMessage::Step(by)) => {
                self.feedback.notice = None;
                for _ in 0..by.unsigned_abs() {
                    self.seek_event_of_process(process, by > 0, any_event);
                }
            }
            SessionMessage::Playback(PlaybackMessage::NextInteresting) => {
                self.seek_event_of_process(process, true, EventRow::is_interesting)
            }
            SessionMessage::Playback(PlaybackMessage::PreviousInteresting) => {
                self.seek_event_of_process(process, false, EventRow::is_interesting)
            }
            SessionMessage::Playback(PlaybackMessage::Newest) => {
                let last = self.recording().causal_order().events_of(process).last().copied();
                self.apply(SessionMessage::Playback(PlaybackMessage::Seek(last.unwrap_or(0))));
            }
            SessionMessage::Playback(PlaybackMessage::Tick(_)) => {
                self.apply(message);
                // Playing also stops at a key event, without a notice, and there the run does go on.
                if !self.playback.playing && self.feedback.notice.is_some() {
                    self.notify_process_idle(process);
                }
            }
            SessionMessage::Select(SelectionMessage::Next(_))
                if matches!(self.selection.selection, Selection::Message(_)) =>
            {
                self.selection.selection = Selection::Process(process);
                self.apply(message);
            }
            SessionMessage::Causality(CausalityMessage::Pin) => {
                let last_known =
                    self.lens_view.as_ref().and_then(|lens_view| lens_view.known_run.events.last().copied());
                let event = match self.selection.selection {
                    Selection::Event(event) => Some(event),
                    _ => last_known,
                };
                self.causality.pinned = if self.causality.pinned == event { None } else { event };
            }
            SessionMessage::Causality(CausalityMessage::Cone) => self.view.looks.cone = !self.view.looks.cone,
            SessionMessage::Causality(CausalityMessage::Show(_)) => self.apply(message),
            SessionMessage::Causality(_) => {
                let text = "Cuts and slides go through the whole run: see everything first.".to_owned();
                self.refuse(text);
            }
            message if message.moves_diagram() => {
                if let (SessionMessage::Diagram(message), Some(lens_view)) = (message, &mut self.lens_view) {
                    lens_view.shown.update_diagram(message);
                    let diagram = lens_view.shown.diagram.clone();
                    self.diagram = diagram;
                }
            }
            other => self.apply(other),
        }
    }

    fn notify_process_idle(&mut self, process: ProcessId) {
        self.notify(format!("Nothing new happens at {process} in the events that Orrery looked ahead to."));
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
            return self.apply(SessionMessage::Playback(PlaybackMessage::Seek(event)));
        }
        match self.search_ahead(self.playback.event + 1, own_event) {
            Lookahead::Found(event) => self.apply(SessionMessage::Playback(PlaybackMessage::Seek(event))),
            Lookahead::RunEnded | Lookahead::LimitReached => {
                self.playback.playing = false;
                self.notify_process_idle(process);
            }
        }
    }

    /// Recomputes what the process can know. Unless `is_manual`, the last result is reused if the process has no new
    /// event.
    pub(in crate::session) fn refresh_lens(&mut self, process: ProcessId, is_manual: bool) {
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

    /// Translates a message about the shown session into one about the whole run.
    pub fn to_whole_run(&self, message: SessionMessage) -> SessionMessage {
        let Some(LensView { known_run: known, .. }) = &self.lens_view else { return message };
        let event = |known_event: u32| known.events.get(known_event as usize).copied().unwrap_or(self.playback.event);
        match message {
            SessionMessage::Playback(PlaybackMessage::Seek(known_event)) => {
                SessionMessage::Playback(PlaybackMessage::Seek(event(known_event)))
            }
            SessionMessage::Select(SelectionMessage::Select(Selection::Event(known_event))) => {
                SessionMessage::Select(SelectionMessage::Select(Selection::Event(event(known_event))))
            }
            SessionMessage::Select(SelectionMessage::Select(Selection::Message(serial))) => {
                let serial = known.serial_in(self.recording(), serial);
                SessionMessage::Select(SelectionMessage::Select(serial.map_or(Selection::Nothing, Selection::Message)))
            }
            other => other,
        }
    }
}

impl Session {
    pub(in crate::session) fn update_lens(&mut self, message: LensMessage) {
        match message {
            LensMessage::Toggle => self.toggle_lens(),
            LensMessage::SeeAs(process) => self.set_lens(process),
        }
    }
}
