//! Pointer, touch and keyboard.

pub mod drag_handle;
pub mod drag_process;
pub mod gesture;
pub mod listeners;
mod partition;
pub mod pointer;
pub mod pull;
