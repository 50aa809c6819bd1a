//! A cut of the run: where it passes each process, and how it is judged.

use crate::player::Player;
use crate::scene::words::generic::message_name;

use crate::causality::{Frontier, ProcessEvent};
use crate::history::counted;
use crate::model::ProcessId;
use crate::player::events::causality::{CutView, EventLink};
use crate::player::lookup::{last_in_cut, messages_in_flight};
use crate::player::shown::Shown;
use crate::scene::input::causal_overlay::CutOverlay;
use crate::scene::input::scene_input::Selection;
use crate::scene::run_view::timeline::cuts::snapshot_events;
use crate::sim::NO_MESSAGE;
use crate::trace::MessageRow;

/// Most messages that are named in the picture.
const MAX_NAMED_MESSAGES: usize = 3;
/// Most messages that are marked or listed.
const MAX_LISTED_MESSAGES: usize = 40;
/// Most events that are replayed to describe the channels of a cut. Longer replays would take too long.
const MAX_REPLAYED_EVENTS: u32 = 20_000;
/// Most processes of a cut that are written out.
const MAX_LISTED_PROCESSES: usize = 20;

impl Shown {
    /// The process whose handle the keys move: the selected one, or that of the event that is looked at.
    pub fn cut_handle_process(&self) -> ProcessId {
        match self.selection.selection {
            Selection::Process(process) => process,
            _ => {
                self.recording().causal_order().point(self.focused_event()).map_or(ProcessId(0), |point| point.process)
            }
        }
    }

    /// Cut, as the diagram shows it.
    pub(crate) fn cut_overlay(&self) -> Option<CutOverlay> {
        let cut = self.causality.cut.as_ref()?;
        let recording = self.recording();
        let order = recording.causal_order();
        let mut overlay = CutOverlay::of(&order, cut, self.causality.cut_anchor);
        let serial = |received: ProcessEvent| recording.row(received.event).map(|row| row.message);
        let orphan_messages = order.crossing_messages(cut).filter_map(|(_, received)| serial(received));
        overlay.torn = orphan_messages.filter(|serial| *serial != NO_MESSAGE).take(MAX_LISTED_MESSAGES).collect();
        let first_outside = overlay.lanes.iter().filter_map(|lane| lane.1).min().unwrap_or(recording.last());
        let last_inside = overlay.lanes.iter().map(|lane| lane.0).max().unwrap_or(0);
        drop(order);
        let (verdict, serials) = match overlay.torn.is_empty() {
            false => ("Received before it was sent", overlay.torn.clone()),
            true if last_inside.saturating_sub(first_outside) > MAX_REPLAYED_EVENTS => ("Consistent", Vec::new()),
            true => {
                let state = recording.state_of(cut);
                overlay.channels = messages_in_flight(&state).rev().map(|message| message.serial).collect();
                let verdict = if overlay.channels.is_empty() {
                    "Consistent; the channels are empty"
                } else {
                    "Consistent; in flight"
                };
                (verdict, overlay.channels.clone())
            }
        };
        let named: Vec<String> =
            serials.iter().take(MAX_NAMED_MESSAGES).map(|serial| self.message_name(*serial)).collect();
        overlay.sentence = match (named.is_empty(), serials.len().saturating_sub(MAX_NAMED_MESSAGES)) {
            (true, _) => verdict.to_owned(),
            (false, 0) => format!("{verdict}: {}", named.join(", ")),
            (false, more) => format!("{verdict}: {}, and {more} more", named.join(", ")),
        };
        Some(overlay)
    }

    /// Id and kind of a message, such as "A→B #4 Vote".
    fn message_name(&self, serial: u32) -> String {
        let recording = self.recording();
        let Some(row) = recording.message(serial) else { return String::new() };
        format!("{} {}", row.id.to_text(self.names()), message_name(&**recording.algorithm(), row.kind))
    }

