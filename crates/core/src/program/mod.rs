//! Programs: algorithms that people write as a text.
//!
//! [`parse_program`] turns a text into a [`Program`], or says all that is wrong with it. An [`Interpreter`] runs one
//! event of one process and collects its effects. `docs/language.md` describes the language.
//!
//! Read in this order: what a program consists of (`syntax.rs`), how a text becomes one (`lexer.rs`,
//! `parse_sections.rs`, `resolve.rs`), its values (`datum.rs`), and how it runs (`interpreter.rs`).
//!
//! **Invariant:** no text makes the parser or the interpreter panic, and both end within the limits of `limits.rs`.
//!
//! **Invariant:** a program runs in the same way on every machine: whole numbers and ordered collections only.

mod parse_atoms;
mod collections;
mod cursor;
mod datum;
mod evaluate;
mod detect;
mod functions;
mod interpreter;
mod lexer;
mod limits;
mod parse_statements;
mod resolve_bodies;
mod methods;
mod mistake;
mod resolve;
mod parse_sections;
mod keywords;
mod line_numbers;
mod scope;
mod execute;
mod suggestion;
mod syntax;
mod parse_expressions;
mod characters;
pub(crate) mod warning;

#[cfg(test)]
mod tests;

pub use datum::Datum;
pub use detect::is_program;
pub use interpreter::{Environment, EvalResult, Interpreter, LineTrace, ProgramEffect, TaggedValues};
pub use keywords::ClientObjectKind;
pub use limits::MAX_SOURCE_BYTES;
pub use mistake::{ErrorKind, ProgramError, SourceLocation};
pub use suggestion::nearest_name;
pub use syntax::{
    Handler, MessageHandler, ParameterDeclaration, Program, PropertyDeclaration, RequestHandler, TemporalOperator,
    VariableDeclaration,
};

use serde::{Deserialize, Serialize};

/// Id that all algorithms defined by a program share.
pub const ALGORITHM_ID: &str = "program";

/// Version of the language. Later versions only add syntax; existing programs keep their meaning.
pub const LANGUAGE_VERSION: u8 = 1;

/// Text of a program with the version of the language that it was written in, as a document keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProgramText {
    pub language: u8,
    pub text: String,
}

impl ProgramText {
    /// Text in the current version of the language.
    pub fn new(text: impl Into<String>) -> ProgramText {
        ProgramText { language: LANGUAGE_VERSION, text: text.into() }
    }

    /// Parses the program and resolves its names. Returns at most twenty errors, in source order.
    pub fn parse(&self) -> Result<Program, Vec<ProgramError>> {
        if !(1..=LANGUAGE_VERSION).contains(&self.language) {
            let problem = ErrorKind::UnsupportedVersion { given: self.language };
            return Err(vec![ProgramError { location: SourceLocation::default(), problem }]);
        }
        parse_program(&self.text)
    }
}

/// Parses a program in the current version of the language and resolves its names. Returns at most twenty errors, in
/// source order.
pub fn parse_program(text: &str) -> Result<Program, Vec<ProgramError>> {
    let mut program = parse_sections::parse(text)?;
    resolve::resolve_names(&mut program)?;
    Ok(program)
}
