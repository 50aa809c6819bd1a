//! Questions inside the run: it stops, a person predicts, it goes on to the event that decides.

pub(in crate::session) mod asked;
pub(in crate::session) mod coming;
// Only the page shows the form.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(in crate::session) mod condition_kinds;
pub(in crate::session) mod draft;
#[cfg(test)]
mod draft_tests;
pub(in crate::session) mod drawn_cut;
pub(in crate::session) mod exercise;
pub(in crate::session) mod future;
// Only the page reads all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(in crate::session) mod outlook;
pub(in crate::session) mod saved;
pub(in crate::session) mod story;
pub(in crate::session) mod turn;
pub(in crate::session) mod view;
