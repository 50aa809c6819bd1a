//! Random runs with a long outage, for assignments: one link loses one kind of message many times in a row.
//!
//! Searches and other random runs lose only a few messages, so they would pass a program that gives up after some tries.

use super::{Candidate, Walk};
use crate::check::ReplayStep;
use crate::check::plain::notes::Notes;
use crate::check::plain::trace::messages;
use crate::faults::Fault;
use crate::sim::{Action, InFlight, Step};

/// One in this many runs has an outage, if messages can be lost.
pub(super) const OUTAGE_RUNS: u64 = 16;
const MAX_LOSSES: u32 = 128;
const MAX_STEPS: u32 = 1_000;
/// An outage ends after a week, long before a timeout that keeps doubling would overflow.
const MAX_MICROS: u64 = 7 * 24 * 3_600 * 1_000_000;

impl Walk<'_> {
    pub(super) fn play_outage(&mut self, notes: &Notes, step: &mut Step) {
        for _ in 0..self.dice.among([1, 1, 2, 4]) {
            self.take(Candidate::Request, notes, step);
            for _ in 0..self.dice.among([0, 0, 1, 1, 2, 4, 8]) {
                self.take(Candidate::Clock, notes, step);
            }
        }
        let route = |message: &InFlight| (message.id.from, message.id.to, message.kind);
        let routes: Vec<_> = messages(&self.world).map(route).filter(|(from, to, _)| from != to).collect();
        let Some(broken) = self.dice.one_of(&routes) else { return };
        let (mut losses_left, end) = (MAX_LOSSES, self.world.now().after(MAX_MICROS));
        for _ in 0..MAX_STEPS {
            if losses_left == 0 || self.world.now() > end || self.world.is_over() {
                break;
            }
            let lost = messages(&self.world).find(|message| route(message) == broken).map(|message| message.id);
            if let Some(message) = lost {
                losses_left -= 1;
                notes.add_step_in(&self.world);
                self.make(vec![ReplayStep::Act(Action::Fault(Fault::Drop { message }))], notes, step);
            } else if !self.take(Candidate::Clock, notes, step) {
                break;
            }
        }
    }
}
