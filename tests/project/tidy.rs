//! Rules that keep the source readable: the length of a function, and comments that name their subject.

use super::architecture::{Source, sources};
use crate::support::exemptions::assert_only_exempt_fail;

const FOLDERS: [&str; 3] = ["crates", "src", "xtask/src"];

/// Most lines of a function, from its name to its closing brace.
const LONGEST_FUNCTION: usize = 110;

/// Name and number of lines of each function that spans several.
/// In formatted source it ends at the indentation at which it began.
fn function_lengths(text: &str) -> Vec<(&str, usize)> {
    let lines: Vec<&str> = text.lines().collect();
    let function = |start: usize| {
        let line = lines[start];
        let (before, after) = line.split_once("fn ")?;
        let is_definition =
            before.trim().is_empty() || ["pub", "const", "async"].iter().any(|word| before.trim().starts_with(word));
        let indentation = &line[..line.len() - line.trim_start().len()];
        let is_end = |line: &&str| {
            line.strip_prefix(indentation).is_some_and(|rest| !rest.starts_with(' ') && rest.ends_with(['}', ';']))
        };
        let end = lines[start..].iter().position(is_end)?;
        (is_definition && end > 0).then_some((after.split(['(', '<']).next()?, end + 1))
    };
    (0..lines.len()).filter_map(function).collect()
}

#[test]
fn no_function_is_too_long() {
    let mut long = Vec::new();
    for Source { path, text } in sources(&FOLDERS) {
        let found = function_lengths(&text).into_iter().filter(|&(_, lines)| lines > LONGEST_FUNCTION);
        long.extend(found.map(|(name, lines)| format!("{path}: `{name}` has {lines} lines")));
    }
    assert!(long.is_empty(), "split what has more than {LONGEST_FUNCTION} lines: {long:#?}");
}

#[test]
fn a_function_ends_at_its_own_brace() {
    let text = "impl A {\n    fn declared();\n    pub(in a) fn wrapped<T>(\n        x: T,\n    ) {\n        if x {\n        }\n    }\n}\n";
    assert_eq!(function_lengths(text), [("wrapped", 6)]);
}

#[test]
fn a_comment_names_its_number() {
    let mut vague = Vec::new();
    let tests = sources(&["tests"]).into_iter().filter(|source| !source.path.starts_with("tests/data/"));
    for Source { path, text } in sources(&FOLDERS).into_iter().chain(tests) {
        let comments = (1..).zip(text.lines()).filter_map(|(number, line)| Some((number, line.split_once("//")?.1)));
        let found = comments.filter(|(_, comment)| comment.to_lowercase().contains(" so many"));
        vague.extend(found.map(|(number, _)| format!("{path}:{number}")));
    }
    assert!(vague.is_empty(), "say what the number is instead of “so many”: {vague:#?}");
}

#[test]
fn the_atlas_has_no_unit_test_because_nothing_would_run_it() {
    let with_tests = sources(&["crates/atlas/src"]).into_iter().filter(|source| source.text.contains("#[test]"));
    let paths: Vec<String> = with_tests.map(|source| source.path).collect();
    assert!(paths.is_empty(), "move these tests to tests/algorithms: {paths:#?}");
}

#[test]
fn an_exemption_has_to_be_needed_and_explained() {
    let passes = |exemptions: &[(&str, &str)], failing: &[&str]| {
        let failures = failing.iter().map(|case| (case.to_string(), "It fails.".to_owned()));
        std::panic::catch_unwind(|| assert_only_exempt_fail(exemptions, failures)).is_ok()
    };
    assert!(passes(&[("a", "It is rare.")], &["a", "a"]));
    assert!(!passes(&[("a", "It is rare.")], &["a", "b"]));
    assert!(!passes(&[("a", "It is rare.")], &[]));
    assert!(!passes(&[("a", "")], &["a"]));
}
