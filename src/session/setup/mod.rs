//! The forms that change the plan of a run: its network, clocks and disks, and its fault script.

#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod algorithm;
pub(crate) mod plan;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) mod script;
