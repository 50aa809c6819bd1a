//! Groups the files of browser tests into batches. Node runs each batch in one process, so its files share a browser
//! that has already compiled the program.

use crate::package::{at, empty_folder};
use crate::{TaskResult, root};
use std::fs;
use std::path::PathBuf;

/// Each batch has to start a browser, but with fewer of them, the last one would run alone for longer.
const BATCH_COUNT: usize = 9;

/// Writes a script for each batch and returns their paths. The files are given from the project's root.
pub fn write(files: &[String]) -> TaskResult<Vec<PathBuf>> {
    let folder = root().join("target/browser-batches");
    empty_folder(&folder)?;
    let mut paths = Vec::new();
    for (index, script) in scripts(files).into_iter().enumerate() {
        let path = folder.join(format!("batch-{index}.mjs"));
        fs::write(&path, script).map_err(at(&path))?;
        paths.push(path);
    }
    Ok(paths)
}

fn scripts(files: &[String]) -> Vec<String> {
    let mut scripts = vec![String::new(); BATCH_COUNT.min(files.len())];
    for (index, file) in files.iter().enumerate() {
        scripts[index % BATCH_COUNT] += &format!("import \"../../{file}\";\n");
    }
    scripts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_file_is_in_exactly_one_batch() {
        for count in [1, BATCH_COUNT, 4 * BATCH_COUNT + 1] {
            let files: Vec<String> = (0..count).map(|number| format!("tests/{number}.mjs")).collect();
            let scripts = scripts(&files);
            assert!(scripts.iter().all(|script| !script.is_empty()));
            for file in &files {
                assert_eq!(scripts.concat().matches(file).count(), 1, "{file}");
            }
        }
    }
}
