//! The picture: its canvas, the switch that chooses it, and its stand-ins for the keyboard and for screen readers.

pub mod clocks;
pub mod marks;
pub mod sheet;
pub mod split;
pub mod state;
pub mod switch;
