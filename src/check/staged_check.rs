//! Search in rounds, which answers a request for each of its properties.
//!
//! By default a search first follows the plan alone. A counterexample from that round is replayed without the clock and
//! shortened until none of its steps can be left out (`shorten.rs`). Then the search looks for one with fewer steps:
//! first with no more timers, requests and faults than the known one takes, then with as many as the script has. If the
//! plan alone shows nothing, all orders are searched, without faults and then with them. Where any order or random
//! order is asked for, the plan is not followed first.
//!
//! Each exhausted round is a proof within its budget, which is named with the answer. Without one the answer says that
//! another counterexample may be shorter. Each answer also names its last round, what of the algorithm its budget
//! leaves no room for, and the limit that ended it. At last, faults that a counterexample does not need are left out
//! (`schedule.rs`).

use thiserror::Error;

use super::budget::{BUDGET_FAULTS, Budget, BudgetItem as Budgeted};
use super::choice::{ReplayStep, SearchChoice};
use super::query::{SchedulingMode, SearchGoal, SearchQuery};
use super::schedule::Schedule;
use super::search::{Search, SearchLimits, SearchOrder, SearchProgress, StopReason};
use super::symmetry::{Symmetry, SymmetryError};
use super::transition_system::TransitionSystem;
use super::world_system::WorldSystem;
use crate::model::interned;
use crate::sim::{Action, PropertyKind, World};

/// Request for a check. Most of it may be left open.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckRequest {
    /// Goals, each with the index of its property in the algorithm's list.
    pub goals: Vec<(u8, SearchGoal)>,
    /// Scheduling mode; `None` chooses the one that each property needs.
    pub pace: Option<SchedulingMode>,
    /// Budget; `None` makes the usual rounds.
    pub budget: Option<Budget>,
    /// Whether a message that has arrived can arrive again.
    pub repeats: bool,
    /// Whether states that differ only by renaming interchangeable processes count as one, where that is possible.
    pub symmetry: bool,
    pub order: SearchOrder,
    /// Limits. The limit of states is for each property, whatever the others take.
    pub limits: SearchLimits,
}

/// Error: there is no property to search for.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{algorithm} promises nothing that could be searched for: a search needs a property")]
pub struct NothingPromised {
    pub algorithm: &'static str,
}

/// Search in rounds, in progress.
pub struct StagedCheck {
    world: World,
    request: CheckRequest,
    /// Least depth of a search by the clock.
    min_clock_depth: u32,
    rounds: Vec<Round>,
    round_index: usize,
    search: Search<WorldSystem>,
    found: Vec<Option<Counterexample>>,
    /// Whether each goal is settled: its last round was searched completely, or found the nearest counterexample.
    settled: Vec<bool>,
    /// Coverage of the last round that searched for each goal.
    coverage: Vec<Option<SearchCoverage>>,
    wait_reasons: Vec<Option<String>>,
    /// Number of states that may still be searched for each goal.
    states_left: Vec<u32>,
    stop: Option<StopReason>,
    states: u64,
    transitions: u64,
    depth: u32,
    bytes: usize,
}

#[derive(Clone)]
struct Round {
    query: SearchQuery,
    /// Goals of the round, as indices into those of the request.
    goals: Vec<usize>,
    purpose: RoundPurpose,
}

/// Purpose of a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RoundPurpose {
    /// Follows the plan alone.
    Plan,
    /// Looks for a shorter counterexample that needs no more than the known one.
    Shorten,
    Search,
}

/// Counterexample or witness for one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterexample {
    pub schedule: Schedule,
    pub pace: SchedulingMode,
    /// Budget that the schedule takes.
    pub used: Budget,
    /// Budget within which no run with fewer steps exists; this schedule fits into it. `None` if that is not proved.
    pub shortest: Option<Budget>,
    /// Whether none of its steps can be left out.
    pub minimal: bool,
}

/// Coverage of the last round that searched for one property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchCoverage {
    pub pace: SchedulingMode,
    pub budget: Budget,
    /// Number of distinct states.
    pub states: u32,
    pub depth: u32,
    /// Whether all states within the budget were searched.
    pub whole: bool,
    /// Limit that ended the round.
    pub stop: Option<StopReason>,
    /// Whether a timer was set that could not fire.
    has_unfired_timer: bool,
    /// Whether there are requests, but none could be made.
    has_unmade_request: bool,
    /// Whether no later round remains that would allow more.
    is_last_round: bool,
}

