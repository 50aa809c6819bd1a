//! Pictures of client histories and of global states.

pub mod operations;
pub mod lattice;

#[doc(hidden)]
pub use crate::former::charts::{charts, samples, space};
