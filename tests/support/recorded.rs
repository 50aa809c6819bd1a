//! Recorded histories: small ones of our own in `tests/data/histories`, and those of other projects, which lie in a folder
//! `shared/data` beside the checkout or further up, if at all.
#![allow(dead_code)] // Each test file uses its own part of this.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use super::project::top;

pub fn own() -> PathBuf {
    top().join("tests/data/histories")
}

/// A folder of `shared/data`. Where it is not there, a line on standard error says what is left out.
pub fn shared(name: &str) -> Option<PathBuf> {
    let above = top().ancestors().skip(1);
    let found = above.map(|folder| folder.join("shared/data").join(name)).find(|folder| folder.is_dir());
    if found.is_none() {
        // Written past the test runner, which keeps what is printed to itself. If nobody listens, nobody is told.
        let _unheard = writeln!(std::io::stderr(), "skipped: ../shared/data/{name} is not there");
    }
    found
}

pub fn text(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The text of one of our own.
pub fn history(name: &str) -> String {
    text(&own().join(name))
}

/// A line of a table of histories.
pub struct Row {
    pub path: PathBuf,
    pub columns: Vec<String>,
}

/// A table in a folder, without its first line. The first column names a file there.
pub fn table(folder: &Path, name: &str) -> Vec<Row> {
    let text = text(&folder.join(name));
    let rows = text.lines().skip(1).map(|line| {
        let columns: Vec<String> = line.split('\t').map(str::to_owned).collect();
        Row { path: folder.join(&columns[0]), columns }
    });
    rows.collect()
}

/// All histories whose verdict is known: ours, and those of real systems.
pub fn known() -> Vec<Row> {
    let mut rows = table(&own(), "expected.tsv");
    rows.extend(shared("histories").iter().flat_map(|folder| table(folder, "manifest.tsv")));
    rows
}

/// The texts of those of registers.
pub fn registers() -> Vec<(String, String)> {
    let rows = known().into_iter().filter(|row| row.columns[1].starts_with("cas-register"));
    rows.map(|row| (row.columns[0].clone(), text(&row.path))).collect()
}
