//! Names processes after their files, where the log does not name them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::fields::FieldNames;
use super::members::JsonObject;
use super::source::Source;

/// Fields whose values identify a process only within one machine.
const HOST_LOCAL_FIELDS: [&str; 2] = ["pid", "thread"];
/// Field in which Rust's `tracing` names the module that logged a line.
const MODULE_FIELD: &str = "target";

/// Parsed JSON line that describes one event.
#[derive(Default)]
pub(super) struct EventLine<'a> {
    pub line_number: u32,
    /// Index of the file among the sources.
    pub file_index: usize,
    pub process: String,
    pub fields: JsonObject<'a, Value>,
}

/// Names the processes of lines that name none.
pub fn fill_missing_process_names(lines: &mut [EventLine<'_>], sources: &[Source<'_>], names: &FieldNames) {
    let mut files: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for line in lines.iter() {
        files.entry(line.process.clone()).or_default().insert(line.file_index);
    }
    // Two machines may have the same number for different processes.
    if HOST_LOCAL_FIELDS.contains(&names.name_in_file("process")) && files.values().any(|files| files.len() > 1) {
        lines.iter_mut().for_each(|line| line.process.clear());
    }
    if lines.iter().all(|line| !line.process.is_empty()) {
        return;
    }
    let names_by_file = crate_names(lines, sources.len()).unwrap_or_else(|| short_file_names(sources));
    for line in lines.iter_mut().filter(|line| line.process.is_empty()) {
        line.process.clone_from(&names_by_file[line.file_index]);
    }
}

/// The Rust crate that logged each file; `None` unless every file has exactly one crate, and all differ.
fn crate_names(lines: &[EventLine<'_>], file_count: usize) -> Option<Vec<String>> {
    let mut crate_by_file: Vec<Option<&str>> = vec![None; file_count];
    for line in lines {
        let crate_name = line.fields.get(MODULE_FIELD)?.as_str()?.split("::").next().filter(|name| !name.is_empty())?;
        if *crate_by_file[line.file_index].get_or_insert(crate_name) != crate_name {
            return None;
        }
    }
    let distinct: BTreeSet<&str> = crate_by_file.iter().copied().flatten().collect();
    (distinct.len() == file_count).then(|| crate_by_file.into_iter().flatten().map(str::to_owned).collect())
}

/// A short unique name for each file: its stem, its file name, its folder, or failing those its whole path.
pub fn short_file_names(sources: &[Source<'_>]) -> Vec<String> {
    let before_first_dot = |name: &str| name.split('.').next().unwrap_or_default().to_owned();
    let file_stem = |name: &str| name.rsplit_once('.').map_or(name, |(stem, _)| stem).to_owned();
    let path_parts = |source: &Source<'_>| -> Vec<String> {
        source.name.split(['/', '\\']).filter(|part| !part.is_empty()).map(str::to_owned).collect()
    };
    let file_name = |source: &Source<'_>| path_parts(source).pop().unwrap_or_default();
    let folder = |source: &Source<'_>| path_parts(source).into_iter().rev().nth(1).unwrap_or_default();
    let shorteners: [&dyn Fn(&Source<'_>) -> String; 4] = [
        &|source| before_first_dot(&file_name(source)),
        &|source| file_stem(&file_name(source)),
        &|source| file_name(source),
        &folder,
    ];
    let candidates = shorteners.iter().map(|shorten| sources.iter().map(shorten).collect::<Vec<_>>());
    let is_unique = |names: &Vec<String>| names.iter().collect::<BTreeSet<_>>().len() == names.len();
    let mut names = candidates
        .into_iter()
        .find(is_unique)
        .unwrap_or_else(|| sources.iter().map(|source| source.name.to_owned()).collect());
    for name in names.iter_mut().filter(|name| name.is_empty()) {
        "process".clone_into(name);
    }
    names
}
