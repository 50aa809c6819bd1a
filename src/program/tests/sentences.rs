//! Sentences for mistakes: `mistakes.txt` has programs, each with all that is said about it.

use std::fmt::Write;

use super::support::{Process, format_mistakes};
use crate::program::parse_program;

/// Programs, each followed by its diagnostics in lines that begin with `>`. A one-line program is wrapped in a handler.
/// `UPDATE_GOLDEN=1 cargo test` rewrites the diagnostics.
const MISTAKES: &str = include_str!("mistakes.txt");

/// A program in which line 12 is this one.
fn wrap_in_handler(line: &str) -> String {
    format!(
        "state:\n    phase: idle | held\n    n = 0\n    seen = {{}}\n    queue = []\n\ndef twice(x):\n    return 2 * x\n\n\
         on start:\n    n = 1\n    {line}\n\non REPLY(x) from q:\n    n = x\n\non timer rest:\n    n = 2\n"
    )
}

/// Mistakes from parsing or starting a program, one a line.
fn diagnostics(text: &str) -> String {
    match parse_program(text) {
        Err(mistakes) => format_mistakes(&mistakes),
        Ok(_) => Process::start(text).map_or_else(|mistake| format!("{mistake}\n"), |_| String::new()),
    }
}

#[test]
fn every_mistake_is_answered_with_what_to_write() {
    let mut found = String::new();
    for block in MISTAKES.split("\n\n").filter(|block| !block.trim().is_empty()) {
        let program: Vec<&str> = block.lines().filter(|line| !line.starts_with('>')).collect();
        let text = program.join("\n");
        let output = diagnostics(&if program.len() == 1 { wrap_in_handler(&text) } else { format!("{text}\n") });
        assert!(!output.is_empty(), "nothing is wrong with this:\n{text}");
        let _always_fits = writeln!(found, "{text}");
        for line in output.lines() {
            let _always_fits = writeln!(found, "> {}", line.trim_start_matches("line 12, "));
        }
        found.push('\n');
    }
    let found = format!("{}\n", found.trim_end());
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/src/program/tests/mistakes.txt");
        std::fs::write(file, &found).expect("the file can be written");
        return;
    }
    let differs = found.lines().zip(MISTAKES.lines()).find(|(found, kept)| found != kept);
    assert!(differs.is_none() && found == MISTAKES.replace("\r\n", "\n"), "{differs:?}");
}
