//! Pointer, touch and keyboard.

pub mod listeners;
mod partition;
pub mod pointer;
pub mod pull;
mod pinch;
