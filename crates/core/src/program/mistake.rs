//! Errors in a program: the location of each, and a message that says how to correct it.

use thiserror::Error;

use super::characters::{code_point, is_invisible};

/// Span in the source of a program. Lines and columns are counted from 1, columns and lengths in characters.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct SourceLocation {
    pub line: u16,
    pub column: u16,
    pub length: u16,
}

/// Error or warning in a program, with its source location.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Error)]
#[error("line {}, column {}: {problem}", location.line, location.column)]
pub struct ProgramError {
    pub location: SourceLocation,
    pub problem: ErrorKind,
}

/// Returns an error at this location, during parsing or at run time.
pub fn fail<T>(location: SourceLocation, problem: ErrorKind) -> Result<T, Box<ProgramError>> {
    Err(Box::new(ProgramError { location, problem }))
}

/// Sorts errors by location, and keeps one for each location.
pub fn sort_and_dedup(errors: &mut Vec<ProgramError>) {
    errors.sort_by_key(|error| error.location);
    errors.dedup_by_key(|error| error.location);
}

impl ProgramError {
    /// Replacement for the text at the error's location, if one is known.
    pub fn correction(&self) -> Option<&str> {
        match &self.problem {
            ErrorKind::UnknownName { near, .. } | ErrorKind::NeverRead { near, .. } => near.as_deref(),
            ErrorKind::OneEqualsSign => Some("=="),
            ErrorKind::ForeignPunct { write, .. } => Some(write),
            ErrorKind::QuotedWord { word } => Some(word),
            _ => None,
        }
    }
}

/// “; did you mean …?”, if there is a suggestion; else empty.
fn did_you_mean(suggestion: Option<&String>) -> String {
    suggestion.map_or_else(String::new, |suggestion| format!("; did you mean “{suggestion}”?"))
}

/// Message about a character that the language doesn't have. Quoting an invisible one would show nothing.
fn unknown_character(character: char) -> String {
    if is_invisible(character) {
        format!("there is an invisible character here ({}); delete it", code_point(character))
    } else {
        format!("“{character}” is not a sign of the language")
    }
}

