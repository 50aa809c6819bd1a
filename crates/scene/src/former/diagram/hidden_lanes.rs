//! Messages through hidden lanes: a dashed arrow says that one event could have influenced another by way of processes
//! that are not shown.

use orrery_core::internal::sent_serials;

use crate::model::ProcessId;
use crate::scene::draw::display_list::{Dash, DisplayList, HitShape, HitTarget, Stroke};
use crate::scene::draw::path::Point;
use crate::scene::draw::theme::Tone;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::symbols::arrow::ArrowPresence;
use crate::scene::symbols::mark::FUTURE_OPACITY;
use crate::sim::{EventKind, NO_MESSAGE};
use crate::trace::MessageRow;

/// Greatest number of hidden events that are searched for one arrow.
const MAX_SEARCHED_EVENTS: u32 = 256;

/// A causal path through hidden lanes, from messages that left shown lanes to one that arrived on another.
struct HiddenPath<'a> {
    input: &'a SceneInput<'a>,
    /// Receiver at the end of the path.
    to: ProcessId,
    /// Senders at the start of the path: of each process the latest message, by its serial.
    sources: Vec<(ProcessId, u32)>,
    fuel: u32,
    hidden_processes: Vec<ProcessId>,
}

impl HiddenPath<'_> {
    /// Collects the sources of the messages that a hidden process received up to `event`, back to its previous message
    /// to the same receiver, whose arrow covers the earlier ones.
    fn trace_back(&mut self, process: ProcessId, event: u32) {
        if !self.hidden_processes.contains(&process) {
            self.hidden_processes.push(process);
        }
        let (recording, causal_order) = (self.input.recording, self.input.recording.causal_order());
        let lane = causal_order.events_of(process);
        let until = lane.partition_point(|own_event| *own_event <= event);
        for &own_event in lane[..until].iter().rev() {
            self.fuel = self.fuel.saturating_sub(1);
            let Some(row) = recording.row(own_event).filter(|_| self.fuel > 0) else { return };
            let sends = sent_serials(recording, row);
            let reached_receiver =
                |serial: u32| recording.message(serial).is_some_and(|sent| sent.id.to == self.to && has_arrived(sent));
            if own_event < event && sends.into_iter().any(reached_receiver) {
                return;
            }
            let Some(message) = recording.message(row.message).filter(|_| row.kind == EventKind::Deliver) else {
                continue;
            };
            let from = message.id.from;
            if self.input.is_hidden(from) {
                self.trace_back(from, message.sent);
            } else if from != self.to && !self.sources.iter().any(|(source, _)| *source == from) {
                self.sources.push((from, row.message));
            }
        }
    }
}

fn has_arrived(row: &MessageRow) -> bool {
    use crate::sim::DeliveryStatus::{Delivered, Ignored};
    matches!(row.fate, Delivered | Ignored)
}

/// Draws the arrows through hidden lanes that end at the events `from` to `to`.
pub fn draw(list: &mut DisplayList, geometry: &DiagramGeometry, input: &SceneInput<'_>, from: u32, to: u32) {
    if input.order.is_usual() || input.viewpoint().is_some() {
        return;
    }
    for (event, row) in input.recording.rows(from, to) {
        let received = input.recording.message(row.message).filter(|_| row.kind == EventKind::Deliver);
        let Some(last_hop) =
            received.filter(|last_hop| input.is_hidden(last_hop.id.from) && !input.is_hidden(last_hop.id.to))
        else {
            continue;
        };
        let mut path = HiddenPath {
            input,
            to: last_hop.id.to,
            sources: Vec::new(),
            fuel: MAX_SEARCHED_EVENTS,
            hidden_processes: Vec::new(),
        };
        path.trace_back(last_hop.id.from, last_hop.sent);
        let names: Vec<String> = path.hidden_processes.iter().map(ToString::to_string).collect();
        for (source, serial) in path.sources {
            let Some(first_hop) = input.recording.message(serial).filter(|_| serial != NO_MESSAGE) else { continue };
            let presence = if event as f32 > input.moment { ArrowPresence::Future } else { ArrowPresence::Full };
            let a = geometry.point(input.time_scale().position_on_lane(first_hop.sent as f32, source), source.0);
            let b = geometry.point(input.time_scale().position_on_lane(event as f32, last_hop.id.to), last_hop.id.to.0);
            draw_arrow(list, geometry, (a, b), presence);
            let description = format!(
                "Path through {}: the message that {source} sent at step {} could have influenced the one that {} \
                 received at step {event}.",
                names.join(", "),
                first_hop.sent,
                last_hop.id.to
            );
            list.hit(HitShape::Segment(a, b), HitTarget::Message(row.message), description);
        }
    }
}

fn draw_arrow(list: &mut DisplayList, geometry: &DiagramGeometry, (a, b): (Point, Point), presence: ArrowPresence) {
    let s = geometry.glyph_scale();
    let along = (b - a).unit();
    let tip = b - along * (5.0 * s);
    let (back, side) = (tip - along * (7.0 * s), along.perp() * (3.4 * s));
    list.faded(if presence == ArrowPresence::Future { FUTURE_OPACITY } else { 1.0 }, |list| {
        list.line(a + along * (5.0 * s), tip, Stroke::new(Tone::Ink1, 1.5).dash(Dash::CandidateRing));
        list.polyline(vec![back + side, tip, back - side], Stroke::new(Tone::Ink1, 1.5));
    });
}
