//! Deprecated names of methods of the simulator, the checker and recordings.

use std::any::Any;
use std::cell::Ref;
use std::rc::Rc;

use crate::causality::{CausalOrder, CutLattice, Frontier, ProcessEvent, SentMessageInfo};
use crate::check::{
    Budget, BudgetItem, CheckRequest, FoundPath, NothingPromised, ReplayStep, Schedule, SchedulingMode, Search,
    SearchCoverage, SearchGoal, SearchProgress, SearchQuery, StagedCheck, StopReason, SymmetryError, TransitionSystem,
};
use crate::clocks::{ClockSetting, PhysicalClock};
use crate::faults::Fault;
use crate::links::{DelayDistribution, FlapSchedule, Network, TimingModel};
use crate::model::{
    Card, CardOf, FailureModel, IndicationKind, LinkGuarantee, Log, LogEntry, MessageId, MessageKind, ProcessId,
    ProcessSummary, StateHasher, Synchrony, Time, Value, Variable,
};
use crate::sim::{
    Context, DynAlgorithm, DynValue, EventKind, EventRow, ExpectedOutcome, FirstViolation, Host, InFlight, Plan,
    PropertyStatus, ScriptEntry, ScriptEntryStatus, Step, UnmetAssumption, World, prelude,
};
use crate::trace::density::{ClassCounts, EventDensity};
use crate::trace::{
    Alignment, BranchTree, ChunkedVec, ComparedSide, Decision, KnownRun, LastHeard, LocalHistoryMatch, Recording,
    RemovedBranch, ReorderRange, RunComparison, Viewpoint,
};

