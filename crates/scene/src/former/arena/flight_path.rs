//! The path of a message through the arena.

pub use crate::scene::run_view::network::flight_path::FlightPath;