impl SearchCoverage {
    /// Parts of the algorithm that the budget left no room for, in words.
    pub fn coverage_gaps(&self) -> Vec<&'static str> {
        let gaps = [(self.has_unfired_timer, "no timer fires"), (self.has_unmade_request, "nothing is requested")];
        gaps.into_iter().filter_map(|(is_so, gaps)| is_so.then_some(gaps)).collect()
    }
}

impl Counterexample {
    /// Whether the initial state shows the goal already.
    pub fn is_at_start(&self) -> bool {
        self.schedule.choices.is_empty()
    }
}

/// Result for one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PropertyResult {
    Found(Counterexample),
    /// No counterexample: everything within the budget was searched.
    Nothing(SearchCoverage),
    /// Unknown: the search ended before that, or before it came to this property at all.
    Unknown(Option<SearchCoverage>),
}

impl StagedCheck {
    /// Begins a search. By the clock, where there are few choices and many steps, it goes deeper than the request says.
    pub fn new(world: World, request: CheckRequest) -> StagedCheck {
        StagedCheck::with_min_clock_depth(world, request, MIN_CLOCK_DEPTH)
    }

    /// Begins a search in which no path has more steps than the request says.
    pub fn with_strict_depth(world: World, request: CheckRequest) -> StagedCheck {
        StagedCheck::with_min_clock_depth(world, request, 0)
    }

    fn with_min_clock_depth(world: World, request: CheckRequest, min_clock_depth: u32) -> StagedCheck {
        let mut rounds = plan_rounds(&world, &request);
        // Where nothing is to be found, the first state is enough.
        let states = if request.goals.is_empty() { 1 } else { request.limits.states };
        let search = begin_round(&world, &mut rounds[0], &request, min_clock_depth, states, None);
        let count = request.goals.len();
        let (found, settled, searched) = (vec![None; count], vec![false; count], vec![None; count]);
        let (states, transitions, depth, bytes) = (0, 0, 0, 0);
        let (states_left, stop) = (vec![request.limits.states; count], None);
        StagedCheck {
            world,
            request,
            min_clock_depth,
            rounds,
            round_index: 0,
            search,
            found,
            settled,
            coverage: searched,
            wait_reasons: vec![None; count],
            states_left,
            stop,
            states,
            transitions,
            depth,
            bytes,
        }
    }

    /// Expands at most `states` states. Returns whether the search is over.
    pub fn run_for(&mut self, states: u32) -> bool {
        if !self.search.run_for(states) {
            return false;
        }
        self.record_round();
        self.add_shortening_rounds();
        let progress = self.search.progress();
        for &goal in &self.rounds[self.round_index].goals {
            self.states_left[goal] = self.states_left[goal].saturating_sub(progress.states);
        }
        let next = (self.round_index + 1..self.rounds.len())
            .find(|&round| self.rounds[round].goals.iter().any(|&goal| self.is_open(goal, round)));
        let Some(next) = next else { return true };
        self.stop = self.stop();
        self.states += u64::from(progress.states);
        self.transitions += progress.generated;
        self.depth = self.depth.max(progress.depth);
        self.bytes = self.bytes.max(progress.bytes);
        let mut goals = std::mem::take(&mut self.rounds[next].goals);
        goals.retain(|&goal| self.is_open(goal, next));
        let bound = goals
            .iter()
            .map(|&goal| self.found[goal].as_ref().map(|it| (it.schedule.choices.len() as u32).saturating_sub(1)));
        let bound = bound.collect::<Option<Vec<u32>>>().and_then(|all| all.into_iter().max());
        let states = goals.iter().map(|&goal| self.states_left[goal]).max().unwrap_or(0);
        let round = &mut self.rounds[next];
        round.query.goals = goals.iter().map(|&goal| self.request.goals[goal]).collect();
        round.goals = goals;
        self.round_index = next;
        self.search =
            begin_round(&self.world, &mut self.rounds[next], &self.request, self.min_clock_depth, states, bound);
        false
    }

    /// Whether this round is to search for a goal. Once a counterexample is known, only the rounds that may find a
    /// shorter one remain.
    fn is_open(&self, goal: usize, round: usize) -> bool {
        let open = !self.settled[goal] && self.states_left[goal] > 0;
        open && (self.is_last_round(goal, round)
            || self.found[goal].is_none()
            || self.rounds[round].purpose == RoundPurpose::Shorten)
    }

    /// Whether no later round searches for this goal.
    fn is_last_round(&self, goal: usize, round: usize) -> bool {
        self.rounds[round + 1..].iter().all(|later| !later.goals.contains(&goal))
    }

