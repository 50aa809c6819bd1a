//! Random runs in turns, for assignments. In each turn, one operation runs while one process hears nothing of it, and
//! between two turns a process may crash and restart.
//!
//! A mistake in a quorum algorithm needs a few such turns in a row. That is too deep for a search, and events in a random
//! order almost never line up that way.

use super::{Candidate, Walk};
use crate::check::plain::notes::Notes;
use crate::model::ProcessId;
use crate::sim::{InFlight, PendingEvent, Step};

const MAX_STEPS_IN_TURN: u32 = 40;

/// Which messages arrive in one turn. The others stay in flight.
struct Turn {
    /// The serial of the first message that is sent in this turn.
    first_serial: u32,
    isolated: Option<ProcessId>,
    /// A kind of message that doesn't cross the network, so that the operation stops in that phase.
    stalled_kind: Option<u16>,
    /// Whether the messages of earlier turns arrive once no new one can.
    has_latecomers: bool,
}

impl Turn {
    fn lets_through(&self, message: &InFlight) -> bool {
        let (from, to) = (message.id.from, message.id.to);
        let is_cut =
            self.isolated == Some(from) || self.isolated == Some(to) || self.stalled_kind == Some(message.kind);
        message.serial >= self.first_serial && (from == to || !is_cut)
    }
}

impl Walk<'_> {
    pub(super) fn play_turns(&mut self, notes: &Notes, step: &mut Step) {
        for _ in 0..self.dice.among([3, 4, 6]) {
            let first_serial = self.world.serials();
            let has_begun = self.take(Candidate::Request, notes, step) || {
                let timer = self.pick(&|event| matches!(event, PendingEvent::Timer { .. }));
                timer.is_some_and(|timer| self.take(timer, notes, step))
            };
            let turn = self.draw_turn(first_serial, step.row.at_process().filter(|_| has_begun));
            for _ in 0..MAX_STEPS_IN_TURN {
                if !self.next_arrival(&turn).is_some_and(|arrival| self.take(arrival, notes, step)) {
                    break;
                }
            }
            if self.left.crashes > 0 && self.dice.below(2) == 0 {
                self.take(Candidate::Crash, notes, step);
                self.take(Candidate::Recover, notes, step);
            }
        }
    }

    fn draw_turn(&mut self, first_serial: u32, actor: Option<ProcessId>) -> Turn {
        let process = ProcessId(self.dice.below(self.world.plan().processes.into()) as u16);
        let kind = self.dice.below(self.world.algorithm().kinds().len() as u64) as u16;
        let stalled_kind = self.dice.among([None, Some(kind)]);
        Turn {
            first_serial,
            isolated: Some(process).filter(|process| Some(*process) != actor),
            stalled_kind,
            has_latecomers: self.dice.below(if stalled_kind.is_some() { 2 } else { 4 }) == 0,
        }
    }

    fn next_arrival(&mut self, turn: &Turn) -> Option<Candidate> {
        let is_new = |event: &PendingEvent| matches!(event, PendingEvent::Message(it) if turn.lets_through(it));
        let is_late =
            |event: &PendingEvent| matches!(event, PendingEvent::Message(it) if it.serial < turn.first_serial);
        self.pick(&is_new).or_else(|| self.pick(&is_late).filter(|_| turn.has_latecomers))
    }

    /// One of the pending events that fit, at random.
    fn pick(&mut self, fits: &dyn Fn(&PendingEvent) -> bool) -> Option<Candidate> {
        let pending = self.world.pending().iter().rev().enumerate();
        let mut fitting = pending.filter(|(_, pending)| fits(&pending.what));
        let position = self.dice.below(fitting.clone().count() as u64) as usize;
        fitting.nth(position).map(|(index, _)| Candidate::Pending(index))
    }

    /// Makes this move, unless it is impossible or the run has already failed. Returns whether it did.
    pub(super) fn take(&mut self, candidate: Candidate, notes: &Notes, step: &mut Step) -> bool {
        if !self.world.violations().is_empty() || self.world.is_exhausted() {
            return false;
        }
        let Some(steps) = self.steps_of(candidate) else { return false };
        notes.add_step_in(&self.world);
        self.make(steps, step);
        true
    }
}
