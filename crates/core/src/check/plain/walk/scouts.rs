//! Random runs that start where an earlier one did something rare.
//!
//! A deep bug usually needs two unlikely things in a row. First a process does what it almost never does, such as
//! replacing a vote with an older one, and then that has to matter. Independent runs would have to be lucky twice. So
//! scouts sort the steps that they see into kinds, keep a few worlds from right after each kind, and set out again and
//! again from the kinds that they have seen least.

use super::{Dice, MAX_REQUESTS, Walk};
use crate::check::ReplayStep;
use crate::check::plain::notes::Notes;
use crate::check::plain::rules::Rules;
use crate::check::plain::stages::Bounds;
use crate::check::plain::trace::Trace;
use crate::check::plain::values::Width;
use crate::model::{Digest, Map, digest_of, splitmix64};
use crate::sim::relevance::Relevance;
use crate::sim::{Step, World, flags};

/// A world that is more moves than this from the start isn't kept, because its counterexample would be hard to read.
const MAX_MOVES: usize = 120;
/// The requests and timeouts in one run, including those on the way to its camp.
const REQUESTS: u32 = 6;
const TIMEOUTS: u32 = 3;

/// How a party of scouts works.
struct Habits {
    /// Whether a step's kind includes its circumstances: what the observer knows, and how the processes compare.
    minds_circumstances: bool,
    /// The most kinds that it tells apart, and the worlds that it keeps for each. Together they bound its memory.
    max_kinds: usize,
    max_camps: usize,
    steps: u32,
    /// One in this many of its runs starts from the beginning.
    fresh_runs: u64,
    timer_weights: [u64; 3],
}

/// With few kinds, a rare one gets many runs. With many, the runs get further into retries, where every single step is
/// ordinary. Each one finds mistakes in `tests/data/submissions/mistakes.tsv` that the other misses.
const PARTIES: [Habits; 2] = [
    Habits {
        minds_circumstances: false,
        max_kinds: 500,
        max_camps: 4,
        steps: 40,
        fresh_runs: 4,
        timer_weights: [1, 4, 16],
    },
    Habits {
        minds_circumstances: true,
        max_kinds: 2_000,
        max_camps: 2,
        steps: 25,
        fresh_runs: 10,
        timer_weights: [4, 16, 32],
    },
];

/// A world from which a scout can set out, and how a run got there.
#[derive(Clone)]
struct Camp {
    world: World,
    moves: Vec<Vec<ReplayStep>>,
    left: Bounds,
    requests_left: u32,
    timers_left: u32,
}

/// What is known about one kind of step.
#[derive(Default)]
struct Kind {
    seen: u64,
    /// How often it was seen, or a scout has set out from it.
    uses: u64,
    camps: Vec<Camp>,
}

/// What one party has seen.
#[derive(Default)]
struct Party {
    kinds: Map<u64, Kind>,
    run_count: u64,
}

/// The scouts of one check.
#[derive(Default)]
pub(in crate::check::plain) struct Scouts {
    parties: [Party; PARTIES.len()],
}

impl Scouts {
    pub fn run_count(&self) -> u64 {
        self.parties.iter().map(|party| party.run_count).sum()
    }

    /// Plays the next run. Returns it if it violates a safety property.
    pub fn play(&mut self, start: &World, rules: &Rules, notes: &Notes) -> Option<Trace> {
        let turn = (self.run_count() % PARTIES.len() as u64) as usize;
        self.parties[turn].play(&PARTIES[turn], start, rules, notes)
    }
}

