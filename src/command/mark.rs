//! `orrery mark`: lessons that a class has handed in, graded by the runs.

use std::io::Write;

use crate::lesson::{Lessons, SubmissionReport, grade_all, reports_csv};
use crate::question::Questions;

use super::error::CommandError;
use super::files::{display_name, read_text};
use super::outcome::print_stderr;

/// Longest text with links, in bytes.
const MAX_INPUT_BYTES: usize = 32 << 20;

pub fn grade_submissions(file: &str, json: bool, out: &mut impl Write) -> Result<(), CommandError> {
    let text = read_text(file, MAX_INPUT_BYTES)?;
    let graded = grade_all(&text, &Lessons::shipped(), &Questions::shipped());
    if graded.is_empty() {
        return Err(CommandError::NoLinks { path: display_name(file).to_owned() });
    }
    let mut reports: Vec<SubmissionReport> = Vec::new();
    for (number, report) in (1..).zip(graded) {
        match report {
            Ok(report) => reports.push(report),
            Err(error) => print_stderr(&format!("orrery: link {number}: {error}")),
        }
    }
    if !json {
        // `EscapingWriter` would escape the carriage returns of the CSV.
        return Ok(out.write_all(reports_csv(&reports).replace("\r\n", "\n").as_bytes())?);
    }
    for report in reports {
        serde_json::to_writer(&mut *out, &report)?;
        writeln!(out)?;
    }
    Ok(())
}
