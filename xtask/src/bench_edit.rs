//! `cargo xtask bench-edit`: how long it takes from saving a file to seeing the result.

use crate::options::Options;
use crate::{TaskResult, process, root, tools};
use std::process::Command;

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let runs: u32 = options.number("--runs")?.unwrap_or(3);
    let only = options.value("--only")?;
    options.end()?;
    tools::npm()?;
    let mut node = Command::new("node");
    node.arg("tests/browser/bench-edit.mjs").arg(format!("--runs={runs}"));
    node.args(only.map(|only| format!("--only={only}")));
    node.current_dir(root()).env("CHROMIUM", tools::chromium()?);
    process::run(&mut node, "the measurement of the edit loop")
}
