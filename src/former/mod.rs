//! Former interface: what programs written against earlier releases name, implement and call. Nothing in the package
//! uses it.
//!
//! * `contract.rs`: the first contract of an algorithm, and `methods.rs` its methods on the algorithms that it once
//!   described.
//! * `renamed/`: deprecated names of methods; `items.rs`: those of items in modules inside a layer.
//! * All other files are deprecated names, one file for each layer, which re-exports it from its `mod.rs`. Enum
//!   variants, fields and the methods of traits have no second name in Rust, so they keep their first.

mod contract;
mod methods;
mod renamed;

pub mod algorithms;
pub mod catalog;
pub mod causality;
pub mod check;
pub mod clocks;
pub mod conformance;
pub mod density;
pub mod document;
pub mod faults;
pub mod history;
pub mod items;
pub mod lesson;
pub mod links;
pub mod model;
pub mod recorded;
pub mod scene;
pub mod session;
pub mod sim;
pub mod sim_recorded;
pub mod sweep;
pub mod trace;
