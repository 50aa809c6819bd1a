//! Orrery: an interactive visualizer of distributed algorithms.
//!
//! The modules stand in the order in which a newcomer should read them; each may use only those above it
//! (ARCHITECTURE.md has the table, `tests/project/architecture.rs` keeps it true).

// What a derive writes names this package as other packages do.
extern crate self as orrery;

pub mod model;
pub mod program;

pub mod history;
pub mod recorded;

pub mod clocks;
pub mod faults;
pub mod links;

pub mod sim;
pub mod program_run;

pub mod check;
pub mod conformance;

pub mod algorithms;

pub mod causality;
pub mod trace;

pub mod catalog;
pub mod explore;
pub mod question;
pub mod lesson;
pub mod lab;
pub mod document;
pub mod sweep;

pub mod scene;
pub mod paint;

pub mod session;

#[cfg(not(target_arch = "wasm32"))]
pub mod command;

mod former;

#[doc(hidden)]
pub use document as scenario;

#[cfg(target_arch = "wasm32")]
pub mod ui;