    /// Shortens the counterexamples that the plan alone has shown, and adds rounds that look for shorter ones within
    /// the same budget.
    fn add_shortening_rounds(&mut self) {
        let Round { goals, purpose, .. } = self.rounds[self.round_index].clone();
        if purpose != RoundPurpose::Plan || self.request.budget.is_some() {
            return;
        }
        for goal in goals {
            let Some(counterexample) = self.found[goal].as_ref().filter(|counterexample| !counterexample.is_at_start())
            else {
                continue;
            };
            let Some(usual) = self.rounds.iter().rfind(|round| round.goals.contains(&goal)).cloned() else { continue };
            if usual.query.pace != SchedulingMode::Free {
                continue;
            }
            let (property, wanted) = self.request.goals[goal];
            let query = SearchQuery {
                budget: Budget::any(),
                goals: vec![(property, wanted)],
                symmetry: None,
                ..usual.query.clone()
            };
            let moves: Vec<ReplayStep> = counterexample.schedule.moves().cloned().collect();
            let mut system = WorldSystem::new(self.world.clone(), query.clone());
            let path = system.choices_of_replay(&self.world, &moves);
            let Some(path) = system.minimise_path(&path) else { continue };
            let path: Vec<SearchChoice> = path.iter().map(|on_link| on_link.choice).collect();
            let Some(schedule) = self.schedule_of_path(&query, &path, None) else { continue };
            let schedule = schedule.with_fewest_faults(&self.world, SchedulingMode::Free, property, wanted);
            if self.min_clock_depth == 0 && schedule.choices.len() as u64 > u64::from(self.request.limits.depth) {
                continue;
            }
            let used = budget_used(&path, SchedulingMode::Free);
            // The shortening round allows no more faults than the usual round.
            let shortening = BUDGET_FAULTS.iter().fold(used, |shortening, &kind| {
                shortening.set(kind, shortening.of(kind).min(usual.query.budget.of(kind)))
            });
            self.found[goal] =
                Some(Counterexample { schedule, pace: SchedulingMode::Free, used, shortest: None, minimal: true });
            let shortening = Round {
                query: SearchQuery { budget: shortening, ..query },
                goals: vec![goal],
                purpose: RoundPurpose::Shorten,
            };
            self.rounds.insert(self.round_index + 1, shortening);
        }
    }

    /// Reason why this request has nothing to search for; `None` if it has.
    pub fn no_goal_error(world: &World, request: &CheckRequest) -> Option<NothingPromised> {
        let algorithm = interned(world.algorithm().card().name);
        request.goals.is_empty().then_some(NothingPromised { algorithm })
    }

    /// Reason why no round of this search can use symmetry reduction; `None` if one can.
    pub fn symmetry_error(world: &World, request: &CheckRequest) -> Option<SymmetryError> {
        let rounds = plan_rounds(world, request);
        let mut timeless = rounds
            .iter()
            .filter(|round| round.query.pace == SchedulingMode::Free && !seeks_cycles(world, round, request));
        timeless.next().map_or(Some(SymmetryError::Time), |round| Symmetry::of(world, &round.query.requests).err())
    }

    /// Number of the current round, from 1, and number of all rounds.
    pub fn round(&self) -> (usize, usize) {
        (self.round_index + 1, self.rounds.len())
    }

    /// Query of the current round.
    pub fn query(&self) -> &SearchQuery {
        &self.rounds[self.round_index].query
    }

    /// Progress of the current round.
    pub fn progress(&self) -> SearchProgress {
        self.search.progress()
    }

    /// Totals over all rounds: distinct states, transitions, the greatest depth and the most bytes of memory.
    pub fn totals(&self) -> (u64, u64, u32, usize) {
        let SearchProgress { states, generated, depth, bytes, .. } = self.search.progress();
        let (total_states, transitions) = (self.states + u64::from(states), self.transitions + generated);
        (total_states, transitions, self.depth.max(depth), self.bytes.max(bytes))
    }

    /// Limit that ended a round.
    pub fn stop(&self) -> Option<StopReason> {
        self.round_stop().or(self.stop)
    }

    /// Limit that ended the current round. The limit of depth does not count if a counterexample is known for every
    /// goal.
    fn round_stop(&self) -> Option<StopReason> {
        let known = self.rounds[self.round_index].goals.iter().all(|&goal| self.found[goal].is_some());
        self.search.stop_reason().filter(|stop| *stop != StopReason::Depth || !known)
    }

    /// Counterexample for this goal that an earlier round has found, while others look for one with fewer steps.
    pub fn best_counterexample(&self, goal: usize) -> Option<&Counterexample> {
        self.found.get(goal)?.as_ref()
    }

