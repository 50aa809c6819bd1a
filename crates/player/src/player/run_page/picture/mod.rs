//! The picture: what the Timeline and the Network show, and how the user arranges them.

pub mod arena;
pub mod figure;
pub(crate) mod lanes;
pub mod lens;
pub mod measures;
pub(crate) mod options;
pub mod outline;
pub(crate) mod pins;
pub(crate) mod scene;
pub mod side_chart;
pub mod timeline;
pub(crate) mod zoom;
mod choice;
pub mod export;
pub mod marks;
pub mod spoken_state;
pub(crate) mod spotlight;
