//! The menus of a process, a link, and a message: their details, and the actions that they offer.

pub(crate) mod card;
pub mod choices;
pub mod clock;
pub(crate) mod flight;
pub mod inspector;
pub mod requests;
pub mod selection;
pub mod term;