impl Party {
    fn play(&mut self, habits: &Habits, start: &World, rules: &Rules, notes: &Notes) -> Option<Trace> {
        self.run_count += 1;
        let relevance = start.algorithm().relevance()?;
        let mut dice = Dice(digest_of(&(self.run_count, habits.steps)));
        let camp = if dice.below(habits.fresh_runs) == 0 { None } else { self.choose_camp(&mut dice) };
        let camp = camp.unwrap_or_else(|| first_camp(start, rules, &mut dice));

        // Every run has a new temperament, so that it leaves its camp in another direction.
        let mut walk = Walk {
            moves: camp.moves,
            requests_left: camp.requests_left,
            timers_left: camp.timers_left,
            timer_weight: dice.among(habits.timer_weights),
            request_weight: dice.among([16, 64, 256]),
            fault_weight: dice.among([2, 8]),
            hurries_own_messages: dice.below(2) == 0,
            slow_messages: dice.among([2, 3, 4]),
            slow_links: dice.among([4, u64::MAX]),
            ..Walk::new(rules, camp.world, camp.left, self.run_count, dice)
        };

        let mut step = Step::default();
        let mut candidates = Vec::new();
        for _ in 0..habits.steps {
            let before = walk.world.hosts().to_vec();
            let move_count = walk.moves.len();
            if !walk.step(&mut candidates, notes, &mut step) {
                break;
            }
            if let Some(&goal) = rules.goals.iter().find(|goal| walk.world.has_violated(goal.property)) {
                let budget = (camp.left.budget(rules), false);
                return Some(Trace { start: start.clone(), moves: walk.moves, goal, loop_start: None, budget });
            }
            if walk.moves.len() == move_count || step.row.has(flags::IGNORED) {
                continue;
            }

            // Sort the step, and perhaps make camp here.
            let state_before = step.row.at_process().and_then(|process| before.get(process.index())?.state.as_deref());
            let state = step.row.at_process().and_then(|process| walk.world.host(process)?.state.as_deref());
            let directions = state_before.zip(state).map(|(before, after)| relevance.directions(before, after));
            let kind = kind_of(&step, directions);
            if habits.minds_circumstances {
                self.note(habits, digest_of(&(kind, walk.world.surroundings_fingerprint())), &walk);
                self.note(habits, digest_of(&(kind, standing(relevance, &step, &walk.world))), &walk);
            } else {
                self.note(habits, kind, &walk);
            }
        }
        None
    }

    /// A world from after the least used kind of step, if there is any.
    fn choose_camp(&mut self, dice: &mut Dice) -> Option<Camp> {
        let with_camps = self.kinds.iter().filter(|(_, kind)| !kind.camps.is_empty());
        let rarest = *with_camps.min_by_key(|(key, kind)| (kind.uses, splitmix64(**key ^ self.run_count)))?.0;
        let kind = self.kinds.get_mut(&rarest)?;
        kind.uses += 1;
        kind.camps.get(dice.below(kind.camps.len() as u64) as usize).cloned()
    }

    /// Counts a step of this kind. The world after it may replace a random camp that is no closer to the start.
    fn note(&mut self, habits: &Habits, key: u64, walk: &Walk<'_>) {
        if self.kinds.len() >= habits.max_kinds && !self.kinds.contains_key(&key) {
            return;
        }
        let kind = self.kinds.get_or_insert_with(key, Kind::default);
        kind.seen += 1;
        kind.uses += 1;
        if walk.moves.len() > MAX_MOVES {
            return;
        }
        let camp = || Camp {
            world: walk.world.clone(),
            moves: walk.moves.clone(),
            left: walk.left,
            requests_left: walk.requests_left,
            timers_left: walk.timers_left,
        };
        let position = usize::try_from(splitmix64(key ^ kind.seen) % kind.seen).unwrap_or(usize::MAX);
        if kind.camps.len() < habits.max_camps {
            kind.camps.push(camp());
        } else if let Some(kept) = kind.camps.get_mut(position).filter(|kept| walk.moves.len() <= kept.moves.len()) {
            *kept = camp();
        }
    }
}

fn first_camp(start: &World, rules: &Rules, dice: &mut Dice) -> Camp {
    let mut faults = |is_allowed: bool| if is_allowed { dice.among([0, 1, 2]) } else { 0 };
    let left = Bounds {
        reorders: rules.reorders,
        requests: MAX_REQUESTS,
        timers: MAX_REQUESTS,
        width: Width::All,
        jumps: faults(!rules.jumps.is_empty()),
        crashes: faults(true).min(rules.max_crashes),
        drops: faults(rules.loses),
        duplicates: faults(rules.duplicates),
        forgeries: 0,
        loops: false,
    };
    Camp { world: start.clone(), moves: Vec::new(), left, requests_left: REQUESTS, timers_left: TIMEOUTS }
}

/// Sorts a step by the lines that it ran, by where a crash cut it short, and by the variables that it raised or lowered.
/// It doesn't matter at which process that happened.
fn kind_of(step: &Step, directions: Option<u64>) -> u64 {
    let mut digest = Digest::new();
    digest.mix(step.row.kind as u64);
    digest.mix(if step.row.has(flags::CRASHED) { step.done as u64 } else { 0 });
    for executed in &step.effects.steps {
        digest.mix_bytes(executed.label.as_bytes());
    }
    digest.mix(directions.unwrap_or_default());
    digest.value()
}

/// In which variables the process of this step is ahead of the other processes, and in which it is behind.
fn standing(relevance: &dyn Relevance, step: &Step, world: &World) -> u64 {
    let Some(own) = step.row.at_process().and_then(|process| world.host(process)?.state.as_deref()) else { return 0 };
    let states = world.hosts().iter().filter_map(|host| host.state.as_deref());
    states.map(|other| relevance.directions(own, other)).fold(0, u64::wrapping_add)
}
