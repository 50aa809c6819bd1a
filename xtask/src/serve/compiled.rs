//! Decides whether an edit has to wait for the compiler.
//!
//! The served page fetches its styles, scenarios, and questions. Cargo can't know that, because it sees only that
//! something in the folders of the algorithms has changed.

use std::path::Path;

use orrery_gather::{Algorithm, Atlas};

/// Whether nothing in this file is compiled into the served page, apart from what [`catalog_texts`] returns.
pub fn is_fetched(file: &Path) -> bool {
    let is_former_program = file.file_name().is_some_and(|name| name.to_string_lossy().starts_with("rules-"));
    let is_text = file.extension().is_some_and(|ending| ["md", "json", "orr"].iter().any(|text| ending == *text));
    file.starts_with("static") || file.starts_with("crates/atlas/src/algorithms") && is_text && !is_former_program
}

/// The parts of the algorithms' texts that are compiled in, or `None` if one of them has an error.
pub fn catalog_texts(top: &Path) -> Option<Vec<String>> {
    let compiled = |it: &Algorithm| format!("{:?}", (&it.fields, it.questions_file().exists(), code(&it.text)));
    Some(Atlas::read(top).ok()?.algorithms().map(compiled).collect())
}

/// The lines outside the scenarios and the section `playground:`. This doesn't ask the parser, because then every task
/// would wait for it to compile.
fn code(text: &str) -> Vec<&str> {
    let mut is_code = false;
    let lines = text.lines().filter(|line| {
        if line.starts_with(char::is_alphabetic) {
            is_code = !line.starts_with("scenario ") && !line.starts_with("playground:");
        }
        is_code
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scenario_is_fetched_but_a_handler_is_compiled() {
        let text = "on start:\n    pass\nscenario a \"A\":\n    seed 2\n\ncharts:\n    queue\nplayground:\n    open timeline\n";
        assert_eq!(code(text), ["on start:", "    pass", "charts:", "    queue"]);
        let is_fetched = |name| is_fetched(&Path::new("crates/atlas/src/algorithms/consensus/raft").join(name));
        assert!(["scenarios.orr", "guide.md", "questions.json"].into_iter().all(is_fetched));
        assert!(!["mod.rs", "settings.tsv", "rules-4.orr"].into_iter().any(is_fetched));
    }
}
