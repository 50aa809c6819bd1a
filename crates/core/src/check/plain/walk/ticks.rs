//! Timeouts that take several ticks, for assignments.
//!
//! Many programs don't set a timer for a retry. They count the ticks of a periodic timer, or look at the clock on each
//! tick, and other timers only send heartbeats. A random run can afford just a few timeouts, and it would spend them all
//! on such routine. So it looks ahead for a timer that really leads to something, and plays the ticks before that for
//! free.

use super::{Candidate, Walk};
use crate::check::plain::notes::Notes;
use crate::check::plain::rules::Rules;
use crate::check::{ReplayStep, SchedulingMode};
use crate::model::{ProcessId, Set, splitmix64};
use crate::sim::directive::Directive;
use crate::sim::{Action, EventKind, PendingEvent, Step, World};

/// One in this many runs fires timers one tick at a time, because a tick that only changes a variable can matter too.
const PLAIN_RUNS: u64 = 4;
/// The most ticks before one timeout. Ticks also end when this many events are pending.
const MAX_TICKS: u64 = 200;
/// The most timers that are tried in a search for one that leads to something.
const MAX_TIMERS: usize = 8;
/// The number of steps for which a program is watched to learn its heartbeats.
const STEPS_WITHOUT_REQUESTS: u32 = 100;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Timer {
    process: ProcessId,
    id: u32,
}

impl Timer {
    fn of(event: &PendingEvent) -> Option<Timer> {
        let &PendingEvent::Timer { process, timer } = event else { return None };
        Some(Timer { process, id: timer })
    }

    pub fn firing(self) -> Action {
        Action::Fire { process: self.process, timer: self.id }
    }
}

/// The routine ticks before a timeout, and the world after them.
struct Ticks {
    moves: Vec<Vec<ReplayStep>>,
    world: World,
}

/// The kinds of messages that a submission sends even if it never gets a request. If any of them causes more than a
/// reply, the program is doing its real work unasked, so none of them counts as a heartbeat.
pub(in crate::check::plain) fn heartbeats(start: &World) -> Set<u16> {
    let mut kinds = Set::new();
    if start.referee().is_none() {
        return kinds;
    }
    let mut world = start.clone();
    let mut step = Step::default();
    for _ in 0..STEPS_WITHOUT_REQUESTS {
        if world.is_out_of_time() || !world.advance(&mut step) {
            break;
        }
        if step.row.kind == EventKind::Deliver && step.sent.len() > 1 {
            return Set::new();
        }
        kinds.extend(step.sent.iter().map(|message| message.kind));
    }
    kinds
}

/// How many ticks a timeout may take, judging by the program's numbers and durations.
fn most_ticks(rules: &Rules) -> u64 {
    let shortest = rules.hints.durations.iter().copied().find(|micros| *micros > 0).unwrap_or(1);
    let longest = rules.hints.durations.last().copied().unwrap_or(0);
    let count = rules.greatest_count().max(longest / shortest);

    // Leave room for a timeout that is a sum or a multiple of those.
    count.saturating_add(2).saturating_mul(3).min(MAX_TICKS)
}

fn has_same_state(one: &World, other: &World, process: ProcessId) -> bool {
    let states = [one, other].map(|world| world.host(process).and_then(|host| host.state.as_deref()));
    matches!(states, [Some(one), Some(other)] if one.is_identical(other))
}

