//! Packs the built page into a zip file, and reads the page's files from such a zip file or from a folder.
//!
//! `cargo xtask package` does the packing, and the command `orrery` does the reading. A zip file and a gzip response
//! use the same compression, so the command can serve a packed file without compressing it again.

mod attach;
mod pack;
mod site;

pub use attach::{attach, attached};
pub use pack::{NamedFile, files_in, zip};
pub use site::{Site, SiteFile};

/// The name of the file that holds the whole app.
pub const SINGLE_FILE: &str = "orrery.html";

/// A zip file with everything but [`SINGLE_FILE`]. It is empty in the repository, and `cargo xtask package` fills it
/// in.
pub static PACKED: &[u8] = include_bytes!("../site.zip");
