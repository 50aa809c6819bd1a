//! A cut of the run: where it passes each process, and how it is judged.

use crate::causality::{Frontier, ProcessEvent};
use crate::model::ProcessId;
use crate::scene::input::causal_overlay::CutOverlay;
use crate::scene::input::scene_input::Selection;
use crate::scene::input::time_scale::TimeScale;
use crate::session::analysis::causality::{CutView, EventLink};
use crate::session::lookup::{last_in_cut, messages_in_flight};
use crate::session::session::Session;
use crate::session::shown::Shown;
use crate::sim::NO_MESSAGE;
use crate::trace::MessageRow;

/// Most messages that are named in the picture.
const MOST_NAMED: usize = 3;
/// Most messages that are marked or listed.
const MOST_LISTED: usize = 40;
/// Most events that are replayed to describe the channels of a cut. Longer replays would take too long.
const MOST_REPLAYED: u32 = 20_000;
/// Most processes of a cut that are written out.
const MOST_WRITTEN: usize = 20;

impl Shown {
    /// The process whose handle the keys move: the selected one, or that of the event that is looked at.
    pub fn handled(&self) -> ProcessId {
        match self.selection.selection {
            Selection::Process(process) => process,
            _ => {
                self.recording().causal_order().point(self.focused_event()).map_or(ProcessId(0), |point| point.process)
            }
        }
    }

    /// Number of this process's events that stand at or before this place on the time axis.
    pub fn events_before(&self, time_scale: &TimeScale<'_>, process: ProcessId, place: f32) -> u32 {
        let history = self.recording().causal_order();
        history.events_of(process).partition_point(|event| time_scale.position_on_lane(*event as f32, process) <= place)
            as u32
    }

    /// Cut, as the diagram shows it.
    pub(in crate::session) fn drawn_cut(&self) -> Option<CutOverlay> {
        let cut = self.causality.cut.as_ref()?;
        let recording = self.recording();
        let history = recording.causal_order();
        let mut drawn = CutOverlay::of(&history, cut, self.causality.cut_anchor);
        let serial = |received: ProcessEvent| recording.row(received.event).map(|row| row.message);
        let torn = history.crossing_messages(cut).filter_map(|(_, received)| serial(received));
        drawn.torn = torn.filter(|serial| *serial != NO_MESSAGE).take(MOST_LISTED).collect();
        let outside = drawn.lanes.iter().filter_map(|lane| lane.1).min().unwrap_or(recording.last());
        let newest = drawn.lanes.iter().map(|lane| lane.0).max().unwrap_or(0);
        drop(history);
        let (what, serials) = match drawn.torn.is_empty() {
            false => ("Received before it was sent", drawn.torn.clone()),
            true if newest.saturating_sub(outside) > MOST_REPLAYED => ("Consistent", Vec::new()),
            true => {
                let state = recording.state_of(cut);
                drawn.channels = messages_in_flight(&state).rev().map(|message| message.serial).collect();
                ("Consistent; in the channels", drawn.channels.clone())
            }
        };
        let named: Vec<String> = serials.iter().take(MOST_NAMED).map(|serial| self.message_name(*serial)).collect();
        drawn.sentence = match (named.is_empty(), serials.len().saturating_sub(MOST_NAMED)) {
            (true, _) if drawn.torn.is_empty() && what.contains(';') => "Consistent; the channels are empty".to_owned(),
            (true, _) => what.to_owned(),
            (false, 0) => format!("{what}: {}", named.join(", ")),
            (false, more) => format!("{what}: {}, and {more} more", named.join(", ")),
        };
        Some(drawn)
    }

    /// "A→B #4 Vote".
    fn message_name(&self, serial: u32) -> String {
        let recording = self.recording();
        let Some(row) = recording.message(serial) else { return String::new() };
        let kind = recording.algorithm().kinds().get(usize::from(row.kind)).map_or("", |kind| kind.name);
        format!("{} {kind}", row.id)
    }

    /// The cut in words.
    pub(in crate::session) fn cut_view(&self) -> Option<CutView> {
        let (cut, drawn) = (self.causality.cut.as_ref()?, self.causal_overlay()?.cut.clone()?);
        let recording = self.recording();
        let row = |serial: &u32| -> Option<&MessageRow> { recording.message(*serial) };
        let sentence = match drawn.torn.first().and_then(row) {
            None => {
                let messages = match drawn.channels.len() {
                    1 => "1 message is".to_owned(),
                    count => format!("{count} messages are"),
                };
                format!("Consistent: the run could have been in this global state. {messages} in the channels.")
            }
            Some(row) => format!(
                "Inconsistent: {} is received inside the cut, at step {}, but sent outside, at step {}.",
                row.id, row.ended, row.sent
            ),
        };
        let step = |event: u32| (event, crate::scene::words::sentence::event(recording, event));
        let torn: Vec<EventLink> =
            drawn.torn.first().and_then(row).map_or(Vec::new(), |row| vec![step(row.sent), step(row.ended)]);
        let name = |serial: &u32| Some((row(serial)?.sent, self.message_name(*serial)));
        let (frontier, counts) =
            (ProcessId::all(cut.0.len() as u16).take(MOST_WRITTEN), recording.causal_order().vector(cut));
        let frontier: Vec<String> = frontier.map(|process| format!("{process}{}", counts.of(process))).collect();
        Some(CutView {
            frontier: frontier.join(" "),
            consistent: drawn.torn.is_empty(),
            sentence,
            torn,
            channels: drawn.channels.iter().take(MOST_LISTED).filter_map(name).collect(),
            handled: self.handled(),
        })
    }
}

impl Session {
    /// Lets the cut pass this process after its `nth` event. A new cut begins at the playhead.
    pub(in crate::session) fn cut_at(&mut self, process: ProcessId, nth: u32) {
        let history = self.recording().causal_order();
        let begun = self.causality.cut.is_none();
        let mut cut = self.causality.cut.clone().unwrap_or_else(|| history.frontier_at(self.playback.event));
        let most = history.events_of(process).len() as u32;
        if let Some(count) = cut.0.get_mut(process.index()) {
            *count = nth.clamp(1, most.max(1));
        }
        drop(history);
        if begun {
            self.causality.cut_anchor = self.playback.event;
        }
        self.set_cut(cut, process);
    }

    /// Moves the cut's handle at the focused process by `by` events.
    pub(in crate::session) fn move_handle(&mut self, by: i32) {
        let process = self.handled();
        let nth = match &self.causality.cut {
            Some(cut) => cut.of(process),
            None => self.recording().causal_order().frontier_at(self.playback.event).of(process),
        };
        self.cut_at(process, nth.saturating_add_signed(by));
    }

    /// Puts the cut where a global state is: as straight as it can be up to its newest event.
    pub(in crate::session) fn cut_through(&mut self, cut: Frontier) {
        let history = self.recording().causal_order();
        let last = |process| last_in_cut(&history, &cut, process);
        let newest = ProcessId::all(history.processes()).map(last).max().unwrap_or(0);
        drop(history);
        self.causality.cut_anchor = newest;
        self.set_cut(cut, self.handled());
    }

    fn set_cut(&mut self, cut: Frontier, process: ProcessId) {
        let last = last_in_cut(&self.recording().causal_order(), &cut, process);
        self.causality.cut = Some(cut);
        let judged = self.cut_view().map_or(String::new(), |cut| cut.sentence);
        self.feedback.spoken = format!("The cut passes {process} right after step {last}. {judged}");
    }
}
