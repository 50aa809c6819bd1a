//! Random runs with a long outage, for assignments: one link loses one kind of message many times in a row, or a
//! process misses many messages because it is down.
//!
//! Searches and other random runs lose only a few messages, so they would pass a program that gives up after some tries.

use super::{Candidate, Walk};
use crate::check::plain::notes::Notes;
use crate::check::plain::shortcuts::Cap;
use crate::check::plain::trace::messages;
use crate::check::{ReplayStep, SchedulingMode};
use crate::faults::Fault;
use crate::model::{Map, ProcessId, Time};
use crate::sim::{Action, InFlight, PendingEvent, Step};

/// One in this many runs has an outage, if messages can be lost.
pub(super) const OUTAGE_RUNS: u64 = 16;
const MAX_LOSSES: u32 = 128;
const MAX_STEPS: u32 = 1_000;
/// After its last request, a brief downtime lasts for one of these numbers of steps.
const BRIEF_STEPS: [u32; 3] = [2, 4, 8];
/// An outage ends after a week, long before a timeout that keeps doubling would overflow.
const MAX_MICROS: u64 = 7 * 24 * 3_600 * 1_000_000;

fn route(message: &InFlight) -> (ProcessId, ProcessId, u16) {
    (message.id.from, message.id.to, message.kind)
}

impl Walk<'_> {
    /// Makes a few requests, with a few steps of the clock after each one.
    pub(super) fn play_some_requests(&mut self, notes: &Notes, step: &mut Step) {
        for _ in 0..self.dice.among([1, 1, 2, 4]) {
            self.take(Candidate::Request, notes, step);
            for _ in 0..self.dice.among([0, 0, 1, 1, 2, 4, 8]) {
                self.take(Candidate::Clock, notes, step);
            }
        }
    }

    pub(super) fn play_outage(&mut self, notes: &Notes, step: &mut Step) {
        self.play_some_requests(notes, step);
        let routes: Vec<_> = messages(&self.world).map(route).filter(|(from, to, _)| from != to).collect();
        let Some(broken) = self.dice.one_of(&routes) else { return };
        let (mut losses_left, end) = (MAX_LOSSES, self.world.now().after(MAX_MICROS));
        for count in 0..MAX_STEPS {
            if losses_left == 0 || self.world.now() > end || self.world.is_over() {
                return;
            }
            let lost = messages(&self.world).find(|message| route(message) == broken).map(|message| message.id);
            if let Some(message) = lost {
                losses_left -= 1;
                notes.add_step_in(&self.world);
                self.make(vec![ReplayStep::Act(Action::Fault(Fault::Drop { message }))], notes, step);
            } else if !self.keep_waiting(count, end, notes, step) {
                return;
            }
        }
        notes.remarks().caps.insert(Cap::ShortOutage);
    }

    /// Takes the step with this number in an outage that lasts until `end`. Returns whether there was one.
    ///
    /// A fast timer could use up the steps before a slow retry gets its turn. So in the second half of an extreme run,
    /// all timers are equally likely to fire, if the assumptions allow that.
    fn keep_waiting(&mut self, count: u32, end: Time, notes: &Notes, step: &mut Step) -> bool {
        let can_hurry = self.needs_proof && self.rules.pace == SchedulingMode::Free && count >= MAX_STEPS / 2;
        let mut next = Candidate::Clock;
        if can_hurry && messages(&self.world).next().is_none() {
            let due_count = self.world.pending().iter().filter(|pending| pending.due <= end).count();
            next = Candidate::Pending(self.dice.below(due_count as u64) as usize);
            self.timers_left += 1;
        }
        self.take(next, notes, step)
    }

    /// Crashes a process that can restart, and leaves it down while the others keep trying to reach it. If the downtime
    /// `is_brief`, they only get a few steps for that.
    pub(super) fn play_downtime(&mut self, is_brief: bool, notes: &Notes, step: &mut Step) {
        let max_steps = if is_brief { self.dice.among(BRIEF_STEPS) } else { MAX_STEPS };

        // The crash comes before the first request or among the requests.
        if self.dice.below(2) == 0 {
            self.play_some_requests(notes, step);
        }
        let processes = ProcessId::all(self.world.plan().processes);
        let restartable: Vec<ProcessId> = processes.filter(|process| self.rules.can_restart(*process)).collect();
        let Some(process) = self.dice.one_of(&restartable) else { return };
        if !self.world.violations().is_empty() {
            return;
        }
        self.make(vec![ReplayStep::Act(Action::Fault(Fault::Crash { process }))], notes, step);
        self.play_some_requests(notes, step);

        // Let the clock run until the process has missed enough messages of one kind from one sender.
        let end = self.world.now().after(MAX_MICROS);
        let mut losses = Map::new();
        for number in 0..max_steps {
            let Some(next) = self.world.pending().back().filter(|next| next.due <= end) else { return };
            if let PendingEvent::Message(message) = &next.what
                && message.id.to == process
            {
                let count = losses.get_or_insert_with(route(message), || 0);
                if *count == MAX_LOSSES {
                    return;
                }
                *count += 1;
            }
            if !self.keep_waiting(number, end, notes, step) {
                return;
            }
        }
        if !is_brief {
            notes.remarks().caps.insert(Cap::ShortOutage);
        }
    }
}
