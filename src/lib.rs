//! Orrery: an interactive visualizer of distributed algorithms.
//!
//! The modules stand in the order in which a newcomer should read them; each may use only those above it
//! (ARCHITECTURE.md has the table, `tests/project/architecture.rs` keeps it true).

// What a derive writes names this package as other packages do.
extern crate self as orrery;

#[doc(inline)]
pub use orrery_atlas::{algorithms, catalog};
#[doc(inline)]
pub use orrery_core::{
    causality, check, clocks, conformance, faults, history, links, model, program, program_run, recorded, sim, trace,
};
#[doc(inline)]
pub use orrery_scene::{paint, scene};

// Only a page that is being edited fetches its texts.
#[cfg_attr(not(feature = "editing"), allow(dead_code))]
mod embedded;

pub mod explore;
pub mod question;
pub mod lesson;
pub mod lab;
pub mod document;
pub mod sweep;
// Outside the browser, only tests connect a store.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod store;

pub mod session;

#[cfg(not(target_arch = "wasm32"))]
pub mod command;

mod former;

#[doc(hidden)]
pub use document as scenario;

#[cfg(target_arch = "wasm32")]
pub mod ui;
