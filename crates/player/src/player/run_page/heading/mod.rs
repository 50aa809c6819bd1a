//! The heading: the narration of the current step, and the parameters beside it.

pub(crate) mod changed;
pub mod live;
pub mod narration;
pub mod parameters;
pub mod why;
pub mod lines;
