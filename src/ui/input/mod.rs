//! Pointer, touch and keyboard.

pub mod listeners;
pub mod pointer;
pub mod pull;
mod pinch;
