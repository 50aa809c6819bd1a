//! Symbols that stand for events and messages.

pub mod mark;
pub(super) mod role;
pub mod token;
pub mod arrow;
pub(super) mod batch;
pub mod badge;
