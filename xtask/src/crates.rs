//! Packages the crates, with the built page inside two of them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use orrery_site::NamedFile;

use crate::package::{LICENSES, at, copy, empty_folder, folder, single_file_index};
use crate::process::{self, cargo_command};
use crate::{TaskResult, root, target_folder};

/// The largest crate that crates.io accepts.
const MAX_CRATE_BYTES: u64 = 10 << 20;

/// A crate that is published.
pub struct Crate {
    pub name: String,
    pub version: String,
    /// Its folder, from the top of the project.
    folder: PathBuf,
}

impl Crate {
    /// The name of the folder inside its `.crate` file.
    pub fn versioned_name(&self) -> String {
        format!("{}-{}", self.name, self.version)
    }

    pub fn file_name(&self) -> String {
        format!("{}.crate", self.versioned_name())
    }
}

/// Every crate of the workspace that doesn't say `publish = false`.
pub fn published() -> TaskResult<Vec<Crate>> {
    let json = process::answer(&mut cargo_command("metadata --no-deps --format-version=1"));
    let metadata: serde_json::Value =
        json.and_then(|json| serde_json::from_str(&json).ok()).ok_or("`cargo metadata` failed.")?;
    let read = |package: &serde_json::Value| {
        let manifest = Path::new(package["manifest_path"].as_str()?);
        Some(Crate {
            name: package["name"].as_str()?.to_owned(),
            version: package["version"].as_str()?.to_owned(),
            folder: manifest.parent()?.strip_prefix(metadata["workspace_root"].as_str()?).ok()?.to_owned(),
        })
    };
    let packages = metadata["packages"].as_array().into_iter().flatten();
    let crates: Option<Vec<Crate>> = packages.filter(|package| package["publish"].is_null()).map(read).collect();
    crates.ok_or_else(|| "the output of `cargo metadata` has an unknown form.".into())
}

/// Writes and verifies the `.crate` files. They are made from a copy of the source code, so that the built page never
/// lies in the checkout.
pub fn package(page: &[NamedFile]) -> TaskResult<Vec<PathBuf>> {
    let (crates, source) = (published()?, target_folder().join("package-source"));
    copy_tracked_files(empty_folder(&source)?)?;
    let mut site = page.to_vec();
    let single_file = vec![site.remove(single_file_index(page)?)];
    for (name, files) in [("crates/site/site.zip", site), ("crates/single-file/single-file.zip", single_file)] {
        let file = source.join(name);
        orrery_site::zip(&files).and_then(|zip| fs::write(&file, zip)).map_err(at(&file))?;
    }
    let mut command = cargo_command("package --locked --allow-dirty");
    unoptimized(&mut command).current_dir(&source);
    for published in &crates {
        command.args(["--package", &published.name]);
        for license in LICENSES {
            copy(&root().join(license), &source.join(&published.folder).join(license))?;
        }
    }
    process::run(&mut command, "cargo package")?;
    crates.iter().map(collect).collect()
}

/// Makes Cargo compile as quickly as it can, in a folder that all checks of packages share.
pub fn unoptimized(command: &mut Command) -> &mut Command {
    command.env("CARGO_TARGET_DIR", unoptimized_target()).env("CARGO_INCREMENTAL", "0");
    command
        .env("CARGO_PROFILE_DEV_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_DEV_DEBUG", "0")
        .env("CARGO_PROFILE_DEV_LTO", "off")
}

fn unoptimized_target() -> PathBuf {
    target_folder().join("unoptimized")
}

fn copy_tracked_files(to: &Path) -> TaskResult {
    let names = process::answer(Command::new("git").args(["ls-files", "-z"]).current_dir(root()));
    let names = names.ok_or("`git ls-files` failed; crates can only be packaged in a Git checkout.")?;
    for name in names.split_terminator('\0').filter(|name| root().join(name).exists()) {
        let file = to.join(name);
        file.parent().map_or(Ok(()), fs::create_dir_all).map_err(at(&file))?;
        copy(&root().join(name), &file)?;
    }
    Ok(())
}

/// Copies a packaged crate to the other files of the release, unless it is too large to publish.
fn collect(published: &Crate) -> TaskResult<PathBuf> {
    let name = published.file_name();
    let (packaged, collected) = (unoptimized_target().join("package").join(&name), folder()?.join(&name));
    let bytes = packaged.metadata().map_err(at(&packaged))?.len();
    if bytes > MAX_CRATE_BYTES {
        return Err(format!("{name} has {bytes} bytes, but crates.io accepts at most {MAX_CRATE_BYTES}.").into());
    }
    copy(&packaged, &collected)?;
    Ok(collected)
}
