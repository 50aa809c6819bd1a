//! The page of a run, with one folder for each of its parts. The folder of the same name in `ui/run_page` draws it.
//!
//! Questions, lessons, and other features build on these parts, so a view that reads one of them is in `combined`.

pub(crate) mod drawer;
pub(crate) mod footer;
pub(crate) mod heading;
pub(crate) mod menus;
pub(crate) mod overlay;
pub(crate) mod panels;
pub(crate) mod picture;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod playground;
