//! What earlier releases had in this crate's layers, kept for programs that were written against them. Orrery itself
//! uses none of it.
//!
//! `diagram/`, `arena/`, `charts/`, and `overview/` have the released painters. `renamed/` has the old names of methods,
//! and `items.rs` those of items in modules inside a layer. Each other file has the old names of one layer, which
//! re-exports them from its `mod.rs`.

mod renamed;

pub mod arena;
pub mod charts;
pub mod diagram;
pub mod items;
pub mod overview;
pub mod scene;
pub mod simple;
mod simple_options;
