//! View of the run: contents and style of the page.

pub(crate) mod arena;
pub(in crate::session) mod charts;
pub(crate) mod code;
pub(crate) mod export;
pub(crate) mod inspector;
pub(in crate::session) mod lanes;
pub(crate) mod legend;
pub(crate) mod lens;
pub(crate) mod options;
// Only the page uses all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod panes;
pub(in crate::session) mod pins;
pub(in crate::session) mod scene;
pub(crate) mod term;
pub(in crate::session) mod zoom;
