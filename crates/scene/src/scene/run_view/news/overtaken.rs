//! Compares a step's news with a later state, because a playground runs on while its headline is being read.

use orrery_core::internal::with_process_names;

use super::lulls::Unreached;
use super::{Claim, News, effects};
use crate::scene::run_view::rows::Reading;
use crate::sim::{StateCell, StateColumn, World, flags};
use crate::trace::Recording;

impl News {
    /// Whether this describes a state, such as a wait, instead of something that happened.
    pub fn is_claim(&self) -> bool {
        self.claim.is_some()
    }

    /// This news as it reads at the event `now`. It's `None` if it describes a state that has ended.
    pub fn as_of(&self, recording: &Recording, now: u32) -> Option<News> {
        let world = recording.world_at(now);
        with_process_names(recording.process_names(), || match self.claim {
            None => Some(self.clone()),
            Some(Claim::Unreached(index)) => Unreached::of(&world, index)?.news(&world),
            Some(Claim::Obstacle(process)) => {
                effects::obstacle(&world, process, &Reading::of(&world, process, world.true_time())?)
            }
        })
    }
}

/// Whether the role that this event gave its process, or else a value that it put in the table, is gone in `now`.
pub fn is_overtaken(recording: &Recording, event: u32, now: &World) -> bool {
    let Some(row) = recording.row(event).filter(|row| event > 0 && row.at_process().is_some()) else { return false };
    let (before, after) = (recording.world_at(event - 1), recording.world_at(event));
    if row.has(flags::ROLE) {
        return after.role(row.process) != now.role(row.process);
    }
    let readings = [&*before, &*after, now].map(|world| Reading::of(world, row.process, now.true_time()));
    let [Some(before), Some(after), Some(current)] = readings else { return false };
    changed_cells(now, &after, &before).iter().any(|change| {
        // A log or a quorum that has grown still shows what the event added.
        !matches!(change.1, StateCell::Log { .. } | StateCell::Quorum { .. } | StateCell::Blank)
            && !cells(now, &current).contains(change)
    })
}

/// The cells of `reading` that `other` doesn't have, each with its heading.
pub(super) fn changed_cells(world: &World, reading: &Reading, other: &Reading) -> Vec<(&'static str, StateCell)> {
    let others = cells(world, other);
    cells(world, reading).into_iter().filter(|cell| !others.contains(cell)).collect()
}

fn cells(world: &World, reading: &Reading) -> Vec<(&'static str, StateCell)> {
    let cell = |column: &StateColumn| (column.heading, reading.cell(column));
    match world.algorithm().view_spec().columns {
        _ if !reading.row.pairs.is_empty() => reading.row.pairs.clone(),
        [] => reading.names().into_iter().map(|name| cell(&StateColumn::new(name))).collect(),
        columns => columns.iter().filter(|column| !column.is_optional).map(cell).collect(),
    }
}