    /// Result for this goal so far. It is valid also if the search is stopped early.
    pub fn answer(&mut self, goal: usize) -> PropertyResult {
        self.record_round();
        let searched = self.coverage.get(goal).copied().flatten();
        match (self.found.get(goal).cloned().flatten(), searched) {
            (Some(counterexample), _) => PropertyResult::Found(counterexample),
            (None, Some(searched)) if searched.whole && searched.is_last_round => PropertyResult::Nothing(searched),
            (None, searched) => PropertyResult::Unknown(searched),
        }
    }

    /// Reason why a liveness property may wait for ever without being violated, because the assumptions allow it;
    /// `None` where no such state was seen.
    pub fn wait_reason(&self, goal: usize) -> Option<&str> {
        self.wait_reasons.get(goal)?.as_deref()
    }

    /// Records the results of the current round.
    fn record_round(&mut self) {
        let Round { query, goals, purpose } = self.rounds[self.round_index].clone();
        let SearchProgress { states, depth, .. } = self.search.progress();
        let whole = self.search.is_exhausted();
        let has_unfired_timer = self.search.system.has_unfired_timer.get();
        let scripted =
            |world: &World| world.plan().script.iter().any(|entry| matches!(entry.act, Action::Request { .. }));
        let covers_requests = query.budget.allows(Budgeted::Requests)
            || query.requests.is_empty()
            || (query.pace == SchedulingMode::Clock && scripted(&self.world));
        let finds_shortest = purpose != RoundPurpose::Plan && !matches!(self.request.order, SearchOrder::Random { .. });
        for (index, &goal) in goals.iter().enumerate() {
            let waits = self.search.system.wait_reasons.borrow().get(index).cloned().flatten();
            self.wait_reasons[goal] = self.wait_reasons[goal].take().or(waits);
            let last = self.is_last_round(goal, self.round_index);
            let SearchQuery { pace, budget, .. } = query;
            let stop = self.search.stop_reason();
            self.coverage[goal] = Some(SearchCoverage {
                pace,
                budget,
                states,
                depth,
                whole,
                stop,
                has_unfired_timer,
                has_unmade_request: !covers_requests,
                is_last_round: last,
            });
            if self.settled[goal] {
                continue;
            }
            // Of runs that never end, the first that is found need not be the one with the fewest steps.
            let endless = query.pace == SchedulingMode::Free && is_eventual(&self.world, self.request.goals[goal]);
            let within = (finds_shortest && !endless).then_some(query.budget);
            if let Some((schedule, used)) = self.found_schedule(&query, index) {
                let at_start = schedule.choices.is_empty();
                let shortest = if at_start { Some(query.budget) } else { within };
                self.found[goal] = Some(Counterexample { schedule, pace: query.pace, used, shortest, minimal: false });
                self.settled[goal] = at_start || (finds_shortest && purpose == RoundPurpose::Search);
            } else if self.search.is_finished()
                && let Some(counterexample) = &mut self.found[goal]
            {
                // No counterexample is shorter.
                if counterexample.used.fits(query.budget) {
                    counterexample.shortest = within;
                }
                self.settled[goal] = purpose == RoundPurpose::Search;
            }
        }
    }

    fn found_schedule(&mut self, query: &SearchQuery, index: usize) -> Option<(Schedule, Budget)> {
        let found = self.search.found_path(index)?;
        let mut schedule = self.schedule_of_path(query, &found.way, found.round)?;
        let (property, wanted) = query.goals[index];
        if matches!(self.request.order, SearchOrder::Random { .. }) || query.pace == SchedulingMode::Clock {
            schedule = schedule.minimised(&self.world, property, wanted);
        }
        schedule = schedule.with_fewest_faults(&self.world, query.pace, property, wanted);
        let schedule = schedule.in_causal_order(&self.world, query.pace, property, wanted);
        Some((schedule, budget_used(&found.way, query.pace)))
    }

    /// Schedule for the choices of a path from the start.
    fn schedule_of_path(&self, query: &SearchQuery, path: &[SearchChoice], round: Option<usize>) -> Option<Schedule> {
        let mut system = WorldSystem::new(self.world.clone(), query.clone());
        let (mut choices, mut state) = (Vec::new(), system.start());
        for &choice in path {
            choices.push(system.moves(&state, choice)?);
            state = system.after(&state, choice)?;
        }
        Some(Schedule { choices, round })
    }
}

fn budget_used(path: &[SearchChoice], pace: SchedulingMode) -> Budget {
    let kinds = path.iter().flat_map(|choice| choice.costs(pace));
    kinds.fold(Budget::default(), |used, kind| used.set(kind, used.of(kind).saturating_add(1)))
}

