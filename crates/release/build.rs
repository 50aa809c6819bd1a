//! Hands the packed page to `src/main.rs`. `cargo xtask package` names its zip file, and any other build has no page.

use std::error::Error;
use std::path::PathBuf;
use std::{env, fs};

const ZIP_VARIABLE: &str = "ORRERY_PACKED_PAGE";

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-env-changed={ZIP_VARIABLE}");
    let zip = env::var_os(ZIP_VARIABLE).map(PathBuf::from);
    zip.iter().for_each(|zip| println!("cargo::rerun-if-changed={}", zip.display()));
    let bytes = zip.map(fs::read).transpose()?.unwrap_or_default();
    Ok(fs::write(PathBuf::from(env::var("OUT_DIR")?).join("page.zip"), bytes)?)
}
