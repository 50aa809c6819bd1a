//! What the symbols in the run view's diagram mean, for tooltips.

use crate::model::{IndicationKind, ReplyVerdict};
use crate::scene::draw::display_list::HitTarget;
use crate::sim::{EventKind, flags};
use crate::trace::Recording;

/// The meaning of an event's or a message's symbol, as a sentence. A plain dot or arrow has none.
pub fn sign_meaning(recording: &Recording, mark: HitTarget) -> Option<&'static str> {
    let row = match mark {
        HitTarget::Event(event) => recording.row(event)?,
        HitTarget::Message(serial) => {
            let (message, algorithm) = (recording.message(serial)?, recording.algorithm());
            let kind = algorithm.kinds().get(usize::from(message.kind));
            let label = kind.and_then(|kind| algorithm.view_spec().message(kind.name));
            let is_rejection = message.sign == Some(ReplyVerdict::No) || label.is_some_and(|label| label.is_rejection);
            return is_rejection.then_some("The minus sign marks a rejection.");
        }
        _ => return None,
    };
    Some(match (row.kind, row.mark) {
        (kind, _) if kind == EventKind::Crash || row.has(flags::CRASHED) => {
            "The cross marks a crash. The lane is dotted while the process is down."
        }
        (kind, _) if kind.is_lost_arrival() => "The thin cross marks a lost message.",
        (_, Some(IndicationKind::Decide | IndicationKind::Learn)) => "The star marks a final decision.",
        (_, Some(IndicationKind::Elected)) => {
            "The crown marks an election win. The lane is gold while the process is the leader."
        }
        (_, Some(IndicationKind::Enter)) => "The lane is thick while the process is in the critical section.",
        (EventKind::Fire, _) => "The hexagon marks the point where a timer expires.",
        _ if row.has(flags::IGNORED) => "The hollow dot marks an ignored message.",
        _ => return None,
    })
}
