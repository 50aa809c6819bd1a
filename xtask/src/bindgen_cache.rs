//! Skips wasm-bindgen when the program hasn't changed.
//!
//! Trunk runs wasm-bindgen after every edit, even one to a style sheet, and that takes most of such a rebuild. So
//! `cargo xtask serve` puts a copy of this program on Trunk's path under the name `wasm-bindgen`. The copy calls the
//! real one only if its input or arguments differ from the last time.

use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::{Failure, TaskResult, process, root, tools};

const NAME: &str = "wasm-bindgen";

/// The environment variable that tells the copy where the real program is.
const REAL_PROGRAM: &str = "ORRERY_WASM_BINDGEN";

/// Puts the copy first on this Trunk's path.
pub fn install(trunk: &mut Command) -> TaskResult {
    let folder = root().join("target/bindgen-cache");
    let copy = folder.join(format!("{NAME}{}", std::env::consts::EXE_SUFFIX));
    let cannot_write = |error| Failure(format!("{} cannot be written: {error}.", copy.display()));
    fs::create_dir_all(&folder).map_err(cannot_write)?;
    // Removing it first lets another `serve` that is running the old copy finish.
    let _ = fs::remove_file(&copy);
    std::env::current_exe().and_then(|this| fs::copy(this, &copy)).map_err(cannot_write)?;

    let path = trunk.get_envs().find(|(name, _)| *name == "PATH").and_then(|(_, path)| path).unwrap_or_default();
    let path = std::env::join_paths([folder].into_iter().chain(std::env::split_paths(path)))
        .map_err(|error| format!("a folder on the path has a name that cannot be used: {error}."))?;
    trunk.env("PATH", path).env(REAL_PROGRAM, tools::wasm_bindgen()?.get_program());
    Ok(())
}

/// The real wasm-bindgen, if this process was started in its place.
pub fn replaced_program() -> Option<OsString> {
    let this = std::env::current_exe().ok()?;
    std::env::var_os(REAL_PROGRAM).filter(|_| this.file_stem().is_some_and(|name| name == NAME))
}

/// Runs the real program, unless the output of the same call is still there.
pub fn run(program: OsString, arguments: &[String]) -> TaskResult {
    let mut command = Command::new(program);
    command.args(arguments);
    let Some((stamp_file, stamp)) = stamp(arguments) else { return process::run(&mut command, NAME) };
    if fs::read_to_string(&stamp_file).is_ok_and(|last| last == stamp) {
        return Ok(());
    }
    // An interrupted run must not leave a stamp that vouches for its output.
    let _ = fs::remove_file(&stamp_file);
    process::run(&mut command, NAME)?;
    fs::write(&stamp_file, stamp)
        .map_err(|error| format!("{} cannot be written: {error}.", stamp_file.display()).into())
}

/// A text that changes whenever the output would, and the file beside the output that keeps it.
fn stamp(arguments: &[String]) -> Option<(PathBuf, String)> {
    let output = arguments.iter().find_map(|argument| argument.strip_prefix("--out-dir="))?;
    let input = fs::metadata(arguments.iter().find(|argument| argument.ends_with(".wasm"))?).ok()?;
    let stamp = format!("{arguments:?} {} {:?}", input.len(), input.modified().ok()?);
    Some((Path::new(output).join("last-call.txt"), stamp))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_stamp_changes_with_the_program_and_with_the_arguments() {
        let input = std::env::temp_dir().join(format!("orrery-bindgen-cache-{}.wasm", std::process::id()));
        let stamp_of = |flag: &str| stamp(&["--out-dir=out".into(), flag.into(), input.display().to_string()]);
        fs::write(&input, "one").unwrap();
        let first = stamp_of("--target=web");
        assert!(first.is_some());
        assert_eq!(stamp_of("--target=web"), first);
        assert_ne!(stamp_of("--target=no-modules"), first);
        fs::write(&input, "another").unwrap();
        assert_ne!(stamp_of("--target=web"), first);
        fs::remove_file(&input).unwrap();
        assert_eq!(stamp(&["--version".into()]), None);
    }
}