/// Kind of a [`ProgramError`]. Its message says how to correct it.
///
/// In the variants, `of` names the kind of thing concerned, `near` is a similar known name, `most` a limit, `sign` an
/// operator or bracket, and `known` lists the valid alternatives.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Error)]
pub enum ErrorKind {
    // Lexical errors.
    #[error("this program is in version {given} of the language, which is newer than this Orrery")]
    UnsupportedVersion { given: u8 },
    #[error("the text has more than {most} {of}; make it shorter")]
    TooLong { most: usize, of: &'static str },
    #[error("{}", unknown_character(*sign))]
    UnknownCharacter { sign: char },
    #[error("write “{write}” instead of “{sign}”")]
    ForeignPunct { sign: String, write: &'static str },
    #[error("the text has no end; write “\"” after it, on the same line")]
    UnclosedQuote,
    #[error("there are no fractions; write a whole number, such as 1500 ms for 1.5 s")]
    Fraction,
    #[error("this number is larger than 64 bits can hold")]
    NumberTooLarge,
    #[error("a name cannot begin with a number")]
    NumberInName,
    #[error("this line mixes tabs and spaces differently from the line above; indent both the same way")]
    TabIndent,
    #[error("this “{sign}” is never closed")]
    UnclosedBracket { sign: &'static str },
    #[error("this “{sign}” closes nothing")]
    StrayBracket { sign: &'static str },
    #[error("this line is indented, but the line before begins no block")]
    StrayIndent,
    #[error("this line is indented less than its block, and more than the block around it")]
    UnevenIndent,

    // Syntax errors.
    #[error("{wanted} is missing here")]
    Missing { wanted: String },
    #[error("{wanted} is missing before “{found}”")]
    Expected { wanted: String, found: String },
    #[error("the line should end here")]
    TrailingTokens,
    #[error("the line should end with “:”")]
    NoColon,
    #[error("write what to do after “:”, or in indented lines below; “pass” does nothing")]
    EmptyBlock,
    #[error("“=” sets a variable; to compare, write “==”")]
    OneEqualsSign,
    #[error("“{word}” does not begin a part of a program; parts begin with state, on, when, def, always …")]
    UnknownSection { word: String },
    #[error("this line belongs into a handler, such as “on start:”")]
    OutsideHandler,
    #[error("“{word}” begins a part of its own; write it without indentation")]
    IndentedSection { word: String },
    #[error("“{word}” follows an “if” with the same indentation")]
    ElseWithoutIf { word: String },
    #[error("a value alone does nothing; set a variable to it, or delete it")]
    UnusedValue,
    #[error("“{word}” is not in this language; {instead}")]
    ForeignWord { word: String, instead: &'static str },
    #[error("this is nested too deeply; give a part of it a name of its own")]
    NestedTooDeeply,
    #[error("“{word}” stands inside a loop only")]
    OutsideLoop { word: &'static str },
    #[error("“return” with a value stands inside a function only")]
    ReturnOutsideFunction,
    #[error("a word needs no quotes; write {word}")]
    QuotedWord { word: String },
    #[error("only a variable can be set, or an entry of one")]
    NotAssignable,
    #[error("this has no unit; write {number} ms or {number} s")]
    NoUnit { number: i64 },
    #[error("a range goes up: the first number is the smallest")]
    DescendingRange,
    #[error("a request takes a number from 0 to 4294967295")]
    InvalidRequestRange,
    #[error("the three numbers of a parameter have a unit, or none has")]
    MixedUnits,
    #[error("the value at first lies outside the range")]
    DefaultOutOfRange,
    #[error("a program runs with 2 to 9 processes")]
    InvalidProcessCount,
    #[error("“{phrase}” is no {of}; there are {known}")]
    UnknownPhrase { phrase: String, of: &'static str, known: String },
    #[error("a comprehension has at most two “for”")]
    TooManyLoops,

    // Errors of name resolution.
    #[error("“{name}” stands twice; the other one is in line {line}")]
    DuplicateName { name: String, line: u16 },
    #[error("there is no {of} “{name}”{}", did_you_mean(near.as_ref()))]
    UnknownName { of: &'static str, name: String, near: Option<String> },
    #[error("“{name}” is {what} already; take another name")]
    NameTaken { name: String, what: &'static str },
    #[error("{name} takes {wanted} in brackets; here it has {given}")]
    WrongArity { name: String, wanted: String, given: u16 },
    #[error("“{variable}” is never “{word}”; it is {known}")]
    WordNotAllowed { variable: String, word: String, known: String },
    #[error("a process cannot see the variables of another one; only a property can")]
    RemoteVariable,
    #[error("every process has its own {name}; a property writes p.{name} for a process p")]
    VariableNeedsProcess { name: String },
    #[error("{name}() asks about one process; a property is about all of them")]
    FunctionNeedsProcess { name: String },
    #[error("a property is about all processes, so “{name}” means nobody here")]
    NoCurrentProcess { name: String },
    #[error("a variable begins with a value that no other variable decides; set “{name}” in “on start:”")]
    VariableInInitialiser { name: String },
    #[error("a condition after “when” cannot ask for the time; set a timer")]
    ClockInCondition,
    #[error("only the observer and properties know “{name}”")]
    ObserverOnly { name: String },
    #[error("{what} cannot stand here: a property, an observer and a condition after “when” only look")]
    EffectNotAllowed { what: String },
    #[error("the observer sets its own variables only")]
    ObserverSetsState,
    #[error("“answer” needs a line such as “clients see register”")]
    AnswerWithoutClients,
    #[error("clients need a request {known}; write “on request …:”")]
    NoOperation { known: String },

    // Warnings.
    #[error("“{name}” is set here and never used{}", did_you_mean(near.as_ref()))]
    NeverRead { name: String, near: Option<String> },
    #[error("no line sends {name}")]
    NeverSent { name: String },

    // Run-time errors.
    #[error("this takes too long; is there a loop that never ends?")]
    OutOfFuel,
    #[error("functions call one another too deeply")]
    RecursionLimit,
    #[error("this goes on for ever: after its lines, the condition is still true")]
    EndlessRule,
    #[error("this does too much in one event: more than {most} messages, timers and indications")]
    TooManyEffects { most: usize },
    #[error("this value grows too large")]
    ValueTooLarge,
    #[error("a condition is True or False, not {found}; compare it with something")]
    NotBool { found: String },
    #[error("“{sign}” does not work with {left} and {right}")]
    InvalidOperands { sign: &'static str, left: String, right: String },
    #[error("{left} is never equal to {right}; did you mean len(…)?")]
    NeverEqual { left: String, right: String },
    #[error("{wanted} is needed here, not {found}")]
    WrongType { wanted: &'static str, found: String },
    #[error("this number leaves 64 bits")]
    Overflow,
    #[error("nothing can be divided by 0")]
    DivisionByZero,
    #[error("the list has {length} elements, so there is none at [{index}]")]
    IndexOutOfRange { length: u64, index: i64 },
    #[error("there is no entry for {key}")]
    NoEntry { key: String },
    #[error("{key} cannot be removed, because it is not there")]
    ElementNotFound { key: String },
    #[error("an empty collection has no {what}")]
    EmptyCollection { what: &'static str },
    #[error("“{name}” has no value yet")]
    UnsetVariable { name: String },
    #[error("a list of {wanted} values is needed here, not one of {given}")]
    UnpackMismatch { wanted: u64, given: u64 },
    #[error("there is no process {process} in this run")]
    NoProcess { process: String },
    #[error("{process} is down")]
    ProcessDown { process: String },
}
