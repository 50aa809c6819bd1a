//! A run that is watched: its sentence, the milestones of its story, and what can be done at each.

pub(in crate::session) mod changed;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod chips;
pub(in crate::session) mod ending;
pub(crate) mod live;
pub(crate) mod marks;
pub(crate) mod menus;
pub(crate) mod outline;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod playground;
pub(in crate::session) mod summary;
pub(crate) mod touch;
pub(crate) mod view;
