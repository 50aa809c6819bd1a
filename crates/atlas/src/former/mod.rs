//! Names that earlier releases had in this crate's layers, kept for programs that were written against them. Orrery
//! itself uses none of them.
//!
//! `renamed/` has the old names of methods, and `items.rs` those of items in modules inside a layer. Each other file has
//! the old names of one layer, which re-exports them from its `mod.rs`.
//! `methods.rs` gives the first release's algorithms the methods of the trait that they implemented then.

mod methods;
mod renamed;

pub mod algorithms;
pub mod catalog;
pub mod items;

/// The module of each released algorithm re-exports its function `scenarios` from here.
pub(crate) use crate::catalog::atlas::entries;
