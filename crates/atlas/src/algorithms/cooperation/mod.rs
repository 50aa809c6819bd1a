//! Processes share work.

pub mod echo;
pub mod work_queue;
