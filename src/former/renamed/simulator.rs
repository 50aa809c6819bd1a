//! Deprecated names of methods of the simulator, the checker and recordings.

use crate::causality::{CausalOrder, CutLattice, Frontier, ProcessEvent, SentMessageInfo};
use crate::check::{
    Budget, BudgetItem, CheckRequest, FoundPath, NothingPromised, SchedulingMode, Search, SearchCoverage,
    SearchProgress, SearchQuery, StagedCheck, StopReason, SymmetryError, TransitionSystem,
};
use crate::clocks::{ClockSetting, PhysicalClock};
use crate::faults::Fault;
use crate::links::{DelayDistribution, FlapSchedule, Network, TimingModel};
use crate::model::{FailureModel, Log, LogEntry, ProcessId, StateHasher, Time, Value};
use crate::sim::{DynValue, EventKind, ExpectedOutcome, Host, InFlight, ScriptEntry, World};
use crate::trace::density::{ClassCounts, EventDensity};
use crate::trace::{
    Alignment, BranchTree, ChunkedVec, ComparedSide, Decision, KnownRun, LastHeard, LocalHistoryMatch, Recording,
    RemovedBranch, RunComparison, Viewpoint,
};

impl CausalOrder {
    renamed!(places_after_event => entries_since_counted(self: &Self, point: ProcessEvent) -> u32);
    renamed!(nth => number_in_lane(self: &Self, point: ProcessEvent) -> u32);
    renamed!(at => frontier_at(self: &Self, event: u32) -> Frontier);
    renamed!(depths => lamport_times(self: &Self) -> Vec<u32>);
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
}

impl PhysicalClock {
    renamed!(set => from_setting(setting: &ClockSetting, start: Time) -> PhysicalClock);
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
}

impl World {
    renamed!(process_print => process_fingerprint_renamed(self: &Self, process: ProcessId, names: Option<&[u64]>) -> u64);
    renamed!(surroundings_print => surroundings_fingerprint_renamed(self: &Self, names: &[u64]) -> u64);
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
    renamed!(replace_branches => add_from_document(self: &mut Self, name: String, parent: usize, from: u32, decisions: Vec<Decision>, script: Option<Vec<ScriptEntry>>));
    renamed!(shared => last_shared_event(self: &Self, one: usize, other: usize) -> u32);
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
    renamed!(linked => aligned_event(self: &Self, recordings: [&Recording; 2], side: ComparedSide, event: u32, align: Alignment) -> u32);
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
}

impl Viewpoint {
    renamed!(of => last_heard(self: &Self, process: ProcessId) -> Option<LastHeard>);
    renamed!(is_blank => never_heard_of(self: &Self, process: ProcessId) -> bool);
}

impl KnownRun {
    renamed!(place => known_event_number(self: &Self, event: u32) -> Option<u32>);
}
