//! Events, messages, processes and faults in words.

pub mod short;
pub mod diff;
pub mod exchange;
mod fault;
pub mod recorded;
pub mod script;
pub mod sentence;
pub mod telling;
pub mod consequence;
pub mod knowledge;
pub mod forged;
pub(crate) mod generic;
pub(crate) mod mentions;
pub(crate) mod moves;
pub(crate) mod narration;
pub(crate) mod symbols;
pub(crate) mod incident;
