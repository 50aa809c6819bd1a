//! Names that earlier releases had in this crate's layers, kept for programs that were written against them. Orrery
//! itself uses none of them.
//!
//! `renamed/` has the old names of methods, and `items.rs` those of items in modules inside a layer. Each other file has
//! the old names of one layer, which re-exports them from its `mod.rs`.
//! `contract.rs` is the trait that algorithms implemented in the first release.
//! `problem.rs` is the exception that Orrery does use: it stores errors in their released type.

mod renamed;

pub mod causality;
pub mod check;
pub mod clocks;
pub mod conformance;
pub mod contract;
pub mod density;
pub mod faults;
pub mod history;
pub mod interpreter;
pub mod items;
pub mod links;
pub mod model;
mod problem;
pub mod program;
pub mod program_run;
pub mod recorded;
pub mod sim;
pub mod sim_recorded;
pub mod trace;
