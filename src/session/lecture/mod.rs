//! Lectures: what a room is shown, in which order, and what the speaker notes beside it.

pub(in crate::session) mod desk;
pub(in crate::session) mod drawing;
pub(in crate::session) mod edit;
pub(in crate::session) mod give;
pub(in crate::session) mod view;
pub(in crate::session) mod votes;
