//! One time axis for two runs, on which events at the same time have the same position.
//!
//! Long waits are shortened. Events that happen at the same instant on the same lane stand next to each other.

use super::StackedRun;
use crate::model::{Map, ProcessId, Time};
use crate::scene::input::palette::Palette;
use crate::scene::run_view::time_axis::arriving;
use crate::sim::{EventKind, EventRow};

/// The least and the greatest distance between two instants, as a multiple of that of a typical message delay.
const GAP_RANGE: (f32, f32) = (0.2, 1.3);

/// A time at which something happens in either run.
#[derive(Clone, Copy, Debug)]
struct Instant {
    at: Time,
    /// The distance from the start, in typical message delays and in slots.
    hops: f32,
    slots: u32,
}

#[derive(Clone, Copy, Debug)]
struct Place {
    instant: usize,
    slot: u32,
    is_drawn: bool,
}

/// The place of every event of two runs.
#[derive(Clone, Debug)]
pub struct SharedClock {
    instants: Vec<Instant>,
    /// For each run, by event, from its first one that is placed.
    places: [Vec<Place>; 2],
    pub(super) firsts: [u32; 2],
}

/// The lengths of a typical message delay and of a slot, in pixels.
#[derive(Clone, Copy, Debug)]
pub(super) struct Scale {
    pub hop: f32,
    pub slot: f32,
}

impl SharedClock {
    /// Places all recorded events of both runs. Their outlines must cover them.
    pub fn of(runs: [StackedRun<'_>; 2]) -> SharedClock {
        SharedClock::between(runs, runs.map(|run| (0, run.recording.last())))
    }

    /// Places the events of each run from a first one to a last one.
    pub(in crate::scene) fn between(runs: [StackedRun<'_>; 2], ranges: [(u32, u32); 2]) -> SharedClock {
        let rows = runs.iter().zip(ranges).flat_map(|(run, (first, last))| run.recording.rows(first, last));
        let mut times: Vec<Time> = rows.map(|(_, row)| row.at).collect();
        times.sort();
        times.dedup();
        let places = [0, 1].map(|run| places_of(runs[run], ranges[run], &times));
        let mut last_slots: Vec<Option<u32>> = vec![None; times.len()];
        for place in places.iter().flatten().filter(|place| place.is_drawn) {
            last_slots[place.instant] = last_slots[place.instant].max(Some(place.slot));
        }
        let delay = runs[0].recording.plan().network.delay.typical_micros().max(1) as f32;
        let (mut instants, mut hops, mut slots) = (Vec::<Instant>::new(), 0.0, 0);
        for (at, last_slot) in times.into_iter().zip(last_slots) {
            if let Some(earlier) = instants.last() {
                let gap = (at.since(earlier.at) as f32 / delay).sqrt().clamp(GAP_RANGE.0, GAP_RANGE.1);
                hops += if last_slot.is_some() { gap } else { 0.0 };
            }
            instants.push(Instant { at, hops, slots });
            slots += last_slot.unwrap_or(0);
        }
        SharedClock { instants, places, firsts: ranges.map(|(first, _)| first) }
    }

    fn place(&self, run: usize, event: u32) -> Option<&Place> {
        self.places[run].get(event.checked_sub(self.firsts[run])? as usize)
    }

    /// The distance of an event from the start.
    pub(super) fn offset(&self, run: usize, event: u32, scale: Scale) -> f32 {
        let Some(place) = self.place(run, event) else { return 0.0 };
        let instant = self.instants[place.instant];
        instant.hops * scale.hop + (instant.slots + place.slot) as f32 * scale.slot
    }

    /// The greatest distance from the start that these events, or earlier ones, have reached.
    pub(super) fn reach(&self, events: [u32; 2], scale: Scale) -> f32 {
        let of_run = |run: usize| (self.firsts[run]..=events[run]).map(move |event| self.offset(run, event, scale));
        of_run(0).chain(of_run(1)).fold(0.0, f32::max)
    }

    /// The length of the whole axis.
    pub(super) fn length(&self, scale: Scale) -> f32 {
        self.reach([0, 1].map(|run| self.firsts[run] + self.places[run].len().saturating_sub(1) as u32), scale)
    }

    pub(super) fn is_drawn(&self, run: usize, event: u32) -> bool {
        self.place(run, event).is_some_and(|place| place.is_drawn)
    }

    /// Each instant with its distance from the start.
    pub(super) fn ticks(&self, scale: Scale) -> impl Iterator<Item = (Time, f32)> + '_ {
        self.instants.iter().map(move |tick| (tick.at, tick.hops * scale.hop + tick.slots as f32 * scale.slot))
    }
}

fn places_of(run: StackedRun<'_>, (first, last): (u32, u32), times: &[Time]) -> Vec<Place> {
    let (recording, palette) = (run.recording, Palette::of_run(run.recording));
    let mut places: Vec<Place> = Vec::new();
    // Within the current instant: the first free slot of each lane, and the first one after a fault of the network.
    let (mut free_slots, mut first_slot) = (Map::<ProcessId, u32>::new(), 0);
    for (event, row) in recording.rows(first, last) {
        let instant = times.partition_point(|time| *time < row.at);
        if places.last().is_some_and(|earlier| earlier.instant != instant) {
            (free_slots, first_slot) = (Map::new(), 0);
        }
        let message = arriving(recording, event, row);
        let is_idle = message.is_some_and(|message| palette.is_idle_reply(message) && run.outline.is_routine(event));
        if is_idle || row.kind == EventKind::CrashArmed {
            places.push(Place { instant, slot: 0, is_drawn: false });
            continue;
        }
        let sending = message.and_then(|message| places.get(message.sent.checked_sub(first)? as usize));
        let after_sending = sending.filter(|sending| sending.instant == instant).map_or(0, |sending| sending.slot + 2);
        let slot = match row.at_process() {
            Some(process) => free_slots.get(&process).copied().unwrap_or(0),
            None => free_slots.values().copied().max().unwrap_or(0),
        };
        let slot = slot.max(first_slot).max(after_sending);
        match row.at_process() {
            Some(process) => _ = free_slots.insert(process, slot + width(row)),
            None if event > 0 => first_slot = slot + width(row),
            None => {}
        }
        places.push(Place { instant, slot, is_drawn: true });
    }
    places
}

/// The number of slots that an event takes. A fault has a larger symbol than a dot.
fn width(row: &EventRow) -> u32 {
    1 + u32::from(row.kind.is_injected_fault())
}
