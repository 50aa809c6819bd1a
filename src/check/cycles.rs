//! Liveness: runs that go on for ever without keeping a promise.
//!
//! *Eventually* is violated where nothing can happen any more, where its declared bound has passed, or where a run can
//! repeat itself for ever. A state in which only the budget is used up is none of these.
//!
//! A repetition counts only if nobody is put off for ever (**weak fairness**): a choice that is open in every state of
//! it must be made in it. So a message that stays in flight arrives some day, and a timer that stays armed expires.

use std::collections::VecDeque;

use crate::model::Set;

/// Label of choices that may be put off for ever, such as faults and requests.
pub(super) const OPTIONAL: u64 = 0;

/// Graph of transitions between states, in the order in which states were expanded.
#[derive(Default)]
pub(super) struct TransitionGraph {
    edges: Vec<Edge>,
    /// Index in `edges` of the first edge of each state.
    first_edge: Vec<u32>,
    /// Liveness properties that are not reached in each state, a bit for each.
    open_properties: Vec<u32>,
}

#[derive(Clone, Copy)]
struct Edge {
    to: u32,
    /// Label of the choice: the same number in every state in which it is open; [`OPTIONAL`] for a choice that may be
    /// put off for ever.
    label: u64,
}

impl TransitionGraph {
    pub fn add_state(&mut self, number: u32, open: u32) {
        debug_assert_eq!(self.open_properties.len(), number as usize);
        self.open_properties.push(open);
    }

    pub fn add_edge(&mut self, from: u32, to: u32, label: u64) {
        while self.first_edge.len() <= from as usize {
            self.first_edge.push(self.edges.len() as u32);
        }
        self.edges.push(Edge { to, label });
    }

    pub fn bytes(&self) -> usize {
        self.edges.len() * size_of::<Edge>() + (self.first_edge.len() + self.open_properties.len()) * 4
    }

    /// States of a fair cycle in which this property is open all the time; the last is the first again.
    pub fn fair_cycle(&self, property: usize) -> Option<Vec<u32>> {
        if property >= 32 {
            return None;
        }
        let component = self.components(property);
        // States are tried in the order of discovery, so that the path to the cycle is shortest.
        let mut seen = vec![false; component.len()];
        (0..).zip(&component).find_map(|(number, &component_id)| {
            let known = component_id == UNASSIGNED || std::mem::replace(&mut seen[component_id as usize], true);
            if known { None } else { self.cycle_through(number, component_id, &component) }
        })
    }

    fn edges_of(&self, number: u32) -> &[Edge] {
        let at = |number: usize| self.first_edge.get(number).map_or(self.edges.len(), |&first| first as usize);
        &self.edges[at(number as usize)..at(number as usize + 1)]
    }

    /// Fair cycle from this state within its component, if there is one.
    fn cycle_through(&self, from: u32, component_id: u32, component: &[u32]) -> Option<Vec<u32>> {
        let inside = |number: u32| component[number as usize] == component_id;
        let states = || (from..).take(component.len() - from as usize).filter(|&number| inside(number));
        // A state that is a component by itself must lead to itself.
        if !self.edges_of(from).iter().any(|edge| inside(edge.to)) {
            return None;
        }
        let mut cycle = vec![from];
        let labels: Set<u64> = self.edges_of(from).iter().map(|edge| edge.label).collect();
        for &label in labels.iter().filter(|label| **label != OPTIONAL) {
            let taken = |state: u32| self.edges_of(state).iter().find(|edge| edge.label == label && inside(edge.to));
            let here = *cycle.last()?;
            if let Some((state, edge)) = states().find_map(|state| Some((state, taken(state)?))) {
                self.append_path(here, state, component_id, component, &mut cycle)?;
                cycle.push(edge.to);
            } else {
                // The choice is never made in this component, so the cycle must visit a state in which it is disabled.
                let closed = states().find(|&state| self.edges_of(state).iter().all(|edge| edge.label != label))?;
                self.append_path(here, closed, component_id, component, &mut cycle)?;
            }
        }
        let here = *cycle.last()?;
        if cycle.len() == 1 {
            // Fairness requires no particular edge: take any, then return.
            let edge = self.edges_of(from).iter().find(|edge| inside(edge.to))?;
            cycle.push(edge.to);
            self.append_path(edge.to, from, component_id, component, &mut cycle)?;
        } else {
            self.append_path(here, from, component_id, component, &mut cycle)?;
        }
        Some(cycle)
    }

