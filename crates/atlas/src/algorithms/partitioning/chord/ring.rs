//! The identifier ring, and the place of each node on it.

use crate::sim::prelude::*;

/// Greatest number of nodes on a ring.
const MAX_NODES: usize = 12;

/// Names of the parameters that set the places of single nodes.
const PLACE_PARAMETERS: [&str; MAX_NODES] = [
    "place-a", "place-b", "place-c", "place-d", "place-e", "place-f", "place-g", "place-h", "place-i", "place-j",
    "place-k", "place-l",
];

/// Places from 0 to 2^bits − 1, clockwise, with a node's place for each process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ring {
    bits: u32,
    places: [u32; MAX_NODES],
}

impl Ring {
    /// Ring of the journal version of the paper (Stoica et al. 2003), with two nodes more.
    pub const TEXTBOOK: Ring = Ring { bits: 6, places: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56, 26, 60] };

    /// Ring of the first paper (Stoica et al. 2001) with nodes at 0, 1 and 3, and others that join: at most eight in
    /// all.
    pub const SMALL: Ring = Ring { bits: 3, places: [0, 3, 1, 6, 5, 2, 4, 7, 0, 0, 0, 0] };

    /// Ring of a run: one of the published ones, with the size and the places that the plan overrides.
    pub fn of(settings: &PlanSettings<'_>) -> Ring {
        let is_small = settings.number("ring") == 1 && u32::from(settings.processes()) <= Self::SMALL.size();
        let mut ring = if is_small { Self::SMALL } else { Self::TEXTBOOK };
        if let Ok(bits @ 1..) = u32::try_from(settings.number("bits")) {
            ring.bits = bits;
        }
        for (place, name) in ring.places.iter_mut().zip(PLACE_PARAMETERS) {
            *place = u32::try_from(settings.number(name)).unwrap_or(*place) % (1 << ring.bits);
        }
        ring
    }

    /// Whether two of the first `nodes` nodes have the same place.
    pub fn has_collision(self, nodes: u16) -> bool {
        let nodes = &self.places[..usize::from(nodes).min(MAX_NODES)];
        nodes.iter().enumerate().any(|(index, place)| nodes[..index].contains(place))
    }

    pub fn bits(self) -> u32 {
        self.bits
    }

    pub fn size(self) -> u32 {
        1 << self.bits
    }

    /// Place of a node: its identifier, a position on the ring.
    pub fn place(self, node: ProcessId) -> u32 {
        self.places.get(node.index()).copied().unwrap_or(0)
    }

    /// Clockwise distance from a node to a place: from 1 to the size of the ring.
    fn distance_to_place(self, from: ProcessId, to: u32) -> u32 {
        (to + self.size() - self.place(from) - 1) % self.size() + 1
    }

    pub fn distance(self, from: ProcessId, to: ProcessId) -> u32 {
        self.distance_to_place(from, self.place(to))
    }

    /// Whether the place is in the clockwise interval (`first`, `last`].
    pub fn is_between(self, first: ProcessId, place: u32, last: ProcessId) -> bool {
        self.distance_to_place(first, place) <= self.distance(first, last)
    }

    /// Whether the node is in the clockwise interval (`first`, `place`).
    pub fn is_before(self, first: ProcessId, node: ProcessId, place: u32) -> bool {
        self.distance(first, node) < self.distance_to_place(first, place)
    }

    /// The places whose owners are a node's fingers: 1, 2, 4, 8 … further on.
    pub fn finger_starts(self, node: ProcessId) -> impl Iterator<Item = u32> {
        (0..self.bits).map(move |finger| (self.place(node) + (1 << finger)) % self.size())
    }

    /// All others of these nodes, clockwise from this one on.
    pub fn clockwise_from(self, node: ProcessId, nodes: impl Iterator<Item = ProcessId>) -> Vec<ProcessId> {
        let mut others: Vec<ProcessId> = nodes.filter(|other| *other != node).collect();
        others.sort_by_key(|other| self.distance(node, *other));
        others
    }

    /// First of these nodes at the place or after it.
    pub fn owner(self, place: u32, nodes: impl Iterator<Item = ProcessId>) -> Option<ProcessId> {
        nodes.min_by_key(|node| (self.place(*node) + self.size() - place) % self.size())
    }
}
