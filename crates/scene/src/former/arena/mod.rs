//! The released network picture. `arena` draws the Network picture, and the other functions each paint one layer.

pub mod flight_path;
pub mod layouts;
pub mod layout;
pub mod details;
mod key_ring;
pub mod process_fog;
mod process;
pub mod changes;
mod drawing;
pub mod split;

pub use drawing::{arena, arena_geometry, shift_to};
pub use layout::MAX_DETAILED_PROCESSES;
pub use process::erased;

#[doc(hidden)]
pub use crate::former::items::scene_arena::*;