    /// Appends a shortest path between two states of a component, without the first of them.
    fn append_path(
        &self,
        from: u32,
        to: u32,
        component_id: u32,
        component: &[u32],
        cycle: &mut Vec<u32>,
    ) -> Option<()> {
        if from == to {
            return Some(());
        }
        let mut parent = vec![UNASSIGNED; component.len()];
        parent[from as usize] = from;
        let mut queue = VecDeque::from([from]);
        while let Some(state) = queue.pop_front() {
            for edge in self.edges_of(state) {
                if component[edge.to as usize] == component_id && parent[edge.to as usize] == UNASSIGNED {
                    parent[edge.to as usize] = state;
                    queue.push_back(edge.to);
                }
            }
        }
        let (mut path, mut at) = (vec![to], to);
        while parent[at as usize] != from {
            at = parent.get(at as usize).copied().filter(|&at| at != UNASSIGNED)?;
            path.push(at);
        }
        cycle.extend(path.iter().rev());
        Some(())
    }

    /// Strongly connected component of every state in which the property is open ([`UNASSIGNED`] for the others), by
    /// Tarjan's algorithm ("Depth-first search and linear graph algorithms", 1972), without recursion.
    fn components(&self, property: usize) -> Vec<u32> {
        let count = self.open_properties.len();
        let open = |number: u32| self.open_properties[number as usize] >> property & 1 == 1;
        let (mut component, mut order, mut low) = (vec![UNASSIGNED; count], vec![0u32; count], vec![0u32; count]);
        let (mut stack, mut calls, mut next, mut component_count) = (Vec::new(), Vec::new(), 1, 0);
        for root in (0..count as u32).filter(|&root| open(root)) {
            if order[root as usize] == 0 {
                calls.push((root, 0));
            }
            while let Some((state, edge)) = calls.pop() {
                let at = state as usize;
                if edge == 0 {
                    (order[at], low[at]) = (next, next);
                    next += 1;
                    stack.push(state);
                }
                let edges = self.edges_of(state);
                if let Some(&Edge { to, .. }) = edges.get(edge) {
                    calls.push((state, edge + 1));
                    match order[to as usize] {
                        _ if !open(to) => {}
                        0 => calls.push((to, 0)),
                        // Still on the stack: it belongs to the same component as all that lies between.
                        _ if component[to as usize] == UNASSIGNED => low[at] = low[at].min(order[to as usize]),
                        _ => {}
                    }
                    continue;
                }
                if low[at] == order[at] {
                    while let Some(member) = stack.pop() {
                        component[member as usize] = component_count;
                        if member == state {
                            break;
                        }
                    }
                    component_count += 1;
                }
                if let Some(&(caller, _)) = calls.last() {
                    low[caller as usize] = low[caller as usize].min(low[at]);
                }
            }
        }
        component
    }
}

const UNASSIGNED: u32 = u32::MAX;

#[cfg(test)]
mod tests {
    use super::*;

    /// Graph of states in which property 0 is open, except in those that are named.
    fn graph(edges: &[(u32, u32, u64)], states: u32, reached: &[u32]) -> TransitionGraph {
        let mut graph = TransitionGraph::default();
        (0..states).for_each(|state| graph.add_state(state, u32::from(!reached.contains(&state))));
        edges.iter().for_each(|&(from, to, label)| graph.add_edge(from, to, label));
        graph
    }

    #[test]
    fn a_round_is_found_where_the_promise_is_never_kept() {
        let edges = [(0, 1, 1), (1, 2, 2), (2, 1, 3)];
        let cycle = graph(&edges, 3, &[]).fair_cycle(0).unwrap();
        assert_eq!((cycle.first(), cycle.last()), (Some(&1), Some(&1)));
        assert_eq!(graph(&edges, 3, &[2]).fair_cycle(0), None, "the round comes by a state in which it is kept");
        assert_eq!(graph(&edges[..2], 3, &[]).fair_cycle(0), None, "nothing goes round");
    }

