//! What the symbols of the calm view mean, for tooltips: this view has no legend.

use crate::model::{IndicationKind, ReplyVerdict, RoleStyle};
use crate::scene::draw::display_list::HitTarget;
use crate::sim::{EventKind, flags};
use crate::trace::Recording;

/// Meaning of the sign of an event or a message, as a sentence; `None` for a plain dot or arrow.
pub fn sign_meaning(recording: &Recording, mark: HitTarget) -> Option<&'static str> {
    let row = match mark {
        HitTarget::Event(event) => recording.row(event)?,
        HitTarget::Message(serial) => {
            return match recording.message(serial)?.sign? {
                ReplyVerdict::Yes => Some("Plus: an answer that says yes."),
                ReplyVerdict::No => Some("Minus: an answer that says no."),
                ReplyVerdict::Same => Some("Equals sign: an answer that says the same."),
            };
        }
        _ => return None,
    };
    Some(match (row.kind, row.mark) {
        (kind, _) if kind == EventKind::Crash || row.has(flags::CRASHED) => {
            "Cross: a crash. The lane is hatched while it is down."
        }
        (kind, _) if kind.is_lost_arrival() => "Thin cross: a message is lost.",
        (EventKind::Request, _) => return None,
        (_, Some(IndicationKind::Decide | IndicationKind::Learn)) => "Star: a decision, which is final.",
        (_, Some(IndicationKind::Deliver)) => "Square: it is handed to the application.",
        (_, Some(IndicationKind::Enter)) => "The bar along the lane: it is in the critical section.",
        _ if row.has(flags::ROLE) && row.role == RoleStyle::Leader => "The golden bar along the lane: it leads.",
        (_, Some(IndicationKind::Snapshot | IndicationKind::Leave)) => return None,
        (_, Some(IndicationKind::Abort)) => "Arrow that turns back: it aborts.",
        (EventKind::Fire, _) => "Hexagon: a timer ran out.",
        _ if row.has(flags::IGNORED) => "Struck circle: the message changed nothing.",
        _ => return None,
    })
}
