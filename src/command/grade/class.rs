//! Grades the programs of a class on all cores. Each program gets one thread, so its grade is the same as alone.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::{fs, thread};

use super::{GradeArguments, MAX_FILE_BYTES};
use crate::assignment::AssignmentSource;
use crate::command::error::CommandError;
use crate::command::files::read_text;
use crate::command::mark::write_grades;
use crate::command::outcome::{ExitOutcome, print_stderr};
use crate::command::progress::Progress;
use crate::command::threads::thread_count;
use crate::lesson::{Gradebook, ProgramWork, Row};

const MAX_PROGRAMS: usize = 10_000;
/// A course's website often exports a folder for each student.
const MAX_FOLDER_DEPTH: u8 = 3;
/// The stack of a main thread, for which the interpreter's limits were chosen.
const STACK_BYTES: usize = 8 << 20;

pub fn grade_class(
    options: &GradeArguments,
    assignment: &AssignmentSource,
    out: &mut impl Write,
) -> Result<ExitOutcome, CommandError> {
    let files = find_programs(&options.submissions)?;
    let (mut gradebook, mut programs) = (Gradebook::default(), Vec::new());
    for file in &files {
        match read_text(&file.to_string_lossy(), MAX_FILE_BYTES) {
            _ if is_same_file(file, Path::new(&options.assignment)) => {}
            text => programs.push((file.as_path(), text)),
        }
    }
    let Some((first, _)) = programs.first() else {
        return Err(CommandError::NoPrograms { path: options.submissions.join(", ") });
    };
    let common = first.ancestors().skip(1).find(|folder| programs.iter().all(|(file, _)| file.starts_with(folder)));
    for (file, text) in programs {
        let name = common.and_then(|folder| file.strip_prefix(folder).ok()).unwrap_or(file).with_extension("");
        match text {
            Ok(source) => {
                gradebook.add_program(&name.to_string_lossy(), ProgramWork { assignment: assignment.clone(), source })
            }
            Err(error) => {
                print_stderr(&format!("orrery: {error}"));
                gradebook.add_unreadable(&name.to_string_lossy(), &error.to_string());
            }
        }
    }
    grade_programs(&mut gradebook);
    write_grades(&gradebook, options.json, options.out.as_deref(), out)?;
    let has_passed = |row: &Row| row.graded().is_some_and(|graded| graded.report.right == graded.report.beats.len());
    Ok(ExitOutcome::of(!gradebook.rows.iter().all(has_passed), false))
}

fn is_same_file(one: &Path, other: &Path) -> bool {
    matches!((one.canonicalize(), other.canonicalize()), (Ok(one), Ok(other)) if one == other)
}

/// These files, and the programs in these folders.
fn find_programs(paths: &[String]) -> Result<Vec<PathBuf>, CommandError> {
    let mut files = Vec::new();
    for path in paths {
        let read_error = |error| CommandError::Read { path: path.clone(), error };
        if fs::metadata(path).map_err(read_error)?.is_dir() {
            add_folder(Path::new(path), MAX_FOLDER_DEPTH, &mut files).map_err(read_error)?;
        } else {
            files.push(path.into());
        }
    }
    if files.len() > MAX_PROGRAMS { Err(CommandError::TooManyPrograms { limit: MAX_PROGRAMS }) } else { Ok(files) }
}

fn add_folder(folder: &Path, depth: u8, files: &mut Vec<PathBuf>) -> std::io::Result<()> {
    let mut entries = fs::read_dir(folder)?.collect::<Result<Vec<_>, _>>()?;
    entries.retain(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    entries.sort_by_key(fs::DirEntry::file_name);
    for entry in entries {
        let path = entry.path();
        if entry.file_type()?.is_dir() && depth > 0 && files.len() <= MAX_PROGRAMS {
            add_folder(&path, depth - 1, files)?;
        } else if path.is_file() && path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("orr")) {
            files.push(path);
        }
    }
    Ok(())
}

/// Grades the programs that wait in the gradebook, and reports the progress on standard error.
pub fn grade_programs(gradebook: &mut Gradebook) {
    let (programs, next) = (&gradebook.waiting_programs(), &AtomicUsize::new(0));
    let ((sender, receiver), mut progress) = (mpsc::channel(), Progress::begin());
    let work = move || {
        while let Some(program) = programs.get(next.fetch_add(1, Ordering::Relaxed)) {
            if sender.send((program, program.outcomes())).is_err() {
                break;
            }
        }
    };
    thread::scope(|scope| {
        let start =
            |_: &usize| thread::Builder::new().stack_size(STACK_BYTES).spawn_scoped(scope, work.clone()).is_ok();
        if (0..thread_count(None).min(programs.len())).filter(start).count() == 0 {
            work();
        }
        drop(work);
        for (done, (program, outcomes)) in (1..).zip(receiver) {
            gradebook.record_program(program, &outcomes);
            progress.report_if_due(|| format!("graded {done} of {} programs", programs.len()));
        }
    });
}
