//! What the page reads from several features at once. Nothing here changes the session.

pub(crate) mod calm_export;
pub(crate) mod calm_picture;
pub(in crate::session) mod controls;
pub(in crate::session) mod features;
pub(crate) mod figure;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod heading;
pub(in crate::session) mod loading;
pub(crate) mod run_picture;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod parameters;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod popover;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod slides;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(in crate::session) mod speaker;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod spoken_state;
pub(crate) mod timeline;
#[cfg(test)]
#[path = "simple_view/tests.rs"]
mod simple_view_tests;
#[cfg(test)]
mod tests;
