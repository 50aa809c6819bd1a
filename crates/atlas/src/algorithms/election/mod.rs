//! Processes agree on which of them leads.

pub mod bully;
pub mod chang_roberts;
