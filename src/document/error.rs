//! Errors and warnings of documents. Each is one sentence that says where the problem is and what to do.

use thiserror::Error;

use super::limits::{
    MAX_DECISIONS, MAX_EVENTS, MAX_REPLAY_BYTES, MAX_REPLAY_EVENTS, MAX_REPLAY_TIME, MAX_SCRIPT_ENTRIES, MAX_ZOOM,
    VERSION,
};
use crate::question::InvalidQuestion;
use crate::recorded::RecordedError;
use crate::sim::PlanError;
use crate::trace::MAX_BRANCHES;

/// Error in a document. Branches are counted from 0, as in the file.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum DocumentError {
    #[error("this is neither a link nor a file of Orrery: a link has “#s=” in it, a file begins with “{{”")]
    Unknown,
    #[error("the {what} is too long: {given} characters, and the limit is {limit}; {instead}")]
    TooLong { what: &'static str, given: usize, limit: usize, instead: &'static str },
    #[error("the record takes more than {} KB as text, too much for a link; save the run as a file and share that", limit >> 10)]
    LongRecord { limit: usize },
    #[error("the link is damaged: {what}; copy it again, whole")]
    Damaged { what: &'static str },
    #[error("the link holds more than {limit} bytes when unpacked, so it is not opened")]
    Inflated { limit: usize },
    #[error("this {what} needs version {needed}; this is version {VERSION}: reload the page or update Orrery")]
    Version { what: &'static str, needed: u64 },
    #[error("the file does not say “\"orrery\": {VERSION}”, so it is not a run of Orrery")]
    NoVersion,
    #[error("the {what} cannot be read: {problem}")]
    Json { what: &'static str, problem: String },
    #[error("the link refers to no scenario and leaves out {what}; make the link again")]
    Incomplete { what: &'static str },
    #[error("the program cannot be read: {first}{}", more_mistakes_suffix(*more))]
    Program { first: String, more: usize },
    #[error("the record cannot be read: {0}")]
    Recorded(#[from] RecordedError),
    #[error("algorithm: there is no algorithm “{id}”")]
    UnknownAlgorithm { id: String },
    #[error("origin: {algorithm} has no scenario “{id}”")]
    UnknownScenario { algorithm: &'static str, id: String },
    #[error("plan: {0}")]
    Plan(#[from] PlanError),
    #[error("plan, script: {given} entries are more than the limit of {MAX_SCRIPT_ENTRIES}")]
    LongScript { given: usize },
    #[error("{place}: {given} characters are more than the limit of {limit}")]
    LongText { place: String, given: usize, limit: usize },
    #[error("{place}: “{text}” may hold only lower-case letters, digits and hyphens")]
    NotAWord { place: &'static str, text: String },
    #[error("{place}: line breaks and control characters are not allowed")]
    Control { place: String },
    #[error("branches: there must be at least one")]
    NoBranches,
    #[error("branches: {given} are more than the limit of {MAX_BRANCHES}")]
    ManyBranches { given: usize },
    #[error("branches: {given} decisions are more than the limit of {MAX_DECISIONS}")]
    ManyDecisions { given: usize },
    #[error("branch {branch}: the first branch starts the run, so it has no parent and leaves from event 0")]
    RootWithParent { branch: usize },
    #[error("branch {branch}: it needs a parent, one of the branches before it")]
    NoParent { branch: usize },
    #[error("branch {branch}: its parent, {parent}, does not come before it")]
    LateParent { branch: usize, parent: u32 },
    #[error("{place}: event {given} is beyond the limit of {MAX_EVENTS}")]
    LateEvent { place: String, given: u32 },
    #[error("branch {branch}, decision {decision}: event {after} is before event {from}, where the branch leaves")]
    BeforeBranch { branch: usize, decision: usize, after: u32, from: u32 },
    #[error("branch {branch}, decision {decision}: event {after} is not later than that of the decision before it")]
    Order { branch: usize, decision: usize, after: u32 },
    #[error("branch {branch}, decision {decision}: a group of {given} processes is more than there are")]
    LargeGroup { branch: usize, decision: usize, given: usize },
    #[error("plan, script, entry {entry}: a group of {given} processes is more than there are")]
    LargeGroupInScript { entry: usize, given: usize },
    #[error("view, moved, entry {entry}: processes of the run, in order, can be moved by -1000 to 1000 thousandths")]
    BadMove { entry: usize },
    #[error("view: there is no branch {given}")]
    NoSuchBranch { given: u32 },
    #[error("view, zoom: {given} is beyond the limit of {MAX_ZOOM} millionths of a pixel")]
    LargeZoom { given: u32 },
    #[error("view, lanes: {given} is no process, or comes twice")]
    NoSuchLane { given: u16 },
    #[error("branches: {given} events would have to be run again in all, and the limit is {MAX_REPLAY_EVENTS}")]
    LongReplay { given: u64 },
    #[error(
        "its run takes more than {} seconds to make again: {done} of {all} events were there by then",
        MAX_REPLAY_TIME.as_secs()
    )]
    SlowReplay { done: u64, all: u64 },
    #[error(
        "its run takes more than {} MB of memory: {done} of {all} events were there by then",
        MAX_REPLAY_BYTES >> 20
    )]
    LargeReplay { done: u64, all: u64 },
    #[error("question {question}: {fault}")]
    Question { question: usize, fault: InvalidQuestion },
    #[error("{place}: {given} are more than the limit of {limit}")]
    Many { place: &'static str, given: usize, limit: usize },
}

/// Warning about a document that was opened all the same.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum Warning {
    #[error("the scenario “{title}” has changed since this link was made, so the run may differ from the one shared")]
    ScenarioChanged { title: &'static str },
    #[error("it keeps the rules that it was made with; corrected since then: {corrections}")]
    EarlierRules { corrections: String },
    /// The remarks of one kind about a recorded run: how many there are, and the first of them.
    #[error("{first}{}", similar_remarks_suffix(*count))]
    Remarks { count: usize, first: String },
    #[error("it holds {count} executions: each is a fork of its own, and two of them can be compared")]
    Executions { count: usize },
    #[error("branch “{branch}”: what was done after event {after} cannot be done here: {why}")]
    Refused { branch: String, after: u32, why: String },
    #[error("branch “{branch}”: it ends before event {after}, after which something was to be done")]
    Unreached { branch: String, after: u32 },
    #[error("the run ends before event {event}, at which it was to be opened")]
    ViewUnreached { event: u32 },
}

impl Warning {
    /// Whether the warning is about the content of a recorded run, rather than about opening or replaying.
    pub fn is_about_record(&self) -> bool {
        matches!(self, Warning::Remarks { .. } | Warning::Executions { .. })
    }
}

/// Sentence that counts the remarks of a kind after the first, if there are any.
fn similar_remarks_suffix(count: usize) -> String {
    match count {
        0 | 1 => String::new(),
        2 => " There is 1 more note like this.".to_owned(),
        count => format!(" There are {} more notes like this.", count - 1),
    }
}

/// “, and 2 mistakes more”, if there are any.
fn more_mistakes_suffix(more: usize) -> String {
    match more {
        0 => String::new(),
        1 => ", and one mistake more".to_owned(),
        more => format!(", and {more} mistakes more"),
    }
}

/// Shortens untrusted text for use in an error message.
pub(super) fn excerpt(text: &str) -> String {
    truncate(text, 60)
}

/// First letters of a text, on one line.
fn truncate(text: &str, max_chars: usize) -> String {
    let mut letters = text.chars();
    let mut truncated: String =
        letters.by_ref().take(max_chars).map(|c| if c.is_control() { ' ' } else { c }).collect();
    if letters.next().is_some() {
        truncated.push('…');
    }
    truncated
}

/// Beginning of the parser's message when a field stands twice in one object.
pub(super) const DUPLICATE_FIELD: &str = "duplicate field ";

/// Error with the parser's own words, which name the field, the line and the column.
pub(super) fn json_error(input_kind: &'static str, error: &serde_json::Error) -> DocumentError {
    const MAX_PROBLEM_CHARS: usize = 200;
    let text = error.to_string();
    let (problem, location) = text.rsplit_once(" at line ").unwrap_or((&text, ""));
    // A parser says “duplicate field `plan`”.
    let duplicate_message =
        problem.strip_prefix(DUPLICATE_FIELD).map(|field| format!("“{}” stands twice", field.trim_matches('`')));
    let problem = duplicate_message.as_deref().unwrap_or(problem);
    let problem = match location.split_once(" column ") {
        Some((line, column)) => format!("line {line}, column {column}: {}", truncate(problem, MAX_PROBLEM_CHARS)),
        None => truncate(problem, MAX_PROBLEM_CHARS),
    };
    DocumentError::Json { what: input_kind, problem }
}
