//! The forms that change the plan of a run: its network, clocks and disks, and its fault script.

pub(crate) mod algorithm;
pub(crate) mod plan;
pub(crate) mod script;
