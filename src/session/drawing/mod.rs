//! Drawing a run, and opening one that somebody recorded.

pub mod draw;
pub mod export;
pub mod marking;
pub mod reading;
pub mod saved;
pub mod worksheet;
