//! Runs with bare quorums, for an assignment whose clients read and update an object.
//!
//! A few operations run one after another, and each leaves a minority out. The last one stalls after its first phase, and
//! may then get the replies that were meant for earlier ones. That leaves the replicas in an awkward state, but only the
//! right reads at the right processes show it. So the run goes back to that state again and again, and tries them in turn.

use super::Walk;
use crate::check::ReplayStep;
use crate::check::plain::notes::Notes;
use crate::check::plain::values::{self, Width};
use crate::model::ProcessId;
use crate::sim::{Action, InFlight, Step};

/// A run has one of these numbers of operations before its reads.
const OPERATION_COUNTS: [u32; 5] = [2, 2, 3, 3, 3];
/// One in this many of those operations is a read, because it's the updates that make replicas disagree.
const OPERATIONS_PER_READ: u64 = 6;
/// It takes a second read to show that a value has come back after the first one saw it replaced.
const READS_IN_A_ROW: u32 = 2;
/// The most reads that are tried from one state. With three processes and one key, that is all of them.
const MAX_READS_TRIED: usize = 6;
/// The most requests that are offered in a search for one that is accepted.
const MAX_ATTEMPTS: usize = 24;

/// A request, and the processes that don't hear about it in time.
#[derive(Clone, Copy)]
struct Operation {
    process: ProcessId,
    offer: u8,
    argument: u32,
    /// The minority starts at this process, and goes on in a ring.
    first_left_out: ProcessId,
}

impl Operation {
    fn request(self) -> Action {
        Action::Request { process: self.process, offer: self.offer, argument: self.argument }
    }

    fn leaves_out(self, process: ProcessId, process_count: u16) -> bool {
        let distance = (process.0 + process_count - self.first_left_out.0) % process_count;
        process != self.process && distance < (process_count - 1) / 2
    }
}

impl Walk<'_> {
    pub(super) fn play_bare_quorums(&mut self, notes: &Notes, step: &mut Step) {
        let (reads, updates): (Vec<Operation>, Vec<Operation>) =
            self.operations().into_iter().partition(|it| self.rules.reads.contains(&it.offer));

        // Play the operations. An update that repeats the previous one would hardly change anything.
        let count = self.dice.among(OPERATION_COUNTS);
        let mut previous = None;
        for number in 1..=count {
            let is_last = number == count;
            let wants_read = !is_last && self.dice.below(OPERATIONS_PER_READ) == 0;
            let mut choices = if wants_read { reads.clone() } else { updates.clone() };
            choices.retain(|it| Some((it.offer, it.argument)) != previous);
            let Some(operation) = self.draw_accepted(&mut choices) else { continue };
            previous = Some((operation.offer, operation.argument));

            let first_serial = self.world.serials();
            self.play_operation(operation, is_last, notes, step);
            if is_last && self.dice.below(2) == 0 {
                let next_serial = self.world.serials();
                self.deliver_all(&|message| !(first_serial..next_serial).contains(&message.serial), notes, step);
            }
        }
        self.try_reads(&reads, READS_IN_A_ROW, notes, step);
    }

    /// Each request with each minority that it can leave out.
    fn operations(&self) -> Vec<Operation> {
        let requests = values::requests(&self.world, Width::Ends, self.rules, &Notes::default());
        let mut operations = Vec::new();
        for (process, offer, argument) in requests {
            let others = self.rules.actors.iter().filter(|other| **other != process);
            operations.extend(others.map(|&first_left_out| Operation { process, offer, argument, first_left_out }));
        }
        operations
    }

    /// Takes operations out of the list at random, and returns the first one that its process accepts now.
    fn draw_accepted(&mut self, choices: &mut Vec<Operation>) -> Option<Operation> {
        for _ in 0..choices.len().min(MAX_ATTEMPTS) {
            let operation = choices.swap_remove(self.dice.below(choices.len() as u64) as usize);
            if self.world.refusal(&operation.request()).is_none() {
                return Some(operation);
            }
        }
        None
    }

    /// If the operation `stalls`, only its first messages leave its process.
    fn play_operation(&mut self, operation: Operation, stalls: bool, notes: &Notes, step: &mut Step) {
        if self.has_ended() {
            return;
        }
        let first_serial = self.world.serials();
        notes.add_step_in(&self.world);
        self.make(vec![ReplayStep::Act(operation.request())], notes, step);

        let second_phase = self.world.serials();
        let process_count = self.world.plan().processes;
        let arrives = |message: &InFlight| {
            let is_outgoing = message.id.from == operation.process && message.id.to != operation.process;
            let is_stalled = stalls && is_outgoing && message.serial >= second_phase;
            message.serial >= first_serial && !is_stalled && !operation.leaves_out(message.id.to, process_count)
        };
        self.deliver_all(&arrives, notes, step);
    }

    /// Tries sequences of this many reads. If one violates a property, the run ends there. Otherwise it is as before.
    fn try_reads(&mut self, reads: &[Operation], count: u32, notes: &Notes, step: &mut Step) {
        if count == 0 || self.has_ended() {
            return;
        }
        let world = self.world.clone();
        let move_count = self.moves.len();
        let mut untried = reads.to_vec();
        for _ in 0..MAX_READS_TRIED {
            let Some(read) = self.draw_accepted(&mut untried) else { return };
            self.play_operation(read, false, notes, step);
            self.try_reads(reads, count - 1, notes, step);
            if self.has_ended() {
                return;
            }
            self.world = world.clone();
            self.moves.truncate(move_count);
        }
    }
}
