//! What an omniscient observer knows of a run with a logical clock: every event, its stamp, and its causal past.
//!
//! Happened-before is found from sends and receives alone, never from the stamps that are to be judged by it
//! (Lamport 1978: the order of each process's events, and of each message's sending and receipt, and what follows).

use std::rc::Rc;

use super::clock_client::{ClockEvent, Stamped};
use crate::clocks::VectorClock;
use crate::model::{Map, ProcessId, Unhashed};

/// Event: its stamp, and how many events of each process are in its past, itself included.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Event<S> {
    stamp: S,
    causal_past: VectorClock,
}

/// An event of the history: the n-th (from 1) of its process.
#[derive(Clone, Copy, Debug)]
pub struct StampedEvent<'a, S> {
    pub process: ProcessId,
    pub number: u32,
    pub stamp: &'a S,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClockHistory<S> {
    /// The events of each process, in order. Shared, because a recording keeps many states of a history.
    events_by_process: Vec<Vec<Rc<Event<S>>>>,
    /// By sender and number of a message: the index of its send event among the sender's events.
    send_indices: Map<(ProcessId, u32), u32>,
    latest_process: Option<ProcessId>,
    /// Whether `note_order` has seen a stamp that didn't exceed the one before it at its process.
    has_stalled: Unhashed<bool>,
}

impl<S> Default for ClockHistory<S> {
    fn default() -> Self {
        ClockHistory {
            events_by_process: Vec::new(),
            send_indices: Map::new(),
            latest_process: None,
            has_stalled: Unhashed(false),
        }
    }
}

impl ClockHistory<u64> {
    /// Compares the latest stamp with the one before it. `repeated_stamp` relies on a call after every `record`.
    pub(super) fn note_order(&mut self) {
        let pair = self.earlier_own_events().next_back().zip(self.latest());
        *self.has_stalled |= pair.is_some_and(|(before, latest)| before.stamp >= latest.stamp);
    }

    /// The first earlier event with the same process and stamp as the latest one.
    pub(super) fn repeated_stamp(&self) -> Option<StampedEvent<'_, u64>> {
        let latest = self.latest().filter(|_| *self.has_stalled)?;
        self.earlier_own_events().find(|earlier| earlier.stamp == latest.stamp)
    }
}

impl<S: Clone> ClockHistory<S> {
    /// Records the event that `process` has just had.
    pub fn record(&mut self, process_count: u16, process: ProcessId, event: &Stamped<S>) {
        self.events_by_process.resize_with(usize::from(process_count), Vec::new);
        let last = self.events_by_process[process.index()].last();
        let mut past = last.map_or_else(|| VectorClock::new(process_count), |last| last.causal_past.clone());
        if let ClockEvent::Received(from, number) = event.happening
            && let Some(&send_index) = self.send_indices.get(&(from, number))
        {
            past.merge(&self.events_by_process[from.index()][send_index as usize].causal_past);
        }
        past.tick(process);
        let events = &mut self.events_by_process[process.index()];
        if let ClockEvent::Sent(number) = event.happening {
            self.send_indices.insert((process, number), events.len() as u32);
        }
        events.push(Rc::new(Event { stamp: event.stamp.clone(), causal_past: past }));
        self.latest_process = Some(process);
    }

    /// The event that was recorded last.
    pub fn latest(&self) -> Option<StampedEvent<'_, S>> {
        let process = self.latest_process?;
        self.event_at(process, self.events_by_process[process.index()].len() as u32)
    }

    /// All stamped events, process by process.
    pub fn all(&self) -> impl Iterator<Item = StampedEvent<'_, S>> {
        let per_process = ProcessId::all(self.events_by_process.len() as u16).zip(&self.events_by_process);
        per_process.flat_map(move |(process, events)| {
            (1..=events.len() as u32).filter_map(move |number| self.event_at(process, number))
        })
    }

    /// For each process, its last event that happened before the latest event. A transitive relation that holds for
    /// these holds for the whole causal past.
    pub fn causal_predecessors(&self) -> impl Iterator<Item = StampedEvent<'_, S>> {
        self.latest_process.into_iter().flat_map(|process| self.predecessors_of(process, self.count_at(process)))
    }

    /// Number of events that happened before the latest one and satisfy the predicate. Each process's events are
    /// counted from the newest back to the first that does not.
    pub fn count_before(&self, predicate: impl Fn(&S) -> bool) -> usize {
        let newest_first = |(process, number): (ProcessId, u32)| {
            (1..=number).rev().filter_map(move |number| self.event_at(process, number))
        };
        self.past_counts().map(|past| newest_first(past).take_while(|event| predicate(event.stamp)).count()).sum()
    }

    /// First event of each process that neither is the latest event nor happened before it.
    pub fn first_concurrent(&self) -> impl Iterator<Item = StampedEvent<'_, S>> {
        let latest = self.latest_process;
        let others = self.past_counts().filter(move |&(process, _)| Some(process) != latest);
        others.filter_map(|(process, number)| self.event_at(process, number + 1))
    }

    /// Last event of each other process.
    pub fn last_of_others(&self) -> impl Iterator<Item = StampedEvent<'_, S>> {
        let others =
            ProcessId::all(self.events_by_process.len() as u16).filter(|process| Some(*process) != self.latest_process);
        others.filter_map(|process| self.event_at(process, self.events_by_process[process.index()].len() as u32))
    }

    /// The earlier events of the process that had the latest one.
    pub fn earlier_own_events(&self) -> impl DoubleEndedIterator<Item = StampedEvent<'_, S>> {
        let (process, number) = self.latest().map_or((ProcessId(0), 1), |latest| (latest.process, latest.number));
        (1..number).filter_map(move |number| self.event_at(process, number))
    }

    /// How many events a process has had.
    pub fn count_at(&self, process: ProcessId) -> u32 {
        self.events_by_process.get(process.index()).map_or(0, |events| events.len() as u32)
    }

    /// For each process, its last event that happened before the n-th event of this one.
    pub fn predecessors_of(&self, process: ProcessId, number: u32) -> impl Iterator<Item = StampedEvent<'_, S>> {
        let events = self.events_by_process.get(process.index());
        let event = events.and_then(|events| events.get((number as usize).checked_sub(1)?));
        let counts = ProcessId::all(self.events_by_process.len() as u16)
            .zip(event.into_iter().flat_map(|event| event.causal_past.0.iter()));
        counts
            .filter_map(move |(other, &known)| self.event_at(other, if other == process { number - 1 } else { known }))
    }

    /// Number of each process's events that happened before the latest one.
    fn past_counts(&self) -> impl Iterator<Item = (ProcessId, u32)> + '_ {
        let latest =
            self.latest_process.and_then(|process| Some((process, self.events_by_process[process.index()].last()?)));
        latest.into_iter().flat_map(|(latest_process, event)| {
            let counts = event.causal_past.0.iter().enumerate();
            counts.map(move |(index, &known)| {
                let process = ProcessId(index as u16);
                (process, if process == latest_process { known - 1 } else { known })
            })
        })
    }

    pub fn event_at(&self, process: ProcessId, number: u32) -> Option<StampedEvent<'_, S>> {
        let index = (number as usize).checked_sub(1)?;
        let event = self.events_by_process.get(process.index())?.get(index)?;
        Some(StampedEvent { process, number, stamp: &event.stamp })
    }
}
