//! Several servers keep copies of one object, and clients see a single one.

pub mod chain;
pub mod client;
mod client_view;
pub mod craq;
pub(super) mod indexed_log;
pub(super) mod parts;
mod ping_timer;
pub mod primary_backup;
pub mod session_guarantees;
pub(super) mod words;
