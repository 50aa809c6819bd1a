//! Pointer, touch and keyboard.

pub mod listeners;
pub mod pointer;
pub mod pull;
pub mod pinch;
