//! The menus of a process, a link, and a message: their details, and the actions that they offer.

pub(crate) mod choices;
pub(crate) mod inspector;
pub(crate) mod requests;
pub(crate) mod selection;
pub(crate) mod term;
