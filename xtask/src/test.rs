//! `cargo xtask test`: the tests, up to the first stage that fails.

use crate::background::{Background, Priority, this_program};
use crate::options::Options;
use crate::process::{cargo_command, run as run_command, spoken};
use crate::times::Kind;
use crate::{
    Failure, TaskResult, batches, build, engines, go, guides, lints, nginx, public_api, root, target_folder,
    test_install, tools,
};
use std::env::consts::EXE_SUFFIX;
use std::process::Command;
use std::time::{Duration, Instant};

/// How long a file or a batch of browser tests may take, ms. This only ends one whose browser never answers,
/// so it leaves room for a machine that is busy with other work.
const LONGEST_FILE: u32 = 1_800_000;

/// Number of files or batches of browser tests that run at once. Each waits for its browser's frames
/// a third of the time.
const FILES_AT_ONCE: u8 = 3;

/// The files of browser tests that run a second time, against `orrery.html` with the network off.
const SINGLE_FILE_TESTS: [&str; 4] = ["check", "homework", "landing", "sharing"];

/// The files of browser tests that check how the published files load: in other browsers, from other servers, and without a
/// server. Only `--published` runs them.
const LOADING_TESTS: [&str; 5] = ["engines", "nginx", "offline", "single-file", "starting"];

/// The files of browser tests that run on both pages, because optimizing or compressing could break what they check.
const TESTS_OF_BOTH_PAGES: [&str; 5] = ["coming", "cores", "digests", "parts", "smoke"];

/// A copy of what the last run of browser tests printed.
const BROWSER_REPORT: &str = "target/browser-test-report.txt";

/// A stage has a name and something to do.
type Stage = (&'static str, fn() -> TaskResult);

const NATIVE: &[Stage] = &[
    ("formatting", || cargo("fmt --all --check")),
    ("lints", lints::workspace),
    ("lints of the page", lints::page),
    ("docs and public items", || public_api::check(lints::cargo_after_clippy)),
    ("licences and origins", packages),
    ("tests inside layers", || native(INSIDE_LAYERS)),
    ("tests across layers", || native(ACROSS_LAYERS)),
    // Only `orrery` has examples. The other two give its dependencies the features that they were compiled with above.
    ("documented examples", || cargo("test -p orrery -p orrery-derive -p orrery-guides --doc --locked")),
];

const INSIDE_LAYERS: &str = "--lib";
const ACROSS_LAYERS: &str = "--bins --test all --test algorithms --test core";

/// The stages that `--published` adds.
const PUBLISHED: &[Stage] = &[
    ("published page", || build::page(build::Purpose::Publication)),
    ("its browser tests", published_browser),
    ("the single file", single_file),
    ("release archive", test_install::debug_archive),
];

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let native_only = options.flag("--native");
    let with_published = options.flag("--published");
    options.end()?;
    if native_only && with_published {
        return Err("--native leaves out the page that --published tests; choose one of them.".into());
    }

    let start = Instant::now();
    tools::wasm_target()?;
    go::folder()?;
    if !native_only {
        // Before the first stage, so that a missing tool shows at once. What the page needs is installed with its
        // build.
        tools::wasm_opt()?;
        tools::chromium()?;
    }
    // A full run starts a native one, which reports its own slowest tests.
    let kind = if native_only { Kind::Native } else { Kind::Browser };
    kind.forget();
    let mut times = Vec::new();
    let mut passed = if native_only { stages(NATIVE, &mut times) } else { everything(&mut times) };
    if with_published && passed.is_ok() {
        passed = stages(PUBLISHED, &mut times);
    }
    println!();
    for (name, time) in times {
        println!("{name:<22} {:>12}", spoken(time));
    }
    kind.tell();
    println!();
    passed?;
    let left_out = if native_only {
        "; the page and the browser were left out"
    } else if with_published {
        ""
    } else {
        "; the published page's size and loading tests were left out, which --published adds"
    };
    println!("All tests passed in {}{left_out}.", spoken(start.elapsed()));
    Ok(())
}

