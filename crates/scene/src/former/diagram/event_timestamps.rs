//! Timestamps written at the events, of the clock that the person chose.

use super::labels::LabelLayout;
use crate::clocks::{HybridTimestamp, Timestamp};
use crate::model::MILLISECOND;
use crate::scene::draw::path::Point;
use crate::scene::input::geometry::DiagramGeometry;
use crate::scene::input::scene_input::SceneInput;
use crate::scene::input::timestamps::{TimestampKind, own_timestamp};
use crate::sim::EventRow;

/// Greatest number of processes for which a vector is shown whole.
const MAX_VECTOR_LEN: u16 = 8;
/// Adds the timestamp of an event to the labels.
pub fn stamp(
    geometry: &DiagramGeometry,
    input: &SceneInput<'_>,
    (event, row): (u32, &EventRow),
    at: Point,
    labels: &mut LabelLayout<'_>,
) {
    let Some((kind, cache)) = input.stamps else { return };
    let (recording, is_vertical) = (input.recording, geometry.view.vertical);
    let Some(point) = recording.causal_order().point(event) else { return };
    if kind == TimestampKind::Physical {
        let millis = recording.clock(event, point.process).0 / MILLISECOND;
        return labels.stamp(format!("{millis} ms"), at, is_vertical);
    }
    let timestamp = match kind {
        _ if !recording.causal_order().is_counted(point) => None,
        _ if kind == TimestampKind::default_for(&**recording.algorithm()) => own_timestamp(recording, event),
        TimestampKind::None | TimestampKind::Physical => None,
        TimestampKind::Lamport => Some(Timestamp::Lamport(row.lamport.into())),
        TimestampKind::Vector => {
            cache.borrow_mut().read(recording, event).map(|clocks| Timestamp::Vector(clocks.vector.clone()))
        }
        TimestampKind::Hybrid => {
            cache.borrow_mut().read(recording, event).map(|clocks| Timestamp::Hybrid(clocks.hybrid))
        }
    };
    match timestamp {
        None => {}
        Some(Timestamp::Lamport(clock)) => labels.stamp(format!("L{clock}"), at, is_vertical),
        Some(Timestamp::Hybrid(HybridTimestamp { latest, count })) => {
            labels.stamp(format!("{}.{count}", latest / MILLISECOND), at, is_vertical);
        }
        Some(Timestamp::Vector(vector)) if input.process_count() > MAX_VECTOR_LEN => {
            labels.stamp(format!("V{}", vector.of(point.process)), at, is_vertical);
        }
        Some(Timestamp::Vector(vector)) => {
            let shows_numbers = geometry.view.per_step >= 40.0 * geometry.scale;
            labels.columns(vector.0, point.process.index(), shows_numbers, at, is_vertical);
        }
    }
}
