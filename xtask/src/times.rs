//! How long single tests take: noted while they run, and the slowest told at the end of `cargo xtask test`.

use crate::process::spoken;
use crate::{TaskResult, process, root};
use std::fs::{self, OpenOptions};
use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Duration;

/// What a test program is asked for beside its other arguments. Stable Rust knows it too, once `RUSTC_BOOTSTRAP` is
/// set.
const TIMED: [&str; 2] = ["-Zunstable-options", "--report-time"];

/// Number of slowest tests that are printed.
const SLOWEST: usize = 10;

/// Kinds of tests, each with a file of its own: a line a test, its milliseconds and its name.
#[derive(Clone, Copy)]
pub enum Kind {
    Native,
    Browser,
}

impl Kind {
    pub fn file(self) -> PathBuf {
        root().join(match self {
            Kind::Native => "target/native-test-times.txt",
            Kind::Browser => "target/browser-test-times.txt",
        })
    }

    /// Forgets an earlier run.
    pub fn forget(self) {
        let _ = fs::remove_file(self.file());
    }

    /// Prints the slowest tests of the last run, if their times are known.
    pub fn tell(self) {
        let text = fs::read_to_string(self.file()).unwrap_or_default();
        let slowest = slowest(&text);
        if !slowest.is_empty() {
            let kind = if matches!(self, Kind::Native) { "native" } else { "browser" };
            println!("\nslowest {kind} tests");
            slowest.iter().for_each(|(time, name)| println!("{:>12}  {name}", spoken(*time)));
        }
    }
}

/// `cargo xtask run-tests PROGRAM [ARGUMENTS]`: what Cargo is told to start in place of each test program.
pub fn run(arguments: Vec<String>) -> TaskResult {
    let (program, arguments) = arguments.split_first().ok_or("it needs a test program.")?;
    let command = || {
        let mut command = Command::new(program);
        command.args(arguments);
        command
    };
    // A Rust that no longer knows this runs the tests without times.
    if process::answer(command().args(TIMED).arg("--list").env("RUSTC_BOOTSTRAP", "1")).is_none() {
        return leave(command().status());
    }
    let mut timed = command();
    timed.args(TIMED).env("RUSTC_BOOTSTRAP", "1").stdout(Stdio::piped());
    let mut child = timed.spawn().map_err(|error| process::cannot_start(&timed, &error))?;
    let mut times = OpenOptions::new().create(true).append(true).open(Kind::Native.file()).ok();
    for line in child.stdout.take().into_iter().flat_map(|output| BufReader::new(output).split(b'\n')).flatten() {
        let line = String::from_utf8_lossy(&line);
        println!("{line}");
        if let (Some(file), Some((time, name))) = (&mut times, time_in(&line)) {
            let _ = writeln!(file, "{} {name}", time.as_millis());
        }
    }
    leave(child.wait())
}

/// Ends as the test program did.
fn leave(status: std::io::Result<std::process::ExitStatus>) -> TaskResult {
    let status = status.map_err(|error| format!("the test program could not be started: {error}."))?;
    std::process::exit(status.code().unwrap_or(1))
}

/// Reads `test NAME ... ok <1.234s>`.
fn time_in(line: &str) -> Option<(Duration, &str)> {
    let (test, time) = line.strip_prefix("test ")?.rsplit_once(" <")?;
    let seconds: f64 = time.strip_suffix("s>")?.parse().ok()?;
    Some((Duration::try_from_secs_f64(seconds).ok()?, test.split(" ... ").next()?))
}

/// Tests with their times, slowest first.
fn slowest(text: &str) -> Vec<(Duration, &str)> {
    let test = |line| {
        let (time, name) = str::split_once(line, ' ')?;
        Some((Duration::from_millis(time.parse().ok()?), name))
    };
    let mut tests: Vec<_> = text.lines().filter_map(test).collect();
    tests.sort();
    tests.reverse();
    tests.truncate(SLOWEST);
    tests
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_read_from_what_test_programs_print() {
        let read = |line| time_in(line).map(|(time, name)| (time.as_millis(), name));
        assert_eq!(read("test runs::cones::alone ... ok <12.345s>"), Some((12_345, "runs::cones::alone")));
        assert_eq!(read("test it_panics - should panic ... FAILED <0.002s>"), Some((2, "it_panics - should panic")));
        assert_eq!(read("test result: ok. 3 passed; finished in 0.01s"), None);
        assert_eq!(read("test a_slow_one has been running for over 60 seconds"), None);
    }

    #[test]
    fn the_slowest_come_first_and_not_all_are_told() {
        let text: String = (0..30).map(|n| format!("{} test {n}\n", n * 7 % 30)).collect();
        let told = slowest(&text);
        assert_eq!((told.len(), told[0]), (SLOWEST, (Duration::from_millis(29), "test 17")));
    }
}
