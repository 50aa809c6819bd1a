//! Changing a message's flight: going back to it after it has arrived, and letting later messages overtake it.

use super::choices::MenuChoice;
use crate::faults::Fault;
use crate::player::Player;
use crate::player::interfere::act::act;
use crate::player::message::{RunMessage, SetupMessage};
use crate::player::shown::Shown;
use crate::scene::draw::glyph::GlyphKind;
use crate::sim::assumptions::has_fifo_link;
use crate::sim::{Action, DeliveryStatus, PendingEvent};
use crate::trace::{MessageRow, NEVER, Recording};

/// The search for messages that a delay holds up records at most this many events.
const MAX_LOOKAHEAD_EVENTS: u32 = 300;

/// For a message that has arrived, the last event after which it was in flight.
pub(super) fn last_event_in_flight(shown: &Shown, row: &MessageRow) -> Option<u32> {
    let has_arrived = matches!(row.fate, DeliveryStatus::Delivered | DeliveryStatus::Ignored)
        && (row.sent + 1..=shown.playback.event).contains(&row.ended);
    (has_arrived && shown.lens.process.is_none() && !shown.has_goal()).then(|| row.ended - 1)
}

/// Goes back to this event and acts there. If that is refused, the playhead stays where it was.
pub(crate) fn act_earlier(player: &mut Player, event: u32, action: &Action) {
    let now = player.playback.event;
    player.playback.event = event.min(now);
    if act(player, action).is_err() {
        player.playback.event = now;
    }
}

/// Whether a later message on the same link has to wait for this one, because the link keeps its messages in order.
pub(super) fn holds_up_others(mut recording: Recording, serial: u32) -> bool {
    if !has_fifo_link(recording.plan()) {
        return false;
    }
    let limit = recording.len().saturating_add(MAX_LOOKAHEAD_EVENTS);
    let is_in_flight = |recording: &Recording| recording.message(serial).is_some_and(|row| row.ended == NEVER);
    while is_in_flight(&recording) && recording.len() < limit && recording.record() {}

    // Just before the message arrives, those that wait for it are due at the same moment.
    let Some(row) = recording.message(serial).filter(|row| row.moved) else { return false };
    let world = recording.world_at(row.ended.saturating_sub(1).min(recording.last()));
    let on_link = world.pending().iter().filter_map(|pending| match &pending.what {
        PendingEvent::Message(other) if (other.id.from, other.id.to) == (row.id.from, row.id.to) => {
            Some((other.serial, pending.due))
        }
        _ => None,
    });
    let due = on_link.clone().find(|(other, _)| *other == serial).map(|(_, due)| due);
    on_link.into_iter().any(|(other, other_due)| other > serial && Some(other_due) == due)
}

/// The choice that lets messages overtake this one, if its delay holds any up.
pub(super) fn overtaking_choice(shown: &Shown, serial: u32) -> Option<MenuChoice> {
    let row = shown.recording().message(serial).filter(|row| row.moved)?;
    let is_delayed = shown.recording().decisions().iter().any(|made| {
        let delays = matches!(made.action, Action::Fault(Fault::Delay { message, .. }) if message == row.id);
        delays && made.after < shown.playback.event
    });
    if !is_delayed
        || shown.lens.process.is_some()
        || shown.has_goal()
        || !holds_up_others(shown.recording().clone(), serial)
    {
        return None;
    }
    let names = shown.names();
    let effect = format!(
        "This link keeps its messages in order, so the delay also holds up later messages from {} to {}. \
         Allowing overtaking restarts the run on unordered links and repeats your moves.",
        names.of(row.id.from),
        names.of(row.id.to)
    );
    let message = RunMessage::Configure(SetupMessage::AllowOvertaking).into();
    let choice = MenuChoice::new("Allow overtaking".to_owned(), GlyphKind::IconNext, message);
    Some(MenuChoice { effect: Some(effect), plays_on: !shown.playback.playing, ..choice })
}
