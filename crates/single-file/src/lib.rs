//! Carries `orrery.html` to those who install Orrery from crates.
//!
//! The file has a crate of its own because crates.io accepts at most 10 MB per crate, which is less than the whole
//! page needs.

/// A zip file with `orrery.html`, the file with all texts, and the folder `source`. It is empty in the repository, and
/// `cargo xtask package` fills it in.
pub static PACKED: &[u8] = include_bytes!("../single-file.zip");
