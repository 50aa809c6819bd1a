//! The footer: the stops on the timeline of a run, up to its end, and the list of stories.

pub(crate) mod ending;
pub mod stops;
pub mod stories;
