//! Errors of the commands, one sentence each.

use std::io;

use super::serve::ServeError;
use crate::check::{NothingPromised, SymmetryError};
use crate::document::DocumentError;
use crate::history::HistoryError;
use crate::lesson::TooManyLinks;
use crate::model::NotText;
use crate::sim::PlanError;
use thiserror::Error;

#[derive(Debug, Error)]
pub enum CommandError {
    #[error(
        "say what to do: serve, open, export, list, run, check, render, draw, sweep, history, link, mark or completion; “orrery help” explains them"
    )]
    NoCommand,
    #[error(
        "there is no command “{name}”{suggestion}; there are serve, open, export, list, run, check, render, draw, \
         sweep, history, link, mark, completion and help"
    )]
    UnknownCommand { name: String, suggestion: String },
    #[error("{command}: there is no option {option}{suggestion}; “orrery help {command}” lists them")]
    UnknownOption { command: String, option: String, suggestion: String },
    #[error("{option}: a value must follow, for example {option} {example}")]
    NoValue { option: String, example: String },
    #[error("{option}: it takes no value, and “{given}” is one")]
    FlagWithValue { option: String, given: String },
    #[error("{option}: it is given twice")]
    RepeatedOption { option: String },
    #[error("{option}: {reason}")]
    InvalidValue { option: String, reason: String },
    #[error("the options cannot be read: {0}; “orrery help” lists them")]
    Usage(String),
    #[error("--seeds: say which seeds, for example --seeds 1..200")]
    NoSeeds,
    #[error("--seed is for one run; a sweep takes --seeds, for example --seeds 1..200")]
    SeedInSweep,
    #[error("{command}: name {wanted}")]
    NoSubject { command: String, wanted: &'static str },
    #[error("{command}: one subject is enough, and “{second}” is a second one")]
    TwoSubjects { command: String, second: String },
    #[error("“{0}” is not text that can be read")]
    NotText(String),
    #[error("“{name}” is neither an algorithm (“orrery list” names them) nor a file nor a link{suggestion}")]
    UnknownSubject { name: String, suggestion: String },
    #[error("list: there is no algorithm “{name}”{suggestion}; “orrery list” names all")]
    UnknownAlgorithm { name: String, suggestion: String },
    #[error("--property: there is no “{name}”; there are {known}")]
    UnknownProperty { name: String, known: String },
    #[error(
        "--witness: “{name}” is promised always, and every run is a witness; name a property that is promised eventually"
    )]
    NoWitness { name: String },
    #[error("--witness: this algorithm promises nothing eventually, so there is no run to look for")]
    NoLivenessProperty,
    #[error("check: {0}")]
    NothingPromised(#[from] NothingPromised),
    #[error("--reduce {0}")]
    Symmetry(#[from] SymmetryError),
    #[error("--scenario: {algorithm} has no scenario “{id}”; it has {known}")]
    UnknownScenario { algorithm: &'static str, id: String, known: String },
    #[error("--scenario: a file or a link is a scenario already")]
    ScenarioWithFile,
    #[error("--field: only the fields of a log in JSON lines can be named; leave the option out")]
    FieldWithoutLog,
    #[error("--network: there is no network “{id}”; there are {known}")]
    UnknownNetwork { id: String, known: String },
    #[error("{0}")]
    Plan(#[from] PlanError),
    /// A setting with a name that the algorithm does not have.
    #[error("{error}; it has {known}")]
    UnknownSetting { error: PlanError, known: String },
    /// An invalid entry of a fault script.
    #[error("--script: {0}")]
    Script(String),
    #[error("{path}: {error}")]
    File { path: String, error: DocumentError },
    /// Errors in a program, as lines to print.
    #[error("{}", .0.join("; "))]
    Program(Vec<String>),
    #[error("{0}")]
    Link(DocumentError),
    #[error("{path}: {error}")]
    History { path: String, error: HistoryError },
    #[error("{path}: {error}, as far as can be told; --format says which it is: jepsen, porcupine, edn or json")]
    UnknownHistoryFormat { path: String, error: HistoryError },
    #[error(
        "--model: say what the clients use: register, cas-register, kv, queue, stack, set, counter, mutex or append-log"
    )]
    NoModel,
    #[error("{path}: it cannot be read: {error}")]
    Read { path: String, error: io::Error },
    #[error("{path}: {error}")]
    Encoding { path: String, error: NotText },
    #[error("{path}: there are more than {limit} logs in this folder; name those of one run")]
    TooManyFiles { path: String, limit: usize },
    #[error("nothing is violated in this run, so there is no moment from which on it was too late")]
    NothingViolated,
    #[error("{path}: there is no link to a lesson in it; a learner copies one at the end of a lesson")]
    NoLinks { path: String },
    #[error("{path}: none of its links can be graded")]
    NoReadableLinks { path: String },
    #[error("{path}: {error}")]
    TooManyLinks { path: String, error: TooManyLinks },
    #[error("{path}: there is no log in this folder; logs end in .jsonl, .json, .log, .txt or .fressian")]
    NoLogs { path: String },
    #[error("{path}: with the files before it, it is larger than the limit of {limit} bytes")]
    FilesTooLarge { path: String, limit: usize },
    #[error("{path}: it is larger than the limit of {limit} bytes")]
    FileTooLarge { path: String, limit: usize },
    #[error("{option}: event {at} is beyond the end: the last one here is {last}; --events or --until set another end")]
    EventBeyondLimit { option: &'static str, at: u32, last: u32 },
    #[error("{option}: event {at} is beyond the end: the last one here is {last}")]
    EventBeyondRun { option: &'static str, at: u32, last: u32 },
    #[error("{option} ends one run; a search goes through many, and --max-depth, --max-states and --seconds end it")]
    RunLimitInCheck { option: String },
    #[error("{0}")]
    Picture(String),
    #[error("{path}: a picture is written as .svg, .png or .pdf; end the name of the file with one of them")]
    PictureExtension { path: String },
    #[error("--from: event {from} is not before event {at}, at which the picture ends")]
    EmptyEventRange { from: u32, at: u32 },
    #[error("{path}: it cannot be written: {error}")]
    WriteFile { path: String, error: io::Error },
    #[error("serve takes no subject; use “orrery open” to show an algorithm, a file, or a link")]
    SubjectInServe,
    #[error(transparent)]
    Serve(#[from] ServeError),
    #[error("the output cannot be written: {0}")]
    Write(#[from] io::Error),
}

impl From<serde_json::Error> for CommandError {
    /// Our own values can always be written as JSON; only the writing fails.
    fn from(error: serde_json::Error) -> CommandError {
        CommandError::Write(error.into())
    }
}
