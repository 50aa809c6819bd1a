//! `cargo xtask package`: the files of a release, in `target/packages/`.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use orrery_site::{NamedFile, SINGLE_FILE};

use crate::options::Options;
use crate::process::{self, cargo_command};
use crate::{Failure, TaskResult, build, crates, notices, root, target_folder};

/// The files that accompany the executable and each crate.
pub const LICENSES: [&str; 2] = ["LICENSE-APACHE", "LICENSE-MIT"];

pub fn run(arguments: Vec<String>) -> TaskResult {
    let mut options = Options::new(arguments);
    let is_debug = options.flag("--debug");
    let built_page = options.value("--page")?;
    let parts = options.choices("--only", &["archive", "site", "crates"])?;
    options.end()?;

    if built_page.is_none() {
        build::page(build::Purpose::Publication)?;
    }
    let page = read_page(&built_page.map_or_else(|| root().join("dist"), PathBuf::from))?;
    if !is_debug && page.iter().any(|(name, _)| name == build::FOR_TESTS_FILE) {
        return Err("the page in --page was built for the tests; run `cargo xtask build` first.".into());
    }
    let mut written = Vec::new();
    for part in parts {
        match part {
            "archive" => written.push(archive(&page, is_debug)?),
            "site" => written.extend(site(&page)?),
            _ => written.extend(crates::package(&page)?),
        }
    }
    for file in written {
        let bytes = file.metadata().map_err(at(&file))?.len();
        println!("{:>6.1} MB  {}", bytes as f64 / 1e6, file.display());
    }
    Ok(())
}

/// The files of a built page.
pub fn read_page(folder: &Path) -> TaskResult<Vec<NamedFile>> {
    if !folder.join("index.html").is_file() {
        return Err(format!("{} has no index.html; run `cargo xtask build` first.", folder.display()).into());
    }
    orrery_site::files_in(folder).map_err(at(folder))
}

/// Builds the command with the page compiled in, and returns its executable. Anything that is added to an executable
/// after linking would keep macOS from signing it.
fn build_command(page: &[NamedFile], is_debug: bool) -> TaskResult<PathBuf> {
    let zip = target_folder().join("packed-page.zip");
    orrery_site::zip(page).and_then(|bytes| fs::write(&zip, bytes)).map_err(at(&zip))?;
    let mut cargo = cargo_command("build --locked --bin orrery-release");
    // With `--workspace`, it shares every compiled crate with the tests.
    cargo.args(if is_debug { &["--workspace"][..] } else { &["--package", "orrery-release", "--release"] });
    process::run(cargo.env("ORRERY_PACKED_PAGE", zip), "building the command")?;
    Ok(target_folder().join(if is_debug { "debug" } else { "release" }).join(format!("orrery-release{EXE_SUFFIX}")))
}

/// Writes the archive for this system.
pub fn archive(page: &[NamedFile], is_debug: bool) -> TaskResult<PathBuf> {
    let (name, program) = (archive_name()?, format!("orrery{EXE_SUFFIX}"));
    let staging = target_folder().join("package-archive");
    let contents = empty_folder(&staging)?.join(&name);
    empty_folder(&contents)?;
    for file in LICENSES.into_iter().chain(["README.md"]) {
        copy(&root().join(file), &contents.join(file))?;
    }
    let licenses = contents.join(notices::FILE);
    fs::write(&licenses, all_notices(page)?).map_err(at(&licenses))?;
    copy(&build_command(page, is_debug)?, &contents.join(&program))?;

    let archive = archive_file()?;
    if cfg!(windows) {
        write_zip(&archive, &orrery_site::files_in(&staging).map_err(at(&staging))?)?;
    } else {
        // Without this variable, the tar of macOS adds a hidden file for each file's attributes.
        let mut tar = Command::new("tar");
        process::run(
            tar.env("COPYFILE_DISABLE", "1").arg("-czf").arg(&archive).arg("-C").arg(&staging).arg(&name),
            "tar",
        )?;
    }
    Ok(archive)
}

/// The license notices for the executable, which contains the page.
fn all_notices(page: &[NamedFile]) -> TaskResult<Vec<u8>> {
    let of_page = page.iter().find(|(name, _)| name == notices::FILE);
    let (_, of_page) =
        of_page.ok_or_else(|| format!("the page has no {}; build it with `cargo xtask build`.", notices::FILE))?;
    Ok([of_page, "\n".as_bytes(), notices::of_command()?.as_bytes()].concat())
}

/// Writes the page for a web server as a zip file, and the page that is a single file.
fn site(page: &[NamedFile]) -> TaskResult<Vec<PathBuf>> {
    let (zip, single_file) = (folder()?.join(format!("orrery-{}-site.zip", version()?)), folder()?.join(SINGLE_FILE));
    write_zip(&zip, page)?;
    fs::write(&single_file, &page[single_file_index(page)?].1).map_err(at(&single_file))?;
    Ok(vec![zip, single_file])
}

pub fn single_file_index(page: &[NamedFile]) -> TaskResult<usize> {
    let index = page.iter().position(|(name, _)| name == SINGLE_FILE);
    index.ok_or_else(|| format!("the page has no {SINGLE_FILE}; build it with `cargo xtask build`.").into())
}

/// The name of the folder inside the archive.
pub fn archive_name() -> TaskResult<String> {
    Ok(format!("orrery-{}-{OS}-{ARCH}", version()?))
}

pub fn archive_file() -> TaskResult<PathBuf> {
    Ok(folder()?.join(format!("{}.{}", archive_name()?, if cfg!(windows) { "zip" } else { "tar.gz" })))
}

/// The folder for the files of a release.
pub fn folder() -> TaskResult<PathBuf> {
    let folder = target_folder().join("packages");
    fs::create_dir_all(&folder).map_err(at(&folder))?;
    Ok(folder)
}

fn version() -> TaskResult<String> {
    let file = root().join("Cargo.toml");
    let manifest = fs::read_to_string(&file).map_err(at(&file))?;
    let version = manifest.lines().find_map(|line| line.strip_prefix("version = \"")?.strip_suffix('"'));
    version.map(str::to_owned).ok_or_else(|| "Cargo.toml has no version.".into())
}

fn write_zip(file: &Path, files: &[NamedFile]) -> TaskResult {
    orrery_site::dated_zip(files, SystemTime::now()).and_then(|zip| fs::write(file, zip)).map_err(at(file))
}

pub fn copy(from: &Path, to: &Path) -> TaskResult {
    let failure = |error| Failure(format!("{} can't be copied to {}: {error}.", from.display(), to.display()));
    fs::copy(from, to).map(drop).map_err(failure)
}

/// Creates a folder, or empties it if it exists.
pub fn empty_folder(folder: &Path) -> TaskResult<&Path> {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(at(folder))?;
    }
    fs::create_dir_all(folder).map_err(at(folder))?;
    Ok(folder)
}

/// Turns an error into a failure that names the file or folder.
pub fn at(path: &Path) -> impl Fn(io::Error) -> Failure {
    move |error| Failure(format!("{}: {error}.", path.display()))
}
