//! The heading: the narration of the current step, and the parameters beside it.

pub(in crate::session) mod changed;
pub(crate) mod live;
pub(crate) mod narration;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod parameters;
