//! Gathers the listings and texts in the folders of the algorithms.
//!
//! The build script of `orrery-atlas` turns the listings into the catalog, the build script of `orrery` compiles the
//! texts in, and `orrery-cut` writes them next to the page. `docs/adding-an-algorithm.md` describes the files.

mod claims;
mod declarations;
mod former_text;
mod guide_index;
mod listing;
mod playground;
mod program;
mod texts;

use std::path::{Path, PathBuf};
use std::{fmt, fs, io};

pub use claims::split_claims;
pub use former_text::FormerText;
pub use listing::{Algorithm, Atlas, Chapter};
pub use program::Program;

/// The list of chapters, from the top of the project.
pub const CHAPTERS: &str = "crates/atlas/src/catalog/chapters.json";

/// The folder with the families of algorithms, from the top of the package `orrery-atlas`.
pub const ALGORITHMS_IN_PACKAGE: &str = "src/algorithms";

/// A file that can't be gathered.
pub struct Error {
    file: PathBuf,
    problem: String,
}

impl Error {
    fn new(file: &Path, problem: impl ToString) -> Error {
        Error { file: file.to_owned(), problem: problem.to_string() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.file.display(), self.problem)
    }
}

/// This is what a build script prints when its `main` returns the error, so it is the same as the message.
impl fmt::Debug for Error {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, formatter)
    }
}

impl std::error::Error for Error {}

/// The text of a file without its byte order mark, or `None` if the file doesn't exist.
fn read(file: &Path) -> Result<Option<String>, Error> {
    match fs::read_to_string(file) {
        Ok(text) => Ok(Some(text.trim_start_matches('\u{feff}').to_owned())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(None),
        Err(error) => Err(Error::new(file, error)),
    }
}
