//! Deprecated names of `catalog`.

pub use crate::catalog::CatalogEntry as Entry;
