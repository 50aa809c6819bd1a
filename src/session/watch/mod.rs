//! A run that is watched: its sentence, the milestones of its story, and what can be done at each.

pub(in crate::session) mod changed;
pub(in crate::session) mod ending;
pub(in crate::session) mod marks;
mod outcome;
mod picture;
pub(in crate::session) mod summary;
pub(in crate::session) mod touch;
pub(in crate::session) mod view;
