//! `cargo xtask build`: the page as it is published, in `dist/`.

use crate::options::Options;
use crate::package::at;
use crate::{TaskResult, notices, process, root, size, tools, xz};
use std::fs;
use std::process::Command;

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let is_quick = options.flag("--quick");
    let wants_single_file = options.flag("--single-file");
    options.end()?;
    if is_quick { quick_page(wants_single_file) } else { page() }
}

/// Builds the page as `cargo xtask serve` does, whole and unoptimized, so that a browser test can follow an edit.
fn quick_page(wants_single_file: bool) -> TaskResult {
    process::run(tools::trunk()?.args(["build", "--public-url", "./"]), "trunk build")?;
    if wants_single_file {
        tools::npm()?;
        finish(&["--quick"])?;
    }
    Ok(())
}

/// Makes Trunk build the page as it is published: optimized, and cut into parts by `crates/cut`.
pub fn as_published(trunk: &mut Command) -> &mut Command {
    trunk.env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", "-Clink-args=--emit-relocs");
    trunk.env("ORRERY_CUT", "1").args(["--release", "--features", "parts"])
}

/// Builds the page and refuses one that has become too large to open quickly.
pub fn page() -> TaskResult {
    tools::wasm_opt()?;
    let mut trunk = tools::trunk()?;
    // Relative addresses, so that the folder can be published at any place of any site.
    trunk.args(["build", "--locked", "--public-url", "./"]);
    process::run(as_published(&mut trunk), "trunk build")?;
    xz::compress_program(&root().join("dist"))?;
    finish(&[])?;
    size::check()
}

/// Adds the license notices, minifies the page, and writes the service worker and the single file. Both of these take
/// whatever is in `dist/`, so a step that adds files has to run before this one.
fn finish(options: &[&str]) -> TaskResult {
    let licenses = root().join("dist").join(notices::FILE);
    fs::write(&licenses, notices::of_page()?).map_err(at(&licenses))?;
    let mut node = Command::new("node");
    node.args(["xtask/site/finish.js", "dist"]).args(options).current_dir(root());
    process::run(&mut node, "finishing the page")
}
