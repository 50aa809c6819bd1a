//! Items that the page needs in order to download algorithms one by one. They are not part of the public API.

pub use crate::catalog::parts::{enable_unlisted, load_algorithm, load_every_algorithm};
