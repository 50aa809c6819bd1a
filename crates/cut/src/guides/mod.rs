//! Adds the guides to the page. `crates/guides` writes them, and `served` does so in the background for a server.

pub mod served;
mod sources;

use std::env;
use std::path::Path;
use std::process::Command;

use crate::{Done, run, target_folder};

/// Writes all guides into `page/guides`. A mistake in one of them is a failure only for an optimized page.
pub fn write(source: &Path, page: &Path) -> Done {
    let is_optimized = env::var_os("TRUNK_PROFILE").is_some_and(|profile| profile == "release");
    let mut program = program(source, &target_folder(source))?;
    run(program.args((!is_optimized).then_some("--lenient")).arg("--out").arg(page))
}

/// Builds the program that writes the guides. With `--workspace`, it shares every compiled crate with the tests.
fn program(source: &Path, target: &Path) -> Done<Command> {
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    cargo.args(["build", "--workspace", "--bin", "orrery-guides", "--target-dir"]).arg(target);
    run(cargo.current_dir(source))?;
    let mut program = Command::new(target.join("debug/orrery-guides"));
    program.current_dir(source);
    Ok(program)
}
