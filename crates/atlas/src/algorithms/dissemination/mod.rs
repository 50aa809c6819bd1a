//! What one process knows, all come to know.

pub mod merkle;
pub mod plumtree;
pub mod rumor_mongering;
