//! The layers that the algorithms' tests use, under the paths that they have in `orrery`.
//!
//! The tests don't depend on `orrery` itself, so after a change to an algorithm they don't wait for the app to compile.

pub use orrery_atlas::{algorithms, catalog};
pub use orrery_core::{causality, check, clocks, faults, history, links, model, sim, trace};
pub use orrery_scene::scene;
