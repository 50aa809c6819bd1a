//! Expansion of states: breadth-first, by iterative deepening, or at random.

use super::cycles::OPTIONAL;
use super::search::{DepthLevel, QueuedState, Search};
use super::transition_system::TransitionSystem;
use super::visited::{NONE, VisitedStates};
use crate::model::digest_of;

/// State after a choice.
enum Successor<S: TransitionSystem> {
    Computed(S::State),
    Predicted(S::Kept),
}

impl<S: TransitionSystem> Search<S> {
    // Nearest first.

    pub(super) fn add_initial_states(&mut self) {
        for start in 0..self.starts.len() {
            let state = self.starts[start].clone();
            self.generated += 1;
            if let Ok(number) = self.visited.insert(self.system.fingerprint(&state), NONE) {
                self.judge(number, &state);
                let kept = self.system.keep(None, state);
                self.queue.push_back(QueuedState { number, depth: 0, kept, sleep: Box::default() });
            }
        }
    }

    /// Expands the next state in breadth-first order. Returns whether there was one.
    ///
    /// Sleep sets (Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996, chapter 5): of two choices
    /// that commute, the later one's state need not make the earlier one. In depth, a state that is found again must then make what
    /// was asleep at first and is not now; here it need not. What a choice asleep in a state leads to has been found before
    /// that state is expanded: let the state come from p by c, and x be asleep in it. Then p after x had been found before it, if x
    /// was made in p because it came earlier, and if x was asleep in p by induction. So p after x is expanded
    /// earlier, and from there c was made or, again by induction, leads to what had been found.
    pub(super) fn expand_breadth_first(&mut self) -> bool {
        let Some(QueuedState { number, depth, kept, sleep }) = self.queue.pop_front() else { return false };
        if depth >= self.limits.depth && self.has_deeper_states && !self.open {
            return true;
        }
        let state = self.system.wake(&kept);
        drop(kept);
        let mut choices = std::mem::take(&mut self.choices);
        choices.clear();
        self.system.choices(&state, &mut choices);
        if depth >= self.limits.depth {
            let mut moved = false;
            for &choice in &choices {
                let leads_on = self.system.after(&state, choice).is_some();
                self.has_deeper_states |= leads_on;
                moved |= leads_on && self.system.must(choice);
            }
            if !moved {
                self.judge_end(number, &state);
            }
            self.choices = choices;
            return true;
        }
        let (mut moved, mut done) = (false, sleep.to_vec());
        for &choice in &choices {
            if sleep.contains(&choice) {
                moved |= self.system.must(choice);
                continue;
            }
            let (fingerprint, next): (u64, Successor<S>) = match self.system.predict(&state, choice) {
                Some(prediction) => (prediction.fingerprint, Successor::Predicted(prediction.kept)),
                None => {
                    let Some(next) = self.system.after(&state, choice) else { continue };
                    (self.system.fingerprint(&next), Successor::Computed(next))
                }
            };
            let must = self.system.must(choice);
            moved |= must;
            self.generated += 1;
            if let Successor::Computed(next) = &next
                && !self.system.counts(next)
            {
                self.judge_outside(number, choice, next);
                continue;
            }
            let reached = self.visited.insert(fingerprint, number);
            if let Some(graph) = &mut self.graph {
                let (Ok(to) | Err(to)) = reached;
                graph.link(number, to, if must { digest_of(&choice) | 1 } else { OPTIONAL });
            }
            if let Ok(new) = reached {
                self.depth = self.depth.max(depth + 2);
                let kept = match next {
                    Successor::Predicted(kept) => {
                        self.judge(new, &state);
                        kept
                    }
                    Successor::Computed(next) => {
                        self.judge(new, &next);
                        self.system.keep(Some((&state, choice)), next)
                    }
                };
                let asleep = done.iter().copied().filter(|&other| self.system.commute(&state, other, choice)).collect();
                self.queue.push_back(QueuedState { number: new, depth: depth + 1, kept, sleep: asleep });
            }
            if self.limits.sleep {
                done.push(choice);
            }
        }
        if !moved {
            self.judge_end(number, &state);
        }
        self.choices = choices;
        true
    }