impl CausalOrder {
    renamed!(places_after_event => entries_since_counted(self: &Self, point: ProcessEvent) -> u32);
    renamed!(nth => number_in_lane(self: &Self, point: ProcessEvent) -> u32);
    renamed!(at => frontier_at(self: &Self, event: u32) -> Frontier);
    renamed!(depths => lamport_times(self: &Self) -> Vec<u32>);
    renamed!(lane => events_of(self: &Self, process: ProcessId) -> &[u32]);
    renamed!(torn => crossing_messages(
        self: &Self, cut: &Frontier
    ) -> impl Iterator<Item = (ProcessEvent, ProcessEvent)> + '_);
    renamed!(least_above => smallest_consistent_above(self: &Self, cut: &Frontier) -> Frontier);
    renamed!(greatest_below => largest_consistent_below(self: &Self, cut: &Frontier) -> Frontier);
}

impl CutLattice {
    renamed!(orders => order_counts(self: &Self) -> Vec<u64>);
}

impl Budget {
    renamed!(spent => after_spending(self: Self, kind: BudgetItem) -> Budget);
}

impl SearchQuery {
    renamed!(usual => for_property(world: &World, property: u8) -> SearchQuery);
    renamed!(at_pace => with_scheduling(self: Self, world: &World, pace: SchedulingMode) -> SearchQuery);
}

impl<S: TransitionSystem> Search<S> {
    renamed!(tally => progress(self: &Self) -> SearchProgress);
    renamed!(stop => stop_reason(self: &Self) -> Option<StopReason>);
    renamed!(found => found_path(self: &mut Self, property: usize) -> Option<FoundPath<S::Choice>>);
    renamed!(steps => path_length(self: &Self, property: usize) -> Option<usize>);
    renamed!(go => run_for(self: &mut Self, states: u32) -> bool);
    renamed!(is_through => is_complete_to_depth(self: &Self) -> bool);
    renamed!(is_finished => is_complete_to_depth(self: &Self) -> bool);
}

impl SearchCoverage {
    renamed!(silences => coverage_gaps(self: &Self) -> Vec<&'static str>);
}

impl StagedCheck {
    renamed!(no_deeper => with_strict_depth(world: World, request: CheckRequest) -> StagedCheck);
    renamed!(pointless => no_goal_error(world: &World, request: &CheckRequest) -> Option<NothingPromised>);
    renamed!(unalike => symmetry_error(world: &World, request: &CheckRequest) -> Option<SymmetryError>);
    renamed!(question => query(self: &Self) -> &SearchQuery);
    renamed!(tally => progress(self: &Self) -> SearchProgress);
    renamed!(waits => wait_reason(self: &Self, goal: usize) -> Option<&str>);
    renamed!(go => run_for(self: &mut Self, states: u32) -> bool);
}

impl PhysicalClock {
    renamed!(set => from_setting(setting: &ClockSetting, start: Time) -> PhysicalClock);
    renamed!(span_of => true_duration(self: &Self, micros: u64) -> u64);
    renamed!(restretched => rescaled(self: &Self, span: u64, earlier: &PhysicalClock) -> u64);
    renamed!(has_rate_of => has_same_rate(self: &Self, other: &PhysicalClock) -> bool);
}

impl Fault {
    renamed!(failures => failure_model(self: &Self) -> FailureModel);
}

impl FlapSchedule {
    renamed!(carries => arrival_time(self: &Self, departure: Time, micros: u64) -> Option<Time>);
}

impl Network {
    renamed!(const of => reliable(delay: DelayDistribution) -> Network);
    renamed!(is_unusual => has_rare_features(self: &Self) -> bool);
    renamed!(transmission => transmission_micros(self: &Self) -> u64);
}

impl TimingModel {
    renamed!(stretched => stretched_delay(self: &Self, sent: Time, micros: u64) -> u64);
    renamed!(latest => latest_arrival(self: &Self, sent: Time) -> Option<Time>);
}

impl<'a> StateHasher<'a> {
    renamed!(words => word_counts(self: &Self) -> (usize, usize));
}

impl Log {
    renamed!(prefix => prefix_digest(self: &Self, index: u32) -> u64);
    renamed!(from => entries_from(self: &Self, index: u32) -> impl Iterator<Item = LogEntry> + '_);
}

impl Value {
    renamed!(words => to_phrase(self: &Self) -> String);
}

impl dyn DynValue {
    renamed!(digest_by => digest_renamed(self: &Self, names: Option<&[u64]>) -> u64);
    renamed!(bare => without_links(self: &Self) -> &dyn Any);
}

impl World {
    renamed!(process_print => process_fingerprint_renamed(
        self: &Self, process: ProcessId, names: Option<&[u64]>
    ) -> u64);
    renamed!(surroundings_print => surroundings_fingerprint_renamed(self: &Self, names: &[u64]) -> u64);
    renamed!(behaviour => algorithm(self: &Self) -> &Rc<dyn DynAlgorithm>);
    renamed!(slots => hosts(self: &Self) -> &[Rc<Host>]);
    renamed!(slot => host(self: &Self, process: ProcessId) -> Option<&Host>);
    renamed!(lamps => property_statuses(self: &Self) -> Vec<PropertyStatus>);
    renamed!(lamp => property_status(self: &Self, property: u8) -> PropertyStatus);
    renamed!(broken => violations(self: &Self) -> &[FirstViolation]);
    renamed!(next_cue => next_entry(self: &Self) -> Option<&ScriptEntry>);
    renamed!(cue_states => script_status(self: &Self) -> Vec<ScriptEntryStatus>);
    renamed!(forget_judgement => clear_violations(self: &mut Self));
    renamed!(put_back => restore_deliveries(self: &mut Self, before: &World, except: &[MessageId]));
    renamed!(has_luck => uses_randomness(self: &Self) -> bool);
}

impl InFlight {
    renamed!(print => fingerprint_renamed(self: &Self, names: &[u64]) -> u64);
}

impl Host {
    renamed!(physical => physical_clock(self: &Self) -> Option<&PhysicalClock>);
}

impl ExpectedOutcome {
    renamed!(unkept => failed_property(self: Self) -> Option<&'static str>);
}

impl EventKind {
    renamed!(is_done => is_injected_fault(self: Self) -> bool);
}

impl RemovedBranch {
    renamed!(place => index(self: &Self) -> usize);
}

impl BranchTree {
    renamed!(replace_branches => add_from_document(
        self: &mut Self,
        name: String,
        parent: usize,
        from: u32,
        decisions: Vec<Decision>,
        script: Option<Vec<ScriptEntry>>
    ));
    renamed!(shared => last_shared_event(self: &Self, one: usize, other: usize) -> u32);
    renamed!(reprogram => replace_script(
        self: &mut Self, branch: usize, event: u32, plan: (Vec<ScriptEntry>, &[Decision]), name: String
    ) -> (usize, u32));
    renamed!(regrow => add_from_document(
        self: &mut Self,
        name: String,
        parent: usize,
        from: u32,
        decisions: Vec<Decision>,
        script: Option<Vec<ScriptEntry>>
    ));
}

impl<T: Clone> ChunkedVec<T> {
    renamed!(first => first_index(self: &Self) -> usize);
    renamed!(held => retained_len(self: &Self) -> usize);
    renamed!(forget => forget_before(self: &mut Self, index: usize));
}

impl LocalHistoryMatch {
    renamed!(is_twin => is_indistinguishable(self: &Self) -> bool);
}

impl RunComparison {
    renamed!(linked => aligned_event(
        self: &Self, recordings: [&Recording; 2], side: ComparedSide, event: u32, align: Alignment
    ) -> u32);
    renamed!(alike => local_history_match(self: &Self, process: ProcessId, until: [u32; 2]) -> LocalHistoryMatch);
}

impl EventDensity {
    renamed!(grain => block_len(self: &Self) -> u32);
    renamed!(each => group_size(self: &Self) -> u16);
    renamed!(before => counts_before(self: &Self, group: usize, event: u32) -> ClassCounts);
}

impl Recording {
    renamed!(carries => sent_message_info(self: &Self, serial: u32) -> Option<SentMessageInfo>);
    renamed!(before => last_event_before(self: &Self, at: Time) -> u32);
    renamed!(needed_for => minimal_violating_cut(self: &Self, event: u32, property: u8) -> Frontier);
    renamed!(known_to => knowledge_of(
        self: &Self, process: ProcessId, event: u32, earlier: Option<&KnownRun>
    ) -> Option<KnownRun>);
    renamed!(room => reorder_range(self: &Self, event: u32) -> Option<ReorderRange>);
    renamed!(reprogrammed => rerun_with_script(
        self: &Self, script: Vec<ScriptEntry>, decisions: &[Decision]
    ) -> (Recording, u32));
    renamed!(rebased => truncated_with(
        self: &Self, event: u32, decisions: impl IntoIterator<Item = Decision>
    ) -> Recording);
    renamed!(history => causal_order(self: &Self) -> Ref<'_, CausalOrder>);
    renamed!(behaviour => algorithm(self: &Self) -> &Rc<dyn DynAlgorithm>);
    renamed!(shortfalls => unmet_assumptions(self: &Self) -> Vec<UnmetAssumption>);
}

impl Viewpoint {
    renamed!(of => last_heard(self: &Self, process: ProcessId) -> Option<LastHeard>);
    renamed!(is_blank => never_heard_of(self: &Self, process: ProcessId) -> bool);
}

impl KnownRun {
    renamed!(place => known_event_number(self: &Self, event: u32) -> Option<u32>);
}

impl ReplayStep {
    renamed!(make => apply(self: &Self, world: &mut World, step: &mut Step) -> bool);
}

impl Schedule {
    renamed!(without_what_it_does_not_need => minimised(
        self: Self, world: &World, property: u8, goal: SearchGoal
    ) -> Schedule);
    renamed!(without_faults_it_does_not_need => with_fewest_faults(
        self: Self, world: &World, pace: SchedulingMode, property: u8, goal: SearchGoal
    ) -> Schedule);
    renamed!(replay_what_can_be => replay_possible(self: &Self, world: &World) -> (World, usize));
}

impl Synchrony {
    renamed!(words => label(self: Self) -> &'static str);
}

impl FailureModel {
    renamed!(words => label(self: Self) -> &'static str);
}

impl LinkGuarantee {
    renamed!(words => label(self: Self) -> &'static str);
}

impl MessageKind {
    renamed!(const lowered => deeper(self: Self, by: u8) -> MessageKind);
}

impl Variable {
    renamed!(lowered => deeper(self: Self, by: u8) -> Variable);
}

impl dyn DynAlgorithm + '_ {
    renamed!(below => uses(self: &Self) -> &[&'static Card]);
    renamed!(shortfall => unmet_assumption(self: &Self) -> Option<&'static str>);
    renamed!(refuses => refusal(self: &Self, state: &dyn DynValue, offer: u8, argument: u32) -> Option<&'static str>);
    renamed!(portrait => summary(self: &Self, state: &dyn DynValue, processes: u16) -> ProcessSummary);
    renamed!(leads => has_leader(self: &Self) -> bool);
    renamed!(measured => charted(self: &Self) -> &[&str]);
    renamed!(measures => chart_values(self: &Self, state: &dyn DynValue) -> Vec<u32>);
    renamed!(answers => ends_request(self: &Self) -> &[IndicationKind]);
    renamed!(fills => counts_for(
        self: &Self, state: &dyn DynValue, from: ProcessId, message: &dyn DynValue
    ) -> Option<u8>);
    renamed!(draws_reach_states => random_reaches_state(self: &Self) -> bool);
}

impl Plan {
    renamed!(shortfalls => unmet_assumptions(self: &Self, card: &CardOf<'_>) -> Vec<UnmetAssumption>);
}

impl EventRow {
    renamed!(nobodys => outside_any_process() -> EventRow);
}

impl<A: prelude::Algorithm> Context<'_, A> {
    renamed!(draw => random_below(self: &mut Self, bound: u64) -> u64);
    renamed!(amend => update_stable(self: &mut Self, change: impl Fn(&mut A::Stable) + 'static));
}
