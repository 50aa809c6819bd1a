//! The stages that check the source without running it. They are set up to share the crates that Clippy has checked.

use crate::process::{answer, cargo_command, run};
use crate::{TaskResult, root, tools};
use std::env::consts::EXE_SUFFIX;
use std::path::Path;
use std::process::Command;

/// The page's macros turn these on. With the same features, the lints of the workspace and those of the page share the
/// copy of the simulator that a build script needs.
const MACRO_FEATURES: &str = "--features syn/extra-traits,syn/visit,syn/visit-mut";

const CLIPPY_ARGUMENTS: [&str; 2] = ["-D", "warnings"];

/// This also compiles `tests/released-api`, which uses the API of every release.
pub fn workspace() -> TaskResult {
    clippy(&format!("--workspace --all-targets {MACRO_FEATURES}"))
}

pub fn page() -> TaskResult {
    clippy(&format!("--package orrery --lib --bins --features parts --target {}", tools::WASM))
}

fn clippy(targets: &str) -> TaskResult {
    let line = format!("clippy {targets} --locked -- {}", CLIPPY_ARGUMENTS.join(" "));
    run(&mut cargo_command(&line), &format!("`cargo {line}`"))
}

/// Cargo with the environment that `cargo clippy` gives it. In any other, it would check every crate a second time.
pub fn cargo_after_clippy(line: &str) -> Command {
    let mut cargo = cargo_command(&format!("{line} {MACRO_FEATURES}"));
    let toolchain = answer(Command::new("rustc").args(["--print", "sysroot"]).current_dir(root()));
    let driver = toolchain.map(|folder| Path::new(&folder).join("bin").join(format!("clippy-driver{EXE_SUFFIX}")));
    if let Some(driver) = driver.filter(|driver| driver.is_file()) {
        cargo.env("RUSTC_WORKSPACE_WRAPPER", driver);
        cargo.env("CLIPPY_ARGS", CLIPPY_ARGUMENTS.map(|word| format!("{word}__CLIPPY_HACKERY__")).concat());
    }
    cargo
}