    // In depth.

    /// Takes one step of iterative deepening. Returns false when a round found no more than the one before.
    pub(super) fn expand_depth_first(&mut self) -> bool {
        let Some(level) = self.stack.last_mut() else {
            if self.start < self.starts.len() && self.round > 0 {
                self.descend_from(self.start);
                return true;
            }
            if self.round > 0 {
                let found = self.visited.len();
                if found == self.states_of_last_round {
                    self.has_deeper_states = false;
                    return false;
                }
                (self.states_of_last_round, self.depth) = (found, self.round);
                if self.round > self.limits.depth {
                    return false;
                }
            }
            (self.round, self.start, self.has_deeper_states, self.generated) = (self.round + 1, 0, false, 0);
            self.visited = VisitedStates::default();
            return true;
        };
        let Some(&choice) = level.choices.get(level.next) else {
            let level = self.stack.pop();
            if let Some(level) = level.filter(|level| !level.moved) {
                self.judge_end(NONE, &level.state);
            }
            if self.stack.is_empty() {
                self.start += 1;
            }
            self.way.pop();
            return true;
        };
        level.next += 1;
        let Some(next) = self.system.after(&level.state, choice) else { return true };
        level.moved |= self.system.must(choice);
        self.generated += 1;
        if !self.system.counts(&next) {
            self.judge_outside(NONE, choice, &next);
            return true;
        }
        let depth = self.stack.len() as u32;
        if depth >= self.round {
            self.has_deeper_states = true;
            return true;
        }
        self.way.push(choice);
        if !self.descend(next, depth) {
            self.way.pop();
        }
        true
    }

    fn descend_from(&mut self, start: usize) {
        let state = self.starts[start].clone();
        self.generated += 1;
        if !self.descend(state, 0) {
            self.start += 1;
        }
    }

    /// Descends into a state, unless it was reached before at no greater depth. The search stores the depth in the
    /// place of the parent.
    fn descend(&mut self, state: S::State, depth: u32) -> bool {
        match self.visited.insert(self.system.fingerprint(&state), depth) {
            Ok(number) => self.judge(number, &state),
            Err(known) if self.visited.parent(known) > depth => self.visited.set_parent(known, depth),
            Err(_) => return false,
        }
        let mut choices = Vec::new();
        self.system.choices(&state, &mut choices);
        self.stack.push(DepthLevel { state, choices, next: 0, moved: false });
        true
    }

    // By chance.

    /// Takes one step of a random walk; at its end the next walk begins.
    pub(super) fn expand_randomly(&mut self, seed: u64) -> bool {
        if self.starts.is_empty() {
            return false;
        }
        let walk = self.round;
        let drawn = |what: u32, of: usize| (digest_of(&(seed, walk, what)) % of as u64) as usize;
        let Some(DepthLevel { state, mut choices, .. }) = self.stack.pop() else {
            self.round += 1;
            self.start = drawn(u32::MAX, self.starts.len());
            self.way.clear();
            let state = self.starts[self.start].clone();
            self.walk_to(state);
            return true;
        };
        let depth = self.way.len() as u32;
        if depth >= self.limits.depth {
            return true;
        }
        let mut draw = 0;
        while !choices.is_empty() {
            let choice = choices.swap_remove(drawn(depth << 8 | draw, choices.len()));
            draw = (draw + 1).min(255);
            if let Some(next) = self.system.after(&state, choice) {
                if !self.system.counts(&next) {
                    self.judge_outside(NONE, choice, &next);
                    continue;
                }
                self.way.push(choice);
                self.walk_to(next);
                return true;
            }
        }
        self.judge_end(NONE, &state);
        true
    }

    fn walk_to(&mut self, state: S::State) {
        self.generated += 1;
        self.depth = self.depth.max(self.way.len() as u32 + 1);
        if let Ok(number) = self.visited.insert(self.system.fingerprint(&state), NONE) {
            self.judge(number, &state);
        }
        let mut choices = Vec::new();
        self.system.choices(&state, &mut choices);
        self.stack.push(DepthLevel { state, choices, next: 0, moved: false });
    }
}
