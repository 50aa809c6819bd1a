//! The released charts that share the time axis of a [`DiagramGeometry`](crate::scene::input::geometry::DiagramGeometry).

pub mod space;
pub mod samples;
mod chart;
mod time_charts;

pub use time_charts::charts;