type Times = Vec<(&'static str, Duration)>;

/// Keeps two jobs going at all times, because most stages leave a core idle for much of their time.
fn everything(times: &mut Times) -> TaskResult {
    stages(&[("scripts", scripts), NATIVE[0]], times)?;
    let page = Background::start("building the page", &["build", "--for-tests"], Priority::Normal)?;
    stages(&[("building the tests", build_tests)], times)?;
    let native = Background::start("native stages", &["test", "--native"], Priority::Low)?;
    times.push(page.finish().map_err(|Failure(sentence)| failed("building the page", &sentence))?);
    let passed = if native.has_failed() { Ok(()) } else { stages(&[("browser tests", browser)], times) };
    times.push(native.finish()?);
    passed
}

fn stages(stages: &[Stage], times: &mut Times) -> TaskResult {
    for &(name, stage) in stages {
        println!("\n== {name}");
        let began = Instant::now();
        let passed = stage();
        times.push((name, began.elapsed()));
        passed.map_err(|Failure(sentence)| failed(name, &sentence))?;
    }
    Ok(())
}

fn failed(stage: &str, sentence: &str) -> Failure {
    Failure(format!("the stage \"{stage}\" did not pass: {sentence}"))
}

fn cargo(line: &str) -> TaskResult {
    run_command(&mut cargo_command(line), &format!("`cargo {line}`"))
}

fn test_line(targets: &str) -> String {
    // What cuts the page is tested by the page, and the command of a release by its archive. The released API only has
    // to compile. `--lib` would build unit tests for the atlas, although its manifest says that it has none.
    let untested = "--exclude orrery-atlas --exclude orrery-cut --exclude orrery-release --exclude orrery-released-api";
    format!("test --workspace {untested} --locked {targets}")
}

/// Builds the native tests, and with them the command, which the browser tests run. The program for the guides is built
/// now too, so that the page doesn't have to compile it while the lints need the same folder.
fn build_tests() -> TaskResult {
    cargo(&test_line(&format!("--no-run {INSIDE_LAYERS} {ACROSS_LAYERS}")))?;
    guides::build_program()
}

/// Runs these native tests. Cargo starts each test program through `cargo xtask run-tests`, which notes the times.
fn native(targets: &str) -> TaskResult {
    let line = test_line(&format!("--no-fail-fast {targets}"));
    let mut command = cargo_command(&line);
    go::require(&mut command)?;
    let runner = format!("target.'cfg(all())'.runner = ['{}', 'run-tests']", this_program()?.display());
    run_command(command.args(["--config", &runner]), &format!("`cargo {line}`"))
}

/// Checks licences and origins against deny.toml.
fn packages() -> TaskResult {
    let Some(folder) = tools::cargo_deny()? else {
        println!("Left out: `cargo deny` is not installed; `cargo install --locked cargo-deny` does that.");
        return Ok(());
    };
    let mut deny = Command::new(folder.join("cargo-deny"));
    deny.args(["--locked", "check", "licenses", "bans", "sources"]).current_dir(root());
    run_command(&mut deny, "`cargo deny`")
}

/// ESLint, then the types that the scripts declare in comments.
fn scripts() -> TaskResult {
    let node = |arguments: &[&str], what| run_command(Command::new("node").args(arguments).current_dir(root()), what);
    node(&["node_modules/eslint/bin/eslint.js", "--max-warnings=0", "."], "ESLint")?;
    node(&["node_modules/typescript/bin/tsc", "--project", "."], "the type check of the scripts")
}

/// Runs the browser tests, except for [`LOADING_TESTS`].
fn browser() -> TaskResult {
    let folder = root().join("tests/browser");
    let entries = folder.read_dir().map_err(|error| format!("{} cannot be read: {error}.", folder.display()))?;
    let file_names: Vec<_> = entries.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned()).collect();
    let names = file_names.iter().filter_map(|name| name.strip_suffix(".test.mjs"));
    let mut files: Vec<_> = names.filter(|name| !LOADING_TESTS.contains(name)).map(browser_file).collect();
    files.sort();
    let mut node = node_tests()?;
    node.arg("--test-reporter=./tests/browser/times.mjs");
    node.arg(format!("--test-reporter-destination={}", Kind::Browser.file().display()));
    run_browser_tests(node.args(batches::write(&files)?), "a browser test")
}

fn published_browser() -> TaskResult {
    let mut node = node_tests()?;
    node.args(LOADING_TESTS.map(browser_file)).args(TESTS_OF_BOTH_PAGES.map(browser_file));
    if let Some(nginx) = nginx::nginx() {
        node.env("NGINX_PROGRAM", nginx);
    }
    node.envs(engines::programs());
    run_browser_tests(&mut node, "a browser test of the published page")
}

fn browser_file(name: &str) -> String {
    format!("tests/browser/{name}.test.mjs")
}

fn single_file() -> TaskResult {
    let files = SINGLE_FILE_TESTS.map(browser_file);
    run_browser_tests(node_tests()?.args(files).env("ORRERY_SINGLE_FILE", "1"), "a browser test of orrery.html")
}

/// The error repeats why each test failed, because the long output of the native stages is printed in between.
fn run_browser_tests(node: &mut Command, what: &str) -> TaskResult {
    run_command(node, what).map_err(|Failure(sentence)| {
        let report = std::fs::read_to_string(root().join(BROWSER_REPORT)).unwrap_or_default();
        let failures = report.split_once("failing tests:").map_or("", |(_, failures)| failures.trim_end());
        Failure(format!("{sentence}{failures}"))
    })
}

/// Node's test runner, ready to be given files of browser tests.
fn node_tests() -> TaskResult<Command> {
    let mut node = Command::new("node");
    node.args(["--test", &format!("--test-concurrency={FILES_AT_ONCE}"), &format!("--test-timeout={LONGEST_FILE}")]);
    node.args(["--test-reporter=spec", "--test-reporter-destination=stdout"]);
    node.args(["--test-reporter=spec", &format!("--test-reporter-destination={BROWSER_REPORT}")]);
    node.current_dir(root()).env("CHROMIUM", tools::chromium()?);
    // Building the command on its own would compile the simulator again, with other features of its dependencies.
    node.env("ORRERY_COMMAND", target_folder().join(format!("debug/orrery{EXE_SUFFIX}")));
    Ok(node)
}
