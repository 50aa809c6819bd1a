//! Questions inside the run: it stops, a person predicts, it goes on to the event that decides.

pub(in crate::session) mod asked;
// Only the page shows the form.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(in crate::session) mod condition_kinds;
pub(crate) mod draft;
pub(in crate::session) mod drawn_cut;
pub(crate) mod exercise;
// Only the page reads all of it.
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(in crate::session) mod outlook;
pub(crate) mod sharing;
pub(crate) mod story;
#[cfg(test)]
mod tests;
pub(in crate::session) mod turn;
pub(crate) mod view;
