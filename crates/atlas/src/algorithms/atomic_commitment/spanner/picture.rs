//! Each shard's TrueTime interval, the timestamp that it has to get past, and how long that takes.

use super::shard::ShardRole;
use super::{Spanner, X};
use crate::sim::prelude::*;
use crate::sim::{PartStyle, PictureKind, StatePicture};

pub fn draw(view: &GlobalState<'_, Spanner>) -> StatePicture {
    let caption = "A shard waits until its interval passes the timestamp.";
    let mut picture = StatePicture::new(PictureKind::Intervals, caption);
    picture.axes("time", "", 1);
    let (epsilon, mut timestamps, mut waits) = (view.options().epsilon, Set::new(), Vec::new());
    for (id, process) in view.live() {
        let Spanner::Shard(shard) = process else { continue };
        let (row, clock) = (format!("{id}'s interval"), view.clock(id).0);
        let (earliest, latest) = (clock.saturating_sub(epsilon), clock + epsilon);
        let timestamp = match &shard.lock {
            // A participant only knows a lower bound.
            Some(write) => Some(write.timestamp).filter(|at| *at > 0 && write.role != ShardRole::Participant),
            // An old timestamp would squeeze the bars into a corner.
            None => shard.versions.0.last().map(|(at, _)| *at).filter(|at| at + 10 * epsilon >= clock),
        };
        let bar = picture.bar(&row, earliest.cast_signed(), latest.cast_signed(), "");
        match timestamp {
            _ if !(earliest..=latest).contains(&view.now().0) => bar.style(PartStyle::Bad, "misses the true time"),
            Some(timestamp) if timestamp < earliest => bar.style(PartStyle::Good, "its timestamp is in the past"),
            _ => {}
        }
        waits.extend(timestamp.map(|at| at.cast_signed() + view.now().0.cast_signed() - clock.cast_signed()));
        timestamps.extend(timestamp.map(|at| (at, if id == X { 'x' } else { 'y' })));
    }

    // A commit wait has to outlast the true times at which the timestamp is inside the interval.
    for middle in waits.into_iter().filter(|_| !view.options().no_wait) {
        let (from, to) = (middle - epsilon.cast_signed(), middle + epsilon.cast_signed());
        picture.bar("uncertain", from, to, "").style(PartStyle::Waiting, "");
    }
    for (timestamp, key) in timestamps.iter() {
        let label = format!("{key} at {}", timestamp / MILLISECOND);
        picture.mark(timestamp.cast_signed(), &label).style(PartStyle::Active, "");
    }
    picture.mark(view.now().0.cast_signed(), "true time");
    picture
}
