//! Panels that open over the run.

pub mod about;
pub mod check;
pub mod exercise;
pub mod fault_picker;
pub mod history;
pub mod keys;
pub mod panels;
pub mod record;
pub mod share;
pub mod states;
pub mod sweep;
