//! `orrery mark`: lessons that a class has handed in, marked by the runs.

use std::io::Write;

use crate::lesson::{Lessons, SubmissionReport, grade_all, reports_csv};
use crate::question::Questions;

use super::error::CommandError;
use super::files::{display_name, text_of};
use super::outcome::say;

/// Longest text with links, in bytes.
const LONGEST: usize = 32 << 20;

pub fn mark(file: &str, json: bool, out: &mut impl Write) -> Result<(), CommandError> {
    let text = text_of(file, LONGEST)?;
    let marked = grade_all(&text, &Lessons::shipped(), &Questions::shipped());
    if marked.is_empty() {
        return Err(CommandError::NoLinks { path: display_name(file).to_owned() });
    }
    let mut reports: Vec<SubmissionReport> = Vec::new();
    for (number, report) in (1..).zip(marked) {
        match report {
            Ok(report) => reports.push(report),
            Err(problem) => say(&format!("orrery: link {number}: {problem}")),
        }
    }
    if !json {
        // The output would spell a carriage return out, as it does every control character.
        return Ok(out.write_all(reports_csv(&reports).replace("\r\n", "\n").as_bytes())?);
    }
    for report in reports {
        serde_json::to_writer(&mut *out, &report)?;
        writeln!(out)?;
    }
    Ok(())
}
