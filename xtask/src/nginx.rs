//! nginx, for the browser test that publishes the page on a stock web server.

use crate::process::{answer, find};
use crate::tools::{cache, may_install};
use crate::{Failure, TaskResult};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The nginx that is installed, else Debian's, unpacked beside the other tools. Without one the test is skipped, and
/// says so.
pub fn nginx() -> Option<PathBuf> {
    let installed = find("nginx").or_else(|| Some(PathBuf::from("/usr/sbin/nginx"))).filter(|file| runs(file));
    if installed.is_some() {
        return installed;
    }
    let fetched = fetch();
    if let Err(Failure(sentence)) = &fetched {
        println!("nginx is missing, and the test behind it will be skipped: {sentence}");
    }
    fetched.ok()
}

/// Debian's packages without installing them, which would start a server on port 80.
fn fetch() -> TaskResult<PathBuf> {
    let folder = cache()?.join("nginx");
    let program = folder.join("usr/sbin/nginx");
    if runs(&program) {
        return Ok(program);
    }
    if find("apt-get").is_none() || find("dpkg-deb").is_none() {
        return Err("only on Debian and its relatives can it be fetched; install it yourself.".into());
    }
    println!("nginx, behind which the page is tested, is missing; Debian's is fetched now, which takes some seconds.");
    fs::create_dir_all(&folder).map_err(|error| format!("{} cannot be written: {error}.", folder.display()))?;
    let download = || {
        let mut apt = Command::new("apt-get");
        answer(apt.args(["-q", "download", "nginx", "nginx-common"]).current_dir(&folder))
    };
    if download().is_none() {
        // Perhaps only the list of packages is missing or old.
        let before = may_install().ok_or("`apt-get download nginx` fails; `apt-get update` may help.")?;
        let words: Vec<&str> = before.iter().copied().chain(["apt-get", "-q", "update"]).collect();
        answer(Command::new(words[0]).args(&words[1..]))
            .and_then(|_| download())
            .ok_or("`apt-get download nginx` fails.")?;
    }
    unpack(&folder)?;
    if runs(&program) { Ok(program) } else { Err("what was fetched does not run here; install it yourself.".into()) }
}

fn unpack(folder: &Path) -> TaskResult {
    let listed = fs::read_dir(folder).map_err(|error| format!("{} cannot be read: {error}.", folder.display()))?;
    let files = listed.filter_map(|entry| entry.ok().map(|entry| entry.path()));
    for package in files.filter(|file| file.extension().is_some_and(|end| end == "deb")) {
        answer(Command::new("dpkg-deb").arg("--extract").arg(&package).arg(folder))
            .ok_or_else(|| format!("{} cannot be unpacked.", package.display()))?;
    }
    Ok(())
}

fn runs(program: &Path) -> bool {
    answer(Command::new(program).arg("-v")).is_some()
}
