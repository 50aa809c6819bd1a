//! `cargo xtask build`: the page as it is published, in `dist/`.

use crate::options::Options;
use crate::{TaskResult, process, root, size, tools};
use std::fs;
use std::process::Command;

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let is_quick = options.flag("--quick");
    options.end()?;
    if is_quick { quick_page() } else { page() }
}

/// Builds the page as `cargo xtask serve` does, whole and unoptimized, so that a browser test can follow an edit.
fn quick_page() -> TaskResult {
    process::run(tools::trunk()?.args(["build", "--public-url", "./"]), "trunk build")
}

/// Makes Trunk build the page as it is published: optimized, and cut in two by `crates/cut`.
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
    minify()?;
    size::check()
}

/// Shortens styles, scripts and the page: half of what wasm-bindgen writes is comments and white space, and Trunk's own
/// minifier cannot read it. None of these files is named with a digest, which would no longer fit.
fn minify() -> TaskResult {
    let dist = root().join("dist");
    let page = dist.join("index.html");
    let text = fs::read_to_string(&page).map_err(|error| format!("{} cannot be read: {error}.", page.display()))?;
    let short = without_comments(&text);
    fs::write(&page, short).map_err(|error| format!("{} cannot be written: {error}.", page.display()))?;
    let listed = fs::read_dir(&dist).map_err(|error| format!("{} cannot be read: {error}.", dist.display()))?;
    let files = listed.filter_map(|entry| entry.ok().map(|entry| entry.path()));
    let scripts = files.filter(|path| path.extension().is_some_and(|end| end == "js" || end == "css"));
    for script in scripts {
        let mut esbuild = Command::new(root().join("node_modules/.bin/esbuild"));
        esbuild.arg(&script).arg("--minify").arg("--allow-overwrite").arg("--log-level=warning");
        esbuild.arg(format!("--outfile={}", script.display()));
        process::run(&mut esbuild, "esbuild")?;
    }
    Ok(())
}

/// The page without its comments and the white space that stands before its lines.
fn without_comments(page: &str) -> String {
    let mut pieces = page.split("<!--");
    let first = pieces.next().unwrap_or_default().to_owned();
    let rest = pieces.map(|piece| piece.split_once("-->").map_or("", |(_, after)| after));
    let text = rest.fold(first, |text, piece| text + piece);
    text.lines().map(str::trim_start).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_indents_go_and_the_rest_stays() {
        assert_eq!(
            without_comments("<!doctype html>\n  <p>a</p> <!-- why\n so -->\n  <p>b</p>"),
            "<!doctype html>\n<p>a</p> \n<p>b</p>"
        );
    }
}
