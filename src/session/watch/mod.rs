//! A run that is watched: its sentence, the milestones of its story, and what can be done at each.

pub(in crate::session) mod changed;
pub(in crate::session) mod ending;
pub(crate) mod live;
pub(crate) mod marks;
pub(crate) mod outline;
pub(in crate::session) mod summary;
pub(crate) mod touch;
pub(crate) mod view;