impl Walk<'_> {
    /// The number of moves so far, apart from routine ticks.
    pub(super) fn length(&self) -> usize {
        self.moves.len() - self.tick_count
    }

    /// The candidate that a run should take instead of this one. For a timer, that is the first one that leads to
    /// something, and its ticks are played now. Returns `None` if no timer does.
    pub(super) fn past_ticks(&mut self, candidate: Candidate, notes: &Notes) -> Option<Candidate> {
        let Candidate::Pending(index) = candidate else { return Some(candidate) };
        let Some(chosen) = Timer::of(&self.world.pending().iter().nth_back(index)?.what) else {
            return Some(candidate);
        };
        let others = self.timers().filter(|timer| *timer != chosen);
        let timers: Vec<Timer> = [chosen].into_iter().chain(others).collect();
        let timer = self.play_ticks(&timers, notes)?;
        let position = self.world.pending().iter().rev().position(|next| Timer::of(&next.what) == Some(timer));
        position.map(Candidate::Pending)
    }

    /// The timers of this process that grading may fire, beginning with the one that is due first.
    pub(super) fn timers_at(&self, process: ProcessId) -> Vec<Timer> {
        self.timers().filter(|it| it.process == process && !self.world.is_last_timeout(process, it.id)).collect()
    }

    /// Whether one of these timers leads to something.
    pub(super) fn has_timeout(&self, timers: &[Timer], notes: &Notes) -> bool {
        self.first_timeout(timers, notes).is_some()
    }

    /// Plays the ticks of the first of these timers that leads to something, and returns that timer.
    pub(super) fn play_ticks(&mut self, timers: &[Timer], notes: &Notes) -> Option<Timer> {
        let (timer, ticks) = self.first_timeout(timers, notes)?;
        if let Some(Ticks { moves, world }) = ticks {
            self.world = world;
            self.tick_count += moves.len();
            self.moves.extend(moves);
            self.refused[timer.process.index()].clear();
        }
        Some(timer)
    }

    fn timers(&self) -> impl Iterator<Item = Timer> {
        self.world.pending().iter().rev().filter_map(|next| Timer::of(&next.what))
    }

    /// The first of these timers that leads to something, with the ticks that it needs.
    fn first_timeout(&self, timers: &[Timer], notes: &Notes) -> Option<(Timer, Option<Ticks>)> {
        let is_plain_run = splitmix64(self.salt).is_multiple_of(PLAIN_RUNS);
        if is_plain_run || self.world.referee().is_none() || self.rules.pace != SchedulingMode::Free {
            return Some((*timers.first()?, None));
        }
        timers.iter().take(MAX_TIMERS).find_map(|timer| Some((*timer, Some(self.ticks_of(*timer, notes)?))))
    }

    /// The ticks after which this timer does more than routine, or `None` if it doesn't seem to ever do that.
    fn ticks_of(&self, timer: Timer, notes: &Notes) -> Option<Ticks> {
        let mut ticks = Ticks { moves: Vec::new(), world: self.world.clone() };
        let mut step = Step::default();
        for number in 0..most_ticks(self.rules) {
            if ticks.world.is_last_timeout(timer.process, timer.id) {
                return None;
            }

            // Try the next tick on a copy.
            let firing = ReplayStep::Act(timer.firing());
            let mut steps: Vec<ReplayStep> = self.rules.wait_before(&ticks.world, &firing).collect();
            steps.push(firing);
            let mut after = ticks.world.clone();
            if !steps.iter().all(|next| next.apply(&mut after, &mut step)) || !self.is_routine(timer, &after, &step) {
                return Some(ticks);
            }
            notes.add_step_in(&after);

            // A tick that changes nothing would repeat itself, unless the program is waiting for a deadline.
            let awaits_deadline = number == 0 && self.rules.reads_clock;
            let is_idle = has_same_state(&ticks.world, &after, timer.process) && !awaits_deadline;
            if is_idle || after.pending().len() as u64 >= MAX_TICKS {
                return None;
            }
            ticks.moves.push(steps);
            ticks.world = after;

            // One long wait gets past any deadline, and it is easier to read than many ticks.
            if awaits_deadline {
                let wait = ReplayStep::Act(Directive::Wait { micros: *self.rules.jumps.last()? }.action());
                if wait.apply(&mut ticks.world, &mut step) {
                    ticks.moves.push(vec![wait]);
                }
            }
        }
        None
    }

    /// Whether this tick has set its timer again, and has done nothing that others can see except for heartbeats.
    fn is_routine(&self, timer: Timer, after: &World, step: &Step) -> bool {
        after.timer_due(timer.process, timer.id).is_some()
            && Some(timer.id) != self.rules.hints.processing_timer
            && step.sent.iter().all(|message| self.rules.heartbeats.contains(&message.kind))
            && step.given_indications().is_empty()
            && after.violations().is_empty()
            && !after.is_exhausted()
    }
}
