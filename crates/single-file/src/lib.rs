//! Carries `orrery.html` to those who install Orrery from crates.
//!
//! The file has a crate of its own because the whole page doesn't fit in the 10 MB that crates.io accepts per crate.

/// A zip file with `orrery.html`, the file with all texts, and the folder `source`. It is empty in the repository, and
/// `cargo xtask package` fills it in.
pub static PACKED: &[u8] = include_bytes!("../single-file.zip");