    /// The cut in words.
    pub(crate) fn cut_view(&self) -> Option<CutView> {
        let (cut, overlay) = (self.causality.cut.as_ref()?, self.causal_overlay()?.cut.clone()?);
        let recording = self.recording();
        let row = |serial: &u32| -> Option<&MessageRow> { recording.message(*serial) };
        let sentence = match overlay.torn.first().and_then(row) {
            None => {
                let messages = counted(overlay.channels.len(), "message is", "messages are");
                format!(
                    "This cut is consistent, so the run could have been in this global state. {messages} in flight."
                )
            }
            Some(row) => format!(
                "This cut is inconsistent because {} is received inside the cut, at step {}, but sent outside it, \
                 at step {}.",
                row.id.to_text(self.names()),
                row.ended,
                row.sent
            ),
        };
        let event_link = |event: u32| (event, crate::scene::words::sentence::event(recording, event));
        let torn: Vec<EventLink> = overlay
            .torn
            .first()
            .and_then(row)
            .map_or(Vec::new(), |row| vec![event_link(row.sent), event_link(row.ended)]);
        let name = |serial: &u32| Some((row(serial)?.sent, self.message_name(*serial)));
        let (frontier, counts) =
            (ProcessId::all(cut.0.len() as u16).take(MAX_LISTED_PROCESSES), recording.causal_order().vector(cut));
        let frontier: Vec<String> =
            frontier.map(|process| format!("{}{}", self.names().of(process), counts.of(process))).collect();
        Some(CutView {
            frontier: frontier.join(" "),
            consistent: overlay.torn.is_empty(),
            sentence,
            torn,
            channels: overlay.channels.iter().take(MAX_LISTED_MESSAGES).filter_map(name).collect(),
            handled: self.cut_handle_process(),
        })
    }
}

/// Lets the cut pass this process after its `nth` event. A new cut begins at the playhead.
pub fn cut_at(player: &mut Player, process: ProcessId, nth: u32) {
    let order = player.recording().causal_order();
    let is_new = player.causality.cut.is_none();
    let mut cut = player.causality.cut.clone().unwrap_or_else(|| order.frontier_at(player.playback.event));
    let event_count = order.events_of(process).len() as u32;
    if let Some(count) = cut.0.get_mut(process.index()) {
        *count = nth.clamp(1, event_count.max(1));
    }
    drop(order);
    if is_new {
        player.causality.cut_anchor = player.playback.event;
    }
    set_cut(player, cut, process);
}

/// Whether the card of an event is open without a tool. A cut that is made there goes straight through that event.
pub(crate) fn is_on_event_card(shown: &Shown) -> bool {
    matches!(shown.selection.selection, Selection::Event(_)) && shown.explains_events()
}

/// Like [`cut_at`], but a new cut begins as the one that a snapshot has recorded, if there is one.
pub(crate) fn drag_cut(player: &mut Player, process: ProcessId, nth: u32) {
    let now = player.playback.event;
    if player.causality.cut.is_none()
        && let Some(last) = snapshot_events(player.recording(), now.saturating_sub(MAX_REPLAYED_EVENTS)..=now)
    {
        let order = player.recording().causal_order();
        let counts =
            ProcessId::all(order.processes()).zip(last).map(|(process, event)| order.frontier_at(event).of(process));
        let cut = Frontier(counts.collect());
        drop(order);
        cut_at_state(player, cut);
    }
    cut_at(player, process, nth);
}

/// Moves the cut's handle at the focused process by `by` events.
pub(crate) fn move_cut_handle(player: &mut Player, by: i32) {
    let process = player.cut_handle_process();
    let nth = match &player.causality.cut {
        Some(cut) => cut.of(process),
        None => player.recording().causal_order().frontier_at(player.playback.event).of(process),
    };
    cut_at(player, process, nth.saturating_add_signed(by));
}

/// Sets the cut to this global state, anchored at the state's newest event.
pub(crate) fn cut_at_state(player: &mut Player, cut: Frontier) {
    let order = player.recording().causal_order();
    let last = |process| last_in_cut(&order, &cut, process);
    let newest = ProcessId::all(order.processes()).map(last).max().unwrap_or(0);
    drop(order);
    player.causality.cut_anchor = newest;
    set_cut(player, cut, player.cut_handle_process());
}

/// Sets the cut to these numbers of events, as far as the run has them. A question keeps its own cut.
pub(crate) fn restore_cut(player: &mut Player, counts: &[u32]) {
    let order = player.recording().causal_order();
    if !player.is_watched() || counts.len() != usize::from(order.processes()) {
        return;
    }
    let whole_run = order.frontier_at(player.recording().last());
    let cut = Frontier(counts.iter().zip(&whole_run.0).map(|(count, all)| (*count).min(*all).max(1)).collect());
    drop(order);
    cut_at_state(player, cut);
}

fn set_cut(player: &mut Player, cut: Frontier, process: ProcessId) {
    let last = last_in_cut(&player.recording().causal_order(), &cut, process);
    player.causality.cut = Some(cut);
    let verdict = player.cut_view().map_or(String::new(), |cut| cut.sentence);
    player.feedback.spoken =
        format!("The cut crosses {}'s lane just after step {last}. {verdict}", player.names().of(process));
}
