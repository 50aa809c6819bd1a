//! Where the project's files are, whichever package a test belongs to.

use std::path::Path;

/// The top folder of the project.
pub fn top() -> &'static Path {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors();
    folders.find(|folder| folder.join("crates/atlas").is_dir()).expect("the tests are in the project")
}
