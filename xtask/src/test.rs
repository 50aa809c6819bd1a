//! `cargo xtask test`: every test there is, the quick ones first, up to the first that fails.

use crate::options::Options;
use crate::process::{cargo_command, run as run_command, spoken};
use crate::times::Kind;
use crate::{Failure, TaskResult, engines, nginx, package, public_api, root, target_folder, test_install, tools};
use std::fs::{self, File};
use std::path::PathBuf;
use std::process::Command;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

/// How long one file of browser tests may take, ms. This only ends a file whose browser never answers, so it leaves
/// room for a machine that is busy with other work.
const LONGEST_FILE: u32 = 1_200_000;

/// Number of files of browser tests that run at once. Each waits for frames of its browser a third of the time.
const FILES_AT_ONCE: u8 = 3;

/// The files of browser tests that run a second time, against `orrery.html` with the network off.
const SINGLE_FILE_TESTS: [&str; 4] = ["check", "homework", "landing", "sharing"];

/// A stage has a name and something to do.
type Stage = (&'static str, fn() -> TaskResult);

const NATIVE: &[Stage] = &[
    ("formatting", || cargo("fmt --all --check")),
    ("lints", || cargo("clippy --workspace --all-targets --locked -- -D warnings")),
    ("lints of the page", || {
        cargo(
            "clippy --package orrery --lib --bins --features parts --target wasm32-unknown-unknown --locked -- -D warnings",
        )
    }),
    ("released API", || cargo("check --package orrery-released-api --locked")),
    ("public items", public_api::check),
    ("documentation", documentation),
    ("licences and origins", packages),
    ("tests inside layers", || native("--lib")),
    ("tests across layers", || native("--bins --test all --test algorithms")),
    ("documented examples", || cargo("test --package orrery --doc --locked")),
];

const PAGE: &str = "page and its size";

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let native_only = options.flag("--native");
    options.end()?;

    let start = Instant::now();
    tools::wasm_target()?;
    if !native_only {
        // Before the first stage, so that a missing tool shows at once. What the page needs is installed with its
        // build.
        tools::wasm_opt()?;
        tools::chromium()?;
    }
    [Kind::Native, Kind::Browser].into_iter().for_each(Kind::forget);
    let mut times = Vec::new();
    let passed = if native_only { stages(NATIVE, &mut times) } else { everything(&mut times) };
    println!();
    for (name, time) in times {
        println!("{name:<20} {:>12}", spoken(time));
    }
    [Kind::Native, Kind::Browser].into_iter().for_each(Kind::tell);
    println!();
    passed?;
    let left_out = if native_only { "; the page and the browser were left out" } else { "" };
    println!("All tests passed in {}{left_out}.", spoken(start.elapsed()));
    Ok(())
}

type Times = Vec<(&'static str, Duration)>;

/// The page is built beside the native stages: most of that time one core links and optimizes.
fn everything(times: &mut Times) -> TaskResult {
    stages(&[("scripts", scripts)], times)?;
    let page = page_beside()?;
    // Installing them is mostly waiting.
    let servers_and_engines = thread::spawn(|| (nginx::nginx(), engines::programs()));
    if let Err(failure) = stages(NATIVE, times) {
        if !page.is_finished() {
            println!("\nThe page is still being built; that ends by itself and need not be waited for.");
        }
        return Err(failure);
    }
    println!("\n== {PAGE}");
    let (built, time) = page.join().map_err(|_| "the build of the page ended without a word.")?;
    times.push((PAGE, time));
    print!("{}", fs::read_to_string(page_log()).unwrap_or_default());
    if !built {
        return Err(failed(PAGE, "`cargo xtask build` failed; the reason stands above."));
    }
    // The browser tests ask for them again, and say what is missing.
    let _ = servers_and_engines.join();
    stages(
        &[
            ("release archive", test_install::debug_archive),
            ("browser tests", browser),
            ("the single file", single_file),
        ],
        times,
    )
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

/// Starts `cargo xtask build`. Its thread returns whether that went well, and how long it took.
fn page_beside() -> TaskResult<JoinHandle<(bool, Duration)>> {
    let log = |error| Failure(format!("{} cannot be written: {error}.", page_log().display()));
    let output = File::create(page_log()).map_err(log)?;
    let errors = output.try_clone().map_err(log)?;
    let mut build = Command::new(this_program()?);
    build.arg("build").stdout(output).stderr(errors);
    Ok(thread::spawn(move || {
        let began = Instant::now();
        let built = build.status().is_ok_and(|status| status.success());
        (built, began.elapsed())
    }))
}

/// What the build of the page prints, which would be lost among the output of the tests.
fn page_log() -> PathBuf {
    target_folder().join("page-build.log")
}

fn this_program() -> TaskResult<PathBuf> {
    std::env::current_exe().map_err(|error| format!("this program does not find itself: {error}.").into())
}

fn cargo(line: &str) -> TaskResult {
    run_command(&mut cargo_command(line), &format!("`cargo {line}`"))
}

/// Runs these native tests. Cargo starts each test program through `cargo xtask run-tests`, which notes the times.
fn native(targets: &str) -> TaskResult {
    // What cuts the page is tested by the page, and the released API only has to compile.
    let line = format!("test --workspace --exclude orrery-cut --exclude orrery-released-api --locked {targets}");
    let mut command = cargo_command(&line);
    let runner = format!("target.'cfg(all())'.runner = ['{}', 'run-tests']", this_program()?.display());
    run_command(command.args(["--config", &runner]), &format!("`cargo {line}`"))
}

/// Builds the documentation, that of private items too, to find links that lead nowhere.
fn documentation() -> TaskResult {
    let line = "doc --workspace --no-deps --document-private-items --locked";
    run_command(cargo_command(line).env("RUSTDOCFLAGS", "-D warnings --cfg internal_docs"), &format!("`cargo {line}`"))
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

/// Runs the browser tests.
fn browser() -> TaskResult {
    let folder = root().join("tests/browser");
    let entries = folder.read_dir().map_err(|error| format!("{} cannot be read: {error}.", folder.display()))?;
    let mut files: Vec<_> = entries.flatten().map(|entry| entry.path()).collect();
    // Named one by one: what `node --test` makes of a folder differs between versions.
    files.retain(|file| file.to_string_lossy().ends_with(".test.mjs"));
    files.sort();
    let mut node = node_tests()?;
    node.arg("--test-reporter=./tests/browser/times.mjs");
    node.arg(format!("--test-reporter-destination={}", Kind::Browser.file().display()));
    node.args(files);
    if let Some(nginx) = nginx::nginx() {
        node.env("NGINX_PROGRAM", nginx);
    }
    node.envs(engines::programs());
    run_command(&mut node, "a browser test")
}

fn single_file() -> TaskResult {
    let files = SINGLE_FILE_TESTS.map(|name| format!("tests/browser/{name}.test.mjs"));
    run_command(node_tests()?.args(files).env("ORRERY_SINGLE_FILE", "1"), "a browser test of orrery.html")
}

/// Node's test runner, ready to be given files of browser tests.
fn node_tests() -> TaskResult<Command> {
    let mut node = Command::new("node");
    node.args(["--test", &format!("--test-concurrency={FILES_AT_ONCE}"), &format!("--test-timeout={LONGEST_FILE}")]);
    node.args(["--test-reporter=spec", "--test-reporter-destination=stdout"]);
    node.current_dir(root()).env("CHROMIUM", tools::chromium()?);
    // Building the command on its own would compile the simulator again, with other features of its dependencies.
    node.env("ORRERY_COMMAND", package::built_command("debug"));
    Ok(node)
}
