//! The elements over the picture: the chips and the summary.

// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod chips;
pub(in crate::session) mod summary;
