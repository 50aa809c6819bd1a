//! Error messages: `mistakes.txt` has faulty programs, each with its expected diagnostics.

use std::fmt::Write;

use super::support::{Process, format_errors};
use crate::program::parse_program;

/// Programs, each followed by its diagnostics in lines that begin with `>`. A one-line program is wrapped in a handler.
/// `UPDATE_GOLDEN=1 cargo test` rewrites the diagnostics.
const GOLDEN_DIAGNOSTICS: &str = include_str!("mistakes.txt");

/// Program that has `line` as its line 12, inside `on start:`.
fn wrap_in_handler(line: &str) -> String {
    format!(
        "state:\n    phase: idle | held\n    n = 0\n    seen = {{}}\n    queue = []\n\ndef twice(x):\n    return 2 * x\n\n\
         on start:\n    n = 1\n    {line}\n\non REPLY(x) from q:\n    n = x\n\non timer rest:\n    n = 2\n"
    )
}

/// Errors from parsing or starting a program, one a line.
fn diagnostics(text: &str) -> String {
    match parse_program(text) {
        Err(errors) => format_errors(&errors),
        Ok(_) => Process::start(text).map_or_else(|error| format!("{error}\n"), |_| String::new()),
    }
}

#[test]
fn diagnostics_match_the_golden_file() {
    let mut actual = String::new();
    for block in GOLDEN_DIAGNOSTICS.split("\n\n").filter(|block| !block.trim().is_empty()) {
        let program: Vec<&str> = block.lines().filter(|line| !line.starts_with('>')).collect();
        let text = program.join("\n");
        let output = diagnostics(&if program.len() == 1 { wrap_in_handler(&text) } else { format!("{text}\n") });
        assert!(!output.is_empty(), "nothing is wrong with this:\n{text}");
        let _always_fits = writeln!(actual, "{text}");
        for line in output.lines() {
            let _always_fits = writeln!(actual, "> {}", line.trim_start_matches("line 12, "));
        }
        actual.push('\n');
    }
    let actual = format!("{}\n", actual.trim_end());
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        let file = concat!(env!("CARGO_MANIFEST_DIR"), "/src/program/tests/mistakes.txt");
        std::fs::write(file, &actual).expect("the file can be written");
        return;
    }
    let first_difference = actual.lines().zip(GOLDEN_DIAGNOSTICS.lines()).find(|(actual, golden)| actual != golden);
    assert!(first_difference.is_none() && actual == GOLDEN_DIAGNOSTICS.replace("\r\n", "\n"), "{first_difference:?}");
}
