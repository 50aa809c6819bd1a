//! Lectures: what a room is shown, in which order, and what the speaker notes beside it.

pub(in crate::session) mod desk;
pub(in crate::session) mod drawing;
pub(in crate::session) mod edit;
pub(in crate::session) mod give;
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(in crate::session) mod place;
pub(crate) mod presentation;
#[cfg(target_arch = "wasm32")]
pub(crate) mod thumbnail;
pub(in crate::session) mod view;
pub(in crate::session) mod votes;