/// Rounds of a search, in order. There is at least one, also if there is no goal.
fn plan_rounds(world: &World, request: &CheckRequest) -> Vec<Round> {
    let mut rounds: Vec<Round> = Vec::new();
    if request.goals.is_empty() {
        let query = SearchQuery { goals: Vec::new(), ..SearchQuery::for_property(world, 0) };
        rounds.push(Round { query, goals: Vec::new(), purpose: RoundPurpose::Search });
    }
    for (goal, &(property, _)) in request.goals.iter().enumerate() {
        let mut full = SearchQuery::for_property(world, property);
        full.repeats = request.repeats;
        if let Some(pace) = request.pace.filter(|pace| *pace != full.pace) {
            full = full.with_scheduling(world, pace);
        }
        let mut queries = Vec::new();
        match request.budget {
            Some(budget) => queries.push((SearchQuery { budget, ..full }, RoundPurpose::Search)),
            None => {
                // The plan is not followed where somebody asks for another way to search.
                let follows =
                    request.pace != Some(SchedulingMode::Free) && !matches!(request.order, SearchOrder::Random { .. });
                let plan = SearchQuery { pace: SchedulingMode::Clock, budget: Budget::default(), ..full.clone() };
                queries.extend(follows.then_some((plan, RoundPurpose::Plan)));
                let without_faults = BUDGET_FAULTS.iter().fold(full.budget, |budget, kind| budget.set(*kind, 0));
                queries.extend(
                    (without_faults != full.budget)
                        .then(|| (SearchQuery { budget: without_faults, ..full.clone() }, RoundPurpose::Search)),
                );
                queries.push((full, RoundPurpose::Search));
            }
        }
        for (query, purpose) in queries {
            let same = |round: &&mut Round| {
                round.purpose == purpose && (round.query.pace, round.query.budget) == (query.pace, query.budget)
            };
            match rounds.iter_mut().find(same) {
                Some(round) => round.goals.push(goal),
                None => rounds.push(Round { query, goals: vec![goal], purpose }),
            }
        }
    }
    for round in &mut rounds {
        round.query.goals = round.goals.iter().map(|&goal| request.goals[goal]).collect();
    }
    // What only follows the plan costs nothing and comes first; the others keep their order.
    let (following, mut others): (Vec<_>, Vec<_>) =
        rounds.into_iter().partition(|round| round.purpose == RoundPurpose::Plan);
    let allows_faults = |round: &Round| BUDGET_FAULTS.iter().any(|kind| round.query.budget.allows(*kind));
    let (with_faults, without_faults): (Vec<_>, Vec<_>) = others.drain(..).partition(allows_faults);
    following.into_iter().chain(without_faults).chain(with_faults).collect()
}

/// Whether a round looks for cycles: only liveness properties can be violated by one, and only where time stands still
/// can a run repeat itself.
fn seeks_cycles(world: &World, round: &Round, request: &CheckRequest) -> bool {
    let eventual = round.query.goals.iter().any(|goal| is_eventual(world, *goal));
    request.limits.cycles && round.query.pace == SchedulingMode::Free && eventual
}

/// Begins a round. `bound` is the length of a known counterexample: nothing longer is searched.
fn begin_round(
    world: &World,
    round: &mut Round,
    request: &CheckRequest,
    min_clock_depth: u32,
    states: u32,
    bound: Option<u32>,
) -> Search<WorldSystem> {
    let mut limits = SearchLimits { states, ..request.limits };
    // Where the clock decides there are few choices and many steps.
    if round.query.pace == SchedulingMode::Clock {
        limits.depth = limits.depth.max(min_clock_depth);
        limits.sleep = false;
    }
    limits.depth = bound.map_or(limits.depth, |bound| limits.depth.min(bound));
    limits.cycles = seeks_cycles(world, round, request);
    // Symmetry reduction hides which process a cycle treats unfairly.
    if request.symmetry && round.query.pace == SchedulingMode::Free && !limits.cycles {
        round.query.symmetry = Symmetry::of(world, &round.query.requests).ok();
    }
    Search::new(WorldSystem::new(world.clone(), round.query.clone()), request.order, limits)
}

/// Whether the goal is a run that violates a liveness property.
fn is_eventual(world: &World, (property, goal): (u8, SearchGoal)) -> bool {
    let info = world.algorithm().properties().get(usize::from(property));
    goal == SearchGoal::Violation && info.is_some_and(|info| info.kind != PropertyKind::Always)
}

/// Least depth of a search by the clock, in events.
const MIN_CLOCK_DEPTH: u32 = 5_000;