    #[test]
    fn a_round_that_puts_somebody_off_for_ever_is_no_run() {
        // 7 is open all the way round and would lead out.
        let unfair = [(0, 1, 1), (0, 2, 7), (1, 0, 3), (1, 2, 7)];
        assert_eq!(graph(&unfair, 3, &[2]).fair_cycle(0), None);
        // In one state of the round it is not open.
        let fair = [(0, 1, 1), (0, 2, 7), (1, 0, 3)];
        assert!(graph(&fair, 3, &[2]).fair_cycle(0).is_some());
        // It is taken on the way round.
        let taken = [(0, 1, 1), (0, 2, 7), (1, 0, 7), (1, 2, 8)];
        assert_eq!(graph(&taken, 3, &[2]).fair_cycle(0).map(|cycle| cycle.len()), Some(3));
    }

    #[test]
    fn a_round_of_one_state_and_one_that_needs_several_turns() {
        assert_eq!(graph(&[(0, 0, 1)], 1, &[]).fair_cycle(0), Some(vec![0, 0]));
        // 1 and 2 are open in the middle state, and each must be made.
        let cycle = graph(&[(0, 1, 1), (0, 2, 2), (1, 0, 3), (2, 0, 3)], 3, &[]).fair_cycle(0).unwrap();
        assert!([1, 2].iter().all(|state| cycle.contains(state)), "{cycle:?}");
    }

    /// Faults need not happen, however often they could.
    #[test]
    fn what_may_be_put_off_for_ever_is_no_way_out() {
        let edges = [(0, 1, 1), (0, 2, OPTIONAL), (1, 0, 3), (1, 2, OPTIONAL)];
        assert_eq!(graph(&edges, 3, &[2]).fair_cycle(0), Some(vec![0, 1, 0]));
    }

    /// Choice 9 is open in the first state only. The cycle must pass a state in which it is not open, though that is
    /// not the shortest cycle.
    #[test]
    fn a_way_round_comes_by_where_what_is_not_made_cannot_be_made() {
        let edges = [(0, 0, 1), (0, 1, OPTIONAL), (0, 3, 9), (1, 0, 4)];
        let cycle = graph(&edges, 4, &[3]).fair_cycle(0).unwrap();
        assert!(cycle.contains(&1), "{cycle:?}");
    }

    #[test]
    fn each_property_has_states_of_its_own_and_a_state_may_lead_nowhere() {
        let mut graph = TransitionGraph::default();
        // Property 1 is open in the last two states, property 0 everywhere but there; the second state leads nowhere.
        [1, 1, 2, 2].iter().enumerate().for_each(|(state, open)| graph.add_state(state as u32, *open));
        [(0, 1, 1), (0, 2, 2), (2, 3, 3), (3, 2, 4)]
            .iter()
            .for_each(|&(from, to, label)| graph.add_edge(from, to, label));
        assert_eq!(graph.fair_cycle(0), None);
        assert_eq!(graph.fair_cycle(1), Some(vec![2, 3, 2]));
        assert_eq!(graph.fair_cycle(40), None);
    }

    #[test]
    fn a_round_is_found_however_long_it_is_and_never_by_a_state_in_which_the_promise_is_kept() {
        assert_eq!(graph(&[(0, 1, 1), (1, 2, 2), (2, 0, 3)], 3, &[]).fair_cycle(0), Some(vec![0, 1, 2, 0]));
        // All that goes round may be put off for ever, but need not be.
        assert_eq!(graph(&[(0, 1, OPTIONAL), (1, 0, OPTIONAL)], 2, &[]).fair_cycle(0), Some(vec![0, 1, 0]));
        // The short cut from 1 by 3 leads through a kept promise.
        let edges = [(0, 1, 1), (1, 2, 2), (1, 3, 3), (2, 4, 4), (3, 0, 5), (4, 0, 6)];
        assert_eq!(graph(&edges, 5, &[3]).fair_cycle(0), Some(vec![0, 1, 2, 4, 0]));
    }

    /// Choice 9 leads out of the first cycle all the time. The second cycle leads to the first, but not back.
    #[test]
    fn rounds_that_lead_to_one_another_are_two() {
        let edges = [(0, 1, 1), (0, 4, 9), (1, 0, 2), (1, 4, 9), (2, 3, 5), (3, 2, 6), (3, 0, 7)];
        assert_eq!(graph(&edges, 5, &[4]).fair_cycle(0), Some(vec![2, 3, 2]));
    }
}
