//! Items that Orrery's other crates need, but that are not part of the public API.
//!
//! `orrery` re-exports whole layers, so anything that a layer exports is public and promised. An item that only Orrery
//! needs is declared `pub` in a `pub(crate)` module and listed here instead.

pub use crate::check::memory::report_memory;
pub use crate::check::narrow_gaps::{SearchLeeway, unexplored};
pub use crate::check::plain::{
    Coverage, Extent, Finding, Freedom, PlainAssistant, PlainCheck, PlainLimits, PlayedScenario, ReportInbox, Subject,
    script_so_far, with_commas,
};
pub use crate::check::staged_check::{end_round, symmetric_queries};
pub use crate::check::threads::{MAX_SEARCH_THREADS, SearchThreads};
pub use crate::check::unjudged::Unjudged;
pub use crate::grading::assignment::{Assignment, Requirement, Signature};
pub use crate::grading::outcome::{StageFailure, StageOutcome, StageProgress};
pub use crate::grading::replay::Replay;
pub use crate::grading::run::{InterfaceEvent, InterfaceKind, StageRun};
pub use crate::grading::stage::Stage;
pub use crate::grading::stage_check::StageCheck;
pub use crate::history::notes::{describe_lines, likely_initial_value, nil_read_note, no_success_note};
pub use crate::history::read::read_with_skipped_lines;
pub use crate::measures::{
    Amount, Buckets, Collector, FaultInterval, Level, MeasureSummary, MeasuredRun, Measurements, Outage, PlanChange,
    Reading, RunLimit, RunSummary, Series, Spread, Statistic, StopReason, SweepPoint, SweepValuesError, SweptSetting,
    Window, duration_text, read_values, round_step, round_values,
};
pub use crate::model::argument::Argument;
pub use crate::model::compact_sort::compact_sort;
pub use crate::model::hash_wrappers::SafetyOnly;
pub use crate::model::process_parts::{MAX_CELLS, PartForm, PartsData, ProcessPart, pips};
pub use crate::model::range_set::ranges_of;
pub use crate::model::shared_list::SharedList;
pub use crate::model::shared_map::SharedMap;
pub use crate::model::state_picture::{Arrowhead, Part, PictureData, Place};
pub use crate::model::words::listed;
pub use crate::program::advice::enable_advice;
pub use crate::program::assignment::error::{AssignmentError, AssignmentProblem, SourceFile};
pub use crate::program::assignment::joined::{enable_graded_runs, is_graded_run};
pub use crate::program::assignment::teacher::is_assignment;
pub use crate::program::characters::position_of_words;
pub use crate::program::lexer::{Token, TokenLine, tokenise};
pub use crate::program::margin::unindented_lines;
pub use crate::program::new_text::parse_new_program;
pub use crate::program::output::timer_index;
pub use crate::program::parse_atoms::is_keyword;
pub use crate::program::scenario_text::{charts_header, code_lines, continues_scenario, section_lines};
pub use crate::program::syntax::{ExprKind, Statement, StatementKind, Storage};
pub use crate::program::traced_line::{LineRole, TracedLine};
pub use crate::program::warning::{ProgramWarning, program_warnings};
pub use crate::program_run::monitors::Monitors;
pub use crate::program_run::process::ProcessState;
pub use crate::program_run::scenarios::question_form::{
    ExpectedStatus, Happening, Operand, ScenarioAnswer, ScenarioChange, ScenarioCondition, ScenarioEvent,
    ScenarioQuestion, ScenarioTurn, ScenarioVariable,
};
pub use crate::program_run::scenarios::{
    Annotation, Beside, DeclaredExperiment, ExperimentError, FormerProgram, ListedProgram, ListedScenario,
    ListedScenarios, NamedValues, Opening, PlaygroundSection, ProgramScenario, RequestLabels, ScenarioError,
    ScenarioProblem, ScenarioReport, quantity_variable, scenarios,
};
pub use crate::program_run::settings::with_first_requests;
pub use crate::program_run::typed_values::{typed_stable_variables, typed_variables};
pub use crate::program_run::unsent::UnsentMessages;
pub use crate::raft_lab::{
    Call, CallFailure, CallKind, Entry, EntryId, Field, Findings, LabError, LabProblem, LabRecording, Observation,
    Rule, ShownRole, ShownState, Step, StepKind, is_lab_recording,
};
pub use crate::recorded::fields::FieldChoices;
pub use crate::recorded::input::{RecordInput, read_inputs};
pub use crate::recorded::lab::{LabMessage, LabRun, lab_of, lab_opening_step, read_kept_text};
pub use crate::recorded::remarks::{RemarkGroup, remark_groups};
pub use crate::recorded::stored::{enable_run_writers, run_writers};
pub use crate::sim::appearance::{Gauge, parts_of};
pub use crate::sim::arguments::{arguments_of, arguments_text, only_argument};
pub use crate::sim::assumptions::{has_fifo_link, percent, set_fifo, unmet_by_actions};
pub use crate::sim::budget::{Limit, exceeds_property_work};
pub use crate::sim::directive::{Directive, wait_text};
pub use crate::sim::indication_pattern::{IndicationPattern, has_words};
pub use crate::sim::instances::Repetition;
pub use crate::sim::linearizable::{RETRY, operands, with_linearizability};
pub use crate::sim::link_change::LinkChange;
pub use crate::sim::long_lists::{cell_items, entry_count};
pub use crate::sim::play::{
    LoadName, default_interval_ms, experiment_plan, kept_in_experiments, main_offer, playground_on_graph,
    playground_plan, typical_delay,
};
pub use crate::sim::property_subject::property_subject;
pub use crate::sim::recorded_as::{KnownAlgorithm, replay_as, replay_position, replayed_message};
pub use crate::sim::setting_label::{SettingLabel, setting_labels};
pub use crate::sim::spare_ghost::copy_of_ghost;
pub use crate::sim::start::indications_at_start;
pub use crate::sim::state_row::QuorumGoal;
pub use crate::sim::stored::{StoredItem, versions_value};
pub use crate::sim::verdict::{CutShort, OpenQuestions, PropertyRemark, RunVerdict, Undecided};
pub use crate::sim::view_spec::{
    branch_label, declared_layout, holder_label, view_with_branch_label, view_with_holder_label,
};
pub use crate::trace::chosen::chosen_element;
pub use crate::trace::picture::state_picture;
pub use crate::trace::sent::sent_serials;
pub use crate::trace::target::{main_request, play_target};
pub use crate::trace::way_out::{WayOut, last_way_out};
